package tallygate.gateway.ingest.commit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import tallygate.callback.TraceContext;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointMeters;
import tallygate.gateway.ingest.endpoint.EnumCounters;
import tallygate.gateway.runtime.Meters;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.trace.Spans;

/**
 * Metrics of the ingest path.
 *
 * @param spans source of exemplars for latencies
 * @param unrouted requests that matched no endpoint
 * @param unknownCommits inserts with an unknown outcome
 * @param insertRetries inserts that the database rolled back and that were sent again
 * @param lateReleased rows found committed after their senders got a retry response
 * @param duplicatesDropped duplicates missing from the per-task counts
 * @param rejectedDropped rejected requests that were not recorded because recording fell behind
 * @param batchRows rows of a commit
 * @param commitTime from sending an insert to the return of its COMMIT
 * @param acknowledgeTime from the arrival of a request to its acknowledgement
 */
public record IngestMetrics(
        MeterRegistry registry,
        Spans spans,
        Counter unrouted,
        Counter unknownCommits,
        Counter insertRetries,
        Counter lateReleased,
        Counter duplicatesDropped,
        Counter rejectedDropped,
        DistributionSummary batchRows,
        Timer commitTime,
        Timer acknowledgeTime,
        EnumCounters<ShedReason> shed) {

    public static IngestMetrics in(MeterRegistry registry, Spans spans) {
        Meters meters = Meters.in(registry);
        EnumCounters<ShedReason> shed = new EnumCounters<>(
                ShedReason.values(),
                cause -> meters.tag("cause", cause.code())
                        .counter("tallygate.callbacks.shed", "Callbacks that got a retry response."));
        return new IngestMetrics(
                registry,
                spans,
                meters.counter("tallygate.callbacks.unrouted", "Requests that matched no endpoint."),
                meters.counter("tallygate.commit.unknown", "Inserts with an unknown commit outcome."),
                meters.counter("tallygate.commit.retries", "Inserts rolled back by the database and sent again."),
                meters.counter(
                        "tallygate.late.released", "Rows found committed after their senders got a retry response."),
                meters.counter("tallygate.dedup.copies.dropped", "Duplicates missing from the per-task counts."),
                meters.counter("tallygate.rejected.dropped", "Rejected requests that could not be recorded."),
                DistributionSummary.builder("tallygate.commit.batch.rows")
                        .description("Rows per commit.")
                        .serviceLevelObjectives(1, 4, 16, 64, 256)
                        .register(registry),
                timer(registry, "tallygate.commit.time", "From sending an insert to the return of its COMMIT."),
                timer(registry, "tallygate.ack.time", "From the arrival of a callback to its acknowledgement."),
                shed);
    }

    EndpointMeters of(Endpoint endpoint) {
        return new EndpointMeters(registry, endpoint.name(), endpoint.bound().keys());
    }

    public void shed(ShedReason why) {
        shed.increment(why);
    }

    void committed(List<Insertion> rows, long nanos) {
        batchRows.record(rows.size());
        record(commitTime, nanos, exemplar(rows, Insertion::task));
    }

    /** @param stored in the order of the request's events; empty when there was nothing to store */
    public void acknowledged(List<Receipt> stored, long nanos) {
        record(acknowledgeTime, nanos, exemplar(stored, Receipt::task));
    }

    /** Picks a task as the exemplar. Costs nothing when tracing is off. */
    private <T> Optional<TaskId> exemplar(List<T> some, Function<T, TaskId> task) {
        return spans.isOn() && !some.isEmpty() ? Optional.of(task.apply(some.getFirst())) : Optional.empty();
    }

    private void record(Timer timer, long nanos, Optional<TaskId> exemplar) {
        if (exemplar.isPresent()) {
            TraceContext trace = TraceContext.ofTask(exemplar.get().value());
            spans.withExemplar(trace, trace.root(), () -> timer.record(nanos, TimeUnit.NANOSECONDS));
        } else {
            timer.record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    private static Timer timer(MeterRegistry registry, String name, String description) {
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(
                        Duration.ofMillis(1),
                        Duration.ofMillis(2),
                        Duration.ofMillis(5),
                        Duration.ofMillis(10),
                        Duration.ofMillis(25),
                        Duration.ofMillis(50),
                        Duration.ofMillis(100),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(3))
                .register(registry);
    }
}
