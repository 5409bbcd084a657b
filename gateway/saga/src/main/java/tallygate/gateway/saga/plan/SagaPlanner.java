package tallygate.gateway.saga.plan;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;

/**
 * Decides a saga's next transition and calls. Has no side effects, so it is tested without a database or clock.
 *
 * <p>Steps run stage by stage, and the steps of one stage run together. If a step is refused, or attempts or time run
 * out, the saga compensates the steps that may have run, in reverse order. If it may not roll back, as after its
 * <i>pivot</i> (the step that cannot be undone), the failed request becomes a <i>dead letter</i> for an operator, and
 * the saga is <i>held</i>: suspended until the operator decides.
 */
public final class SagaPlanner {
    private SagaPlanner() {}

    /**
     * @param inFlight requests whose replies this node awaits
     * @param lease longer than any call of the definition
     * @param crashesMax consecutive expired leases after which the saga is held
     */
    public static Plan next(
            SagaDefinition definition, SagaSnapshot saga, Set<String> inFlight, Duration lease, int crashesMax) {
        var builder = new PlanBuilder(definition, saga, inFlight);
        if (saga.crashes() >= crashesMax && inFlight.isEmpty()) {
            return builder.hold(Sentence.of("saga-error.crashes", saga.crashes()));
        }
        return switch (saga.status()) {
            case CREATED -> {
                builder.transitionTo(SagaStatus.RUNNING, Sentence.EMPTY);
                yield forward(builder, lease);
            }
            case RUNNING -> forward(builder, lease);
            case COMPENSATING -> compensate(builder, lease);
            case COMPLETED, COMPENSATED, COMPENSATION_FAILED ->
                throw new IllegalStateException("saga " + saga.id() + " is " + saga.status() + " and cannot continue");
        };
    }

    private static Plan forward(PlanBuilder builder, Duration lease) {
        Optional<Sentence> failure = failure(builder);
        if (failure.isPresent()) {
            if (builder.isAnyForwardInFlight() || builder.isBeginning()) {
                return builder.awaitReplies(lease);
            }
            return builder.definition().mayRollBack(builder.saga())
                    ? beginRollback(builder, failure.get(), lease)
                    : deadLetterAndHold(builder, failure.get());
        }
        SagaDefinition definition = builder.definition();
        int stages = definition.steps().getLast().stage();
        for (int stage = definition.steps().getFirst().stage(); stage <= stages; stage++) {
            List<Step> open = open(builder, stage);
            if (!open.isEmpty()) {
                open.forEach(step -> builder.advance(Direction.FORWARD, step));
                return builder.plan(lease);
            }
        }
        return builder.end(SagaStatus.COMPLETED, lease);
    }

    private static List<Step> open(PlanBuilder builder, int stage) {
        return builder.definition().steps().stream()
                .filter(step -> step.stage() == stage)
                .filter(step -> !builder.saga().hasStatus(Direction.FORWARD, step, StepStatus.DONE))
                .toList();
    }

    /** Why the forward phase cannot continue; empty if it can. */
    private static Optional<Sentence> failure(PlanBuilder builder) {
        for (Step step : builder.definition().steps()) {
            Optional<SagaLogEntry> entry = builder.saga().entry(Direction.FORWARD, step.seq());
            if (entry.isPresent()
                    && (entry.get().status() == StepStatus.FAILED || entry.get().awaitsOperator())) {
                return Optional.of(Sentence.of(
                        "saga-error.step-failed", step.name(), entry.get().error()));
            }
            if (entry.isPresent() && builder.isExhausted(entry.get(), step)) {
                return Optional.of(Sentence.of(
                        "saga-error.exhausted",
                        step.name(),
                        entry.get().attempts(),
                        entry.get().error()));
            }
        }
        return builder.definition().isLate(builder.saga()) && !mayPivotHaveRun(builder) && !isAllDone(builder)
                ? Optional.of(Sentence.of(
                        "saga-error.time-limit", builder.definition().timeLimit()))
                : Optional.empty();
    }

    private static boolean isAllDone(PlanBuilder builder) {
        return builder.definition().steps().stream()
                .allMatch(step -> builder.saga().hasStatus(Direction.FORWARD, step, StepStatus.DONE));
    }

    private static boolean mayPivotHaveRun(PlanBuilder builder) {
        return builder.definition()
                .pivotEntry(builder.saga())
                .map(SagaLogEntry::mayHaveRun)
                .orElse(false);
    }

    private static Plan beginRollback(PlanBuilder builder, Sentence reason, Duration lease) {
        // A checkout that has not taken its payment needs no review: paid-but-undone reports any money of its order.
        boolean isUnpaid = builder.definition()
                .paymentStep()
                .filter(step -> !builder.saga().hasStatus(Direction.FORWARD, step, StepStatus.DONE))
                .isPresent();
        // An operator reviews a rollback that no participant's refusal has caused.
        if (!isUnpaid
                && builder.saga().entries().values().stream().noneMatch(entry -> entry.status() == StepStatus.FAILED)) {
            builder.markAbandoned();
        }
        settleExhausted(builder);
        builder.transitionTo(SagaStatus.COMPENSATING, reason);
        return compensate(builder, lease);
    }

    /** Fails requests that never reached their participant. The others stay unknown and are compensated. */
    private static void settleExhausted(PlanBuilder builder) {
        for (Step step : builder.definition().steps()) {
            builder.saga()
                    .entry(Direction.FORWARD, step.seq())
                    .filter(entry -> !entry.status().isSettled() && !entry.mayHaveRun())
                    .ifPresent(entry -> builder.settle(entry, StepStatus.FAILED, entry.error(), step));
        }
    }

    private static Plan deadLetterAndHold(PlanBuilder builder, Sentence reason) {
        for (Step step : builder.definition().steps()) {
            builder.saga()
                    .entry(Direction.FORWARD, step.seq())
                    .filter(entry -> entry.status() == StepStatus.FAILED || builder.isExhausted(entry, step))
                    .ifPresent(entry -> {
                        builder.deadLetter(entry, step);
                        if (!entry.status().isSettled()) {
                            // Changes nothing, but its guard fails if a result has come since the saga was read.
                            builder.settle(entry, entry.status(), entry.error(), step);
                        }
                    });
        }
        return builder.hold(reason);
    }

    /**
     * Compensates stages in reverse order. A failed compensation is dead-lettered and does not block earlier stages.
     */
    private static Plan compensate(PlanBuilder builder, Duration lease) {
        builder.definition()
                .paymentStep()
                .ifPresent(step -> builder.saga()
                        .entry(Direction.FORWARD, step.seq())
                        .filter(wait -> !wait.status().isSettled())
                        .ifPresent(wait ->
                                builder.settle(wait, StepStatus.FAILED, Sentence.of("saga-error.wait-ended"), step)));
        List<Step> toCompensate = builder.definition().steps().stream()
                .filter(step -> step.operations().compensation().isPresent())
                .filter(step -> builder.saga()
                        .entry(Direction.FORWARD, step.seq())
                        .map(SagaLogEntry::mayHaveRun)
                        .orElse(false))
                .sorted(Comparator.comparingInt(Step::stage).reversed())
                .toList();
        int from = 0;
        while (from < toCompensate.size()) {
            int stage = toCompensate.get(from).stage();
            List<Step> together =
                    toCompensate.stream().filter(step -> step.stage() == stage).toList();
            if (!compensateStage(builder, together)) {
                return builder.plan(lease);
            }
            from += together.size();
        }
        boolean isFullyCompensated = toCompensate.stream()
                .allMatch(step -> builder.saga().hasStatus(Direction.COMPENSATION, step, StepStatus.COMPENSATED));
        return builder.end(isFullyCompensated ? SagaStatus.COMPENSATED : SagaStatus.COMPENSATION_FAILED, lease);
    }

    /** @return true once each of these compensations has succeeded or been given up, so the next stage may begin */
    private static boolean compensateStage(PlanBuilder builder, List<Step> together) {
        boolean isOver = true;
        for (Step step : together) {
            if (!builder.isFinished(Direction.COMPENSATION, step)) {
                builder.advance(Direction.COMPENSATION, step);
                isOver = false;
                continue;
            }
            SagaLogEntry entry =
                    builder.saga().entry(Direction.COMPENSATION, step.seq()).orElseThrow();
            if (!entry.status().isSettled()) {
                builder.deadLetter(entry, step);
                builder.settle(entry, StepStatus.COMPENSATION_FAILED, entry.error(), step);
            }
        }
        return isOver;
    }
}
