package tallygate.gateway.database.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.config.text.Language;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.database.Numbers;
import tallygate.gateway.database.RowFactory;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.Finding.Level;

/** Every hot query uses its index, and the check detects one that does not. */
@Tag("full")
@Tag("mysql")
class PlanChecksTest {
    private final GatewayStoreRig rig = new GatewayStoreRig(TestDatabases.embedded());

    @AfterEach
    void close() {
        rig.close();
    }

    private List<Finding> plans(Level level) {
        return rig.stores().plans().stream()
                .filter(finding -> finding.level() == level)
                .toList();
    }

    /** The server estimates a table's size from a sample, so this one is far above the limit, and only ANALYZE counts it. */
    private void fillBacklog() {
        rig.execute("ALTER TABLE async_task STATS_AUTO_RECALC = 0");
        var rows = new RowFactory(rig);
        rows.fill(30_000, 0, rows.lane("orders"), Duration.ofMinutes(20), 1_000);
    }

    @Test
    void anEmptyTableHasAllItsIndexes() {
        assertThat(plans(Level.OK)).hasSize(HotQuery.all().size());
    }

    @Test
    void largeTableNeedsNoFullScanOrSort() {
        var rows = new RowFactory(rig);
        rows.fill(30_000, 2, rows.lane("orders"), Duration.ofDays(1), 1_000);
        rows.fill(2_000, 0, rows.lane("orders"), Duration.ofMinutes(5), 1_000);
        assertThat(rig.stores().plans())
                .allSatisfy(finding ->
                        assertThat(finding.level()).as(finding.toString()).isEqualTo(Level.OK));
    }

    @Test
    void acceptsATableOfDeliveredTasksWithTimeOrderedIds() {
        int lane = new RowFactory(rig).lane("orders");
        rig.execute("INSERT INTO async_task (id, event_id, route, lane, status) SELECT (1 << 58) + (seq << 22), seq,"
                + " 'orders', "
                + lane + ", 2 FROM " + Numbers.of(1, 15_000) + " s");
        rig.execute("ANALYZE TABLE async_task");
        assertThat(rig.stores().plans())
                .filteredOn(finding -> finding.level() != Level.OK)
                .isEmpty();
    }

    /** MariaDB 10.11 scans a joined table that has at most one row. */
    @Test
    void acceptsAScanOfASmallJoinedTable() {
        try (var older = new GatewayStoreRig(
                TestDatabases.debian().orElseGet(() -> Assumptions.abort("Debian's MariaDB is not installed")))) {
            var rows = new RowFactory(older);
            rows.fill(15_000, 2, rows.lane("orders"), Duration.ofDays(1), 1_000);
            older.execute("ANALYZE TABLE async_task");

            assertThat(older.stores().plans())
                    .anyMatch(plan -> plan.value().contains("; ALL key=null"))
                    .allMatch(plan -> plan.level() == Level.OK);
        }
    }

    @Test
    void noPlanPreventsAProductionStart() {
        fillBacklog();
        rig.execute("ALTER TABLE async_task DROP KEY k_txn, DROP KEY k_due, ADD KEY k_due (status, lane)");
        rig.execute("ANALYZE TABLE async_task");
        assertThat(rig.stores().check(Clock.systemUTC(), Language.ENGLISH))
                .filteredOn(finding -> finding.what().matches("(plan|indexes) of .*"))
                .extracting(Finding::level)
                .contains(Level.WARNING, Level.DEGRADED)
                .doesNotContain(Level.UNSAFE);
    }

    /** Where few tasks are under way, an optimizer prefers to find them by their state, and locks those of other nodes on the way. */
    @Test
    void updatesByIdForcePrimaryKey() throws SQLException {
        var rows = new RowFactory(rig);
        rows.fill(30_000, 2, rows.lane("orders"), Duration.ofDays(1), 1_000);
        rows.fill(1, 1, rows.lane("orders"), Duration.ofMinutes(5), 1_000);
        rows.fill(1, 0, rows.lane("orders"), Duration.ofMinutes(5), 1_000);
        rig.execute("ANALYZE TABLE async_task");
        List<HotQuery> changes = HotQuery.all().stream()
                .filter(query -> query.sql().startsWith("UPDATE async_task FORCE INDEX (PRIMARY)"))
                .toList();
        assertThat(changes)
                .extracting(HotQuery::name)
                .contains("lease", "complete", "renew", "release", "let settle", "park for its turn");
        try (Connection connection = rig.database().connect();
                JdbcSession session = new JdbcSession(connection)) {
            for (HotQuery query : changes) {
                assertThat(way(session, query)).as(query.name()).isEqualTo("range PRIMARY");
            }
            long misled = 0;
            for (HotQuery query : changes) {
                String left = query.sql().replace(" FORCE INDEX (PRIMARY)", "");
                var free = new HotQuery(query.name(), query.table(), query.index(), left, query.values());
                misled += way(session, free).equals("range PRIMARY") ? 0 : 1;
            }
            assertThat(misled)
                    .as("statements that go another way when they are not told")
                    .isPositive();
        }
    }

    private static String way(JdbcSession session, HotQuery query) throws SQLException {
        try (ResultSet plan = query.explain(session).query()) {
            return plan.next() ? plan.getString("type") + " " + plan.getString("key") : "";
        }
    }

    /** Seen on an empty table already, where the plan itself says nothing. */
    @Test
    void detectsDroppedIndex() {
        Map<String, String> drops = Map.of(
                "async_task.k_due", "plan of claim",
                "async_task.k_biz", "plan of older tasks of the key",
                "async_task.uk_event", "plan of duplicates",
                "async_task.k_txn", "plan of tasks of a transaction",
                "statement_row.k_txn", "plan of statement rows of a movement",
                "task_probe.k_due", "plan of due questions");
        for (Map.Entry<String, String> drop : drops.entrySet()) {
            String[] names = drop.getKey().split("\\.");
            rig.execute("ALTER TABLE " + names[0] + " DROP KEY " + names[1]);
            assertThat(plans(Level.DEGRADED).stream().map(Finding::what).collect(Collectors.toSet()))
                    .as("without %s", drop.getKey())
                    .contains(drop.getValue());
        }
    }

    @Test
    void warnsOfAClaimThatWouldSortALargeTable() {
        fillBacklog();
        rig.execute("ALTER TABLE async_task DROP KEY k_due, ADD KEY k_due (status, lane)");
        rig.execute("ANALYZE TABLE async_task");
        assertThat(plans(Level.WARNING))
                .filteredOn(finding -> finding.what().equals("plan of claim"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.value()).contains("filesort"));
    }

    /** MySQL caches table sizes for a day. */
    @Test
    void usesCurrentTableSize() {
        assertThat(plans(Level.WARNING)).isEmpty();
        rig.execute("ALTER TABLE async_task DROP KEY k_due, ADD KEY k_due (status, lane)");
        rig.execute("INSERT INTO async_task (id, event_id, lane) SELECT seq, CONCAT('e', seq), 1 FROM "
                + Numbers.of(1, 30_000) + " s");
        await().atMost(Duration.ofSeconds(40))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(plans(Level.WARNING))
                        .extracting(Finding::what)
                        .contains("plan of claim"));
    }
}
