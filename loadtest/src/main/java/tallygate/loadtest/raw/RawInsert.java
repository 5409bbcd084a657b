package tallygate.loadtest.raw;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import tallygate.loadtest.measure.CpuUse;
import tallygate.loadtest.measure.CpuWatch;
import tallygate.loadtest.measure.LatencySummary;

/**
 * The insert baseline: each connection commits batches through one prepared statement, into a temporary copy of the
 * table.
 */
public final class RawInsert {
    /**
     * The parameters of a run.
     *
     * @param varied columns that differ from row to row besides the unique ones
     */
    public record Plan(String table, Set<String> varied, int connections, int batch, Duration warmup, Duration window) {
        public Plan {
            varied = Set.copyOf(varied);
            if (connections < 1 || batch < 1 || batch > 1024) {
                throw new IllegalArgumentException(
                        "connections must be at least 1 and batch 1 to 1024, got " + connections + " and " + batch);
            }
        }
    }

    /** How to reach the database. */
    public record Database(String url, String user, String password) {
        /** Connects in READ COMMITTED, as the gateway does. */
        Connection connect() throws SQLException {
            Connection connection = DriverManager.getConnection(url, user, password);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            return connection;
        }

        @Override
        public String toString() {
            return "Database[url=" + url + ", user=" + user + "]";
        }
    }

    /**
     * The measurements of a run.
     *
     * @param commitMicros the latency from sending a batch to its commit
     */
    public record Result(
            int connections,
            int batch,
            double seconds,
            long rows,
            double perSecond,
            LatencySummary commitMicros,
            CpuUse cpu,
            double databaseMicros,
            double clientMicros) {}

    private static final String SETTINGS = "useServerPrepStmts=true&cachePrepStmts=true&prepStmtCacheSqlLimit=262144"
        + "&useLocalSessionState=true&cacheServerConfiguration=true&elideSetAutoCommits=true&maintainTimeStats=false"
        + "&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true";

    private final Database database;
    private final CpuWatch cpu;
    private final LongSupplier nanos;

    /** @param cpu watches the processes {@code database} and {@code generator} (this one) */
    public RawInsert(Database database, CpuWatch cpu, LongSupplier nanos) {
        this.database = database;
        this.cpu = cpu;
        this.nanos = nanos;
    }

    public Result run(Plan plan) throws SQLException, IOException, InterruptedException {
        String copy = plan.table() + "_raw";
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS " + copy);
            TableShape shape = TableShape.of(connection, plan.table(), plan.varied());
            statement.execute("CREATE TABLE " + copy + " LIKE " + plan.table());
            try {
                return measure(plan, shape, copy);
            } finally {
                statement.execute("DROP TABLE " + copy);
            }
        }
    }

    private Result measure(Plan plan, TableShape shape, String copy) throws IOException, InterruptedException {
        long start = nanos.getAsLong();
        long from = start + plan.warmup().toNanos();
        long end = from + plan.window().toNanos();
        String insert = shape.insert(copy, plan.batch());
        var numbers = new AtomicLong();
        var writers = new ArrayList<Future<Histogram>>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int i = 0; i < plan.connections(); i++) {
                writers.add(threads.submit(writer(shape, insert, plan.batch(), numbers, from, end)));
            }
            try {
                sleepUntil(from);
                CpuWatch.Reading before = cpu.read();
                sleepUntil(end);
                CpuUse use = before.until(cpu.read());
                return result(plan, writers, use);
            } catch (ExecutionException e) {
                throw new IOException("an insert thread failed: " + e.getCause(), e.getCause());
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /** Inserts until the end time and returns the commit latencies within the window. */
    private Callable<Histogram> writer(
            TableShape shape, String insert, int batch, AtomicLong numbers, long from, long end) {
        return () -> {
            var binder = new RowBinder(shape);
            var micros = new Histogram(1, 600_000_000, 3);
            try (Connection connection = connect();
                    PreparedStatement statement = connection.prepareStatement(insert)) {
                for (long now = nanos.getAsLong();
                        now < end && !Thread.currentThread().isInterrupted(); ) {
                    binder.bind(statement, numbers.getAndAdd(batch), batch);
                    long sent = nanos.getAsLong();
                    statement.executeUpdate();
                    now = nanos.getAsLong();
                    if (now >= from && now < end) {
                        micros.recordValue(Math.clamp((now - sent) / 1000, 1, 600_000_000));
                    }
                }
            }
            return micros;
        };
    }

    private static Result result(Plan plan, List<Future<Histogram>> writers, CpuUse use)
            throws ExecutionException, InterruptedException {
        var micros = new Histogram(1, 600_000_000, 3);
        for (Future<Histogram> writer : writers) {
            micros.add(writer.get());
        }
        long rows = micros.getTotalCount() * plan.batch();
        return new Result(
                plan.connections(),
                plan.batch(),
                use.seconds(),
                rows,
                Math.round(10 * rows / use.seconds()) / 10.0,
                LatencySummary.of(micros),
                use,
                use.microsEach("database", rows),
                use.microsEach("generator", rows));
    }

    private void sleepUntil(long until) throws InterruptedException {
        for (long left = until - nanos.getAsLong(); left > 0; left = until - nanos.getAsLong()) {
            TimeUnit.NANOSECONDS.sleep(left);
        }
    }

    private Connection connect() throws SQLException {
        String url = database.url() + (database.url().contains("?") ? "&" : "?") + SETTINGS;
        return new Database(url, database.user(), database.password()).connect();
    }
}
