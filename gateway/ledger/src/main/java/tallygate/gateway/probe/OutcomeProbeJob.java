package tallygate.gateway.probe;

import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.OutcomeProbe;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRule;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.work.OrderQuery;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.worker.ProbeJob;
import tallygate.gateway.worker.dispatch.IdempotencyKey;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.WorkerMetrics;

/**
 * Asks receivers in batches whether successful tasks really took effect. A negative reply reopens the task once, with
 * an audit entry, or opens a discrepancy. A missing reply is never treated as negative. Failed tasks with an unknown
 * outcome are checked too, so that an operator knows before compensating. {@link OrderProbes} has the rules for a
 * shop's database, and {@link BalanceProbes} those for balances.
 */
public final class OutcomeProbeJob implements ProbeJob {
    static final String KIND = DiscrepancyKind.EFFECT_MISSING.code();
    private static final Logger log = LoggerFactory.getLogger(OutcomeProbeJob.class);
    static final Actor PROBE = new Actor("probe", "gateway");
    private static final Duration INITIAL_RETRY_DELAY = Duration.ofMinutes(1);
    private static final Duration MAX_RETRY_DELAY = Duration.ofHours(6);

    private final ProbeStore probes;
    private final AdminStore tasks;
    private final DiscrepancyStore discrepancies;
    private final Optional<OrderProbes> orders;
    private final Optional<BalanceProbes> balances;
    private final Duration interval;
    private final RuntimeContext runtime;
    private volatile Map<String, ProbeRule> rules = Map.of();
    private volatile Set<String> configured = Set.of();

    public OutcomeProbeJob(
            ProbeStore probes,
            AdminStore tasks,
            DiscrepancyStore discrepancies,
            Optional<OrderProbes> orders,
            Optional<BalanceProbes> balances,
            Duration interval,
            RuntimeContext runtime) {
        this.probes = probes;
        this.tasks = tasks;
        this.discrepancies = discrepancies;
        this.orders = orders;
        this.balances = balances;
        this.interval = interval;
        this.runtime = runtime;
    }

    /** Compares probes by identity, so that one still in use is not closed. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public void routes(Collection<WorkRoute> routes) {
        var next = new HashMap<String, ProbeRule>();
        routes.forEach(route -> route.rules().probe().ifPresent(rule -> next.put(route.name(), rule)));
        // Prometheus cannot see an increase from nothing.
        next.keySet().forEach(route -> counter(route, OutcomeProbe.Answer.NOT_APPLIED));
        var retired = new ArrayList<>(rules.values());
        retired.removeIf(rule -> next.values().stream().anyMatch(kept -> kept.probe() == rule.probe()));
        configured = routes.stream().map(WorkRoute::name).collect(Collectors.toSet());
        rules = Map.copyOf(next);
        // This aborts any query in progress; it is repeated later.
        retired.forEach(rule -> rule.probe().close());
    }

    @Override
    public NextRun runOnce() {
        boolean isMore = false;
        Map<String, ProbeRule> current = rules;
        Map<String, ShopBooks> books = ShopBooks.of(current);
        balances.ifPresent(all -> all.retain(books.keySet(), configured));
        orders.ifPresent(all -> all.retain(current.entrySet().stream()
                .filter(rule -> rule.getValue().asksAboutOrders())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet())));
        for (Map.Entry<String, ProbeRule> rule : current.entrySet()) {
            try {
                Optional<ShopBooks> shop = Optional.ofNullable(books.get(rule.getKey()));
                if (!rule.getValue().asksOnlyForBalances()) {
                    isMore |= probeRoute(rule.getKey(), rule.getValue(), shop);
                }
                if (shop.isPresent()) {
                    isMore |= balances.orElseThrow()
                            .run(shop.get(), rule.getValue().batch());
                }
            } catch (StoreException e) {
                WorkerMetrics.storeFailed(runtime.meters(), WorkerMetrics.Loop.PROBE, e.kind());
                log.debug("loop=probe kind={} outcome probe failed: {}; will retry", e.kind(), e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return NextRun.notBefore(interval);
            }
        }
        return isMore ? NextRun.NOW : NextRun.notBefore(interval);
    }

    private boolean probeRoute(String route, ProbeRule rule, Optional<ShopBooks> shop) throws InterruptedException {
        if (rule.probe() instanceof OrderQuery query) {
            return orders.orElseThrow()
                    .run(
                            route,
                            query,
                            rule.batch(),
                            answer -> counter(route, answer).increment());
        }
        List<ProbeStore.Probe> due = probes.claim(route, rule.batch(), INITIAL_RETRY_DELAY);
        if (due.isEmpty()) {
            return false;
        }
        Function<String, Instant> openings =
                shop.isPresent() ? balances.orElseThrow().openings() : _ -> Instant.EPOCH;
        Map<Long, BalanceProbe.Reply> replies = ask(
                rule.probe(),
                due.stream().map(probe -> question(probe.task(), openings)).toList());
        // Before any question is settled, so that a failure here loses no comparison.
        if (shop.isPresent()) {
            balances.orElseThrow().take(shop.get(), rule.batch(), balancesOf(due, replies));
        }
        List<TaskRow> underOtherName = due.stream()
                .filter(probe -> probe.cause() == ProbeStore.Cause.DONE)
                .filter(probe ->
                        answerOf(probe, replies.get(probe.task().id().value())) == OutcomeProbe.Answer.OTHER_NAME)
                .map(ProbeStore.Probe::task)
                .toList();
        if (!underOtherName.isEmpty()) {
            OtherNameReport.add(discrepancies, route, underOtherName);
        }
        for (ProbeStore.Probe probe : due) {
            OutcomeProbe.Answer answer =
                    answerOf(probe, replies.get(probe.task().id().value()));
            counter(route, answer).increment();
            switch (answer) {
                case APPLIED -> probes.settle(probe.task().id(), ProbeStore.Answer.APPLIED, Sentence.EMPTY, false);
                case NOT_APPLIED -> handleMissingEffect(probe, rule);
                case UNKNOWN -> handleNoReply(probe, rule);
                case OTHER_NAME -> handleOtherName(probe.task());
            }
        }
        return due.size() == rule.batch() && !replies.isEmpty();
    }

    private static Map<Long, BalanceProbe.Reply> ask(OutcomeProbe probe, List<OutcomeProbe.Question> questions)
            throws InterruptedException {
        if (probe instanceof BalanceProbe withBalances) {
            return withBalances.askWithBalances(questions);
        }
        Map<Long, BalanceProbe.Reply> replies = new HashMap<>();
        probe.ask(questions)
                .forEach((task, answer) ->
                        replies.put(task, new BalanceProbe.Reply(Optional.of(answer), new ShopBalance.Unchecked())));
        return replies;
    }

    /** A receiver may answer with the balance alone. The comparison then decides about a delivery that has succeeded. */
    private static OutcomeProbe.Answer answerOf(ProbeStore.Probe probe, BalanceProbe.@Nullable Reply reply) {
        if (reply == null) {
            return OutcomeProbe.Answer.UNKNOWN;
        }
        boolean isLeftToBalance =
                probe.cause() == ProbeStore.Cause.DONE && !(reply.balance() instanceof ShopBalance.Unchecked);
        return reply.applied().orElse(isLeftToBalance ? OutcomeProbe.Answer.APPLIED : OutcomeProbe.Answer.UNKNOWN);
    }

    private static Map<String, ShopBalance> balancesOf(
            List<ProbeStore.Probe> due, Map<Long, BalanceProbe.Reply> replies) {
        Map<String, ShopBalance> byOrder = new HashMap<>();
        for (ProbeStore.Probe probe : due) {
            TaskRow task = probe.task();
            BalanceProbe.Reply reply = replies.get(task.id().value());
            if (reply != null && task.movesLiveMoney() && !task.bizId().isEmpty()) {
                byOrder.put(task.bizId(), reply.balance());
            }
        }
        return byOrder;
    }

    private Counter counter(String route, OutcomeProbe.Answer answer) {
        String label = answer.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return runtime.meters().counter("tallygate.probe", "route", route, "answer", label);
    }

    private static OutcomeProbe.Question question(TaskRow task, Function<String, Instant> openings) {
        return new OutcomeProbe.Question(
                task.id().value(),
                IdempotencyKey.of(task),
                task.bizType(),
                task.bizId(),
                task.eventId(),
                openings.apply(EffectKeys.account(task.source())));
    }

    private void handleMissingEffect(ProbeStore.Probe probe, ProbeRule rule) {
        TaskId id = probe.task().id();
        if (probe.cause() != ProbeStore.Cause.DONE) {
            probes.settle(id, ProbeStore.Answer.NOT_APPLIED, Sentence.of("outcome.not-applied"), false);
            return;
        }
        boolean isPayloadRemoved = false;
        if (rule.isReopening() && probe.reopened() == 0) {
            isPayloadRemoved = reopen(id) instanceof ChangeResult.Emptied;
            if (!isPayloadRemoved) {
                probes.settle(id, ProbeStore.Answer.NOT_APPLIED, Sentence.of("outcome.probe.reopened"), true);
                return;
            }
        }
        Sentence report =
                Sentence.of(probe.reopened() > 0 ? "outcome.joined.not-applied-again" : "outcome.joined.not-applied");
        Sentence detail = isPayloadRemoved ? Sentence.of("outcome.detail.payload-removed", report) : report;
        discrepancies.open(DiscrepancyFinding.ofTask(KIND, probe.task(), "probe", detail));
        probes.settle(id, ProbeStore.Answer.NOT_APPLIED, Sentence.of("outcome.discrepancy-opened"), false);
        alert(probe, detail.english());
    }

    /**
     * The rule of a delivery's {@code effect-missing}. A question is forgotten only after a yes, so a delivered task
     * without one is confirmed.
     */
    public static DiscrepancyRule rule(ProbeStore probes, AdminStore tasks) {
        return open -> {
            DiscrepancyFinding finding = open.finding();
            Optional<TaskRow> task = finding.task().stream()
                    .mapToObj(TaskId::new)
                    .filter(id -> finding.statement().equals("probe")
                            && finding.reference().equals(id.toString()))
                    .findAny()
                    .flatMap(tasks::find);
            return task.map(row -> DiscrepancyRule.Verdict.goneIf(
                            row.status() == TaskStatus.SUCCESS
                                    && probes.find(row.id())
                                            .filter(known -> known.answer() != ProbeStore.Answer.APPLIED)
                                            .isEmpty(),
                            "outcome.note.shop-has-it"))
                    .orElse(DiscrepancyRule.Verdict.UNKNOWN);
        };
    }

    /** A guarded update: a task whose status has changed meanwhile is left alone. */
    private ChangeResult reopen(TaskId id) {
        Sentence reason = Sentence.of("outcome.task-not-applied");
        ChangeResult changed = tasks.change(new StateChange(id, TaskStatus.SUCCESS, TaskStatus.PENDING, PROBE, reason));
        if (changed instanceof ChangeResult.Made) {
            log.warn(
                    "event=TASK_REOPENED task={} the receiver reports no effect; retrying with the same idempotency"
                            + " key",
                    id);
        }
        return changed;
    }

    /** Sending it again would book it twice if the receiver has only been renamed. */
    private void handleOtherName(TaskRow task) {
        log.warn("event=KEY_UNDER_OTHER_NAME route={} task={} it is not sent again", task.route(), task.id());
        probes.settle(task.id(), ProbeStore.Answer.CANNOT_TELL, Sentence.of("outcome.other-name"), false);
    }

    private void handleNoReply(ProbeStore.Probe probe, ProbeRule rule) {
        TaskId id = probe.task().id();
        if (probe.asked() + 1 >= rule.maxQueries()) {
            // Resolving the discrepancy is how an operator ends the alert.
            Sentence detail = Sentence.of("outcome.detail.unconfirmed");
            discrepancies.open(DiscrepancyFinding.ofTask(KIND, probe.task(), "probe", detail));
            probes.settle(id, ProbeStore.Answer.CANNOT_TELL, Sentence.of("outcome.asked", probe.asked() + 1), false);
            alert(probe, detail.english());
            return;
        }
        probes.postpone(id, retryDelay(probe.asked()));
    }

    static Duration retryDelay(int earlierQueries) {
        Duration delay = INITIAL_RETRY_DELAY.multipliedBy(1L << Math.min(earlierQueries, 9));
        return delay.compareTo(MAX_RETRY_DELAY) < 0 ? delay : MAX_RETRY_DELAY;
    }

    private void alert(ProbeStore.Probe probe, String summary) {
        var task = probe.task();
        runtime.alerts()
                .raise(new Alert(
                        AlertKind.EFFECT_MISSING,
                        task.id().toString(),
                        Alert.Severity.CRITICAL,
                        summary,
                        Map.of(
                                "route",
                                task.route(),
                                "account",
                                task.source(),
                                "biz_id",
                                ErrorText.of(task.bizId(), 128),
                                "event_id",
                                ErrorText.of(task.eventId(), 128))));
    }
}
