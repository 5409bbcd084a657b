package tallygate.gateway.schema;

import java.util.Collection;

/**
 * The result of one database check.
 *
 * @param what was looked at, for example {@code innodb_flush_log_at_trx_commit}
 * @param value as found
 * @param advice what to do; empty when it is as it should be
 * @param isFatal the gateway cannot work at all, so it refuses to start in development mode too
 */
public record Finding(Level level, String what, String value, String advice, boolean isFatal) {
    public Finding(Level level, String what, String value, String advice) {
        this(level, what, value, advice, false);
    }

    public enum Level {
        OK,
        /** Works, with a risk that the advice names. */
        WARNING,
        /** Work may stall, but nothing is lost: a gateway that stayed down would do more harm. */
        DEGRADED,
        /** An acknowledged callback could be lost or done twice: production refuses to start. */
        UNSAFE
    }

    private static final String LOSS_WINDOW = "loss-window";

    /** Whether it describes which acknowledged callbacks a failover could lose. */
    public boolean isLossWindow() {
        return what.equals(LOSS_WINDOW);
    }

    /** What a failover may lose. */
    public static Finding lossWindow(Level level, String value, String advice) {
        return new Finding(level, LOSS_WINDOW, value, advice);
    }

    public static Finding ok(String what, String value) {
        return new Finding(Level.OK, what, value, "");
    }

    public static Finding warning(String what, String value, String advice) {
        return new Finding(Level.WARNING, what, value, advice);
    }

    public static Finding degraded(String what, String value, String advice) {
        return new Finding(Level.DEGRADED, what, value, advice);
    }

    public static Finding unsafe(String what, String value, String advice) {
        return new Finding(Level.UNSAFE, what, value, advice);
    }

    /** OK if the condition holds, otherwise unsafe. */
    public static Finding require(boolean isFine, String what, String value, String advice) {
        return isFine ? ok(what, value) : unsafe(what, value, advice);
    }

    public static Finding fatal(String what, String value, String advice) {
        return new Finding(Level.UNSAFE, what, value, advice, true);
    }

    /** Whether it says that the server accepts no writes, which may pass with a failover. */
    public boolean isReadOnly() {
        return level == Level.UNSAFE && what.equals("read_only");
    }

    /** Downgrades an unsafe finding to a warning if the operator has accepted it by name. */
    public Finding accepting(Collection<String> accepted) {
        return level == Level.UNSAFE && !isFatal && accepted.contains(what)
                ? warning(what, value, "Accepted by database.accept-findings.")
                : this;
    }
}
