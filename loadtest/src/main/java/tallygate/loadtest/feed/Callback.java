package tallygate.loadtest.feed;

/**
 * One generated Stripe event of a load run, not yet signed.
 *
 * @param ordinal which event it is, from 0; a duplicate has the ordinal of the event it repeats
 * @param effect the movement of money that it reports
 * @param body ASCII; must not be modified
 */
public record Callback(Kind kind, long ordinal, String eventId, Effect effect, byte[] body) {
    /**
     * A payment or a refund. All events that report it have equal effects.
     *
     * @param id the ordinal of the first event that may report it
     */
    public record Effect(long id, long deltaMinor) {}

    /** How the target should classify it. */
    public enum Kind {
        /** A valid, new event. */
        NEW,
        /** A valid repeat of an earlier event. */
        DUPLICATE,
        /** Altered after signing, so it must be rejected. */
        FORGED
    }
}
