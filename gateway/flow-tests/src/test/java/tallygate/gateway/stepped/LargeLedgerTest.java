package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Numbers;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadKeys;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.order.PaymentLine;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.query.VerifyCursor;
import tallygate.gateway.payment.store.LedgerCheckStore;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.LedgerStore.Cursor;
import tallygate.gateway.task.TaskId;

/** Search and totals in a ledger of more entries than one call reads. Costs are counted in rows read. */
@Tag("slow")
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeLedgerTest {
    private static final int ENTRIES = 20_000;

    private SteppedGateway gateway;
    private DedicatedConnection connection;
    private PaymentList payments;
    private List<String> beforeSummaries;
    private boolean wasCutShort;

    @BeforeAll
    void fill(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: games }]
            routes: { games: { handler: { kind: log } } }
            """);
        connection = new DedicatedConnection(
                "search",
                new ConnectionFactory(gateway.clock().drive(gateway.database().settings())),
                Duration.ofSeconds(30),
                System::nanoTime,
                () -> {});
        payments = new PaymentList(connection, new PayloadKeys(WrappingKeys.NONE, connection).customers());
        // Forty hours, from two days ago. Every hundredth entry is a test.
        gateway.execute("""
            INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor, currency, order_id, payment_id,
                                      task_id, is_test, is_unverified, entered_at)
            SELECT UTC_TIMESTAMP() - INTERVAL 2 DAY + INTERVAL seq DIV 5 * 36 SECOND, CONCAT('shop:paid:pi_', seq), 'shop', 'stripe',
                   'paid', 100000 + seq, IF(seq = 7, 'JPY', 'EUR'), CONCAT(IF(seq = 9, 'Ü%%\\\\', 'Web-'), 500000 + seq), CONCAT('pi_', seq),
                   0, seq %% 100 = 0, 0, UTC_TIMESTAMP()
              FROM %s s
            """.formatted(Numbers.of(1, ENTRIES)));
        wasCutShort =
                payments.search("500003", false, Optional.empty(), 50).next().isPresent();
        beforeSummaries = all("500003", 50);
        summarise();
    }

    /** Letting the job's interval pass would also start the ledger's check, which reports every invented entry. */
    private void summarise() {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = payments.summarise();
        }
    }

    @AfterAll
    void stop() throws Exception {
        connection.close();
        gateway.close();
    }

    private List<String> all(String text, int limit) {
        List<String> orders = new ArrayList<>();
        Optional<Cursor> after = Optional.empty();
        do {
            PaymentList.Found found = payments.search(text, false, after, limit);
            found.lines().forEach(line -> orders.add(line.order()));
            after = found.next();
        } while (after.isPresent());
        return orders;
    }

    private long rowsRead() {
        return connection
                .list("rows read", row -> row.getLong("Value"), "SHOW SESSION STATUS LIKE 'Handler_read%'")
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Test
    void withoutSummariesItSaysThatOlderPaymentsRemainAndThenFindsThem() {
        assertThat(wasCutShort).isTrue();
        assertThat(beforeSummaries).containsExactly("Web-500003");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        B-500003        | 1  | false
        ü%\\5           | 1  | false
        1000.05         | 1  | false
        1.000,05        | 1  | false
        100,007         | 1  | false
        1000.07         | 0  | false
        500100          | 0  | false
        nobody@shop.org | 0  | false
        web             | 50 | true
        ''              | 50 | true
        """)
    void oneCallSearchesTheWholeLedgerAndReadsLittleOfIt(String text, int matches, boolean hasMore) {
        long before = rowsRead();
        PaymentList.Found found = payments.search(text, false, Optional.empty(), 50);

        assertThat(rowsRead() - before).isLessThan(ENTRIES / 10);
        assertThat(found.lines()).hasSize(matches);
        assertThat(found.next().isPresent()).isEqualTo(hasMore);
    }

    private PaymentList.Found listCheaply(String state, String delivery) {
        var filter = new PaymentList.Filter(
                Optional.ofNullable(state), Optional.ofNullable(delivery), Optional.empty(), Optional.empty());
        long before = rowsRead();
        PaymentList.Found found = payments.list(filter, false, Optional.empty(), 50);
        assertThat(rowsRead() - before).isLessThan(ENTRIES / 10);
        assertThat(found.next()).isEmpty();
        return found;
    }

    @ParameterizedTest
    @CsvSource({
        "charged-back, charged-back, -5",
        "refunded, refunded, -5",
        "authorised, authorised, 0",
        "reversed, payment-reversed, -5",
        "reversed, paid, -5"
    })
    void oneCallFindsARareStateBehindAllOtherPayments(String state, String kind, long minor) throws Exception {
        assertThat(listCheaply(state, null).lines()).isEmpty();
        gateway.execute("""
            INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor, currency, order_id, payment_id,
                                      task_id, is_test, is_unverified, entered_at)
            VALUES (UTC_TIMESTAMP() - INTERVAL 400 DAY, 'shop:%1$s:rare', 'shop', 'stripe', '%1$s', %2$d, 'EUR', 'Rare', 'pi_rare', 0, 0, 0, UTC_TIMESTAMP())
            """.formatted(kind, minor));
        try {
            new LedgerStore(connection).checkSums(Period.ALWAYS);
            assertThat(listCheaply(state, null).lines())
                    .extracting(PaymentLine::order)
                    .containsExactly("Rare");
            summarise();
            assertThat(listCheaply(state, null).lines())
                    .extracting(PaymentLine::order)
                    .containsExactly("Rare");
        } finally {
            gateway.execute("DELETE FROM ledger_entry WHERE order_id = 'Rare'");
            new LedgerStore(connection).checkSums(Period.ALWAYS);
            summarise();
        }
    }

    @Test
    void oneCallFindsAnOldPaymentWhoseDeliveryHasFailed() throws Exception {
        payLate("Failed-A", 46, 47);
        assertThat(listCheaply(null, "failed").lines()).isEmpty();

        gateway.execute("UPDATE async_task SET status = 3 WHERE biz_id = 'Failed-A'");

        assertThat(listCheaply(null, "failed").lines())
                .extracting(PaymentLine::order)
                .containsExactly("Failed-A");
        assertThat(listCheaply(null, "pending").lines()).isEmpty();
    }

    private void payLate(String order, long minor, int hours) throws Exception {
        long now = gateway.now().getEpochSecond();
        gateway.stripe("shop", gateway.payment(order, minor).replace(":" + now, ":" + (now - hours * 3600L)));
        gateway.runUntilIdle();
    }

    @Test
    void whatWasEnteredLatelyIsFoundWithoutReadingOtherHours() throws Exception {
        gateway.execute("UPDATE ledger_entry SET entered_at = occurred_at");
        gateway.execute("UPDATE ledger_hour SET last_entered_at = '1970-01-01', refresh_at = UTC_TIMESTAMP()");
        summarise();
        var filter = new LedgerStore.Filter(
                Instant.EPOCH,
                gateway.now().minusSeconds(60),
                List.of(),
                "",
                false,
                new Period(gateway.now().minusSeconds(60), Period.ALWAYS.until()));
        payLate("Lately-A", 47, 35);

        for (int round = 0; round < 2; round++) {
            long before = rowsRead();
            assertThat(new LedgerStore(connection).page(filter, Optional.empty(), 50))
                    .extracting(LedgerRow::order)
                    .containsExactly("Lately-A");
            assertThat(rowsRead() - before).isLessThan(ENTRIES / 10);
            summarise();
        }
    }

    @Test
    void theFilteredPagesOfAPeriodListEachPaymentOnce() {
        Function<Integer, Optional<Instant>> timeOf = order -> Optional.of(
                gateway.stores().ledger().ofOrder("Web-" + order).getFirst().time());
        var filter = new PaymentList.Filter(
                Optional.of("paid"), Optional.empty(), timeOf.apply(501_000), timeOf.apply(501_700));
        List<String> orders = new ArrayList<>();
        Optional<Cursor> after = Optional.empty();
        do {
            PaymentList.Found found = payments.list(filter, false, after, 52);
            found.lines().forEach(line -> orders.add(line.order()));
            after = found.next();
        } while (after.isPresent());

        assertThat(orders)
                .containsExactlyInAnyOrderElementsOf(IntStream.range(501_000, 501_700)
                        .filter(order -> order % 100 != 0)
                        .mapToObj(order -> "Web-" + order)
                        .toList());
    }

    @Test
    void aSearchOfManyQuietDaysReadsOneRowForEachAndFindsEveryMatch() throws Exception {
        int hours = 1_500;
        gateway.execute("""
            INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor, currency, order_id, payment_id,
                                      task_id, is_test, is_unverified, entered_at)
            SELECT UTC_TIMESTAMP() - INTERVAL 100 + seq HOUR, CONCAT('shop:paid:q_', seq), 'shop', 'stripe', 'paid', 7, 'GBP',
                   CONCAT(IF(seq %% 30 = 0, 'Seldom-', 'Quiet-'), CHAR(97 + seq %% 26)), CONCAT('q_', seq), 0, 0, 0, UTC_TIMESTAMP()
              FROM %s s
            """.formatted(Numbers.of(1, hours)));
        try {
            new LedgerStore(connection).checkSums(Period.ALWAYS);
            assertThat(all("seldom", 7)).hasSize(hours / 30);
            summarise();

            assertThat(all("seldom", 7)).hasSize(hours / 30);
            assertThat(all("seldom", 100)).hasSize(hours / 30);
            long before = rowsRead();
            assertThat(all("nowhere", 50)).isEmpty();
            assertThat(rowsRead() - before).isLessThan(hours / 4);
        } finally {
            gateway.execute("DELETE FROM ledger_entry WHERE currency = 'GBP'");
            for (String table : List.of("ledger_hour", "ledger_hour_sum")) {
                gateway.execute("DELETE FROM " + table + " WHERE hour_number < "
                        + (gateway.now().getEpochSecond() / 3600 - 100));
            }
        }
    }

    @Test
    void pagesListEveryMatchOnce() throws Exception {
        assertThat(all("77", 37))
                .containsExactlyInAnyOrderElementsOf(gateway.column(
                        "SELECT CONVERT(order_id USING utf8mb4) FROM ledger_entry WHERE order_id LIKE '%77%'"
                                + " AND NOT is_test"));
    }

    @Test
    void aLateWebhookIsFoundAtOnceAndAfterItsHourIsSummarisedAgain() throws Exception {
        long now = gateway.now().getEpochSecond();
        gateway.stripe("shop", gateway.payment("Late-A", 42).replace(":" + now, ":" + (now - 30 * 3600)));
        gateway.runUntilIdle();
        assertThat(all("te-a", 50)).containsExactly("Late-A");
        assertTotalsMatchEntries(Instant.EPOCH, gateway.now());

        summarise();
        assertThat(gateway.number("SELECT COUNT(*) FROM ledger_hour WHERE orders IS NULL"))
                .isZero();
        assertThat(all("0.42", 50)).containsExactly("Late-A");
        assertThat(payments.search("pi_Late-A", false, Optional.empty(), 50).lines())
                .extracting(PaymentLine::order)
                .containsExactly("Late-A");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE ledger_entry SET delta_minor = delta_minor + 1 WHERE order_id = 'Web-500003'",
                "UPDATE ledger_hour_sum SET total = total + 1 WHERE currency = 'JPY'",
                "DELETE FROM ledger_hour_sum WHERE currency = 'JPY'",
                "INSERT INTO ledger_hour_sum VALUES (450000, 0, 'shop', 'EUR', 'paid', 1, 5, 1)"
            })
    void verifyingTheLedgerMendsSumsThatDifferFromTheEntries(String change) throws Exception {
        gateway.execute(change);
        var lastStep =
                new VerifyCursor(VerifyCursor.Step.TASKS, gateway.now(), 0, 0, Long.toString(Long.MAX_VALUE / 2));
        var check = new LedgerCheckStore(connection, MySqlDiscrepancyStore.WRITER);

        for (Optional<VerifyCursor> next = Optional.of(lastStep); next.isPresent(); ) {
            next = check.verify(next.get(), Period.ALWAYS).next();
        }

        assertTotalsMatchEntries(Instant.EPOCH, gateway.now());
        summarise();
        assertTotalsMatchEntries(Instant.EPOCH, gateway.now());
    }

    @Test
    void hoursThatAClockAheadOfTimeHasSummedStillTakePromptEntries() throws Exception {
        gateway.execute("""
            REPLACE INTO ledger_hour (hour_number, is_summed, refresh_at)
            VALUES (TIMESTAMPDIFF(HOUR, '1970-01-01', UTC_TIMESTAMP()), TRUE, '2100-01-01')
            """);
        gateway.execute("UPDATE retention_mark SET last_id = last_id + 1000 WHERE name = 'ledger-hours'");
        payLate("Clock-A", 48, 0);

        assertTotalsMatchEntries(Instant.EPOCH, gateway.now().plus(Duration.ofDays(1)));
        summarise();
        assertThat(gateway.number("SELECT last_id FROM retention_mark WHERE name = 'ledger-hours'"))
                .as("this hour will be covered again")
                .isLessThan(gateway.now().getEpochSecond() / 3600);
        gateway.execute("DELETE FROM ledger_hour WHERE refresh_at = '2100-01-01'");
    }

    /** Returns the rows that the live totals have read. */
    private long assertTotalsMatchEntries(Instant from, Instant until) throws Exception {
        long read = 0;
        for (boolean isTest : List.of(true, false)) {
            long before = rowsRead();
            var period = new Period(from, until);
            Map<String, List<LedgerStore.Sum>> sums = new LedgerStore(connection)
                    .sums(List.of(period), isTest).get(period).stream()
                            .collect(Collectors.groupingBy(sum -> sum.amount().currency()));
            read = rowsRead() - before;
            assertThat(sums.entrySet())
                    .extracting(one -> "%s %d %d"
                            .formatted(
                                    one.getKey(),
                                    one.getValue().stream()
                                            .mapToLong(sum -> sum.amount().minor())
                                            .sum(),
                                    one.getValue().stream()
                                            .mapToLong(LedgerStore.Sum::entries)
                                            .sum()))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(
                            gateway.column("""
                                SELECT CONCAT_WS(' ', currency, SUM(delta_minor), COUNT(*)) FROM ledger_entry
                                 WHERE occurred_at >= '%s' AND occurred_at < '%s' AND is_test = %b GROUP BY currency
                                """.formatted(Params.text(from), Params.text(until), isTest)));
        }
        return read;
    }

    @ParameterizedTest
    @CsvSource({"2700, 20", "2700, 60", "2730, 95", "2880, 2880", "3000, 1440"})
    void totalsReadOnlyTheEntriesOfPartialHours(int minutesAgo, int minutes) throws Exception {
        summarise();
        Instant from = gateway.now().minus(Duration.ofMinutes(minutesAgo));
        assertThat(assertTotalsMatchEntries(from, from.plus(Duration.ofMinutes(minutes))))
                .isLessThan(ENTRIES / 7);
    }

    @Test
    void aRebuildThatRemovesASurplusRowCorrectsTheTotals() throws Exception {
        long now = gateway.now().getEpochSecond();
        gateway.stripe("shop", gateway.payment("Twice-A", 44).replace(":" + now, ":" + (now - 25 * 3600)));
        gateway.runUntilIdle();
        gateway.execute("""
            INSERT INTO ledger_entry
            SELECT occurred_at, 'shop:paid:surplus', account, provider, kind, delta_minor, currency, order_id, payment_id, corrects,
                   task_id, is_test, is_unverified, entered_at, overlong
              FROM ledger_entry WHERE order_id = 'Twice-A'
            """);
        summarise();

        gateway.stores()
                .approvals(false)
                .request(
                        new OperatorAction.RebuildPayment("shop:pi_Twice-A", "Twice-A"),
                        new Actor("operator", "test"),
                        "surplus row");

        assertThat(gateway.number("SELECT COUNT(*) FROM ledger_entry WHERE order_id = 'Twice-A'"))
                .isOne();
        assertTotalsMatchEntries(Instant.EPOCH, gateway.now());
    }

    @Test
    void theRebuildOfAnOlderRecordReadsLittleOfTheLedger() throws Exception {
        gateway.stripe("shop", gateway.payment("Moved-A", 45));
        gateway.runUntilIdle();
        String record = " WHERE payment_key = 'shop:pi_Moved-A'";
        String older = gateway.column("SELECT HEX(state) FROM payment" + record).getFirst();
        var task = new TaskId(gateway.number("SELECT id FROM async_task WHERE biz_id = 'Moved-A'"));
        gateway.stores()
                .approvals(false)
                .request(new OperatorAction.AssignOrder(task, "Moved-B"), new Actor("operator", "test"), "moved");
        gateway.runUntilIdle();
        gateway.execute("UPDATE payment SET state = 0x" + older + record);

        long before = rowsRead();
        RebuildPreview preview =
                new LedgerCheckStore(connection, MySqlDiscrepancyStore.WRITER).previewRebuild("shop:pi_Moved-A", "");
        long read = rowsRead() - before;
        // The other tests expect a ledger without corrections.
        gateway.execute("DELETE FROM ledger_entry WHERE payment_id = 'pi_Moved-A'");

        assertThat(read).isLessThan(ENTRIES / 10);
        assertThat(preview.refusal()).isEmpty();
        assertThat(preview.after()).hasSize(3).containsExactlyInAnyOrderElementsOf(preview.before());
    }

    @Test
    void aPromptWebhookWritesNoSummary() throws Exception {
        List<String> before = gateway.column("SELECT CONCAT(hour_number, ' ', changes) FROM ledger_hour");
        gateway.stripe("shop", gateway.payment("Prompt-A", 43));
        gateway.runUntilIdle();

        assertThat(all("pt-a", 50)).containsExactly("Prompt-A");
        assertThat(gateway.column("SELECT CONCAT(hour_number, ' ', changes) FROM ledger_hour"))
                .isEqualTo(before);
    }
}
