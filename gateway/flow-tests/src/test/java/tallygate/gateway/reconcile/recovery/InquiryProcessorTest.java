package tallygate.gateway.reconcile.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;

/** Inquiries against a real database and a local HTTP provider. Each round runs as a different node. */
@Tag("mysql")
class InquiryProcessorTest {
    private static final String PATH = "/v1/payment_intents/pi_1";

    private final Instant created = Instant.now();
    private final ProviderApi stripe = new ProviderApi();
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final Database stores = new Database(database.open());

    @BeforeEach
    void empty() {
        change("DELETE FROM async_task");
        change("DELETE FROM payment");
        change("DELETE FROM ledger_entry");
        change("DELETE FROM provider_question");
        change("DELETE FROM discrepancy");
        change("UPDATE reconcile_mark SET last_id = 0, next_step_time = UTC_TIMESTAMP(3)");
    }

    @AfterEach
    void close() {
        stores.close();
        stripe.close();
    }

    private boolean round() throws Exception {
        Loading.Loaded loaded =
                (Loading.Loaded) GatewayConfig.parse("""
                    mode: development
                    endpoints:
                      - name: shop
                        provider: stripe
                        secrets: ["whsec_c2VjcmV0c2VjcmV0c2VjcmV0"]
                        api-key: rk_1
                        api-url: "%s"
                        route: orders
                    routes: { orders: { handler: { kind: http, url: "http://127.0.0.1:9/x" } } }
                    """.formatted(stripe.url()), Path.of("."), Map.of());
        EndpointBindings bindings = EndpointBindings.of(loaded.config().endpoints(), Providers.builtIn());
        assertThat(bindings.allProblems()).isEmpty();
        RuntimeContext runtime = new RuntimeContext(
                Clock.systemUTC(), System::nanoTime, new SplittableRandom(1), new SimpleMeterRegistry());
        return new ReconciliationFactory(
                        loaded::config, () -> bindings, stores, new TaskIds(13, 0, Clock.systemUTC())::next, runtime)
                .inquiryProcessor()
                .round();
    }

    private void change(String sql) {
        try (Connection connection = database.connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private String text(String sql) {
        try (Connection connection = database.connect();
                PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = statement.executeQuery()) {
            return rows.next() ? rows.getString(1) : "";
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /** Inserts a non-final callback of the given age. */
    private void callback(String type, String transaction, int minutes) {
        change("INSERT INTO async_task (id, source, endpoint, provider, route, biz_type, biz_id, event_id, event_type,"
                + " provider_txn_id, status, created_at) VALUES (((TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00',"
                + " UTC_TIMESTAMP(3) - INTERVAL " + minutes + " MINUTE) DIV 1000) << 22) | 7, 'shop', 'shop', 'stripe',"
                + " 'orders', 'payment', 'PG-1', 'evt_" + transaction + "', '" + type + "', '" + transaction
                + "', 2, UTC_TIMESTAMP(3) - INTERVAL " + minutes + " MINUTE)");
    }

    private void paymentIsBooked() {
        change("INSERT INTO async_task (source, endpoint, route, event_id, effect_key, provider_txn_id, amount_minor,"
                + " currency, status) VALUES ('shop', 'shop', 'orders', 'e2', 'shop:paid:pi_1', 'pi_1', 8800,"
                + " 'EUR', 2)");
        change("UPDATE ledger_history SET is_complete = FALSE, last_task_id = 0");
        stores.payments(BookingContext.NONE, new TaskIds(14, 0, Clock.systemUTC())::next)
                .enterHistory();
    }

    private void stripeSays(String status) {
        stripe.knows(PATH, 200, """
            {"id":"pi_1","object":"payment_intent","status":"%s","amount":8800,"amount_received":8800,"currency":"eur",
             "created":%d,"metadata":{"order_id":"PG-1"},"latest_charge":{"amount_refunded":0}}
            """.formatted(status, created.getEpochSecond()));
    }

    private void due() {
        change("UPDATE provider_question SET next_ask_time = UTC_TIMESTAMP(3) - INTERVAL 1 SECOND");
    }

    /** Minutes until the next attempt. */
    private long pause() {
        return Long.parseLong(text(
                "SELECT CEIL(TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(3), next_ask_time) / 60) FROM provider_question"));
    }

    private List<String> discrepancies() {
        return stores.discrepancies().list(DiscrepancyQuery.unsettled(10)).stream()
                .map(row -> row.finding().kind() + " " + row.finding().reference())
                .toList();
    }

    private String inquiry() {
        return text("SELECT CONCAT(status, ' ', answer, ' ', asked) FROM provider_question");
    }

    @Test
    void skipsTasksBeyondTheMaximumAgeWhenTheCursorIsBehind() throws Exception {
        callback("payment_intent.processing", "pi_last_year", 365 * 24 * 60);
        callback("payment_intent.processing", "pi_1", 10);
        stripeSays("processing");

        round();

        assertThat(text("SELECT GROUP_CONCAT(txn) FROM provider_question")).isEqualTo("pi_1");
    }

    @Test
    void queriesAfterFiveMinutesAnHourThenDaily() throws Exception {
        callback("payment_intent.processing", "pi_1", 4);
        stripeSays("processing");
        round();
        assertThat(stripe.inquiries()).as("the next callback has its time").isEmpty();
        change("DELETE FROM async_task");
        callback("payment_intent.processing", "pi_1", 6);

        round();
        assertThat(inquiry()).isEqualTo("0 in-progress 1");
        assertThat(pause()).isBetween(59L, 60L);
        round();
        assertThat(stripe.inquiries()).as("not due yet").hasSize(1);

        due();
        stripe.knows(PATH, 503, "");
        round();
        assertThat(inquiry()).isEqualTo("0 no-answer 2");
        assertThat(pause()).isBetween(1439L, 1440L);

        due();
        stripeSays("succeeded");
        round();
        assertThat(inquiry()).isEqualTo("1 paid 3");
        assertThat(text("SELECT CONCAT(remote_address, ' ', effect_key, ' ', amount_minor, ' ', status) FROM async_task"
                        + " WHERE effect_key IS NOT NULL"))
                .isEqualTo("recovered:query shop:paid:pi_1 8800 0");
        due();
        assertThat(round()).isFalse();
        assertThat(stripe.inquiries()).hasSize(3);
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void skipsPaymentsThatHaveFinished() throws Exception {
        callback("payment_intent.processing", "pi_1", 6);
        paymentIsBooked();
        round();
        assertThat(stripe.inquiries()).isEmpty();
        assertThat(inquiry()).isEmpty();
    }

    @Test
    void opensADiscrepancyAtTheDeadline() throws Exception {
        callback("payment_intent.processing", "pi_1", 6);
        round();
        assertThat(inquiry()).isEqualTo("0 no-such 1");
        change("UPDATE provider_question SET ends_at = UTC_TIMESTAMP(3)");
        due();
        round();
        assertThat(inquiry()).isEqualTo("2 no-such 2");
        assertThat(discrepancies()).containsExactly("outcome-unknown paid:pi_1");
        assertThat(text("SELECT COUNT(*) FROM async_task")).isEqualTo("1");
    }

    private Inquiry missed() {
        return new Inquiry(
                "shop",
                Inquiry.Reason.BANK_MISS,
                "paid:pi_1",
                "shop",
                "pi_1",
                "PG-1",
                OptionalLong.of(8_800),
                "EUR",
                Optional.empty());
    }

    private void bankMiss() {
        stores.discrepancies()
                .open(DiscrepancyFinding.of("bank-miss", "shop", "paid:pi_1", "bills", "3 bills")
                        .aboutOrder("PG-1")
                        .withOurs(OptionalLong.of(8_800), "EUR"));
        stores.inquiries().open(missed(), Duration.ZERO, Duration.ofDays(30));
    }

    @Test
    void reportsADeliveredPaymentThatWasNeverPaid() throws Exception {
        bankMiss();
        stripeSays("canceled");
        round();
        assertThat(discrepancies()).containsExactly("status-over paid:pi_1");
        assertThat(inquiry()).isEqualTo("1 ended-unpaid 1");
    }

    @Test
    void keepsTheDiscrepancyWhenOnlyTheStatementLacksThePayment() throws Exception {
        bankMiss();
        stripeSays("succeeded");
        paymentIsBooked();
        round();
        assertThat(discrepancies()).containsExactly("bank-miss paid:pi_1");
        assertThat(text("SELECT COUNT(*) FROM async_task")).as("nothing twice").isEqualTo("1");
    }

    @Test
    void doesNotRecoverWhatAnOperatorHasAccepted() throws Exception {
        var inquiry = new Inquiry(
                "shop",
                Inquiry.Reason.CALLBACK_MISSING,
                "paid:pi_1",
                "shop",
                "pi_1",
                "PG-1",
                OptionalLong.empty(),
                "",
                Optional.empty());
        long id = stores.discrepancies()
                .open(DiscrepancyFinding.of(inquiry.kind(), "shop", "paid:pi_1", "bill", "missing")
                        .aboutOrder("PG-1"))
                .id();
        int version = stores.discrepancies().find(id).orElseThrow().version();
        stores.discrepancies()
                .move(id, version, new DiscrepancyMove.Resolve("booked by hand"), new Actor("ann", "test"));
        stores.inquiries().open(inquiry, Duration.ZERO, Duration.ofDays(1));
        stripeSays("succeeded");

        round();

        assertThat(text("SELECT COUNT(*) FROM async_task")).isEqualTo("0");
        assertThat(stores.inquiries().countOpen()).isZero();
    }

    @Test
    void doesNotRecoverADifferentAmount() throws Exception {
        stores.inquiries()
                .open(
                        new Inquiry(
                                "shop",
                                Inquiry.Reason.CALLBACK_MISSING,
                                "paid:pi_1",
                                "shop",
                                "pi_1",
                                "PG-1",
                                OptionalLong.of(8_700),
                                "EUR",
                                Optional.empty()),
                        Duration.ZERO,
                        Duration.ofDays(1));
        stripeSays("succeeded");
        round();
        assertThat(discrepancies()).containsExactly("contradiction paid:pi_1");
        assertThat(text("SELECT COUNT(*) FROM async_task")).isEqualTo("0");
    }

    @Test
    void rejectsAResponseAfterTheLeaseIsLost() {
        stores.inquiries().open(missed(), Duration.ZERO, Duration.ofDays(30));
        InquiryStore.Leased slow =
                stores.inquiries().leaseDue(10, Duration.ofMinutes(1)).getFirst();
        assertThat(stores.inquiries().leaseDue(10, Duration.ofMinutes(1))).isEmpty();
        due();
        InquiryStore.Leased other =
                stores.inquiries().leaseDue(10, Duration.ofMinutes(1)).getFirst();
        assertThat(stores.inquiries().end(slow, InquiryStore.Outcome.ANSWERED, "paid", ""))
                .isFalse();
        assertThat(stores.inquiries().reschedule(slow, Duration.ofDays(9), "x", ""))
                .isFalse();
        assertThat(stores.inquiries().end(other, InquiryStore.Outcome.ANSWERED, "paid", ""))
                .isTrue();
        assertThat(stores.inquiries().open(missed(), Duration.ZERO, Duration.ofDays(30)))
                .as("what was answered is not asked again")
                .isFalse();
        assertThat(stores.inquiries().countOpen()).isZero();
    }
}
