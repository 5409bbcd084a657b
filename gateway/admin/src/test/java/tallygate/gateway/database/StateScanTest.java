package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.operations.FoundTasks;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/** Searches by a state, which no index holds. */
@Tag("mysql")
class StateScanTest {
    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());
    private final RowFactory factory = new RowFactory(rig);
    private final int lane = factory.lane("orders");

    @AfterEach
    void close() {
        rig.close();
    }

    private FoundTasks page(TaskState state, Optional<String> after) {
        var filter = new TaskSearch.Filter(
                Optional.of(state.status()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(state));
        return new OperationsStore(rig.connections().pool(), rig.connections().cipher())
                .search(new TaskSearch(Optional.empty(), Set.of(), filter, TaskSearch.Span.EVER, after, 500, true));
    }

    private List<TaskRow> all(TaskState state) {
        List<TaskRow> found = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            FoundTasks page = page(state, after);
            found.addAll(page.tasks());
            after = page.next();
        } while (after.isPresent());
        return found;
    }

    /** The id spells out a combination of the columns from which a state is read. */
    @Test
    void theDatabaseFindsTheStateThatARowIsReadWith() {
        int combinations = 64 * 5 * 5;
        factory.fill(combinations, 0, lane, Duration.ofDays(1), 1_000);
        rig.execute("""
            UPDATE async_task
               SET wait_reason = IF(id & 1, %d, 0), lease_epoch = IF(id & 2, 1, 0), effect_of = IF(id & 4, 1, NULL),
                   payment_flags = IF(id & 8, %d, 0) | IF(id & 16, %d, 0) | IF(id & 32, %d, 0),
                   status = id DIV 64 MOD 5, end_reason = NULLIF(id DIV 320 MOD 5, 0), end_epoch = lease_epoch
            """.formatted(
                        WaitReason.HELD.code(),
                        PaymentFlag.LEDGER.bit(),
                        PaymentFlag.AWAITS_BOOKING.bit(),
                        PaymentFlag.IGNORED.bit()));
        int found = 0;
        for (TaskState state : TaskState.values()) {
            // The filter for ignored tasks also lists those of them that were rejected.
            List<TaskRow> rows = all(state).stream()
                    .filter(row -> state != TaskState.IGNORED || row.state() != TaskState.REJECTED)
                    .toList();
            assertThat(rows).extracting(TaskRow::state).containsOnly(state);
            found += rows.size();
        }
        assertThat(found).isEqualTo(combinations);
    }

    @Test
    @Tag("full")
    void aPageOfARareStateCostsNoMoreInALargerTable() throws SQLException {
        Map<TaskState, Long> small = costsAfterAdding(22_000);
        Map<TaskState, Long> large = costsAfterAdding(22_000);
        small.forEach(
                (state, cost) -> assertThat(large.get(state)).as(state.word()).isLessThan(cost * 11 / 10));
    }

    private Map<TaskState, Long> costsAfterAdding(int rows) throws SQLException {
        for (TaskStatus status : List.of(TaskStatus.PENDING, TaskStatus.SUCCESS, TaskStatus.COMPENSATED)) {
            factory.fill(rows, status.code(), lane, Duration.ofDays(1), 1_000);
        }
        Map<TaskState, Long> costs = new EnumMap<>(TaskState.class);
        for (TaskState state : List.of(
                TaskState.HELD, TaskState.SUPPRESSED, TaskState.CANCELLED, TaskState.REJECTED, TaskState.WITHDRAWN)) {
            long before = ServerReads.of(rig.database());
            assertThat(page(state, Optional.empty()).isBounded())
                    .as(state.word())
                    .isTrue();
            costs.put(state, ServerReads.of(rig.database()) - before);
        }
        return costs;
    }
}
