package tallygate.gateway.payment;

/** Whether the ledger holds everything that is stored. */
public enum LedgerState {
    COMPLETE,
    /** The tasks of an earlier version are being entered in the background. New events are booked as usual. */
    ENTERING_HISTORY,
    /** A node of a version without the ledger is running. Events are stored, and booked once it has left. */
    WAITING_FOR_OLDER_NODES
}
