package tallygate.gateway.runtime;

import java.time.Duration;
import tallygate.callback.Sentence;

/**
 * When a job wants to run again.
 *
 * @param isWakeable whether {@link BackgroundJob#wake} may shorten the delay
 * @param hasFailed the run failed, and the job has logged that and chosen its own backoff
 * @param storeError why, if the database failed it; otherwise empty
 */
public record NextRun(Duration delay, boolean isWakeable, boolean hasFailed, Sentence storeError) {
    public static final NextRun NOW = after(Duration.ZERO);

    public NextRun(Duration delay, boolean isWakeable, boolean hasFailed) {
        this(delay, isWakeable, hasFailed, Sentence.EMPTY);
    }

    public static NextRun after(Duration delay) {
        return new NextRun(delay, true, false);
    }

    public static NextRun afterFailure(Duration delay) {
        return new NextRun(delay, false, true);
    }

    public static NextRun afterFailure(Duration delay, Throwable failure) {
        return new NextRun(
                delay, false, true, failure instanceof StoreException store ? store.sentence() : Sentence.EMPTY);
    }

    /** A delay that a wake-up does not shorten. */
    public static NextRun notBefore(Duration delay) {
        return new NextRun(delay, false, false);
    }
}
