package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.Numbers;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.VerifyCursor;
import tallygate.gateway.payment.store.LedgerCheckStore;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/** Damage to the ledger's tables is found, named and repaired. */
@Tag("slow")
@Tag("mysql")
class LedgerCheckFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [audit] }]
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
          audit: { handler: { kind: http, url: "RECEIVER/audit" }, effects: every-event }
        """;
    private static final String COPY = """
        INSERT INTO ledger_entry
        SELECT occurred_at + INTERVAL 1 SECOND, %s, account, provider, kind, delta_minor, currency, %s, payment_id, corrects,
               task_id, is_test, is_unverified, entered_at, overlong
          FROM ledger_entry WHERE effect_key = 'shop:paid:pi_A'
        """;
    private static final List<String> DAMAGE = List.of(
            "DELETE FROM ledger_entry WHERE effect_key = 'shop:refunded:re_1'",
            "DELETE FROM ledger_entry WHERE payment_id = 'pi_A'",
            "UPDATE ledger_entry SET delta_minor = delta_minor * 10 WHERE effect_key = 'shop:paid:pi_A'",
            "UPDATE ledger_entry SET order_id = 'Z' WHERE effect_key = 'shop:paid:pi_A'",
            "UPDATE ledger_entry SET occurred_at = occurred_at - INTERVAL 1 DAY WHERE effect_key = 'shop:paid:pi_A'",
            COPY.formatted("effect_key", "order_id"),
            COPY.formatted("'shop:paid:invented'", "'Z'"),
            "UPDATE payment SET state = REPLACE(state, '\"entries\"', '\"lost\"') WHERE payment_key = 'shop:pi_A'",
            "UPDATE payment SET state = REPLACE(state, '500,\"currency\":\"EUR\",\"order\":\"A\",\"payment\"',"
                    + " '600,\"currency\":\"EUR\",\"order\":\"A\",\"payment\"')",
            "DELETE FROM payment WHERE payment_key = 'shop:pi_A'");

    private SteppedGateway gateway;
    private StripeShop shop;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        shop = new StripeShop(gateway);
        shop.checkout("A", 4500);
        shop.refund("A", "re_1", 500);
        shop.checkout("B", 1234);
    }

    @AfterEach
    void stop() throws SQLException {
        gateway.close();
    }

    @Test
    void verifyNamesEachKindOfDamageAndRebuildRepairsItWithoutADelivery() throws Exception {
        assertThat(gateway.command("ledger", "verify").out())
                .contains("Payments checked: 2. Entries checked: 3. Payments that differ: 0.");
        int deliveries = gateway.receiver().requests("/").size();

        for (String damage : DAMAGE) {
            gateway.execute(damage);
            var verified = gateway.command("ledger", "verify", "--json");
            assertThat(verified.exit()).as(damage).isOne();
            JsonNode differences = PlainJson.MAPPER.readTree(verified.out()).path("differences");
            assertThat(differences.findValuesAsText("payment")).as(damage).containsExactly("shop:pi_A");

            shop.approved(
                    "ledger",
                    "rebuild",
                    "shop:pi_A",
                    "--order",
                    differences.get(0).path("orderId").asText());
            assertThat(gateway.command("ledger", "verify").exit()).as(damage).isZero();
            assertThat(gateway.ledgerSum()).as(damage).isEqualTo(5234);
        }
        assertThat(gateway.receiver().requests("/")).hasSize(deliveries);
        assertThat(gateway.number("SELECT COUNT(*) FROM audit_log WHERE action = 'ledger-rebuild'"))
                .isEqualTo(DAMAGE.size());
    }

    @Test
    void aPaymentIsRebuiltFromItsRowsAfterItsTasksHaveExpired() throws Exception {
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
        gateway.execute("UPDATE payment SET state = 'lost' WHERE payment_key = 'shop:pi_A'");
        shop.refund("A", "re_2", 100);
        assertThat(shop.open("booking-failed")).isNotEmpty();

        shop.approved("ledger", "rebuild", "shop:pi_A");

        assertThat(shop.open("booking-failed")).isEmpty();
        assertThat(gateway.receiver().orders("/orders")).containsEntry("A", 3900L);
        assertThat(gateway.command("ledger", "verify").exit()).isZero();
        assertThat(gateway.command("ledger", "rebuild", "shop:unknown", "--reason", "typo")
                        .err())
                .contains("no task or entry belongs to");
    }

    @Test
    void theBackgroundCheckOpensADiscrepancyAndClosesItOnceTheDamageIsGone() throws Exception {
        gateway.advance(Duration.ofMinutes(1));
        assertThat(shop.open("ledger-differs")).isEmpty();

        gateway.execute("UPDATE async_task SET amount_minor = 50 WHERE route = 'audit' AND event_id = 'refund_re_1'");
        gateway.execute("DELETE FROM ledger_entry WHERE order_id = 'B'");
        gateway.advance(Duration.ofSeconds(80));
        assertThat(shop.open("ledger-differs"))
                .satisfiesExactlyInAnyOrder(
                        detail -> assertThat(detail).contains("shop:pi_A", "route audit", "EUR -5.00"),
                        detail -> assertThat(detail).contains("shop:pi_B", "lacks EUR 12.34"));

        gateway.execute("UPDATE async_task SET amount_minor = 500 WHERE route = 'audit' AND event_id = 'refund_re_1'");
        gateway.advance(Duration.ofSeconds(80));
        assertThat(shop.open("ledger-differs")).singleElement().asString().contains("shop:pi_B");
    }

    /** Verify names the payment, the background check reports it, and its recheck leaves the discrepancy open. */
    private void assertFound(String payment, String detail) throws Exception {
        String verified = gateway.command("ledger", "verify").out();
        assertThat(verified).contains(payment, detail, "Payments that differ: 1.");
        assertThat(gateway.stores().ledgerCheck().check(payment, "")).isPresent();
        gateway.advance(Duration.ofSeconds(80));
        assertThat(shop.open("ledger-differs")).singleElement().asString().contains(payment, detail);
        assertThat(gateway.command("ledger", "verify").out())
                .as("once the checksums cover it")
                .isEqualTo(verified);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void findsAPaymentThatIsMissingFromBothTables(boolean isFromEarlierVersion) throws Exception {
        gateway.advance(Duration.ofMinutes(1));
        if (isFromEarlierVersion) {
            gateway.execute("UPDATE async_task SET payment_flags = payment_flags & ~" + PaymentFlag.LEDGER.bit());
            gateway.execute("UPDATE ledger_history SET last_task_id = (SELECT MAX(id) FROM async_task)");
        }
        gateway.execute("DELETE FROM payment WHERE 'shop:pi_B' IN (payment_key, part_of)");
        gateway.execute("DELETE FROM ledger_entry WHERE order_id = 'B'");

        assertFound("shop:pi_B", "its record lacks event");
        assertThat(gateway.command("ledger", "verify", "--through", "2020-01-01")
                        .exit())
                .isZero();
    }

    @Test
    void findsARefundThatAnOlderDumpOfBothTablesLacks() throws Exception {
        String state = gateway.column("SELECT HEX(state) FROM payment WHERE payment_key = 'shop:pi_B'")
                .getFirst();
        long lastRow = gateway.number("SELECT MAX(id) FROM payment");
        shop.refund("B", "re_2", 34);
        gateway.execute("UPDATE payment SET state = x'" + state + "' WHERE payment_key = 'shop:pi_B'");
        gateway.execute("DELETE FROM payment WHERE id > " + lastRow);
        gateway.execute("DELETE FROM ledger_entry WHERE effect_key = 'shop:refunded:re_2'");

        assertFound("shop:pi_B", "its record lacks event refund_re_2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "last_outcome = 0", // only its attempt tells
                "lease_epoch = lease_epoch + 1", // reopened
                "last_outcome = 0, lease_epoch = 0", // never started
                "last_outcome = 0, lease_epoch = lease_epoch + 1, lease_owner = 7" // still running
            })
    void findsACarrierThatIsMarkedDoneWithoutASuccess(String columns) throws Exception {
        gateway.receiver().respond("/orders", 400);
        shop.refund("B", "re_2", 34);
        assertThat(LedgerDifferences.in(gateway.stores().ledgerCheck())).isEmpty();
        gateway.execute("UPDATE async_task SET status = 2, " + columns + " WHERE id = " + shop.task("refund_re_2"));

        assertFound("shop:pi_B", "without a successful attempt");
    }

    @Test
    void tellsADeletedTaskFromThoseThatAShortenedRetentionRemoved() throws Exception {
        gateway.pass(Duration.ofSeconds(1));
        gateway.execute("UPDATE retention_mark SET next_step_time = UTC_TIMESTAMP(3)");
        RetentionStore retention = gateway.stores().retention();
        retention.step(RetentionStore.Pass.ROWS, Duration.ZERO, 100, Duration.ZERO);
        retention.step(RetentionStore.Pass.ROWS, Duration.ofDays(400), 100, Duration.ZERO);
        assertThat(gateway.number("SELECT COUNT(*) FROM async_task")).isZero();
        assertThat(LedgerDifferences.in(gateway.stores().ledgerCheck())).isEmpty();

        shop.refund("B", "re_2", 34);
        gateway.execute("DELETE FROM async_task WHERE id = " + shop.task("refund_re_2"));

        assertFound("shop:pi_B", "has not expired");
    }

    @Test
    void aTaskThatAnEarlierVersionMayHaveExpiredIsNoDifference() throws Exception {
        RetentionStore retention = gateway.stores().retention();
        retention.step(RetentionStore.Pass.ROWS, Duration.ofDays(400), 100, Duration.ZERO);
        gateway.execute("DELETE FROM async_task");
        gateway.pass(Duration.ofDays(3));
        assertThat(LedgerDifferences.in(gateway.stores().ledgerCheck())).hasSize(2);

        // All that an earlier version records of a step.
        gateway.execute("UPDATE retention_mark SET last_id = 0, next_step_time = UTC_TIMESTAMP(3) WHERE name = 'rows'");
        assertThat(LedgerDifferences.in(gateway.stores().ledgerCheck())).isEmpty();
        assertThat(retention.step(RetentionStore.Pass.ROWS, Duration.ofDays(400), 100, Duration.ZERO))
                .isInstanceOf(RetentionStore.Step.PassEnded.class);
        assertThat(LedgerDifferences.in(gateway.stores().ledgerCheck())).isEmpty();
    }

    @Test
    void aChangedPaymentIsCheckedWithoutWaitingForItsTurn() throws Exception {
        gateway.node().scheduler().suspend("ledger-sweep");
        gateway.advance(Duration.ofMinutes(1));
        gateway.execute("DELETE FROM ledger_entry WHERE effect_key = 'shop:paid:pi_B'");
        shop.refund("B", "re_2", 34);
        gateway.advance(Duration.ofSeconds(80));

        assertThat(shop.open("ledger-differs")).singleElement().asString().contains("shop:pi_B");
    }

    @Test
    void verifyReadsEveryPageAndKeepsToItsPeriod() throws Exception {
        for (int i = 0; i < 140; i++) {
            shop.intent("order-" + i, 100);
            if (i % 10 == 9) {
                gateway.runUntilIdle();
            }
        }
        gateway.execute("DELETE FROM ledger_entry WHERE order_id = 'order-139'");

        assertThat(gateway.command("ledger", "verify").out())
                .contains(
                        "ledger rebuild shop:pi_order-139",
                        "Payments checked: 142. Entries checked: 142. Payments that differ: 1.");
        assertThat(gateway.command("ledger", "verify", "--through", "2020-01-01")
                        .exit())
                .isZero();
        assertThat(gateway.get("/api/v1/ledger/verify?after=ROWS:x").status()).isEqualTo(400);
    }

    private String verifyDay(Instant time) throws Exception {
        String day = LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
        return gateway.command("ledger", "verify", "--from", day, "--through", day)
                .out();
    }

    private static List<String> differingPayments(String output) {
        return output.lines()
                .filter(line -> line.startsWith("Payment "))
                .map(line -> line.split(" ")[1])
                .toList();
    }

    /** A payment of its own day, whose webhook comes ten days late. */
    private Instant payLate() throws Exception {
        Instant paid = gateway.now().minus(Duration.ofDays(10));
        gateway.stripe(
                "shop",
                gateway.payment("L", 700).replace(":" + gateway.now().getEpochSecond(), ":" + paid.getEpochSecond()));
        gateway.runUntilIdle();
        return paid;
    }

    @ParameterizedTest
    @MethodSource("damage")
    void theCheckOfOneDayFindsTheSameDamage(String damage) throws Exception {
        Instant paid = TaskIds.instantOf(new TaskId(Long.parseLong(shop.task("charge_A"))));
        assertThat(verifyDay(paid)).contains("Payments checked: 2. Entries checked: 3. Payments that differ: 0.");

        gateway.execute(damage);

        assertThat(differingPayments(verifyDay(paid)))
                .contains("shop:pi_A")
                .containsExactlyInAnyOrderElementsOf(
                        differingPayments(gateway.command("ledger", "verify").out()));
        assertThat(verifyDay(paid.minus(Duration.ofDays(5)))).contains("Payments checked: 0.");
    }

    @Test
    void theCheckOfOneDayFindsTheLostEntryOfAnEventThatCameLate() throws Exception {
        Instant paid = payLate();
        assertThat(verifyDay(paid)).contains("Payments checked: 1. Entries checked: 1. Payments that differ: 0.");

        gateway.execute("DELETE FROM ledger_entry WHERE order_id = 'L'");

        assertThat(verifyDay(paid)).contains("shop:pi_L", "Entries checked: 0. Payments that differ: 1.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCheckOfOneDayFindsAPaymentWhoseTasksAreGoneByItsEntry(boolean haveExpired) throws Exception {
        Instant paid = payLate();
        if (haveExpired) {
            gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        }
        gateway.execute("DELETE FROM async_task");

        assertThat(verifyDay(paid))
                .contains("Payments checked: 1. Entries checked: 1. Payments that differ: " + (haveExpired ? 0 : 1));
    }

    @Test
    void theCheckOfOneDayReadsNeitherOlderPaymentsNorOlderTasks() throws Exception {
        int older = 3_000;
        gateway.execute("""
            INSERT INTO payment (payment_key, state)
            SELECT CONCAT(payment_key, seq), REPLACE(state, 'pi_B', CONCAT('pi_B', seq))
              FROM payment, %s s WHERE payment_key = 'shop:pi_B'
            """.formatted(Numbers.of(1, older)));
        gateway.execute("""
            INSERT INTO async_task (id, source, route, event_id, status, payload)
            SELECT %s + 1000000 + seq, 'other', 'orders', CONCAT('old', seq), 2, '{}' FROM %s s
            """.formatted(shop.task("charge_A"), Numbers.of(1, older)));
        gateway.pass(Duration.ofDays(3));
        Instant paid = gateway.now();
        shop.checkout("C", 900);
        try (var connection = new DedicatedConnection(
                "verify",
                new ConnectionFactory(gateway.clock().drive(gateway.database().settings())),
                Duration.ofSeconds(30),
                System::nanoTime,
                () -> {})) {
            var store = new LedgerCheckStore(connection, MySqlDiscrepancyStore.WRITER);
            var day = new Period(paid.minus(Duration.ofHours(12)), paid.plus(Duration.ofHours(12)));
            int payments = 0;
            for (var next = Optional.of(VerifyCursor.start(gateway.now())); next.isPresent(); ) {
                var part = store.verify(next.get(), day);
                payments += part.payments();
                next = part.next();
            }

            assertThat(payments).isOne();
            assertThat(
                            connection
                                    .list(
                                            "rows",
                                            row -> row.getLong("Value"),
                                            "SHOW SESSION STATUS LIKE 'Handler_read%'")
                                    .stream()
                                    .mapToLong(Long::longValue)
                                    .sum())
                    .isLessThan(older / 5);
        }
    }

    /** Verifies with checksums that cover everything, and returns the last cursor. */
    private VerifyCursor verifyAll(Set<String> differing) {
        VerifyCursor cursor = VerifyCursor.start(gateway.now().plusSeconds(60));
        while (true) {
            var part = gateway.stores().ledgerCheck().verify(VerifyCursor.parse(cursor.text()), Period.ALWAYS);
            part.differences().forEach(found -> differing.add(found.payment()));
            if (part.next().isEmpty()) {
                return cursor;
            }
            cursor = part.next().get();
        }
    }

    static Stream<String> damage() {
        return Stream.concat(
                DAMAGE.stream(),
                Stream.of("UPDATE payment SET payment_key = 'shop:other' WHERE payment_key = 'shop:pi_A'"));
    }

    @ParameterizedTest
    @MethodSource("damage")
    void checksumsCancelOutInASoundLedgerAndHideNoDamage(String damage) throws Exception {
        Set<String> differing = new HashSet<>();
        VerifyCursor end = verifyAll(differing);
        assertThat(List.of(end.rowSum(), end.taskSum())).containsOnly(0L);
        assertThat(differing).isEmpty();

        gateway.execute(damage);
        verifyAll(differing);
        assertThat(differing).containsExactly("shop:pi_A");
    }

    @Test
    void pagesThatAreVerifiedAtOnceCoverEachPaymentOnce() throws Exception {
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
        String copies = Numbers.of(1, 3_100);
        gateway.execute("""
            INSERT INTO payment (payment_key, state)
            SELECT CONCAT(payment_key, seq), REPLACE(state, 'pi_B', CONCAT('pi_B', seq))
              FROM payment, %s s WHERE payment_key = 'shop:pi_B' ORDER BY seq
            """.formatted(copies));
        gateway.execute("""
            INSERT INTO ledger_entry
            SELECT occurred_at, CONCAT(effect_key, seq), account, provider, kind, delta_minor, currency, order_id,
                   CONCAT(payment_id, seq), corrects, task_id, is_test, is_unverified, entered_at, overlong
              FROM ledger_entry, %s s WHERE order_id = 'B' AND seq NOT IN (1022, 1023, 3100)
            """.formatted(copies));
        gateway.advance(Duration.ofSeconds(15));

        assertThat(gateway.command("ledger", "verify").out())
                .contains("Payments checked: 3102. Entries checked: 3100. Payments that differ: 3.");
    }

    @Test
    void aStalledBookingAlertsWithinAMinuteAndCatchesUp() throws Exception {
        gateway.execute("ALTER TABLE payment DROP KEY uk_key");
        shop.intent("C", 700);
        gateway.advance(Duration.ofSeconds(50));
        assertThat(gateway.get("/api/v1/alerts").body())
                .contains("booking-stalled", "database.md#booking-stalled", "uk_key", "\"events\":\"1\"");

        gateway.execute("ALTER TABLE payment ADD UNIQUE KEY uk_key (payment_key)");
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.receiver().orders("/orders")).containsEntry("C", 700L);
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("booking-stalled");
    }
}
