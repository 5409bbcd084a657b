package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.ReportStore;

/** Finding a few discrepancies does not read the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("mysql")
class DiscrepancyCostTest {
    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());

    /** Number n is of task n, order n and day n. A user has accepted the odd ones, and the even ones are open. */
    @BeforeAll
    void fill() {
        rig.execute("""
            INSERT INTO discrepancy (id, kind, source, reference, task_id, biz_id, bill_day, status, resolved_by)
            SELECT n, 'bank-miss', 'shop', n, n, CONCAT('order-', n), DATE '2019-12-31' + INTERVAL n DAY,
                   2 * MOD(n, 2), IF(MOD(n, 2), 'anne', '')
              FROM %s WHERE n BETWEEN 1 AND 2000
            """.formatted(RowsRead.NUMBERS));
        rig.execute("UPDATE discrepancy SET resolved_by = 'reconcile' WHERE id = 3");
        rig.execute("UPDATE discrepancy SET source = 'other' WHERE id = 7");
    }

    @AfterAll
    void close() {
        rig.close();
    }

    @Test
    void ofAnOrderAndItsTasks() {
        rig.execute(
                "INSERT INTO async_task (id, event_id, biz_id) SELECT id, id, 'order-2' FROM discrepancy WHERE id IN"
                        + " (4, 5, 6)");
        rig.execute("UPDATE discrepancy SET biz_id = 'order-2' WHERE id = 6");
        DiscrepancyQuery query = DiscrepancyQuery.unsettled(50).ofOrder("order-2");

        assertFinds(() -> rig.discrepancies().list(query), 6L, 4L, 2L);
        assertFinds(() -> rig.discrepancies().list(query.ofAccount("shop").page(6, 1)), 4L);
    }

    @Test
    void ofATask() {
        assertFinds(
                () -> rig.discrepancies().list(DiscrepancyQuery.unsettled(50).ofTask(8)), 8L);
    }

    @Test
    void acceptedInAPeriod() {
        var period = new Period(LocalDate.of(2020, 1, 1), LocalDate.of(2020, 1, 9));

        assertFinds(() -> new ReportStore(rig.connections().pool()).accepted("shop", period), 1L, 5L, 9L);
    }

    @Test
    void acceptedByReference() {
        assertFinds(() -> new ReportStore(rig.connections().pool()).accepted("shop", List.of("2", "3", "5", "7")), 5L);
    }

    private void assertFinds(Supplier<List<DiscrepancyRow>> query, Long... ids) {
        assertThat(query.get())
                .as("opens the tables, which reads their statistics")
                .hasSameSizeAs(ids);
        long read = RowsRead.by(
                rig.database(),
                () -> assertThat(query.get()).map(DiscrepancyRow::id).containsExactly(ids));
        assertThat(read).as("rows read").isLessThan(100);
    }
}
