package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.saga.SagaStatus.COMPENSATED;
import static tallygate.gateway.saga.SagaStatus.COMPLETED;
import static tallygate.gateway.saga.SagaStatus.RUNNING;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.task.TaskId;

/** The ordinary checkout: reserve stock, wait for the customer's payment, ship. */
@Tag("slow")
@Tag("mysql-ci")
class CheckoutSagaFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: checkout },
                    { name: direct, provider: stripe, secrets: [SECRET], route: fulfil }]
        routes:
          checkout: { handler: { kind: saga, saga: checkout } }
          fulfil: { events: ["effect:paid"], handler: { kind: saga, saga: orderFulfil } }
        statements: { shop: { format: stripe } }
        sagas:
          participants: { shop: { url: "RECEIVER" } }
          definitions:
            checkout:
              time-limit: 5m
              lock: none
              steps:
                - { name: stock, participant: shop, action: /freeze, compensation: /unfreeze }
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: /payload/currency } }
                - { name: ship, participant: shop, action: /ship, pivot: true }
            orderFulfil:
              steps: [{ name: shipGoods, participant: shop, action: /ship, pivot: true }]
        """;
    private static final Duration PAST_DEADLINE = Duration.ofMinutes(31);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SteppedGateway gateway;
    private int count;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private SteppedGateway.Response request(String order, String amount) {
        return gateway.post("/api/v1/sagas", """
            {"saga": "checkout", "key": "k%d", "bizId": "%s", "payload": {"amountMinor": %s, "currency": "usd"}}
            """.formatted(++count, order, amount));
    }

    private void checkOut(String... orders) {
        for (String order : orders) {
            assertThat(request(order, "5000").status()).isEqualTo(200);
        }
        gateway.advance(Duration.ofSeconds(1));
    }

    private String pay(String order, long amount) throws Exception {
        return pay("shop", order, amount, json -> json);
    }

    private String pay(String endpoint, String order, long amount, UnaryOperator<String> change) throws Exception {
        String id = "p" + ++count;
        String event =
                change.apply(gateway.payment(id, amount).replace("\"order_id\":\"" + id, "\"order_id\":\"" + order));
        assertThat(gateway.stripe(endpoint, event)).isEqualTo(200);
        return id;
    }

    private void refund(String endpoint, String payment, long amount) throws Exception {
        assertThat(gateway.stripe(endpoint, """
            {"id":"evt_r%1$d","type":"refund.created","created":%4$d,"data":{"object":{"id":"re_%1$d","object":"refund",
            "amount":%3$d,"currency":"usd","status":"succeeded","payment_intent":"pi_%2$s"}}}
            """.formatted(
                                ++count, payment, amount, gateway.now().getEpochSecond())))
                .isEqualTo(200);
    }

    private List<SagaStatus> sagas(String order) throws SQLException {
        return gateway.column("SELECT status FROM saga_instance WHERE biz_id = '" + order + "' ORDER BY id").stream()
                .map(code -> SagaStatus.of(Integer.parseInt(code)))
                .toList();
    }

    private List<String> reported() throws SQLException {
        return gateway.column(
                "SELECT CONCAT_WS(' ', kind, biz_id, ours_minor, currency) FROM discrepancy WHERE status <> 2");
    }

    private void act(String order, String action) throws SQLException {
        String saga = gateway.column("SELECT saga_id FROM saga_instance WHERE biz_id = '" + order + "' ORDER BY id")
                .getLast();
        assertThat(gateway.post("/api/v1/sagas/" + saga + "/" + action, "{\"reason\": \"asked for\"}")
                        .status())
                .isEqualTo(200);
        gateway.advance(MINUTE);
    }

    private String alerts() {
        return gateway.get("/api/v1/alerts").body();
    }

    @Test
    void paidOrdersShipAndAnAbandonedCartRollsBackQuietly() throws Exception {
        pay("early", 5000);
        gateway.advance(MINUTE);
        checkOut("early", "parts", "abandoned");
        pay("parts", 2000);
        gateway.advance(Duration.ofSeconds(2));
        assertThat(sagas("early")).containsExactly(COMPLETED);

        long claims = gateway.number("SELECT SUM(lease_epoch) FROM saga_instance");
        gateway.advance(Duration.ofMinutes(20));
        assertThat(gateway.number("SELECT SUM(lease_epoch + lease_owner) FROM saga_instance"))
                .as("neither polled nor leased")
                .isEqualTo(claims);
        assertThat(gateway.stores().nodes().activity().hasUnfinishedWork()).isFalse();
        pay("parts", 3000);
        gateway.runUntilIdle();
        assertThat(sagas("parts")).containsExactly(COMPLETED);

        gateway.advance(PAST_DEADLINE);
        assertThat(sagas("abandoned")).containsExactly(COMPENSATED);
        assertThat(gateway.receiver().requests("/ship")).hasSize(2);
        assertThat(gateway.receiver().requests("/unfreeze")).hasSize(1);
        assertThat(reported()).isEmpty();
        assertThat(gateway.log()).doesNotContain("alert=saga");
    }

    @Test
    void aReportsStoredReferenceBeginsWithItsSagasId() throws Exception {
        checkOut("once", "twice");
        pay("once", 1000);
        pay("twice", 1000);
        pay("twice", 1000);
        gateway.advance(PAST_DEADLINE).advance(MINUTE);

        List<String> ids = gateway.column("SELECT saga_id FROM saga_instance ORDER BY biz_id");
        assertThat(gateway.column("SELECT reference FROM discrepancy WHERE kind = 'paid-but-undone' ORDER BY biz_id"))
                .containsExactly(ids.getFirst(), ids.getLast() + " #2");
    }

    @Test
    void aPaymentAcknowledgedInTimeCountsHoweverLateItIsDelivered() throws Exception {
        checkOut("A", "abandoned");
        assertThat(gateway.command("routes", "pause", "checkout", "--reason", "deploy")
                        .exit())
                .isZero();
        gateway.advance(Duration.ofMinutes(29));
        pay("A", 5000);
        gateway.pass(Duration.ofMinutes(5));
        gateway.crashAndRestart().advance(Duration.ofHours(2));
        assertThat(sagas("A")).containsExactly(RUNNING);
        assertThat(sagas("abandoned")).as("its payment may be missing").containsExactly(RUNNING);

        gateway.command("routes", "resume", "checkout", "--reason", "deployed");
        gateway.advance(MINUTE);
        assertThat(sagas("A")).containsExactly(COMPLETED);
        assertThat(sagas("abandoned")).containsExactly(COMPENSATED);
    }

    @Test
    void moneyOnAnUndoneOrderIsReportedUntilARefundOrACompletedSaga() throws Exception {
        checkOut("late", "little", "euros");
        String little = pay("little", 4999);
        pay("shop", "euros", 5000, json -> json.replace("usd", "eur"));
        gateway.runUntilIdle().pass(PAST_DEADLINE);
        gateway.advance(Duration.ofSeconds(2));
        pay("late", 5000);
        gateway.advance(MINUTE);
        assertThat(reported())
                .containsExactlyInAnyOrder(
                        "paid-but-undone late 5000 USD",
                        "paid-but-undone little 4999 USD",
                        "paid-but-undone euros 5000 EUR");
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE biz_id = 'little'")
                        .getFirst())
                .contains(
                        "Order little now holds USD 49.99", "at step pay: USD 49.99 of USD 50.00 was paid within 30m");
        gateway.advance(Duration.ofMinutes(8));
        assertThat(alerts()).doesNotContain("discrepancies-open");
        gateway.advance(Duration.ofMinutes(4));
        assertThat(alerts()).contains("discrepancies-open");

        refund("shop", little, 4999);
        act("late", "rerun");
        assertThat(sagas("late")).containsExactly(COMPENSATED, COMPLETED);
        assertThat(reported()).containsExactly("paid-but-undone euros 5000 EUR");
    }

    @Test
    void anAcceptanceCoversOnlyTheMoneyThatItWasAbout() throws Exception {
        checkOut("A");
        pay("A", 1000);
        act("A", "compensate");
        var store = gateway.stores().discrepancies();
        var open = store.find(gateway.number("SELECT id FROM discrepancy")).orElseThrow();
        store.move(open.id(), open.version(), new DiscrepancyMove.Resolve("kept as credit"), new Actor("li", "test"));
        gateway.advance(MINUTE);
        assertThat(reported()).isEmpty();

        pay("A", 4000);
        gateway.advance(MINUTE);
        assertThat(reported()).containsExactly("paid-but-undone A 5000 USD");
    }

    @Test
    void noMoneyPaysTwoSagas() throws Exception {
        checkOut("A", "A");
        String first = pay("A", 5000);
        gateway.advance(MINUTE);
        assertThat(sagas("A")).containsExactlyInAnyOrder(COMPLETED, RUNNING);

        refund("shop", first, 5000);
        pay("A", 5000);
        gateway.advance(MINUTE);
        checkOut("A");
        gateway.advance(PAST_DEADLINE).advance(MINUTE);
        assertThat(sagas("A")).containsExactly(COMPLETED, COMPLETED, COMPENSATED);
        // No route tells this shop of the refund.
        assertThat(reported()).containsExactly("checkout-differs A -5000 USD");
    }

    @Test
    void aRefusedSagaThatAPaymentStartedIsReportedEvenIfTheNextPaymentIsFulfilled() throws Exception {
        gateway.receiver().respond("/ship", 409);
        String refused = pay("direct", "A", 700, json -> json);
        pay("direct", "B", 900, json -> json);
        gateway.advance(MINUTE);
        act("B", "rerun");
        gateway.receiver().respond("/ship", 200);
        pay("direct", "A", 700, json -> json);
        gateway.advance(MINUTE);
        assertThat(reported()).containsExactlyInAnyOrder("paid-but-undone A 700 USD", "paid-but-undone B 900 USD");

        refund("direct", refused, 700);
        act("B", "rerun");
        assertThat(reported()).as("only the refund that the route leaves out").containsExactly("not-routed  -700 USD");
    }

    @Test
    void testMoneyPaysOnlyOnARouteWithoutALiveEndpoint() throws Exception {
        String config = CONFIG.replace("route: checkout", "route: checkout, environment: test");
        UnaryOperator<String> asTest = json -> json.replace("\"type\"", "\"livemode\":false,\"type\"");
        gateway.reload(config);
        checkOut("trial", "live");
        pay("shop", "trial", 5000, asTest);
        gateway.runUntilIdle().reload(config.replace("route: fulfil", "route: checkout, environment: live"));
        pay("shop", "live", 5000, asTest);
        gateway.advance(PAST_DEADLINE).advance(MINUTE);

        assertThat(sagas("trial")).containsExactly(COMPLETED);
        assertThat(sagas("live")).containsExactly(COMPENSATED);
        assertThat(reported()).isEmpty();
    }

    @Test
    void aSagaThatNoPaymentCouldCompleteIsNamed() throws Exception {
        assertThat(request("", "5000").body()).contains("bizId is missing");
        for (String amount : List.of("50.5", "-1", "null", "{}")) {
            assertThat(request("A", amount).body()).contains("/payload/amountMinor is missing or invalid");
        }
        assertThat(sagas("A")).isEmpty();
        assertThat(gateway.command("check-config").out()).doesNotContain("await-payment", "every event");
        gateway.writeConfig(CONFIG.replace("route: checkout", "route: fulfil"));
        assertThat(gateway.command("check-config").out()).contains("no route feeds");
    }

    @Test
    void aRefundThatTheRouteLeavesOutStopsTheShipmentUnlessItIsPartialOrOfASecondPayment() throws Exception {
        gateway.reload(CONFIG.replace("checkout: { handler", "checkout: { events: [\"effect:paid\"], handler")
                .replace("fulfil: { events", "fulfil: { order-wait: 0s, events"));
        gateway.receiver().respond("/ship", 503);
        checkOut("full", "part", "twice");
        List<String> payments = List.of(pay("full", 5000), pay("part", 5000), pay("twice", 5000));
        String started = pay("direct", "started", 700, json -> json);
        String orderless = pay("direct", "", 700, json -> json);
        pay("direct", "kept", 700, json -> json);
        gateway.advance(MINUTE);
        pay("twice", 5000);
        gateway.runUntilIdle();
        refund("shop", payments.get(0), 5000);
        refund("shop", payments.get(1), 4999);
        refund("shop", payments.get(2), 5000);
        refund("direct", started, 700);
        refund("direct", orderless, 700);
        gateway.runUntilIdle().receiver().respond("/ship", 200);
        gateway.advance(MINUTE);
        checkOut("twice");

        assertThat(sagas("full")).containsExactly(COMPENSATED);
        assertThat(sagas("started")).containsExactly(COMPENSATED);
        assertThat(gateway.column("SELECT status FROM saga_instance WHERE payload LIKE '%pi_" + orderless + "\"%'"))
                .containsExactly(Integer.toString(COMPENSATED.code()));
        assertThat(sagas("part")).containsExactly(COMPLETED);
        assertThat(sagas("kept")).containsExactly(COMPLETED);
        assertThat(sagas("twice")).containsExactly(COMPLETED, RUNNING);
        assertThat(gateway.receiver().requests("/unfreeze")).hasSize(1);
    }

    @Test
    void aShipmentWaitsForTheBookingOfAnAcknowledgedRefund() throws Exception {
        gateway.receiver().respond("/ship", 503);
        checkOut("full", "part");
        List<String> payments = List.of(pay("full", 5000), pay("part", 5000));
        gateway.runUntilIdle();
        List<String> booking = List.of("ledger-booking", "payment-linking");
        booking.forEach(gateway.node().scheduler()::suspend);
        refund("shop", payments.get(0), 5000);
        refund("shop", payments.get(1), 1000);
        gateway.receiver().respond("/ship", 200);
        gateway.advance(Duration.ofSeconds(20));
        booking.forEach(gateway.node().scheduler()::resume);
        gateway.advance(MINUTE);
        assertThat(sagas("full")).containsExactly(COMPENSATED);
        assertThat(sagas("part")).containsExactly(COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 502})
    void aRefundHoldsAShipmentWhoseOutcomeIsUnknownAndTheOperatorEndsItEitherWay(int status) throws Exception {
        gateway.receiver().respond("/ship", status);
        checkOut("left", "stayed");
        List<String> payments = List.of(pay("left", 5000), pay("stayed", 5000));
        gateway.runUntilIdle();
        for (String payment : payments) {
            refund("shop", payment, 5000);
        }
        gateway.runUntilIdle().receiver().respond("/ship", 200);
        int calls = gateway.receiver().requests("/ship").size();
        gateway.advance(MINUTE);
        assertThat(gateway.receiver().requests("/ship")).hasSize(calls);
        assertThat(gateway.receiver().requests("/unfreeze")).isEmpty();
        assertThat(alerts()).contains("saga-dead-letter", "the payment was refunded or disputed");

        String request = saga("left").path("sagaId").asText() + ":s3";
        assertThat(gateway.post("/api/v1/saga-requests/" + request + "/skip", "{\"reason\": \"it has left\"}")
                        .status())
                .isEqualTo(200);
        String compensate = "/api/v1/sagas/" + saga("stayed").path("sagaId").asText() + "/compensate";
        assertThat(gateway.post(compensate, "{\"reason\": \"not checked\"}").status())
                .isEqualTo(409);
        assertThat(gateway.post(compensate, "{\"reason\": \"not checked\"}").body())
                .contains("checked set to");
        String checked = "{\"reason\": \"it has not left\", \"checked\": "
                + saga("stayed").path("updatedAt") + "}";
        String outdated = "{\"reason\": \"it had not left\", \"checked\": "
                + saga("stayed").path("createdAt") + "}";
        assertThat(gateway.post(compensate, outdated).status()).isEqualTo(409);
        assertThat(gateway.post(compensate, checked).status()).isEqualTo(200);
        gateway.advance(MINUTE);

        assertThat(sagas("left")).containsExactly(COMPLETED);
        assertThat(sagas("stayed")).containsExactly(COMPENSATED);
        assertThat(reported()).containsExactly("checkout-differs left -5000 USD");
    }

    private JsonNode saga(String order) {
        return gateway.get("/api/v1/sagas?bizId=" + order).json().at("/items/0");
    }

    private void announceRefund(String endpoint, String payment, long amount, String status) throws Exception {
        assertThat(gateway.stripe(endpoint, """
            {"id":"evt_%1$s%2$s","type":"refund.updated","created":%4$d,"data":{"object":{"id":"re_%2$s","object":"refund",
            "amount":%3$d,"currency":"usd","status":"%1$s","payment_intent":"pi_%2$s"}}}
            """.formatted(
                                status, payment, amount, gateway.now().getEpochSecond())))
                .isEqualTo(200);
    }

    @Test
    void aShipmentWaitsBeyondItsTimeLimitForAPendingRefundOfAllItsMoney() throws Exception {
        gateway.receiver().respond("/ship", 503);
        checkOut("fails", "succeeds", "part", "void");
        String fails = pay("fails", 5000);
        String succeeds = pay("succeeds", 5000);
        String started = pay("direct", "started", 700, json -> json);
        String part = pay("part", 5000);
        String neverEnds = pay("void", 5000);
        gateway.runUntilIdle();
        announceRefund("shop", fails, 5000, "pending");
        announceRefund("shop", succeeds, 5000, "pending");
        announceRefund("shop", part, 4999, "pending");
        announceRefund("shop", neverEnds, 5000, "pending");
        announceRefund("direct", started, 700, "pending");
        gateway.runUntilIdle().receiver().respond("/ship", 200);
        gateway.advance(Duration.ofMinutes(9));
        assertThat(gateway.column("SELECT biz_id FROM saga_instance WHERE status = " + RUNNING.code()))
                .containsExactlyInAnyOrder("fails", "succeeds", "started", "void");
        assertThat(alerts()).doesNotContain("saga-waiting", "participant-failing");
        gateway.advance(Duration.ofMinutes(3));
        assertThat(gateway.get("/alerts").body()).contains("a pending refund would return all its money");

        announceRefund("shop", fails, 5000, "failed");
        announceRefund("shop", succeeds, 5000, "succeeded");
        announceRefund("direct", started, 700, "succeeded");
        String announcement = gateway.column(
                        "SELECT id FROM async_task WHERE event_id = 'evt_pending" + neverEnds + "'")
                .getFirst();
        gateway.stores()
                .approvals(false)
                .request(
                        new OperatorAction.VoidEvent(TaskId.of(announcement)),
                        new Actor("operator", "test"),
                        "the provider has no such refund");
        gateway.advance(MINUTE);

        assertThat(gateway.column("SELECT biz_id FROM saga_instance WHERE status = " + COMPLETED.code()))
                .contains("fails", "void");
        assertThat(sagas("succeeds")).containsExactly(COMPENSATED);
        assertThat(sagas("started")).containsExactly(COMPENSATED);
        assertThat(alerts()).doesNotContain("saga-");
    }

    @Test
    void aPausedRouteStopsThePivotAndTheTimeLimitOnlyForAsLongAsItIsPaused() throws Exception {
        gateway.receiver().respond("/ship", 503);
        checkOut("A", "B");
        pay("A", 5000);
        pay("direct", "started", 700, json -> json);
        gateway.advance(Duration.ofMinutes(3));
        List<String> routes = List.of("checkout", "fulfil");
        routes.forEach(route -> gateway.post("/api/v1/lanes/" + route + "/pause", "{\"reason\": \"restore\"}"));
        int calls = gateway.receiver().requests("/ship").size();
        pay("B", 5000);
        gateway.advance(Duration.ofHours(2));
        assertThat(gateway.receiver().requests("/ship")).hasSize(calls);
        assertThat(alerts()).doesNotContain("saga-waiting", "participant-failing");

        routes.forEach(route -> gateway.post("/api/v1/lanes/" + route + "/resume", "{\"reason\": \"restored\"}"));
        gateway.advance(MINUTE);
        assertThat(sagas("A")).as("after four of its five minutes").containsExactly(RUNNING);
        gateway.advance(Duration.ofMinutes(2)).receiver().respond("/ship", 200);
        gateway.advance(MINUTE);
        assertThat(sagas("A")).containsExactly(COMPENSATED);
        assertThat(sagas("B")).containsExactly(COMPLETED);
        assertThat(sagas("started")).containsExactly(COMPLETED);
    }

    @Test
    void aRestoredCheckoutThatWasPaidAfterItsDeadlineIsHeldUntilAnOperatorLetsItGoOn() throws Exception {
        try (var backup = new Backup(gateway.database())) {
            checkOut("late");
            backup.take();
            gateway.skip(PAST_DEADLINE).advance(Duration.ofSeconds(2));
            String payment = gateway.payment("late", 5000);
            backup.restorePaused(gateway, Duration.ofHours(1));
            gateway.stripe("shop", payment);
        }
        gateway.runUntilIdle().post("/api/v1/lanes/checkout/resume", "{\"reason\": \"restored\"}");
        gateway.advance(MINUTE);
        assertThat(gateway.receiver().requests("/ship")).isEmpty();
        assertThat(alerts()).contains("may have been rolled back before the restore");

        act("late", "retry");
        assertThat(sagas("late")).containsExactly(COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "events: [\"effect:paid\"], "})
    void moneyPaysAgainOnlyOnceItsPendingRefundHasFailed(String events) throws Exception {
        gateway.reload(CONFIG.replace("checkout: { handler", "checkout: { " + events + "handler"));
        gateway.receiver().respond("/ship", 409);
        checkOut("A");
        String event = """
            {"id":"evt_STATUS","type":"refund.updated","created":%d,"data":{"object":{"id":"re_1","object":"refund",
            "amount":5000,"currency":"usd","status":"STATUS","payment_intent":"pi_%s"}}}
            """.formatted(gateway.now().getEpochSecond(), pay("A", 5000));
        gateway.advance(MINUTE).stripe("shop", event.replace("STATUS", "pending"));
        gateway.advance(MINUTE).receiver().respond("/ship", 200);
        act("A", "rerun");
        assertThat(sagas("A")).containsExactly(COMPENSATED, RUNNING);

        gateway.stripe("shop", event.replace("STATUS", "failed"));
        gateway.advance(MINUTE);
        assertThat(sagas("A")).containsExactly(COMPENSATED, COMPLETED);
    }

    @Test
    void aCartGetsItsPaymentAfterItsRouteHasComeToStartSagas() throws Exception {
        checkOut("A", "B");
        gateway.reload(CONFIG.replace("saga: checkout }", "saga: orderFulfil }"))
                .restart();
        pay("A", 5000);
        pay("direct", "B", 5000, json -> json);
        pay("C", 5000);
        gateway.advance(MINUTE);
        assertThat(sagas("A")).containsExactly(COMPLETED);
        assertThat(sagas("B")).as("paid at another account").containsExactly(RUNNING, COMPLETED);
        assertThat(sagas("C")).containsExactly(COMPLETED);
    }

    @Test
    void aRefundWithoutASagaDoesNotWait() throws Exception {
        gateway.stripe("shop", """
            {"id":"evt_r","type":"refund.created","created":%d,"data":{"object":{"id":"re_1","object":"refund","amount":5000,
            "currency":"usd","status":"succeeded","payment_intent":"pi_old","metadata":{"order_id":"old"}}}}
            """.formatted(gateway.now().getEpochSecond()));
        gateway.advance(MINUTE);
        assertThat(gateway.column("SELECT last_error FROM async_task WHERE status <> 2"))
                .isEmpty();
    }

    @Test
    void aSecondPaymentIsReportedAlthoughTheStatementNamesNoOrderAndOnceAcceptedPaysNoCheckout() throws Exception {
        gateway.skip(Duration.ofDays(1));
        Instant paidAt = gateway.now().truncatedTo(ChronoUnit.SECONDS);
        checkOut("parts", "twice", "half");
        var statement =
                new StringBuilder("balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,"
                        + "source_id,payment_intent_id,payment_metadata[order_id]\n");
        for (String order : List.of("parts", "parts", "twice", "twice", "half", "half")) {
            long dollars = order.equals("parts") ? 25 : 50;
            String named = order.equals("half") && count % 2 == 0 ? order : "";
            statement.append("txn_%1$s,%2$tF %2$tT,usd,%3$d.00,0.00,%3$d.00,charge,ch_%1$s,pi_%1$s,%4$s\n"
                    .formatted(pay(order, dollars * 100), paidAt.atOffset(ZoneOffset.UTC), dollars, named));
        }
        gateway.advance(MINUTE).skip(Duration.ofDays(2));
        String day = "/api/v1/statements/shop/" + LocalDate.ofInstant(paidAt, ZoneOffset.UTC);
        gateway.post(day, statement.toString());
        gateway.post(day + "/run", "{}");
        assertThat(gateway.column("SELECT CONCAT(kind, ' ', biz_id) FROM discrepancy"))
                .containsExactlyInAnyOrder("paid-twice twice", "paid-twice half");

        accept(gateway.number("SELECT id FROM discrepancy WHERE biz_id = 'twice'"));
        checkOut("twice", "half");
        assertThat(sagas("twice")).containsExactly(COMPLETED, RUNNING);
        assertThat(sagas("half")).containsExactly(COMPLETED, COMPLETED);
    }

    @Test
    void anAcceptedSecondPaymentPaysNoCheckoutIfItsWebhookCameFirst() throws Exception {
        gateway.skip(Duration.ofDays(1));
        Instant paidAt = gateway.now().truncatedTo(ChronoUnit.SECONDS);
        checkOut("A");
        String first = gateway.payment("first", 5000).replace("\"order_id\":\"first", "\"order_id\":\"A");
        gateway.advance(MINUTE);
        String second = pay("A", 5000);
        gateway.advance(MINUTE).stripe("shop", first);
        gateway.advance(MINUTE).skip(Duration.ofDays(2));
        String day = "/api/v1/statements/shop/" + LocalDate.ofInstant(paidAt, ZoneOffset.UTC);
        gateway.post(day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id
            txn_1,%1$tF %1$tT,usd,50.00,0.00,50.00,charge,ch_first,pi_first
            txn_2,%2$tF %2$tT,usd,50.00,0.00,50.00,charge,ch_%3$s,pi_%3$s
            """.formatted(
                        paidAt.atOffset(ZoneOffset.UTC), paidAt.plus(MINUTE).atOffset(ZoneOffset.UTC), second));
        gateway.post(day + "/run", "{}");
        assertThat(gateway.column("SELECT reference FROM discrepancy WHERE kind = 'paid-twice'"))
                .containsExactly("paid:pi_" + second);
        accept(gateway.number("SELECT id FROM discrepancy WHERE kind = 'paid-twice'"));

        checkOut("A");
        assertThat(sagas("A")).containsExactly(COMPLETED, RUNNING);
        pay("A", 5000);
        gateway.advance(MINUTE);
        assertThat(sagas("A")).containsExactly(COMPLETED, COMPLETED);
    }

    private void accept(long discrepancy) {
        var store = gateway.stores().discrepancies();
        var open = store.find(discrepancy).orElseThrow();
        store.move(open.id(), open.version(), new DiscrepancyMove.Resolve("kept as credit"), new Actor("li", "test"));
    }

    @Test
    void reconciliationTakesAnOrdersTotalFromItsSaga() throws Exception {
        gateway.skip(Duration.ofDays(1));
        Instant paidAt = gateway.now().truncatedTo(ChronoUnit.SECONDS);
        checkOut("parts", "twice");
        var statement =
                new StringBuilder("balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,"
                        + "source_id,payment_intent_id,payment_metadata[order_id]\n");
        for (String order : List.of("parts", "parts", "twice", "twice")) {
            long dollars = order.equals("parts") ? 25 : 50;
            statement.append("txn_%1$s,%2$tF %2$tT,usd,%3$d.00,0.00,%3$d.00,charge,ch_%1$s,pi_%1$s,%4$s\n"
                    .formatted(pay(order, dollars * 100), paidAt.atOffset(ZoneOffset.UTC), dollars, order));
        }
        gateway.advance(MINUTE).skip(Duration.ofDays(2));

        String day = "/api/v1/statements/shop/" + LocalDate.ofInstant(paidAt, ZoneOffset.UTC);
        assertThat(gateway.post(day, statement.toString()).status()).isEqualTo(200);
        assertThat(gateway.post(day + "/run", "{}").status()).isEqualTo(200);

        assertThat(sagas("parts")).containsExactly(SagaStatus.COMPLETED);
        assertThat(reported()).singleElement().asString().startsWith("paid-twice twice");
    }
}
