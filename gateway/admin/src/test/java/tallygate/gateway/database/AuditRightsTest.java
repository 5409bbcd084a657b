package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.ledger.store.LedgerHooks;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.OperatorAction.ResendTask;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.store.MySqlAdminStore;

/** An action is rolled back if its audit entry cannot be written. */
class AuditRightsTest {
    private static final Actor LIN = new Actor("lin", "127.0.0.1");

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    /** A database user without the privilege to write the audit log. */
    private DatabaseSettings userWithoutAuditPrivilege() throws SQLException {
        String url = database.settings().url();
        String name = url.substring(url.lastIndexOf('/') + 1).replaceAll("\\?.*", "");
        try (Connection root = database.connectAsRoot();
                Statement statement = root.createStatement()) {
            statement.execute("DROP USER IF EXISTS 'mute'@'%'");
            statement.execute("CREATE USER 'mute'@'%' IDENTIFIED BY 'mute'");
            statement.execute("GRANT SELECT, UPDATE, DELETE ON `" + name + "`.* TO 'mute'@'%'");
            List<String> tables = new ArrayList<>();
            try (ResultSet row = statement.executeQuery("SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")) {
                while (row.next()) {
                    tables.add(row.getString(1));
                }
            }
            tables.remove("audit_log");
            for (String table : tables) {
                statement.execute("GRANT INSERT ON `" + name + "`.`" + table + "` TO 'mute'@'%'");
            }
        }
        DatabaseSettings own = database.settings();
        return new DatabaseSettings(own.url(), "mute", "mute", own.timeouts(), own.poolSize());
    }

    @Test
    @Tag("T-34")
    void rollsBackIfAuditEntryCannotBeWritten() throws SQLException {
        TaskIds ids = new TaskIds(1, 0, Clock.systemUTC());
        TaskId task = ids.next();
        try (Connections connections = database.open();
                Connections userWithoutAuditPrivilege =
                        new Connections(userWithoutAuditPrivilege(), WrappingKeys.NONE, System::nanoTime)) {
            connections
                    .shopIntake(ids::next)
                    .insert(List.of(Samples.due(task, "evt-audit").task()), 0, Duration.ofSeconds(30));
            StateChange cancel = new StateChange(task, TaskStatus.PENDING, TaskStatus.COMPENSATED, LIN, "a test");
            assertThatThrownBy(() -> new MySqlAdminStore(
                                    userWithoutAuditPrivilege.pool(),
                                    userWithoutAuditPrivilege.cipher(),
                                    LedgerHooks::releaseNeedsApproval)
                            .change(cancel))
                    .isInstanceOf(StoreException.class);
            assertThatThrownBy(() -> new OperationsStore(
                                    userWithoutAuditPrivilege.pool(), userWithoutAuditPrivilege.cipher())
                            .readPayload(task, LIN, "raw"))
                    .isInstanceOf(StoreException.class);
            assertThatThrownBy(() -> TestApprovals.required(userWithoutAuditPrivilege)
                            .request(new ResendTask(task, "2.1.0"), LIN, "a test"))
                    .isInstanceOf(StoreException.class);
            assertThat(new MySqlAdminStore(connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                            .find(task)
                            .orElseThrow()
                            .status())
                    .isEqualTo(TaskStatus.PENDING);
            assertThat(TestApprovals.required(connections).list(10)).isEmpty();
            assertThat(new MySqlAdminStore(connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                            .change(cancel))
                    .isInstanceOf(ChangeResult.Made.class);
        }
    }
}
