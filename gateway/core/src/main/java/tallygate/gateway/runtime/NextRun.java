package tallygate.gateway.runtime;

import java.time.Duration;

/**
 * When a job wants to run again.
 *
 * @param isWakeable whether {@link BackgroundJob#wake} may shorten the delay
 * @param hasFailed the run failed, and the job has logged that and chosen its own backoff
 */
public record NextRun(Duration delay, boolean isWakeable, boolean hasFailed) {
    public static final NextRun NOW = after(Duration.ZERO);

    public static NextRun after(Duration delay) {
        return new NextRun(delay, true, false);
    }

    public static NextRun afterFailure(Duration delay) {
        return new NextRun(delay, false, true);
    }

    /** A delay that a wake-up does not shorten. */
    public static NextRun notBefore(Duration delay) {
        return new NextRun(delay, false, false);
    }
}
