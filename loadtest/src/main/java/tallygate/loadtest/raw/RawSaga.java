package tallygate.loadtest.raw;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The saga baseline: only the database writes of a successful four-step saga. One transaction creates it, four each
 * log a step and complete the previous one, and the last completes the saga.
 */
public final class RawSaga {
    private static final int STEPS = 4;

    private static final int RUNNING = 1;
    private static final int SUCCEEDED = 2;

    private static final String INSERT_SAGA = """
        INSERT INTO saga_instance (saga_id, saga_type, version, biz_id, status, payload, lease_owner, lease_epoch, attempts,
                                   next_retry_time)
        VALUES (?, 'raw', 1, ?, 0, ?, 1, 1, 1, UTC_TIMESTAMP(3) + INTERVAL 30 SECOND)
        """;
    private static final String ADVANCE_SAGA = """
        UPDATE saga_instance
           SET next_retry_time = UTC_TIMESTAMP(3) + INTERVAL 30 SECOND, status = ?, current_step = ?, marks = ?,
               moves = moves + 1, lease_owner = ?, updated_at = UTC_TIMESTAMP(3)
         WHERE saga_id = ? AND lease_epoch = 1
        """;
    private static final String INSERT_STEP = """
        INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, tries, mark, response)
        VALUES (?, ?, ?, 'step', 0, 1, ?, '')
        """;
    private static final String COMPLETE_STEP = """
        UPDATE saga_log
           SET action_status = 1, response = '{}', updated_at = UTC_TIMESTAMP(3)
         WHERE request_id = ? AND action_status = 0
        """;

    private final RawInsert.Database database;
    private final LongSupplier nanos;
    private final AtomicLong written = new AtomicLong();

    public RawSaga(RawInsert.Database database, LongSupplier nanos) {
        this.database = database;
        this.nanos = nanos;
    }

    /** @return sagas per second across all connections, after the warm-up */
    public double run(int connections, Duration warmup, Duration duration) throws SQLException, InterruptedException {
        long begin = nanos.getAsLong() + warmup.toNanos();
        long end = begin + duration.toNanos();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> loops = new ArrayList<>();
            for (int i = 0; i < connections; i++) {
                int number = i;
                loops.add(threads.submit(() -> {
                    loop(number, begin, end);
                    return null;
                }));
            }
            for (Future<?> loop : loops) {
                loop.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException refused) {
                throw refused;
            }
            throw new IllegalStateException("a saga writer failed", e.getCause());
        }
        return written.get() / (duration.toNanos() / 1e9);
    }

    private void loop(int number, long begin, long end) throws SQLException {
        try (Connection connection = database.connect()) {
            connection.setAutoCommit(false);
            for (long count = 0; nanos.getAsLong() - end < 0; count++) {
                saga(connection, "raw" + number + "-" + begin + "-" + count);
                if (nanos.getAsLong() - begin >= 0) {
                    written.incrementAndGet();
                }
            }
        }
    }

    private static void saga(Connection connection, String id) throws SQLException {
        run(connection, INSERT_SAGA, id, id, "{\"event\":{},\"payload\":{}}");
        connection.commit();
        for (int step = 1; step <= STEPS; step++) {
            run(connection, ADVANCE_SAGA, RUNNING, step, step, 1, id);
            if (step > 1) {
                run(connection, COMPLETE_STEP, id + ":s" + (step - 1));
            }
            run(connection, INSERT_STEP, id + ":s" + step, id, step, step);
            connection.commit();
        }
        run(connection, ADVANCE_SAGA, SUCCEEDED, STEPS, STEPS, 0, id);
        run(connection, COMPLETE_STEP, id + ":s" + STEPS);
        connection.commit();
    }

    private static void run(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }
}
