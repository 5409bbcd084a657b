package tallygate.gateway.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.config.value.DurationText;
import tallygate.gateway.database.RealRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;

/** The writer and its store on a real database. */
@Tag("slow")
@Tag("mysql")
class HistoryStoreTest {
    enum Fault {
        NONE,
        BEFORE_COMMIT,
        AFTER_COMMIT
    }

    private final RealRig rig = new RealRig(TestDatabases.embedded());
    private final HistoryStore store = new MySqlHistoryStore(rig.connections().pool());
    private final DedicatedConnection connection = new DedicatedConnection(
            "history",
            new ConnectionFactory(rig.database().settings()),
            Duration.ofSeconds(30),
            System::nanoTime,
            () -> {});
    private Fault fault = Fault.NONE;
    private int transactions;
    private long events;
    private long nanos;

    private final HistoryWriter writer = new HistoryWriter(
            new MySqlHistoryStore(new Transactor() {
                @Override
                public <T> T run(String what, Mode mode, Work<T> work) {
                    transactions++;
                    T result = connection.run(what, mode, session -> {
                        T done = work.run(session);
                        if (fault == Fault.BEFORE_COMMIT) {
                            throw new SQLException("connection lost", "08S01");
                        }
                        return done;
                    });
                    if (fault == Fault.AFTER_COMMIT) {
                        throw new StoreException(StoreException.Kind.UNKNOWN, "no reply to COMMIT");
                    }
                    return result;
                }
            }),
            1,
            () -> traffic(events),
            () -> nanos);

    @AfterEach
    void close() {
        connection.close();
        rig.close();
    }

    private static Traffic traffic(long count) {
        Histogram times = Histogram.of(Collections.nCopies((int) count, Duration.ofMillis(30)));
        return new Traffic(
                Map.of("shop", new EndpointCounts(count, 0, 0)), Map.of("orders", new RouteCounts(0, times, times)));
    }

    private void count(long more, Duration time) {
        events += more;
        nanos += time.toNanos();
    }

    private void assertStored(long count) {
        assertThat(rig.number("SELECT SUM(accepted) FROM endpoint_hour")).isEqualTo(count);
        assertThat(rig.number("SELECT SUM(delay_50ms) FROM route_hour")).isEqualTo(count);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_COMMIT", "AFTER_COMMIT"})
    void aFailedWriteNeitherLosesNorDoublesCounts(Fault failure) {
        count(1, HistoryWriter.INTERVAL);
        writer.run();
        fault = failure;
        for (long more : List.of(10, 100)) {
            count(more, HistoryWriter.INTERVAL);
            assertThatThrownBy(writer::run).isInstanceOf(StoreException.class);
        }
        fault = Fault.NONE;
        count(1_000, HistoryWriter.INTERVAL);
        writer.run();

        assertStored(1_111);
    }

    @Test
    void countsThatWaitedForTheDatabaseKeepTheirHour() {
        fault = Fault.BEFORE_COMMIT;
        count(3, HistoryWriter.INTERVAL);
        writer.flush();
        fault = Fault.NONE;
        count(4, Duration.ofHours(5));
        writer.run();

        assertThat(rig.number(
                        "SELECT SUM(accepted) FROM endpoint_hour WHERE hour_start < UTC_TIMESTAMP() - INTERVAL 5 HOUR"))
                .isEqualTo(3);
        assertStored(7);
    }

    @Test
    void aMinuteWithoutTrafficSendsNoStatement() {
        writer.run();
        count(1, HistoryWriter.INTERVAL);
        writer.run();
        count(0, HistoryWriter.INTERVAL);
        writer.run();
        writer.flush();

        assertThat(transactions).isOne();
    }

    @Test
    void racingNodesAddEachBatchOnce() {
        IntStream.range(0, 6).parallel().forEach(thread -> {
            for (int batch = 1; batch <= 20; batch++) {
                store.add(thread / 2, batch, Duration.ZERO, traffic(1));
            }
        });

        assertStored(60);
    }

    @Test
    void everyBucketHasItsOwnColumns() {
        var counts = new RouteCounts(
                7,
                Histogram.ofCounts(LongStream.rangeClosed(1, 22).toArray()),
                Histogram.ofCounts(LongStream.rangeClosed(101, 122).toArray()));
        store.add(1, 1, Duration.ZERO, new Traffic(Map.of(), Map.of("orders", counts, "Orders", RouteCounts.NONE)));

        assertThat(store.routes(Optional.of("orders"), Instant.EPOCH, Instant.parse("9000-01-01T00:00:00Z")))
                .extracting(HistoryStore.HourRow::counts)
                .containsExactly(counts);
        assertThat(Histogram.BOUNDS).hasSize(22).isSorted();
        for (Duration bound : Histogram.BOUNDS) {
            assertThat(rig.number("SELECT SUM(response_" + DurationText.format(bound) + ") FROM route_hour"))
                    .isEqualTo(Histogram.BOUNDS.indexOf(bound) + 1);
        }
    }

    @Test
    void hoursAndWritersExpireAfter90Days() {
        store.add(1, 1, Duration.ofDays(92), traffic(1));
        store.add(1, 2, Duration.ofDays(91), traffic(10));
        rig.execute("UPDATE history_writer SET written_at = written_at - INTERVAL 91 DAY");
        store.add(2, 1, Duration.ofDays(89), traffic(100));

        assertThat(List.of(store.purge(1), store.purge(1), store.purge(1))).containsExactly(3, 2, 0);
        assertStored(100);
        assertThat(rig.number("SELECT SUM(writer) FROM history_writer")).isEqualTo(2);
    }
}
