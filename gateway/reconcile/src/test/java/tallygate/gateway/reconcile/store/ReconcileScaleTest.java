package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.task.PaymentFlag;

/** The database's work grows linearly with the day, also with fresh statistics. */
@Tag("full")
@Tag("mysql")
class ReconcileScaleTest extends ReconcileRig {
    private static final Logger log = LoggerFactory.getLogger(ReconcileScaleTest.class);
    private static final int BOOKED = PaymentFlag.TRACKED.bit() | PaymentFlag.LEDGER.bit() | PaymentFlag.BOOKED.bit();

    /** Writes what booking would, which is much quicker than booking a million events. */
    private static final String PAYMENTS = """
        INSERT INTO payment (payment_key, state)
        SELECT CONCAT(source, ':', provider_txn_id), CONCAT(
               '{"facts":[{"event":"', event_id, '","account":"wechat-shop","ids":["', provider_txn_id, '"],"effect":"paid:', provider_txn_id,
               '","minor":8800,"currency":"CNY","order":"', biz_id, '"}],"entries":[{"account":"wechat-shop","key":"paid:', provider_txn_id,
               '","minor":8800,"currency":"CNY","order":"', biz_id, '","payment":"', provider_txn_id, '"}],"tasks":[{"id":', id,
               ',"route":"orders","event":"', event_id, '"}],"carriers":[{"key":"paid:', provider_txn_id, '","task":', id, '}]}')
          FROM async_task WHERE id >=
        """;

    @Test
    void readsAConstantNumberOfRowsPerPayment() throws Exception {
        long small = rowsReadPerPayment(2_000, 1);
        long large = rowsReadPerPayment(12_000, 1);
        assertThat(rowsReadPerPayment(12_000, 10))
                .as("a period reads as much as a day of as many rows")
                .isLessThanOrEqualTo(large + 10);
        assertThat(large).isLessThan(50).isLessThanOrEqualTo(small + 3);
    }

    @Test
    @EnabledIfSystemProperty(named = "reconcile.rows", matches = "[1-9]\\d*0000")
    void benchmark() throws Exception {
        int payments = Integer.getInteger("reconcile.rows", 0);
        assertThat(rowsReadPerPayment(payments, 30)).isLessThanOrEqualTo(rowsReadPerPayment(payments, 1) * 3 / 2);
    }

    private long rowsReadPerPayment(int payments, int days) throws Exception {
        rig().execute("DELETE FROM statement_file");
        for (String table : List.of("async_task", "payment", "ledger_entry", "statement_row", "statement_total")) {
            while (rig().number("SELECT EXISTS (SELECT 1 FROM " + table + ")") > 0) {
                rig().execute("DELETE FROM " + table + " LIMIT 10000");
            }
        }
        insertTasks(payments, days);
        Reconciliation reconciliation = reconciliation();
        ledgerIsComplete(true);
        Path file = statement(payments, days);
        Period period = new Period(DAY, DAY.plusDays(days - 1L));
        Account account = account(Account.RecoveryMode.NEVER);
        long start = System.nanoTime();
        long ownCpu = cpuMillis(Stream.of(ProcessHandle.current()));
        long databaseCpu = cpuMillis(ProcessHandle.current().descendants());

        importer()
                .importFile(
                        account,
                        new StatementImport.Request(file, Optional.empty(), "", "test", "bill.csv", false),
                        false);
        long imported = System.nanoTime();
        rig().execute("ANALYZE TABLE statement_row, async_task");
        long before = rowsRead();
        List<RunReport> reports = reconciliation.run(account, period, false, Progress.NONE);
        long read = rowsRead() - before;

        log.warn(
                "days={} payments={} rowsRead={} importMs={} runMs={} jvmCpuMs={} databaseCpuMs={} maxHeapMiB={}",
                days,
                payments,
                read,
                (imported - start) / 1_000_000,
                (System.nanoTime() - imported) / 1_000_000,
                cpuMillis(Stream.of(ProcessHandle.current())) - ownCpu,
                cpuMillis(ProcessHandle.current().descendants()) - databaseCpu,
                Runtime.getRuntime().maxMemory() >> 20);
        assertThat(reports.stream()
                        .mapToLong(report -> report.rows().getOrDefault("matched", 0L))
                        .sum())
                .isEqualTo(payments);
        assertThat(reports).allMatch(RunReport::isComplete);
        return read / payments;
    }

    private void insertTasks(int payments, int days) {
        for (int from = 0; from < payments; from += 1000) {
            long firstId = ids.next().value();
            rig().execute("INSERT INTO async_task (id, source, endpoint, provider, route, biz_type, biz_id,"
                    + " event_id, provider_txn_id, amount_minor, currency, occurred_at, effect_key,"
                    + " status, payload, payment_flags) VALUES "
                    + IntStream.range(from, from + 1000)
                            .mapToObj(i ->
                                    "(%3$d, 'wechat-shop', 'shop-wechat', 'wechatpay-v3', 'orders', 'payment', 'PG-%1$08d', 'e%1$08d', '42%1$026d', 8800, 'CNY', '%2$s 01:12:44' + INTERVAL %4$d SECOND, 'wechat-shop:paid:42%1$026d', 2, '{}', %5$d)"
                                            .formatted(
                                                    i,
                                                    dayOf(i, payments, days),
                                                    firstId + i % 1000,
                                                    i % 30_000,
                                                    BOOKED))
                            .collect(Collectors.joining(",")));
            rig().execute("INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor,"
                    + " currency, order_id, payment_id, task_id, is_test, is_unverified, entered_at)"
                    + " SELECT occurred_at, effect_key, source, provider, 'paid', amount_minor, currency,"
                    + " biz_id, provider_txn_id, id, 0, 0, created_at FROM async_task WHERE id >= " + firstId);
            rig().execute(PAYMENTS + firstId);
        }
    }

    private static LocalDate dayOf(int payment, int payments, int days) {
        return DAY.plusDays((long) payment * days / payments);
    }

    private static Path statement(int payments, int days) throws IOException {
        String sum = Long.toString(88L * payments);
        List<String> frame = StatementFixtures.wechat(
                        List.of(),
                        Integer.toString(payments),
                        sum,
                        "0",
                        "0",
                        BigDecimal.valueOf(6L * payments, 2).toString(),
                        sum,
                        "0")
                .lines()
                .toList();
        Path file = folder.resolve("large.csv");
        try (var out = Files.newBufferedWriter(file)) {
            out.write(frame.getFirst() + "\n");
            for (int i = 0; i < payments; i++) {
                out.write(paid(dayOf(i, payments, days).toString(), "42%026d".formatted(i), "PG-%08d".formatted(i))
                        + "\n");
            }
            out.write(frame.get(1) + "\n" + frame.get(2) + "\n");
        }
        return file;
    }

    /** Includes the index entries that MariaDB filters inside the storage engine. */
    private long rowsRead() throws SQLException {
        try (var connection = rig().database().connect();
                var statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SHOW GLOBAL STATUS WHERE Variable_name LIKE 'Handler_read%' OR Variable_name ="
                                + " 'Handler_icp_attempts'")) {
            long sum = 0;
            while (rows.next()) {
                sum += rows.getLong(2);
            }
            return sum;
        }
    }

    private static long cpuMillis(Stream<ProcessHandle> processes) {
        return processes
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toMillis)
                .sum();
    }
}
