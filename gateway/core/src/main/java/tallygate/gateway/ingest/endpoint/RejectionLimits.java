package tallygate.gateway.ingest.endpoint;

import java.time.Duration;
import tallygate.config.value.DurationText;
import tallygate.gateway.task.intake.RejectedStore.Quotas;

/**
 * Limits for rejected requests. Beyond the queue limits they are counted but not stored.
 *
 * @param queueRows maximum requests waiting to be recorded
 * @param queueBytes maximum total size of their bodies
 * @param keepFor minimum retention; extended for providers that retry for longer
 * @param alarm when to alert that an endpoint rejects everything
 * @param rates rate limits for failed verifications
 */
public record RejectionLimits(int queueRows, long queueBytes, Duration keepFor, Quotas caps, Alarm alarm, Rates rates) {
    /**
     * Alert thresholds; both must be reached.
     *
     * @param consecutive consecutive rejections
     * @param over time since the first of them
     * @param isExplicit the operator has set the count, so nothing else decides; see {@link RejectionMonitor}
     */
    public record Alarm(int consecutive, Duration over, boolean isExplicit) {
        public Alarm(int consecutive, Duration over) {
            this(consecutive, over, true);
        }

        public Alarm {
            if (consecutive < 1 || over.isNegative()) {
                throw new IllegalArgumentException(
                        "invalid alert thresholds: " + consecutive + " over " + DurationText.format(over));
            }
        }
    }

    /**
     * Failed verifications allowed per second.
     *
     * @param perSource of one address (IPv6: one /64) at one endpoint
     * @param perEndpoint of all sources at one endpoint together
     */
    public record Rates(int perSource, int perEndpoint) {
        public Rates {
            if (perSource < 1 || perEndpoint < 1) {
                throw new IllegalArgumentException(
                        "rates must be positive: " + perSource + " per source, " + perEndpoint + " per endpoint");
            }
        }

        public static Rates standard() {
            return new Rates(20, 500);
        }
    }

    public static RejectionLimits standard() {
        return of(new Alarm(10, Duration.ofMinutes(5)), Rates.standard());
    }

    /** The default limits with the given thresholds and rates. */
    public static RejectionLimits of(Alarm alarm, Rates rates) {
        return new RejectionLimits(1_024, 16L << 20, Duration.ofDays(35), new Quotas(20, 1_000), alarm, rates);
    }
}
