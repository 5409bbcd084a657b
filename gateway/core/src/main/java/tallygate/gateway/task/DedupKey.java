package tallygate.gateway.task;

/** The identity of an event: provider account and event id, compared bytewise. */
public record DedupKey(String source, String eventId) implements Comparable<DedupKey> {
    /** How the id of an event begins that an operator has entered. */
    public static final String ADJUSTMENT_PREFIX = "adjustment-";

    @Override
    public int compareTo(DedupKey other) {
        int bySource = source.compareTo(other.source);
        return bySource != 0 ? bySource : eventId.compareTo(other.eventId);
    }
}
