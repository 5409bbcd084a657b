package tallygate.gateway.payment;

/** Whether the ledger holds everything that is stored. */
public enum LedgerState {
    COMPLETE,
    /** The tasks of an earlier version are being entered in the background. New events are booked as usual. */
    ENTERING_HISTORY
}
