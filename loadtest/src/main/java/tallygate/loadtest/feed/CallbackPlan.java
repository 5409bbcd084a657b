package tallygate.loadtest.feed;

/**
 * What a stream of callbacks is made of. The same plan gives the same stream all day (UTC).
 *
 * @param duplicates share of callbacks that repeat an earlier event, 0..1
 * @param forged share of callbacks that were changed after signing, 0..1
 * @param bodyBytes exact size of each body, 512..1,000,000
 * @param notices events that tell of one payment, from 1; Stripe sends up to three
 */
public record CallbackPlan(long seed, int count, double duplicates, double forged, int bodyBytes, int notices) {
    /** The size that all figures of this project are given for. */
    public static final int BODY_BYTES = 1024;

    public CallbackPlan {
        if (count < 1) {
            throw new IllegalArgumentException("a stream needs at least one callback, got " + count);
        }
        if (!(duplicates >= 0 && forged >= 0 && duplicates + forged <= 1)) {
            throw new IllegalArgumentException(
                    "shares of duplicates and forged must lie in 0..1 together, got " + duplicates + " and " + forged);
        }
        if (notices < 1) {
            throw new IllegalArgumentException("a payment needs at least one notice, got " + notices);
        }
        if (bodyBytes < 512 || bodyBytes > 1_000_000) {
            throw new IllegalArgumentException("a body has 512..1000000 bytes, got " + bodyBytes);
        }
    }

    /** Each event tells of a payment of its own. */
    public CallbackPlan(long seed, int count, double duplicates, double forged, int bodyBytes) {
        this(seed, count, duplicates, forged, bodyBytes, 1);
    }

    /** Only new, genuine events of the usual size. */
    public static CallbackPlan fresh(long seed, int count) {
        return new CallbackPlan(seed, count, 0, 0, BODY_BYTES);
    }
}
