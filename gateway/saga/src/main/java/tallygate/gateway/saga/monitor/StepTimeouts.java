package tallygate.gateway.saga.monitor;

import java.time.Duration;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.Step;

/** Supplies step timeouts and receives measured latencies. */
public interface StepTimeouts {
    /** The timeout in force. */
    Duration of(String saga, Step step, Direction direction);

    /** Records a response latency. Thread-safe. */
    void recordLatency(String saga, Step step, Direction direction, Duration took);

    /** A call got no response in time, so its latency is at least the timeout. */
    default void recordTimeout(String saga, Step step, Direction direction, Duration timeout) {
        recordLatency(saga, step, direction, timeout);
    }
}
