package tallygate.gateway.local;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.ReceiverKeys;

/**
 * Knows whether a handler writes apart from its transaction, as through a pool of its own. The sign is that it accepts
 * live money without using the transaction. Each call of such a handler is first recorded in {@code applied_effect}, so
 * that a retry knows of it after a failure, a timeout or a crash, on any node.
 */
final class BookingApart {
    /** No delivery has this key. Its doubt stands for the handler as a whole. */
    private static final String HANDLER = "tallygate:handler";

    enum Risk {
        NONE,
        FIRST_CALL,
        /** An earlier call for this key may have booked. */
        REPEAT
    }

    private final ReceiverKeys keys;

    /** For these the running code has used its transaction. It may have been repaired, or just ignore other types. */
    private final Set<String> typesInTransaction = ConcurrentHashMap.newKeySet();

    private volatile boolean isApart;

    /** Until then, only another node or an earlier run can know. */
    private volatile boolean hasAcceptedMoney;

    BookingApart(ReceiverKeys keys) {
        this.keys = keys;
    }

    /** Leaves no transaction open. */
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

    /** Writes in the call's transaction. */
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
