package tallygate.gateway.worker.dispatch;

import java.util.OptionalLong;
import tallygate.callback.Outcome;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.TrafficLog;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.queue.InFlightTask;

/** What the {@link TrafficLog} says about an attempt. */
final class AttemptLines {
    private static final TrafficLog.Result DELIVERED = new TrafficLog.Result("attempt delivered", false);
    private static final TrafficLog.Result WAITS = new TrafficLog.Result("attempt waits", false);
    private static final TrafficLog.Result FAILED = new TrafficLog.Result("attempt failed", true);
    private static final TrafficLog.Result UNKNOWN = new TrafficLog.Result("attempt unknown", true);

    private AttemptLines() {}

    static void log(RuntimeContext runtime, InFlightTask inFlight, Outcome outcome) {
        if (!runtime.traffic().isOn()) {
            return;
        }
        switch (outcome) {
            case Outcome.Done done -> log(runtime, inFlight, DELIVERED, done.describe());
            case Outcome.Park park ->
                log(runtime, inFlight, WAITS, park.reason().english());
            case Outcome.Retry retry ->
                log(runtime, inFlight, FAILED, retry.error().english());
            case Outcome.Permanent permanent ->
                log(runtime, inFlight, FAILED, permanent.error().english());
            case Outcome.Misconfigured misconfigured ->
                log(runtime, inFlight, FAILED, misconfigured.error().english());
            case Outcome.Unknown unknown ->
                log(runtime, inFlight, UNKNOWN, unknown.error().english());
        }
    }

    /** The amount is what the receiver books, with its sign. */
    private static void log(RuntimeContext runtime, InFlightTask inFlight, TrafficLog.Result result, String status) {
        LeasedTask task = inFlight.task();
        runtime.traffic()
                .record(
                        result,
                        line -> line.add("provider", task.provider())
                                .add("type", task.eventType())
                                .add("order", task.bizId())
                                .amount(
                                        task.effect()
                                                .map(effect -> OptionalLong.of(effect.deltaMinor()))
                                                .orElse(OptionalLong.empty()),
                                        task.currency())
                                .add("route", task.route())
                                .add("status", status)
                                .duration(runtime.nanos().getAsLong() - inFlight.startedNanos()));
    }
}
