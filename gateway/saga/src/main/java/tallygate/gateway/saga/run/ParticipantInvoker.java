package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.TraceContext;
import tallygate.callback.saga.Participant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepCall;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepInput;
import tallygate.gateway.saga.monitor.StepTimeouts;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.signature.Header;

/** Makes one call to a participant, and turns whatever happens into a reply. */
final class ParticipantInvoker {
    private static final Logger log = LoggerFactory.getLogger(ParticipantInvoker.class);

    private final StepTimeouts timeouts;
    private final SagaMetrics metrics;
    private final LongSupplier nanos;
    private final StepSpans spans;
    private final Map<Operation, ParticipantBreaker> breakers = new ConcurrentHashMap<>();

    private record Operation(String participant, String action) {}

    ParticipantInvoker(StepTimeouts timeouts, SagaMetrics metrics, LongSupplier nanos, StepSpans spans) {
        this.timeouts = timeouts;
        this.metrics = metrics;
        this.nanos = nanos;
        this.spans = spans;
    }

    record Result(Reply reply, Duration took) {}

    Result call(SagaDefinition definition, SagaCatalog catalog, SagaSnapshot saga, PlannedCall call) {
        // If the saga's payment was refunded or is in doubt, the gateway replies in place of the participant.
        Optional<Reply> veto = catalog.payments().flatMap(payments -> payments.veto(definition, saga, call));
        if (veto.isPresent()) {
            return new Result(veto.get(), Duration.ZERO);
        }
        long before = nanos.getAsLong();
        Optional<TraceContext> trace = spans.isOn() ? Optional.of(StepSpans.trace(saga)) : Optional.empty();
        SagaLogEntry entry = call.entry();
        Duration timeout = call.step()
                .rules()
                .timeout()
                .forAttempt(
                        timeouts.of(definition.name(), call.step(), entry.direction()),
                        entry.attempts() - entry.misses());
        Reply reply = throughBreaker(call, () -> reply(definition, catalog, saga, call, trace, timeout));
        trace.filter(spans::isSampled).ifPresent(taken -> spans.record(saga, taken, call, reply, before));
        Duration took = Duration.ofNanos(nanos.getAsLong() - before);
        metrics.called(definition.name(), call, SagaExecutionState.outcome(reply), took);
        if (reply instanceof Reply.Done || reply instanceof Reply.Failed) {
            timeouts.recordLatency(definition.name(), call.step(), call.entry().direction(), took);
        } else if (reply instanceof Reply.Unknown && took.compareTo(timeout) >= 0) {
            timeouts.recordTimeout(definition.name(), call.step(), entry.direction(), timeout);
        }
        return new Result(reply, took);
    }

    /**
     * Applies the circuit breaker only to a step that has not used an attempt, since it waits out an outage for free.
     * Status queries, compensations and retries have a limited number of sends, so they always go through.
     */
    private Reply throughBreaker(PlannedCall call, Supplier<Reply> send) {
        SagaLogEntry entry = call.entry();
        if (call.kind() == PlannedCall.Kind.ASK
                || entry.direction() == Direction.COMPENSATION
                || entry.attempts() - entry.misses() > 1) {
            return send.get();
        }
        var operation = new Operation(
                call.step().operations().participant(), call.step().operations().action());
        return breakers.computeIfAbsent(operation, _ -> new ParticipantBreaker(nanos))
                .call(send);
    }

    /** A participant is foreign code: whatever it throws is an unknown outcome, and nothing else. */
    private Reply reply(
            SagaDefinition definition,
            SagaCatalog catalog,
            SagaSnapshot saga,
            PlannedCall call,
            Optional<TraceContext> trace,
            Duration timeout) {
        Participant participant =
                catalog.participants().get(call.step().operations().participant());
        if (participant == null) {
            return new Reply.Later(
                    Sentence.of(
                            "outcome.no-participant", call.step().operations().participant()),
                    Duration.ZERO);
        }
        try {
            StepCall step = step(
                    definition,
                    saga,
                    call,
                    trace.map(of -> of.header(StepSpans.id(of, call), spans.isSampled(of))),
                    timeout);
            return switch (call.kind()) {
                case SEND -> participant.send(step);
                case ASK -> participant.ask(step);
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply.Unknown(Sentence.of("outcome.shutdown"));
        } catch (RuntimeException | Error e) {
            log.error(
                    "request={} the participant's call threw {}",
                    call.entry().requestId(),
                    e.getClass().getName(),
                    e);
            return new Reply.Unknown(
                    Sentence.of("outcome.call-threw.quote", e.getClass().getName()));
        }
    }

    private StepCall step(
            SagaDefinition definition, SagaSnapshot saga, PlannedCall call, Optional<Header> trace, Duration timeout) {
        Step step = call.step();
        SagaLogEntry entry = call.entry();
        boolean isForward = entry.direction() == Direction.FORWARD;
        String operation = isForward
                ? step.operations().action()
                : step.operations().compensation().orElseThrow();
        String status = Optional.of(entry.statusUrl())
                .filter(url -> !url.isEmpty())
                .or(() -> step.operations().status())
                .orElse("");
        var request = new StepCall.Request(
                saga.id().value(),
                saga.type(),
                saga.version(),
                step.name(),
                entry.requestId(),
                isForward ? "" : saga.id().request(Direction.FORWARD, step.seq()),
                entry.sequence(),
                entry.attemptNumber(),
                saga.bizId());
        return new StepCall(
                request, operation, status, StepInput.of(definition, saga, step, entry.direction()), timeout, trace);
    }
}
