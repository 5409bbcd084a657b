package tallygate.callback;

/**
 * Why an attempt failed, a task is held or an alert is open, as far as a decision depends on it. The code is stored, so
 * it never changes. Only the gateway's own code gives a {@link Sentence} a cause; nobody's text does.
 */
public record Cause(String code) {
    /** No decision depends on it. */
    public static final Cause NONE = new Cause("");

    /** The receiver will never accept the task. */
    public static final Cause PERMANENT = new Cause("permanent");
    /** The receiver does not have the order yet, and has certainly applied nothing. */
    public static final Cause TOO_EARLY = new Cause("too-early");
    /** The receiver or participant may have written without storing its key, so only a person can decide. */
    public static final Cause BOOKED_APART = new Cause("booked-apart");
    /** The receiver has responded with HTTP 429. */
    public static final Cause RATE_LIMITED = http(429);
    /** The provider's API refuses an inquiry about an event that may move money. */
    public static final Cause QUERY_REFUSED = new Cause("query-refused");
    /** The provider's API refuses an inquiry about an event that moves no money. */
    public static final Cause QUERY_REFUSED_WITHOUT_MONEY = new Cause("query-refused-without-money");
    /** The database refused the event's row, so it was stored as failed, without an attempt. */
    public static final Cause QUARANTINED = new Cause("quarantined");
    /** Booking has failed, and is tried again. */
    public static final Cause BOOKING_FAILED = new Cause("booking-failed");

    /** A recovered event is held on a route that selects by event type. */
    public static final Cause COPY_LACKS_TYPE = new Cause("copy-lacks-type");
    /** A recovered event is held on a route with {@code format: original}. */
    public static final Cause COPY_LACKS_WEBHOOK = new Cause("copy-lacks-webhook");
    /** A task is held because an operator may have booked its money by hand. */
    public static final Cause MAY_BE_BOOKED = new Cause("may-be-booked");
    /** A task is held because an imported task or an earlier version may have delivered its money. */
    public static final Cause MAY_BE_DELIVERED = new Cause("may-be-delivered");
    /** A task is held because it arrived under a revoked key. */
    public static final Cause REVOKED_KEY = new Cause("revoked-key");
    /** An event is held because a duplicate of its age would not be recognised. */
    public static final Cause TOO_OLD = new Cause("too-old");

    /** A server is away, or its connection broke. */
    public static final Cause UNREACHABLE = new Cause("unreachable");
    /** An HTTP request was sent, and its response did not arrive in time. */
    public static final Cause TIMEOUT = new Cause("timeout");
    /** An unchanged shop's script may still be working on the attempt. */
    public static final Cause MAY_BE_RUNNING = new Cause("may-be-running");

    /** A server's certificate has expired or is not trusted. */
    public static final Cause CERTIFICATE = new Cause("certificate");
    /** The receiver's clock differs from the gateway's by more than a signature's timestamp may. */
    public static final Cause CLOCK = new Cause("clock");

    /** A saga's participant is away, but may have got the call. */
    public static final Cause PARTICIPANT_AWAY = new Cause("participant-away");
    /** A saga's payment was refunded or disputed. */
    public static final Cause MONEY_BACK = new Cause("money-back");
    /** A restored saga's money has gone back, but its goods may have left. */
    public static final Cause RESTORED_MONEY_BACK = new Cause("restored-money-back");
    /** A restored saga was paid after its deadline, and may have been rolled back. */
    public static final Cause RESTORED_PAID_LATE = new Cause("restored-paid-late");
    /** A saga's step waits while a refund or dispute is being booked. */
    public static final Cause BEING_BOOKED = new Cause("being-booked");
    /** A saga's step waits because its payment could not be checked. */
    public static final Cause PAYMENT_UNCHECKED = new Cause("payment-unchecked");
    /** A saga's step waits for a pending refund that would return all the money. */
    public static final Cause REFUND_PENDING = new Cause("refund-pending");
    /** A saga's step waits because a route that feeds the saga is paused. */
    public static final Cause ROUTE_PAUSED = new Cause("route-paused");

    /** A statement download needs the operator to correct a setting. */
    public static final Cause DOWNLOAD_MISCONFIGURED = new Cause("download-misconfigured");
    /** A statement download has failed several times. */
    public static final Cause DOWNLOAD_FAILING = new Cause("download-failing");
    /** A downloaded statement cannot be imported. */
    public static final Cause DOWNLOAD_REFUSED = new Cause("download-refused");

    private static final String OTHER = "other-";
    private static final String HTTP = "http-";
    private static final String SQL = "sql-";

    /** A response with this status. */
    public static Cause http(int status) {
        return new Cause(HTTP + status);
    }

    /** A database's error of this number. */
    public static Cause sql(int error) {
        return new Cause(SQL + error);
    }

    /** Any other fault. Equal names, such as an exception's class, stand for faults that one repair ends. */
    public static Cause other(String name) {
        return new Cause(OTHER + Integer.toHexString(name.hashCode()));
    }

    public boolean isOther() {
        return code.startsWith(OTHER);
    }

    public boolean isHttp() {
        return code.startsWith(HTTP);
    }

    /** Whether it is a response with a status of 500 to 599. */
    public boolean isServerError() {
        return code.startsWith(HTTP + 5);
    }

    public boolean isSql() {
        return code.startsWith(SQL);
    }
}
