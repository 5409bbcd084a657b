package tallygate.gateway.worker.limit;

import java.time.Duration;

/**
 * Limits the call rate after an outage, so that the backlog does not overwhelm the receiver. The rate starts at {@value
 * #FIRST} per second and doubles ten times. Guarded by the lock of {@code InFlightTasks}.
 */
public final class RecoveryRamp {
    /** Calls in the first second. */
    public static final int FIRST = 10;

    private static final int DOUBLINGS = 10;
    /** Burst capacity, in seconds at the current rate. */
    private static final double SAVED_SECONDS = 0.25;

    private final double lengthSeconds;
    private boolean isOn;
    private long beganNanos;
    private long filledNanos;
    private double calls;

    RecoveryRamp(Duration length) {
        this.lengthSeconds = length.toNanos() / 1e9;
    }

    void begin(long nowNanos) {
        isOn = lengthSeconds > 0;
        beganNanos = nowNanos;
        filledNanos = nowNanos;
        calls = 1;
    }

    void end() {
        isOn = false;
    }

    boolean isOn(long nowNanos) {
        isOn &= seconds(nowNanos - beganNanos) < lengthSeconds;
        return isOn;
    }

    /** Takes a permit if one is available. */
    boolean take(long nowNanos) {
        if (!isOn(nowNanos)) {
            return true;
        }
        double rate = FIRST * Math.pow(2, DOUBLINGS * seconds(nowNanos - beganNanos) / lengthSeconds);
        calls = Math.min(Math.max(1, rate * SAVED_SECONDS), calls + rate * seconds(nowNanos - filledNanos));
        filledNanos = nowNanos;
        if (calls < 1) {
            return false;
        }
        calls--;
        return true;
    }

    private static double seconds(long nanos) {
        return nanos / 1e9;
    }
}
