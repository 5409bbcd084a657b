package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.statement.BadStatementException;

/** Statement imports on a real database. */
@Tag("mysql")
class StatementImportTest extends ReconcileRig {
    @Test
    void countsEachMovementOnceAcrossRepeatedAndCorrectedFiles() throws Exception {
        List<String> first = List.of(paid("2026-05-02", "420001", "PG-1"));
        assertThat(importStatement(DAY, first, ONE_PAID).rowsNew()).isEqualTo(1);
        StatementImport.Imported again = importStatement(DAY, first, ONE_PAID);
        StatementImport.Imported corrected = importStatement(
                DAY,
                List.of(first.getFirst(), paid("2026-05-02", "420002", "PG-2")),
                "2",
                "176.00",
                "0.00",
                "0.00",
                "0.12000",
                "176.00",
                "0.00");

        assertThat(again.wasKnown()).isTrue();
        assertThat(corrected.rowsNew()).isEqualTo(1);
        assertThat(corrected.rowsKnown()).isEqualTo(1);
        assertThat(rig().number("SELECT SUM(gross_minor) FROM statement_row")).isEqualTo(17_600);
    }

    @Test
    void storesNothingFromARefusedFile() {
        assertThatThrownBy(() -> importStatement(
                        DAY, List.of(paid("2026-05-02", "420001", "PG-1")), "2", "88.00", "0", "0", "0", "0", "0"))
                .isInstanceOf(BadStatementException.class);
        assertThat(rig().number("SELECT COUNT(*) FROM statement_file")).isZero();
        assertThat(rig().number("SELECT COUNT(*) FROM statement_row")).isZero();
    }

    @Test
    void resumesAnInterruptedImport() throws Exception {
        List<String> rows = List.of(paid("2026-05-02", "420001", "PG-1"), paid("2026-05-02", "420002", "PG-2"));
        String[] sums = {"2", "176.00", "0.00", "0.00", "0.12000", "176.00", "0.00"};
        importStatement(DAY, rows, sums);
        rig().execute("DELETE FROM statement_row WHERE line = 3");
        rig().execute("UPDATE statement_file SET status = 0, lines_done = 2, rows_new = 1");

        StatementImport.Imported resumed = importStatement(DAY, rows, sums);

        assertThat(resumed.wasKnown()).isFalse();
        assertThat(resumed.rowsNew()).isEqualTo(2);
        assertThat(resumed.rowsKnown()).isZero();
        assertThat(rig().number("SELECT COUNT(*) FROM statement_row")).isEqualTo(2);
    }

    @Test
    void aMatchedRowKeepsItsLength() throws Exception {
        String length = "SELECT LENGTH(verdict) + IF(task_id IS NULL, 0, 8) + LENGTH(padding) FROM statement_row";
        task("paid:420001", "PG-1", 8800, 2, "2026-05-02 01:12:44");
        importStatement(DAY, List.of(paid("2026-05-02", "420001", "PG-1")), ONE_PAID);
        long imported = rig().number(length);

        assertThat(run(DAY, Account.RecoveryMode.NEVER).rows()).containsOnlyKeys("matched");

        assertThat(rig().number(length)).isEqualTo(imported);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "verdict = 'task-open'",
                "task_id = 7",
                "booked_day = '2026-05-01'",
                "booked_minor = 0, booked_currency = ''",
                "booked_minor = 1, booked_currency = 'CNY'"
            })
    void writesOnlyTheResultsThatHaveChanged(String outdated) throws Exception {
        task("paid:420001", "PG-1", 8800, 2, "2026-05-02 01:12:44");
        task("paid:420002", "PG-2", 8700, 2, "2026-05-02 01:12:44");
        String[] sums = {"2", "176.00", "0.00", "0.00", "0.12000", "176.00", "0.00"};
        importStatement(DAY, List.of(paid("2026-05-02", "420001", "PG-1"), paid("2026-05-02", "420002", "PG-2")), sums);
        run(DAY, Account.RecoveryMode.NEVER);
        // Writing a result clears the padding.
        rig().execute("UPDATE statement_row SET padding = 'x'");
        rig().execute("UPDATE statement_row SET " + outdated + " WHERE order_no = 'PG-1'");

        run(DAY, Account.RecoveryMode.NEVER);

        assertThat(rig().number("SELECT LENGTH(padding) FROM statement_row WHERE order_no = 'PG-1'"))
                .isZero();
        assertThat(rig().number("SELECT LENGTH(padding) FROM statement_row WHERE order_no = 'PG-2'"))
                .isOne();
    }
}
