package tallygate.gateway.runtime;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.LateResults;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.GuardedOutbound;
import tallygate.callback.outbound.InsideHosts;
import tallygate.callback.provider.QueryTools;
import tallygate.config.TracingConfig;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.trace.Spans;

/**
 * Process-wide services: clocks, randomness, metrics, alerts and tracing.
 *
 * @param nanos a monotonic clock of this process
 * @param random must be thread-safe
 * @param clientDefaults the egress proxy and extra authorities of outbound HTTP
 */
public record RuntimeContext(
        Clock clock,
        LongSupplier nanos,
        RandomGenerator random,
        MeterRegistry meters,
        Alerts alerts,
        Spans spans,
        ClientOptions clientDefaults,
        JobRunner jobRunner,
        TrafficLog traffic) {
    /** Alerts are only logged. */
    public RuntimeContext(Clock clock, LongSupplier nanos, RandomGenerator random, MeterRegistry meters) {
        this(
                clock,
                nanos,
                random,
                meters,
                new LoggedAlerts(),
                Spans.NONE,
                ClientOptions.DEFAULT,
                JobRunner.THREADS,
                new TrafficLog(nanos));
    }

    /** A new group of background jobs. */
    public JobScheduler newScheduler() {
        return new JobScheduler(meters, nanos, jobRunner);
    }

    public HandlerTools tools(LateResults late, ResultTokens tokens, Optional<TracingConfig> tracing) {
        return new HandlerTools(
                clock,
                nanos,
                random,
                late,
                tokens,
                tracing.map(TracingConfig::sampleOneIn).orElse(1),
                clientDefaults);
    }

    /** For calls to providers' APIs. */
    public QueryTools queryTools() {
        return new QueryTools(outbound(), clock, random);
    }

    public RuntimeContext with(Alerts others) {
        return new RuntimeContext(clock, nanos, random, meters, others, spans, clientDefaults, jobRunner, traffic);
    }

    public RuntimeContext tracing(Spans others) {
        return new RuntimeContext(clock, nanos, random, meters, alerts, others, clientDefaults, jobRunner, traffic);
    }

    public RuntimeContext withOutbound(ClientOptions options) {
        return new RuntimeContext(clock, nanos, random, meters, alerts, spans, options, jobRunner, traffic);
    }

    public RuntimeContext withJobRunner(JobRunner runner) {
        return new RuntimeContext(clock, nanos, random, meters, alerts, spans, clientDefaults, runner, traffic);
    }

    /** A client behind the SSRF guard. */
    public GuardedOutbound outbound() {
        return GuardedOutbound.of(InsideHosts.NONE, clientDefaults, nanos);
    }
}
