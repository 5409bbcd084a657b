package tallygate.gateway.saga.run;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.Locale;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.plan.PlannedCall;

/** Saga metrics. Label values come from the configuration, so their cardinality is bounded. */
public final class SagaMetrics {
    private final MeterRegistry meters;

    public SagaMetrics(MeterRegistry meters) {
        this.meters = meters;
    }

    void started(String type) {
        meters.counter("tallygate.saga.started", "saga", type).increment();
    }

    void reached(String type, SagaStatus status) {
        String label = status.name().toLowerCase(Locale.ROOT).replace('_', '-');
        meters.counter("tallygate.saga.reached", "saga", type, "status", label).increment();
    }

    void called(String type, PlannedCall call, String outcome, Duration took) {
        String direction = call.entry().direction() == Direction.FORWARD ? "forward" : "compensation";
        Tags tags = Tags.of("saga", type, "step", call.step().name(), "direction", direction);
        meters.timer("tallygate.saga.call", tags.and("outcome", outcome)).record(took);
    }

    /** Exports the counters that alert rules watch at zero, since Prometheus cannot see an increase from nothing. */
    void register(String type) {
        meters.counter("tallygate.saga.abandoned", "saga", type);
        meters.counter("tallygate.saga.dead.letters", "saga", type);
    }

    void abandoned(String type) {
        meters.counter("tallygate.saga.abandoned", "saga", type).increment();
    }

    void deadLettered(String type) {
        meters.counter("tallygate.saga.dead.letters", "saga", type).increment();
    }

    void leaseLost(String type) {
        meters.counter("tallygate.saga.lease.lost", "saga", type).increment();
    }
}
