package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.database.RowFactory;
import tallygate.gateway.database.ServerCpu;
import tallygate.gateway.database.ServerReads;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.check.HotQuery;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/**
 * The same work reads the same number of rows and index entries however many tasks have finished, by the server's own counters: they
 * do not depend on who else uses the machine. The server's processor time does, so it is only printed, and taken of both tables in
 * turn. {@code -Dflat.small=100000 -Dflat.large=10000000 -Dflat.rounds=200} for ten million.
 */
@Tag("full")
class ConstantReadCostTest {
    private static final int BATCH = 192;
    private static final int ROUNDS = Integer.getInteger("flat.rounds", 5);
    private static final Set<String> PAGES =
            Set.of("list by state", "list by arrival", "tasks of an order", "tasks of a transaction", "duplicates");

    private interface Step {
        void run() throws SQLException;
    }

    /** What so much work cost the server. */
    private record Cost(long reads, long micros) {}

    @Test
    void readCostIsIndependentOfFinishedTasks() throws SQLException {
        try (var small = new Table(Integer.getInteger("flat.small", 10_000));
                var large = new Table(Integer.getInteger("flat.large", 40_000))) {
            for (int round = 0; round < ROUNDS; round++) {
                small.round();
                large.round();
            }
            for (String what : small.costs.keySet()) {
                Cost few = small.median(what);
                Cost many = large.median(what);
                System.out.printf( // console
                        "%s beside %d and %d finished tasks: %d and %d reads, %d and %d us%n",
                        what, small.finished, large.finished, few.reads(), many.reads(), few.micros(), many.micros());
                assertThat(many.reads())
                        .as("rows and index entries read for: %s", what)
                        .isLessThanOrEqualTo(few.reads() + few.reads() / 10 + 5);
            }
        }
    }

    /** So many finished tasks in a database of their own, and what work beside them has cost. */
    private static final class Table implements AutoCloseable {
        private final GatewayStoreRig rig =
                new GatewayStoreRig(TestDatabases.named().orElseGet(TestDatabases::embedded));
        private final Map<String, List<Cost>> costs = new LinkedHashMap<>();
        private final SplittableRandom random = new SplittableRandom(1);
        private final int finished;
        private final Connection connection;
        private final JdbcSession session;
        private final ServerCpu cpu;

        Table(int finished) throws SQLException {
            this.finished = finished;
            var factory = new RowFactory(rig);
            factory.fill(finished, 2, factory.lane("orders"), Duration.ofDays(1), 0);
            connection = rig.database().connect();
            session = new JdbcSession(connection);
            cpu = ServerCpu.of(connection);
        }

        void round() throws SQLException {
            // Anywhere among the stored ones, as providers' ids are.
            List<String> names = Stream.generate(() -> random.nextInt(finished) + "-" + random.nextInt())
                    .limit(BATCH)
                    .sorted()
                    .toList();
            note("insert", () -> insert(names));
            note("insert again", () -> insert(names));
            note("claim and complete", this::claimed);
            for (HotQuery page : HotQuery.all()) {
                if (PAGES.contains(page.name())) {
                    note(page.name(), () -> read(session, page));
                }
            }
        }

        Cost median(String what) {
            return new Cost(median(what, Cost::reads), median(what, Cost::micros));
        }

        private long median(String what, ToLongFunction<Cost> figure) {
            return costs.get(what).stream().mapToLong(figure).sorted().toArray()[ROUNDS / 2];
        }

        private void note(String what, Step step) throws SQLException {
            long reads = ServerReads.of(rig.database());
            long before = cpu.micros();
            step.run();
            long micros = cpu.micros() - before;
            costs.computeIfAbsent(what, _ -> new ArrayList<>())
                    .add(new Cost(ServerReads.of(rig.database()) - reads, micros));
        }

        private void insert(List<String> names) {
            List<NewTask> batch = names.stream()
                    .map(name -> Samples.due(rig.ids().next(), "made-" + name)
                            .of("shop")
                            .withOrder("order-" + name)
                            .task())
                    .toList();
            rig.intake().insert(batch, StoreRig.ME, StoreRig.LEASE);
        }

        private void claimed() {
            List<LeasedTask> tasks =
                    rig.work().claim(WorkStore.Scan.DUE, Set.of("orders"), BATCH, StoreRig.ME, StoreRig.LEASE, false);
            assertThat(tasks).hasSize(BATCH);
            assertThat(rig.work()
                            .apply(tasks.stream()
                                    .<TaskTransition>map(task -> new TaskTransition.Done(task.lease()))
                                    .toList()))
                    .isEmpty();
        }

        @Override
        public void close() throws SQLException {
            try (rig;
                    connection) {
                session.close();
            }
        }
    }

    private static void read(JdbcSession session, HotQuery page) throws SQLException {
        try (ResultSet rows = page.bound(session, page.sql()).query()) {
            while (rows.next()) {
                // All of them.
            }
        }
    }
}
