package tallygate.gateway.jdbc;

import com.mysql.cj.exceptions.SSLParamsException;
import java.io.EOFException;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.runtime.StoreException.Kind;

/** Classifies database errors by vendor code and SQLState, never by message. */
public final class SqlErrorClassifier {
    private static final Logger log = LoggerFactory.getLogger(SqlErrorClassifier.class);

    /**
     * Deadlock or certification conflict, lock wait, record changed since the snapshot: all rolled back (the second by
     * us).
     */
    private static final Set<Integer> TRANSIENT = Set.of(1213, 1205, 1020);

    /** Invalid data: too long, bad encoding, out of range, missing value, check constraint, bad date or null. */
    private static final Set<Integer> REFUSED =
            Set.of(1406, 1366, 1264, 1265, 1292, 1364, 1411, 1048, 1690, 3819, 4025, 1300, 1118, 3140, 1139);

    /** The server closed the session, so a commit in progress has an unknown outcome. */
    private static final Set<Integer> SESSION_ENDED = Set.of(1053, 1077, 1079, 1927, 4031, 1158, 1159, 1160, 1161);

    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final Set<Integer> TIMED_OUT = Set.of(LOCK_WAIT_TIMEOUT, 1969, 3024);
    private static final int DUPLICATE_KEY = 1062;
    private static final int QUERY_INTERRUPTED = 1317;
    private static final int NO_SUCH_KEY = 1176;
    private static final int CAUSES_MAX = 20;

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
        Sentence message = summary(what, kind, error, quotation(error));
        // The server's message quotes the rejected value, which may be personal data.
        return kind == Kind.REFUSED ? new StoreException(kind, message) : new StoreException(kind, message, error);
    }

    /** Why the pool got no connection. Without the last error, a wrong password would look like an outage. */
    static StoreException ofBorrowing(String what, long seconds, SQLException timeout) {
        Sentence message = timeout.getCause() instanceof SQLException last
                ? summary(
                        what,
                        Kind.UNAVAILABLE,
                        last,
                        ": "
                                + String.valueOf(last.getMessage())
                                        .lines()
                                        .findFirst()
                                        .orElse(""))
                : Sentence.of("outcome.detail.database-busy", what, seconds).causedBy(Cause.UNREACHABLE);
        return new StoreException(Kind.UNAVAILABLE, message, timeout);
    }

    public static Kind kind(SQLException error, boolean mayBeCommitted) {
        int code = error.getErrorCode();
        if (TRANSIENT.contains(code)) {
            return Kind.TRANSIENT;
        }
        if (REFUSED.contains(code)) {
            return Kind.REFUSED;
        }
        if (notExecuted(code).isPresent()) {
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

    /** The error's number and, if they can hold no value of a row, the server's own words. */
    public static String describe(SQLException error) {
        return "error " + error.getErrorCode() + quotation(error);
    }

    private static String quotation(SQLException error) {
        return ServerMessages.quotable(error).map(words -> ": " + words).orElse("");
    }

    private static Sentence summary(String what, Kind kind, SQLException error, String quotation) {
        int code = error.getErrorCode();
        Sentence why = notExecuted(code)
                .or(() -> failedHandshake(error))
                .or(() -> failedStatement(kind, error))
                .orElseGet(() -> conclusion(kind, code));
        return Sentence.of("outcome.detail.database-error", what, why, code, error.getSQLState(), quotation)
                .causedBy(cause(error));
    }

    /** A lost connection and a timeout are both signs of an outage. Any other error is known by its number. */
    private static Cause cause(SQLException error) {
        boolean isOutage = String.valueOf(error.getSQLState()).matches("08...|70100|null")
                || TIMED_OUT.contains(error.getErrorCode());
        return isOutage ? Cause.UNREACHABLE : Cause.sql(error.getErrorCode());
    }

    /** The server is there and has said no, so nobody should look for an outage. */
    private static Optional<Sentence> failedStatement(Kind kind, SQLException error) {
        boolean isAnswer = ServerMessages.quotable(error).isPresent()
                || String.valueOf(error.getSQLState()).matches("(23|42|45).*");
        return isAnswer && kind != Kind.REFUSED
                ? Optional.of(Sentence.of("outcome.database.statement"))
                : Optional.empty();
    }

    /** The driver reports a rejected certificate as a communications failure, like a server that is down. */
    private static Optional<Sentence> failedHandshake(SQLException error) {
        List<Throwable> causes = Stream.<Throwable>iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
        Throwable root = causes.getLast();
        // The driver's check of the host name throws a NullPointerException for a certificate without any name.
        if (root instanceof NullPointerException
                && Stream.of(root.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("checkServerTrusted"))) {
            return Optional.of(Sentence.of("outcome.database.tls-no-host"));
        }
        boolean isTls = causes.stream()
                .anyMatch(cause -> cause instanceof SSLHandshakeException
                        || cause instanceof GeneralSecurityException
                        || cause instanceof SSLParamsException);
        // A server that stops, or a proxy without one, also ends a handshake.
        boolean isCutOff = root instanceof EOFException || root instanceof SocketException;
        return isTls && !isCutOff ? Optional.of(Sentence.of("outcome.database.tls", root)) : Optional.empty();
    }

    /** Why the server did not execute the statement; empty if the code does not prove that. */
    private static Optional<Sentence> notExecuted(int code) {
        return Optional.ofNullable(
                switch (code) {
                    case 1290, 1792, 1836 -> Sentence.of("outcome.database.read-only");
                    case 1047, 3100 -> Sentence.of("outcome.database.not-primary");
                    case 1040, 1203 -> Sentence.of("outcome.database.connections");
                    case 1226 -> Sentence.of("outcome.database.user-limit");
                    case 1114, 1021 -> Sentence.of("outcome.database.full");
                    case 1030, 1026 -> Sentence.of("outcome.database.storage");
                    case 1041, 1038 -> Sentence.of("outcome.database.memory");
                    case 1969, 3024 -> Sentence.of("outcome.database.timeout");
                    case QUERY_INTERRUPTED -> Sentence.of("outcome.database.killed");
                    case 1146, 1054 -> Sentence.of("outcome.database.schema");
                    case 1142, 1143, 1044 -> Sentence.of("outcome.database.privilege");
                    case 1045 -> Sentence.of("outcome.database.password");
                    case 3159 -> Sentence.of("outcome.database.tls-required");
                    case 1049 -> Sentence.of("outcome.database.database");
                    case 1153 -> Sentence.of("outcome.database.packet");
                    default -> null;
                });
    }

    /** A server with a full disk often just waits, which shows as a lock wait or a lost connection. */
    private static Sentence conclusion(Kind kind, int code) {
        return switch (kind) {
            case TRANSIENT ->
                code == LOCK_WAIT_TIMEOUT
                        ? Sentence.of("outcome.database.lock-wait")
                        : Sentence.of("outcome.database.rolled-back");
            case UNAVAILABLE -> Sentence.of("outcome.database.unavailable");
            case UNKNOWN -> Sentence.of("outcome.database.commit-unknown").causedBy(Cause.UNREACHABLE);
            case REFUSED -> Sentence.of("outcome.database.refused");
        };
    }
}
