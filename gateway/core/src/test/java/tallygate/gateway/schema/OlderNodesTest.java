package tallygate.gateway.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.runtime.StoreException;

/** A new node migrates only when no older node runs, and none can come back afterwards. */
@Tag("slow")
@Tag("mysql")
@Tag("F-53")
class OlderNodesTest {
    /** The statements with which every older version joins, renews and leaves, without their other columns. */
    private static final String JOIN = """
        INSERT INTO node (node, incarnation, name, version, config_digest, started_at, heartbeat_at, lease_until)
        VALUES (%1$d, %1$d, 'old-%1$d', '0.12.0', '', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), UTC_TIMESTAMP(3) + INTERVAL 30 SECOND)
        """;

    private static final String RENEW = """
        UPDATE node
           SET heartbeat_at = heartbeat_at + INTERVAL 5 SECOND, lease_until = lease_until + INTERVAL 5 SECOND
         WHERE lease_until > UTC_TIMESTAMP(3)
        """;

    private static final String LEAVE = "UPDATE node SET lease_until = UTC_TIMESTAMP(3) WHERE node = %d";
    private static final String OUTAGE =
            "UPDATE node SET heartbeat_at = heartbeat_at - INTERVAL 2 HOUR, lease_until = lease_until - INTERVAL 2"
                    + " HOUR";

    private final OldSchema database = new OldSchema(72);
    private final List<List<String>> waitedFor = new ArrayList<>();

    OlderNodesTest() throws SQLException {}

    @BeforeEach
    void startAnOlderNode() {
        database.execute(JOIN.formatted(1));
    }

    /** Migrates, and calls the action with the number of each pause. */
    private void migrate(IntConsumer duringPause) {
        database.migrate((nodes, _) -> {
            assertThat(database.column("SHOW TABLES")).contains("alert_told");
            assertThat(waitedFor).hasSizeLessThan(300);
            waitedFor.add(nodes);
            duringPause.accept(waitedFor.size());
        });
        assertThat(database.column("SHOW TABLES")).doesNotContain("alert_told");
    }

    @Test
    void waitsWhileAnyOlderNodeRenewsAndTakesOverWhenTheLastHasLeft() {
        database.execute(JOIN.formatted(2));

        migrate(pause -> {
            assertThat(database.column("SELECT version FROM tallygate_schema")).doesNotContain("73");
            database.execute(pause == 10 ? LEAVE.formatted(1) : pause == 100 ? LEAVE.formatted(2) : RENEW);
        });

        assertThat(waitedFor).hasSize(100);
        assertThat(waitedFor.getFirst()).containsExactly("old-1 (0.12.0)", "old-2 (0.12.0)");
        assertThat(waitedFor.getLast()).containsExactly("old-2 (0.12.0)");
    }

    @Test
    void doesNotWaitForANodeThatStoppedCleanly() {
        database.execute(LEAVE.formatted(1));

        migrate(_ -> {});

        assertThat(waitedFor).isEmpty();
    }

    @Test
    @Tag("mysql-ci")
    void aFrozenNodeIsGivenOneLeasePeriodAndCanThenNeitherRenewNorJoin() {
        migrate(_ -> {});

        assertThat(OlderNodes.POLL_INTERVAL.multipliedBy(waitedFor.size())).hasSeconds(30);
        assertThat(database.column("SELECT name FROM node WHERE lease_until > UTC_TIMESTAMP(3)"))
                .isEmpty();
        assertThatThrownBy(() -> database.execute(JOIN.formatted(2))).hasMessageContaining("started_at");
    }

    @Test
    void aLeaseThatExpiredDuringAnOutageIsNotTakenForAStop() {
        database.execute(OUTAGE);

        migrate(pause -> {
            if (pause == 50) {
                database.execute("DELETE FROM node", JOIN.formatted(2));
            } else if (pause == 70) {
                database.execute(LEAVE.formatted(2));
            }
        });

        assertThat(waitedFor).hasSize(70);
    }

    @Test
    void timeOnAReadOnlyServerDoesNotCount() {
        try {
            migrate(pause -> database.execute("SET GLOBAL read_only = " + (pause >= 20 && pause < 90)));
        } finally {
            database.execute("SET GLOBAL read_only = FALSE");
        }

        assertThat(waitedFor).hasSize(149);
    }

    @Test
    void waitsForANodeThatStartsAfterTheFirstCheck() throws SQLException {
        try (var connection = database.connect()) {
            // This method is past the first check.
            new Migrations(new JdbcSession(connection), (nodes, _) -> {
                        assertThat(database.column("SHOW TABLES")).contains("alert_told");
                        waitedFor.add(nodes);
                        database.execute(LEAVE.formatted(1));
                    })
                    .apply(MigrationScript.BUNDLED);
        }

        assertThat(waitedFor).containsExactly(List.of("old-1 (0.12.0)"));
    }

    @Test
    void aSecondNewNodeDoesNotWaitForTheFirst() {
        database.migrate((nodes, _) -> {
            waitedFor.add(nodes);
            assertThat(waitedFor).hasSize(1);
            database.execute(LEAVE.formatted(1));
            database.migrate(OlderNodes.REFUSE_IF_ALIVE);
            database.execute(JOIN.replace("started_at", "joined_at").formatted(2));
        });

        assertThat(waitedFor).hasSize(1);
    }

    @Test
    void aCommandRefusesAndChangesNothingWhileAnOlderNodeIsAlive() {
        assertThatThrownBy(() -> database.migrate((nodes, isAnyAlive) -> {
                    database.execute(RENEW);
                    OlderNodes.REFUSE_IF_ALIVE.pause(nodes, isAnyAlive);
                }))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("older version still run: old-1 (0.12.0). Finish the upgrade first");

        assertThat(database.column("SELECT version FROM tallygate_schema")).doesNotContain("73");
    }

    @Test
    void anOlderVersionFindsAChecksumThatItRefusesAndThisOneAcceptsIt() throws SQLException {
        String checksum = "SELECT checksum FROM tallygate_schema WHERE version = '1'";
        List<String> before = database.column(checksum);
        database.execute(LEAVE.formatted(1));

        migrate(_ -> {});

        assertThat(database.column(checksum)).hasSize(1).isNotEqualTo(before);
        try (var connection = database.connect();
                var session = new JdbcSession(connection)) {
            assertThat(new MigrationChecks(session, SchemaState.read(session)).run())
                    .noneMatch(Finding::isFatal);
        }
    }

    @Test
    void whatANodeWithoutTheLedgerLeftIsEnteredAndSummarisedAgain() {
        database.execute(
                LEAVE.formatted(1),
                "UPDATE ledger_history SET is_complete = TRUE, last_task_id = (60001 << 22)",
                "UPDATE retention_mark SET last_id = 500000 WHERE name = 'ledger-hours'");

        migrate(_ -> {});

        assertThat(ledgerMarks()).containsExactly("0 4194304 0");
    }

    @Test
    void whatANodeWithTheLedgerLeftIsNotEnteredAgain() {
        database.execute(
                LEAVE.formatted(1),
                "UPDATE node SET ledger_incarnation = incarnation, hours_incarnation = incarnation",
                "UPDATE ledger_history SET is_complete = TRUE, last_task_id = 7",
                "UPDATE retention_mark SET last_id = 500000 WHERE name = 'ledger-hours'");

        migrate(_ -> {});

        assertThat(ledgerMarks()).containsExactly("1 7 500000");
    }

    @Test
    void aGapKeepsItsExactCause() {
        database.execute(LEAVE.formatted(1), """
            INSERT INTO ledger_gap (account, event_id, cause, exact_cause, endpoint, event_type, task_id, biz_id, currency)
            VALUES ('a', '1', 'UNKNOWN_TYPE', 'THIN_EVENT', 'e', 't', 1, '', ''), ('a', '2', 'MONEY_IN', NULL, 'e', 't', 2, '', '')
            """);

        migrate(_ -> {});

        assertThat(database.column("SELECT cause FROM ledger_gap ORDER BY event_id"))
                .containsExactly("THIN_EVENT", "MONEY_IN");
    }

    private List<String> ledgerMarks() {
        return database.column("SELECT CONCAT_WS(' ', is_complete, last_task_id, last_id)"
                + " FROM ledger_history, retention_mark WHERE name = 'ledger-hours'");
    }
}
