package tallygate.loadtest.feed;

/**
 * The parameters of a webhook stream. Equal plans give equal streams within a UTC day.
 *
 * @param duplicates the fraction that repeats an earlier event
 * @param forged the fraction altered after signing
 * @param bodyBytes the exact body size, 512 to 1,000,000
 * @param notices events per payment; Stripe sends up to three
 * @param isCheckout whether payments are Stripe Checkout's three events in random order, every tenth with a refund
 */
public record CallbackPlan(
        long seed, int count, double duplicates, double forged, int bodyBytes, int notices, boolean isCheckout) {
    /** The default body size of benchmarks. */
    public static final int BODY_BYTES = 1024;

    public CallbackPlan {
        if (count < 1) {
            throw new IllegalArgumentException("the count must be at least 1, got " + count);
        }
        if (!(duplicates >= 0 && forged >= 0 && duplicates + forged <= 1)) {
            throw new IllegalArgumentException("duplicates and forged must be fractions that total at most 1, got "
                    + duplicates + " and " + forged);
        }
        if (notices < 1) {
            throw new IllegalArgumentException("a payment needs at least one notice, got " + notices);
        }
        if (isCheckout && (notices > 1 || forged > 0)) {
            throw new IllegalArgumentException("Checkout lifecycles cannot be combined with notices or forged events");
        }
        if (bodyBytes < 512 || bodyBytes > 1_000_000) {
            throw new IllegalArgumentException("the body size must be 512 to 1000000 bytes, got " + bodyBytes);
        }
    }

    /** One event per payment. */
    public CallbackPlan(long seed, int count, double duplicates, double forged, int bodyBytes) {
        this(seed, count, duplicates, forged, bodyBytes, 1, false);
    }
}
