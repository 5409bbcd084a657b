package tallygate.gateway.task;

/** How a task without a webhook records its origin, in place of the remote address. */
public final class RecoveredRequests {
    /** The prefix of every such origin. */
    public static final String MARK = "recovered:";

    /** The request's body is an event from the provider's event list, as its webhook would have carried it. */
    public static final String FROM_EVENT_LIST = MARK + "event-list";

    private RecoveredRequests() {}
}
