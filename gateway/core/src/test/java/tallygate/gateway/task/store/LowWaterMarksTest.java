package tallygate.gateway.task.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.work.WorkStore.Scan;

class LowWaterMarksTest {
    private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");
    private static final List<LaneIds.Lane> ORDERS = List.of(new LaneIds.Lane(3, "orders"));

    private final LowWaterMarks lowWater = new LowWaterMarks();

    private LowWaterMarks.Marks marks() {
        return lowWater.of(Scan.DUE, 1, false);
    }

    @Test
    void startsJustBeforeEarliestDueTime() {
        assertThat(marks().of(3)).isEqualTo(LowWaterMarks.BEGINNING);
        marks().advance(ORDERS, Map.of(3, NOW.minusSeconds(100)), NOW);
        assertThat(marks().of(3)).isEqualTo(NOW.minusSeconds(102));
        marks().advance(ORDERS, Map.of(), NOW);
        assertThat(marks().of(3)).isEqualTo(NOW.minusSeconds(2));
        assertThat(marks().of(LowWaterMarks.UNASSIGNED)).isEqualTo(NOW.minusSeconds(60));
    }

    @Test
    void resumesBacklogAndLooksBackEveryTenthClaim() {
        assertThat(marks().hasMore(ORDERS)).isFalse();
        marks().advance(ORDERS, Map.of(3, NOW.minusSeconds(100)), NOW);
        marks().markBacklog(3, NOW.minusSeconds(90));
        for (int i = 0; i < 9; i++) {
            assertThat(marks().hasMore(ORDERS)).isTrue();
            assertThat(marks().of(3)).isEqualTo(NOW.minusSeconds(90));
        }
        assertThat(marks().hasMore(ORDERS)).isFalse();
        assertThat(marks().of(3)).as("what was committed late is found").isEqualTo(NOW.minusSeconds(102));
    }

    @Test
    void rechecksEmptiedLane() {
        marks().markBacklog(3, NOW);
        marks().markDrained(3);
        assertThat(marks().hasMore(ORDERS)).isFalse();
    }

    @Test
    void resetsOnFullScanReconnectOrFailure() {
        for (Runnable ends : List.<Runnable>of(
                () -> lowWater.of(Scan.DUE, 1, true), () -> lowWater.of(Scan.DUE, 2, false), () -> marks().reset())) {
            lowWater.of(Scan.DUE, 1, false).advance(ORDERS, Map.of(3, NOW), NOW);
            marks().markBacklog(3, NOW.plus(Duration.ofSeconds(1)));
            ends.run();
            assertThat(marks().of(3)).isEqualTo(LowWaterMarks.BEGINNING);
            assertThat(marks().hasMore(ORDERS)).isFalse();
        }
    }

    @Test
    void keepsSeparateMarksPerScan() {
        marks().markBacklog(3, NOW);
        assertThat(lowWater.of(Scan.EXPIRED, 1, false).of(3)).isEqualTo(LowWaterMarks.BEGINNING);
    }
}
