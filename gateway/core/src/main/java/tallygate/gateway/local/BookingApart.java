package tallygate.gateway.local;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.ReceiverKeys;

/**
 * Keeps a retry from booking twice when a local handler writes outside the transaction that it is given, as through a
 * pool of its own. A rollback then removes the idempotency key, but not the handler's writes.
 *
 * <p>A handler counts as booking <em>apart</em> once it accepts live money without using the transaction. From then on,
 * a marker (a <em>doubt</em>) for the key is committed to {@code applied_effect} before each call, so that a retry on
 * any node knows of the call after a failure, a timeout or a crash.
 */
final class BookingApart {
    /** No delivery has this key. A doubt under it records that the handler books apart. */
    private static final String HANDLER = "tallygate:handler";

    enum Risk {
        NONE,
        /** The handler may book apart, so a failure of this call may have taken effect. */
        FIRST_CALL,
        /** An earlier call for this key may have booked. An automatic retry fails the task, for a person to check. */
        REPEAT
    }

    private final ReceiverKeys keys;

    /**
     * The business types for which this process has seen the handler use its transaction. They need no doubt. The
     * handler may have been repaired, or may just ignore other types.
     */
    private final Set<String> typesInTransaction = ConcurrentHashMap.newKeySet();

    private volatile boolean isApart;

    /** Until this is true, only the database can tell whether another node or an earlier run saw it book apart. */
    private volatile boolean hasAcceptedMoney;

    BookingApart(ReceiverKeys keys) {
        this.keys = keys;
    }

    /** Commits a doubt for the call if the handler books apart. Leaves no transaction open. */
    Risk beforeCall(Connection connection, Envelope event) throws SQLException {
        if (typesInTransaction.contains(event.bizType()) || (hasAcceptedMoney && !isApart)) {
            return Risk.NONE;
        }
        try {
            Risk risk = Risk.NONE;
            if (isApart || keys.isDoubted(connection, HANDLER)) {
                isApart = true;
                risk = keys.doubt(connection, event.idempotencyKey()) ? Risk.FIRST_CALL : Risk.REPEAT;
            }
            connection.commit();
            return risk;
        } catch (SQLException e) {
            HandlerDatabase.rethrowIfTableIsMissing(e);
            throw e;
        }
    }

    /** Learns from the call whether the handler books apart. Writes in the call's transaction. */
    void afterCall(Connection connection, Envelope event, boolean usedTransaction, boolean isAccepted)
            throws SQLException {
        if (usedTransaction) {
            typesInTransaction.add(event.bizType());
        }
        if (isAccepted && event.deltaMinor() != 0 && !event.isTest()) {
            if (!usedTransaction && !isApart) {
                isApart = true;
                keys.doubt(connection, HANDLER);
            }
            hasAcceptedMoney = true;
        }
    }
}
