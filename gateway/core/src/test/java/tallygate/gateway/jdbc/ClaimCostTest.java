package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.RealRig;
import tallygate.gateway.database.RowFactory;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LowWaterMarks;
import tallygate.gateway.task.store.WorkSql;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** What claims cost the server, by its own counters: they do not depend on who else uses the machine. */
@Tag("full")
class ClaimCostTest {
    private static final int LIMIT = 200;

    private final RealRig rig = new RealRig(TestDatabases.embedded());
    private final RowFactory factory = new RowFactory(rig);

    @AfterEach
    void close() {
        rig.close();
    }

    private List<LeasedTask> claim(WorkStore store, boolean whole) {
        return store.claim(WorkStore.Scan.DUE, Set.of("orders"), LIMIT, StoreRig.ME, StoreRig.LEASE, whole);
    }

    /** Since the server began; nobody else uses it. */
    private long counted(String... names) throws SQLException {
        String list = Set.of(names).stream().map(name -> "'" + name + "'").collect(Collectors.joining(","));
        try (Connection connection = rig.database().connect();
                Statement statement = connection.createStatement();
                var rows = statement.executeQuery("SHOW GLOBAL STATUS WHERE Variable_name IN (" + list + ")")) {
            long sum = 0;
            while (rows.next()) {
                sum += rows.getLong(2);
            }
            return sum;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 100_000})
    void aClaimReadsOneIndexEntryForEachTaskHoweverManyHaveFinished(int finished) throws SQLException {
        int lane = factory.lane("orders");
        factory.fill(finished, 2, lane, Duration.ofDays(1), 0);
        factory.fill(5 * LIMIT, 0, lane, Duration.ofMinutes(1), 1_000);
        WorkStore store = rig.work();
        assertThat(claim(store, true)).hasSize(LIMIT);
        long before = counted("Handler_read_key", "Handler_read_next");
        for (int i = 0; i < 3; i++) {
            assertThat(claim(store, false)).hasSize(LIMIT);
        }
        long read = counted("Handler_read_key", "Handler_read_next") - before;
        int changed = 3 * LIMIT;
        assertThat((read - changed) / (double) changed)
                .as("index entries read for each claimed task, besides the row itself that is changed")
                .isLessThanOrEqualTo(1.1);
    }

    /** MariaDB scans the whole table for an IN list of a single pair. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8, LIMIT})
    void completesAndRenewsByPrimaryKeyEvenForFewRows(int tasks) throws SQLException {
        int lane = factory.lane("orders");
        factory.fill(20_000, 2, lane, Duration.ofDays(1), 0);
        factory.fill(tasks, 0, lane, Duration.ofMinutes(1), 1_000);
        WorkStore store = rig.work();
        List<Lease> leases = claim(store, true).stream().map(LeasedTask::lease).toList();
        assertThat(leases).hasSize(tasks);
        long before = countedReads();
        assertThat(store.renew(leases, StoreRig.LEASE)).as("lost").isEmpty();
        assertThat(store.apply(leases.stream()
                        .<TaskTransition>map(TaskTransition.Done::new)
                        .toList()))
                .as("lost")
                .isEmpty();
        assertThat(countedReads() - before)
                .as("rows and index entries read to renew and to complete")
                .isLessThanOrEqualTo(4L * MultiRowSql.roundUp(tasks) + 10);
    }

    private long countedReads() throws SQLException {
        return counted("Handler_read_key", "Handler_read_next", "Handler_read_first", "Innodb_rows_read");
    }

    /** {@code -Dpaused.rows=1000000} for a million. */
    @Test
    void aPausedLaneWithManyDueRowsCostsTheOthersNothing() throws SQLException {
        int open = factory.lane("orders");
        int paused = factory.lane("paused");
        factory.fill(4 * LIMIT, 0, open, Duration.ofMinutes(1), 1_000);
        WorkStore store = rig.work();
        long before = readsOfAClaim(store);
        factory.fill(Integer.getInteger("paused.rows", 100_000), 0, paused, Duration.ofHours(1), 1_000);
        long beside = readsOfAClaim(store);
        System.out.printf("claim of %d: %d reads, beside a paused lane %d%n", LIMIT, before, beside); // console
        assertThat(beside).isLessThanOrEqualTo(before + 4);
    }

    private long readsOfAClaim(WorkStore store) throws SQLException {
        long before = counted("Handler_read_key", "Handler_read_next");
        assertThat(claim(store, true))
                .hasSize(LIMIT)
                .allMatch(task -> task.route().equals("orders"));
        return counted("Handler_read_key", "Handler_read_next") - before;
    }

    @Test
    void claimTakesThreeRoundTripsAndEmptyPollTwo() throws SQLException {
        int lane = factory.lane("orders");
        factory.fill(9 * LIMIT, 0, lane, Duration.ofMinutes(1), 1_000);
        WorkStore store = rig.work();
        claim(store, true);
        claim(store, false);
        long before = counted("Questions");
        for (int i = 0; i < 6; i++) {
            assertThat(claim(store, false)).hasSize(LIMIT);
        }
        assertThat(counted("Questions") - before - asked()).isEqualTo(6 * 3);
        while (!claim(store, false).isEmpty()) {
            // Until there is nothing left.
        }
        long idle = counted("Questions");
        for (int i = 0; i < 6; i++) {
            assertThat(claim(store, false)).isEmpty();
        }
        assertThat(counted("Questions") - idle - asked()).isEqualTo(6 * 2);
    }

    /** The overhead of reading the counters. */
    private long asked() throws SQLException {
        long first = counted("Questions");
        return counted("Questions") - first;
    }

    /** Counts page reads, because the row counters omit delete-marked index entries. */
    @Test
    void lowWaterMarkSkipsEntriesRetainedByAnOpenSnapshot() throws SQLException {
        int lane = factory.lane("orders");
        factory.fill(40_000, 0, lane, Duration.ofMinutes(10), 10_000);
        try (Connection report = rig.database().connect();
                Statement statement = report.createStatement();
                Connection connection = rig.database().connect();
                JdbcSession session = new JdbcSession(connection)) {
            statement.execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ");
            statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
            statement.executeQuery("SELECT COUNT(*) FROM async_task").close();
            List<Long> first = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                first.add(pagesReadByScan(session, lane, LowWaterMarks.BEGINNING));
            }
            for (int i = 0; i < 150; i++) {
                assertThat(claim(rig.work(), false)).hasSize(LIMIT);
            }
            Instant mark = mark(session, lane);
            List<Long> with = new ArrayList<>();
            List<Long> without = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                with.add(pagesReadByScan(session, lane, mark));
                without.add(pagesReadByScan(session, lane, LowWaterMarks.BEGINNING));
            }
            System.out.printf( // console
                    "claim with an open snapshot: first %d pages, after 30,000 tasks %d pages, without the mark %d"
                            + " pages%n",
                    fewest(first), fewest(with), fewest(without));
            assertThat(fewest(with)).as("with the mark").isLessThan(fewest(without));
            assertThat(fewest(with)).as("as in the beginning").isLessThan(5 * fewest(first));
        }
    }

    /** Where a claim that looked first begins. */
    private static Instant mark(JdbcSession session, int lane) throws SQLException {
        var marks = new LowWaterMarks().of(WorkStore.Scan.DUE, 1, false);
        Params look = session.prepare(WorkSql.READY.atLeast(1)).add(0).add(lane).add(LowWaterMarks.BEGINNING);
        try (var rows = look.query()) {
            Map<Integer, Instant> first = new HashMap<>();
            while (rows.next()) {
                first.put(rows.getInt(1), Params.instant(rows, 2));
            }
            marks.advance(List.of(new LaneIds.Lane(lane, "orders")), first, first.getOrDefault(-1, Instant.MAX));
        }
        return marks.of(lane);
    }

    private long pagesReadByScan(JdbcSession session, int lane, Instant mark) throws SQLException {
        session.begin();
        long before = counted("Innodb_buffer_pool_read_requests");
        int found = 0;
        try (var rows = session.prepare(WorkSql.CLAIM)
                .add(0)
                .add(lane)
                .add(mark)
                .add(LIMIT)
                .query()) {
            while (rows.next()) {
                found++;
            }
        }
        long pages = counted("Innodb_buffer_pool_read_requests") - before;
        session.rollback();
        assertThat(found).isEqualTo(LIMIT);
        return pages;
    }

    /** Background activity of the server can only add reads. */
    private static long fewest(List<Long> values) {
        return Collections.min(values);
    }
}
