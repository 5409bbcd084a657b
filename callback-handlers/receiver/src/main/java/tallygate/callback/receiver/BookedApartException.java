package tallygate.callback.receiver;

/**
 * A booking has failed after it may have committed money apart from its key, so a retry could book twice. The delivery
 * fails for an operator instead.
 *
 * @see SeparateWrites
 * @see FinalFailure
 */
public final class BookedApartException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String ADVICE = " after writing in another transaction or data source. Check the order before"
            + " a retry, and move those writes into the transaction that Tallygate begins";

    public BookedApartException(Throwable cause) {
        super("the call failed" + ADVICE, cause);
    }

    public BookedApartException(String reason) {
        super(reason);
    }

    /** For an automatic retry, which comes if Tallygate has missed the response to the failed attempt. */
    public BookedApartException() {
        super("an earlier attempt failed" + ADVICE);
    }
}
