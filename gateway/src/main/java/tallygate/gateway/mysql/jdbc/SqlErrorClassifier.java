package tallygate.gateway.mysql.jdbc;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.StoreException.Kind;

/** Classifies database errors by vendor code and SQLState, never by message. */
public final class SqlErrorClassifier {
    private static final Logger log = LoggerFactory.getLogger(SqlErrorClassifier.class);

    /** Deadlock or certification conflict, lock wait, record changed since the snapshot: all rolled back (the second by us). */
    private static final Set<Integer> TRANSIENT = Set.of(1213, 1205, 1020);

    /** Invalid data: too long, bad encoding, out of range, missing value, check constraint, bad date or null. */
    private static final Set<Integer> REFUSED =
            Set.of(1406, 1366, 1264, 1265, 1292, 1364, 1411, 1048, 1690, 3819, 4025, 1300, 1118, 3140, 1139);

    /**
     * The server did not execute the statement: not primary, read-only, too many connections, disk full, out of memory,
     * timed out or killed, missing table or missing privilege.
     */
    private static final Set<Integer> NOT_EXECUTED = Set.of(
            1047, 1290, 1792, 1836, 3100, 1040, 1203, 1226, 1114, 1021, 1030, 1026, 1041, 1038, 1969, 3024, 1317, 1146,
            1054, 1142, 1143, 1044, 1045, 1049, 1153);

    /** The server closed the session, so a commit in progress has an unknown outcome. */
    private static final Set<Integer> SESSION_ENDED = Set.of(1053, 1077, 1079, 1927, 4031, 1158, 1159, 1160, 1161);

    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DUPLICATE_KEY = 1062;
    private static final int QUERY_INTERRUPTED = 1317;
    private static final int NO_SUCH_KEY = 1176;

    private SqlErrorClassifier() {}

    /**
     * @param what the call, for the message
     * @param mayBeCommitted a statement that commits was under way
     */
    static StoreException of(String what, SQLException error, boolean mayBeCommitted) {
        if (error.getErrorCode() == LOCK_WAIT_TIMEOUT) {
            // Logged here, since most callers retry in silence. The wait itself limits the rate.
            log.warn("call=\"{}\" lock wait timed out; to find the holder, see runbooks/database.md#lock-waits", what);
        }
        Kind kind = kind(error, mayBeCommitted);
        String message = "%s: %s (error %d, SQLState %s)"
                .formatted(what, conclusion(kind), error.getErrorCode(), error.getSQLState());
        // The server's message quotes the rejected value, which may be personal data.
        return kind == Kind.REFUSED ? new StoreException(kind, message) : new StoreException(kind, message, error);
    }

    public static Kind kind(SQLException error, boolean mayBeCommitted) {
        int code = error.getErrorCode();
        if (TRANSIENT.contains(code)) {
            return Kind.TRANSIENT;
        }
        if (REFUSED.contains(code)) {
            return Kind.REFUSED;
        }
        if (NOT_EXECUTED.contains(code)) {
            return Kind.UNAVAILABLE;
        }
        String state = String.valueOf(error.getSQLState());
        boolean isServerAnswer = code > 0 && !SESSION_ENDED.contains(code);
        if (isServerAnswer && state.startsWith("22")) {
            return Kind.REFUSED;
        }
        return mayBeCommitted ? Kind.UNKNOWN : Kind.UNAVAILABLE;
    }

    /** True if the connection is broken or its server is no longer writable. */
    static boolean endsConnection(SQLException error) {
        int code = error.getErrorCode();
        return !TRANSIENT.contains(code)
                && !REFUSED.contains(code)
                && code != DUPLICATE_KEY
                && code != QUERY_INTERRUPTED;
    }

    public static boolean isDuplicateKey(SQLException error) {
        return error.getErrorCode() == DUPLICATE_KEY;
    }

    /** A statement names an index that was dropped. */
    public static boolean isIndexMissing(@Nullable Throwable error) {
        return error instanceof SQLException answer && answer.getErrorCode() == NO_SUCH_KEY;
    }

    private static String conclusion(Kind kind) {
        return switch (kind) {
            case TRANSIENT -> "rolled back by the database; retry";
            case UNAVAILABLE -> "not executed: the database is unavailable";
            case UNKNOWN -> "the connection was lost, so the commit outcome is unknown";
            case REFUSED -> "the database rejects the data of a row";
        };
    }
}
