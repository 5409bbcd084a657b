package tallygate.gateway.database.check;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.schema.Finding;

/**
 * Derives from the replication status which acknowledged callbacks a failover could lose. Needs no special privileges.
 */
final class Replication {
    /** Both kinds of servers; MySQL 8.0.26 renamed master to source. */
    private static final String STATUS = """
        SHOW GLOBAL STATUS
         WHERE Variable_name IN ('rpl_semi_sync_master_status', 'rpl_semi_sync_source_status',
               'rpl_semi_sync_master_clients', 'rpl_semi_sync_source_clients', 'slaves_connected', 'slave_running')
        """;

    /** With a shorter timeout, a replica restart makes replication fall back to asynchronous. */
    private static final long TIMEOUT_MILLIS_MIN = 3_600_000;

    private final Map<String, String> variables;
    private final Map<String, String> status;
    private final Messages messages;

    private Replication(Map<String, String> variables, Map<String, String> status, Language language) {
        this.variables = variables;
        this.status = status;
        this.messages = Messages.of("replication", language);
    }

    /** @param variables as SHOW VARIABLES lists them */
    static Replication read(JdbcSession session, Map<String, String> variables, Language language) throws SQLException {
        Map<String, String> status = session.prepare(STATUS)
                .map(row -> row.getString("Variable_name").toLowerCase(Locale.ROOT), row -> row.getString("Value"));
        return of(variables, status, language);
    }

    static Replication of(Map<String, String> variables, Map<String, String> status, Language language) {
        return new Replication(Map.copyOf(variables), Map.copyOf(status), language);
    }

    /** Describes what a failover could lose. */
    Finding lossWindow() {
        if (isOn(status("slave_running"))) {
            return finding(Finding.Level.WARNING, "replica");
        }
        if (isOn(variable("wsrep_on"))) {
            return finding(Finding.Level.WARNING, "galera");
        }
        if (!variable("group_replication_group_name").isEmpty()) {
            return finding(Finding.Level.OK, "group");
        }
        if (!isOn(variable("log_bin"))) {
            return finding(Finding.Level.OK, "no-binlog");
        }
        return isOn(semi("enabled")) ? semiSync() : asynchronous();
    }

    private Finding asynchronous() {
        if (status("slaves_connected").equals("0")) {
            return finding(Finding.Level.WARNING, "no-replica");
        }
        if (status("slaves_connected").isEmpty()) {
            return finding(Finding.Level.WARNING, "unknown-replica");
        }
        return finding(Finding.Level.WARNING, "async");
    }

    private Finding finding(Finding.Level level, String key, Object... arguments) {
        return Finding.lossWindow(
                level, messages.get(key, arguments), level == Finding.Level.OK ? "" : messages.get(key + ".advice"));
    }

    private Finding semiSync() {
        String clients = status("rpl_semi_sync_master_clients") + status("rpl_semi_sync_source_clients");
        if (!isOn(status("rpl_semi_sync_master_status") + status("rpl_semi_sync_source_status"))) {
            return finding(Finding.Level.WARNING, "degraded", clients);
        }
        if (!semi("wait_point").equals("AFTER_SYNC")) {
            return finding(Finding.Level.WARNING, "wait-point", semi("wait_point"));
        }
        long timeout = millis(semi("timeout"));
        if (timeout < TIMEOUT_MILLIS_MIN) {
            return finding(Finding.Level.WARNING, "timeout", timeout);
        }
        return finding(Finding.Level.OK, "semi-sync");
    }

    private String semi(String name) {
        return variable("rpl_semi_sync_master_" + name) + variable("rpl_semi_sync_source_" + name);
    }

    private String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    private String status(String name) {
        return status.getOrDefault(name, "");
    }

    private static long millis(String number) {
        return number.isEmpty() ? 0 : Long.parseLong(number);
    }

    private static boolean isOn(String value) {
        return value.equalsIgnoreCase("ON") || value.equals("1");
    }
}
