package tallygate.gateway.task;

/** How a task without a webhook records its origin, in place of the remote address. */
public final class RecoveredRequests {
    /** The prefix of every such origin. */
    public static final String MARK = "recovered:";

    /** The request's body is an event from the provider's event list, as its webhook would have carried it. */
    public static final String FROM_EVENT_LIST = MARK + "event-list";

    /**
     * Follows {@link #MARK} if a query has found the end of a pending refund, for which the provider may send no
     * webhook.
     */
    public static final String PENDING_REFUND = "pending-refund";

    /** Ends the stored id of a webhook whose own id is taken by a recovered copy. */
    private static final String AFTER_COPY = "#webhook";

    private RecoveredRequests() {}

    public static String idAfterCopy(String eventId) {
        return eventId + AFTER_COPY;
    }

    /** The id as the provider sent it. */
    public static String providerId(String storedId) {
        return storedId.endsWith(AFTER_COPY)
                ? storedId.substring(0, storedId.length() - AFTER_COPY.length())
                : storedId;
    }
}
