package tallygate.gateway.payment;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.config.text.Language;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.SteppedGateway.CommandResult;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.badday.Console;
import tallygate.imitation.StripeEvents;

/** A report is open while it is true, each answer can be taken back, and the console says only what has happened. */
@Tag("slow")
@Tag("mysql")
class AnswerFlowTest {
    private static final String CONFIG = """
        approvals: off
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" }, %s } }
        statements: { shop: { format: stripe, recover: never } }
        """;
    private static final String HEADER =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,"
                    + "payment_intent_id,payment_metadata[order_id]\n";

    @TempDir
    Path folder;

    private SteppedGateway gateway;
    private StripeShop shop;
    private Console console;
    private LocalDate day;
    private ApprovalStore approvals;

    private void start(String route) throws Exception {
        startWith(CONFIG.formatted(route));
    }

    private void startWithApprovals() throws Exception {
        startWith(CONFIG.formatted("").replace("approvals: off\n", ""));
        approvals = shop.approvals();
    }

    private ApprovalStore.Outcome approve(long request) throws Exception {
        return approvals.decide(request, true, new Actor("approver", "test"), "");
    }

    private void startWith(String config) throws Exception {
        gateway = new SteppedGateway(folder, config);
        shop = new StripeShop(gateway);
        day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(2);
        gateway.assumeSwitched().skip(Duration.ofDays(4));
        console = new Console(gateway);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    /** Each row is {@code ORDER AMOUNT}, or that and a refund's id. */
    private void reconcile(String... rows) {
        var statement = new StringBuilder(HEADER);
        for (String row : rows) {
            String[] words = row.split(" ");
            String source = words.length > 2 ? "refund," + words[2] : "charge,ch_" + words[0];
            statement.append("txn_%s,%s 09:00:00,eur,%s,0,%3$s,%s,pi_%s,%5$s\n"
                    .formatted(row.replace(" ", ""), day, words[1], source, words[0]));
        }
        assertThat(gateway.post("/api/v1/statements/shop/" + day, statement.toString())
                        .status())
                .isBetween(200, 202);
        assertThat(gateway.post("/api/v1/statements/shop/" + day + "/run", "{}").status())
                .isBetween(200, 202);
        gateway.runUntilIdle();
    }

    private List<String> open() throws Exception {
        return gateway.column("SELECT kind FROM discrepancy WHERE resolved_at IS NULL ORDER BY id");
    }

    private String page(String kind) throws Exception {
        return "/discrepancies/" + gateway.number("SELECT MAX(id) FROM discrepancy WHERE kind = '" + kind + "'");
    }

    private String order(String order) {
        console.signIn();
        return console.get("/order?orderId=" + order).body();
    }

    private void press(String page, String button) {
        console.press(page, button, "reason=checked");
        gateway.advance(ofSeconds(10));
    }

    private Map<String, Long> received() {
        return gateway.receiver().orders("/orders");
    }

    private void assertLedgerAddsUp() throws Exception {
        assertThat(gateway.command("ledger", "verify").out()).contains("Payments that differ: 0.");
        assertThat(gateway.get("/api/v1/audit/verify").json().path("unexplained"))
                .isEmpty();
    }

    private CommandResult adjust(String order, String options) throws Exception {
        var result = gateway.command(
                "ledger adjust --endpoint shop --currency EUR --kind paid --order %s --at %s --reason typed %s"
                        .formatted(order, day, options)
                        .split(" "));
        gateway.advance(ofSeconds(15));
        return result;
    }

    private JsonNode books() {
        return gateway.get("/api/v1/books/shop?from=" + day).json();
    }

    @Test
    void aCorrectedAmountAgreesWithItsStatementRow() throws Exception {
        start("");
        shop.intent("A", 2000);
        gateway.advance(ofSeconds(10));
        reconcile("A 25.00");
        gateway.command("ledger", "void", shop.task("intent_A"), "--reason", "wrong amount");
        gateway.advance(ofSeconds(15));

        assertThat(adjust("A", "--amount 25 --reference pi_A").err()).contains("give it as the payment");
        assertThat(adjust("A", "--amount 25 --payment pi_A").exit()).isZero();
        gateway.skip(Duration.ofDays(25));
        reconcile("A 25.00");

        assertThat(received()).isEqualTo(Map.of("A", 2500L));
        assertThat(open()).isEmpty();
        assertThat(books().path("inTransit")).isEmpty();

        assertThat(order("A")).doesNotContain("Undo the void");
        assertThat(gateway.command("ledger", "adjust", "--undo-void", shop.task("intent_A"), "--reason", "r")
                        .err())
                .contains("void that adjustment first");
    }

    @Test
    void aDeliveredHandBookingWithoutAReferenceStaysDeliveredWhenItIsReplaced() throws Exception {
        start("");
        adjust("A", "--amount 22");
        shop.intent("A", 2200);
        gateway.advance(ofSeconds(10));
        press(page("booked-by-hand"), "Same money");

        assertThat(received()).isEqualTo(Map.of("A", 2200L));
        assertThat(order("A")).doesNotContain("not by delivery");
        assertThat(gateway.get("/api/v1/books/shop?from=" + day + "&through=" + day.plusDays(3))
                        .json()
                        .required("accepted"))
                .isEmpty();
        assertThat(gateway.get("/api/v1/payments").json().path("items")).hasSize(1);
    }

    @Test
    void anAcceptedDifferenceIsNoLongerListedOnceTheLedgerHasTheMoney() throws Exception {
        start("");
        reconcile("A 45.00", "B 10.00");
        for (String id : gateway.column("SELECT id FROM discrepancy")) {
            press("/discrepancies/" + id, "The shop has this payment");
        }
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        assertThat(books().path("accepted")).hasSize(2);

        press("/order?orderId=A", "Release");

        assertThat(books().path("accepted")).singleElement().asString().contains("pi_B");
    }

    @Test
    void aPaymentThatWasWronglyCalledBookedIsDeliveredAfterAll() throws Exception {
        start("");
        reconcile("A 45.00");
        press(page("callback-missing"), "The shop has this payment");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        press(page("booked-by-hand"), "Same money");
        assertThat(received()).isEmpty();
        assertThat(console.get(page("callback-missing")).body())
                .contains("the button is The shop lacks this")
                .doesNotContain("/reopen");
        assertThat(gateway.command("deliveries", "resend", shop.task("intent_A"), "--reason", "lacks it")
                        .err())
                .contains("--shop-lacks-it");

        press("/order?orderId=A", "The shop lacks this");
        shop.checkout("A", 4500);
        shop.refund("A", "re_1", 500);
        gateway.advance(ofMinutes(3));

        assertThat(received()).isEqualTo(Map.of("A", 4000L));
        assertThat(gateway.receiver()
                        .requests("/orders")
                        .getFirst()
                        .json()
                        .path("idempotencyKey")
                        .asText())
                .isEqualTo("shop:paid:pi_A");
        assertThat(order("A")).contains("EUR 40.00 · delivered").doesNotContain("The shop lacks this");
        assertThat(open()).isEmpty();
        assertLedgerAddsUp();
    }

    @Test
    void anAnswerIsTakenBackBeforeAnyWebhookHasCome() throws Exception {
        start("");
        reconcile("A 45.00");
        press(page("callback-missing"), "The shop has this payment");

        assertThat(gateway.get("/statements/certificates/" + day + "/shop").body())
                .contains("\"accepted\"");
        press(page("callback-missing"), "The shop does not have it after all");
        assertThat(gateway.get("/statements/certificates/" + day + "/shop").body())
                .doesNotContain(": \"accepted\"")
                .contains("\"complete\" : false");
        press(page("callback-missing"), "The shop lacks this: deliver it");

        assertThat(received()).isEqualTo(Map.of("A", 4500L));
        assertThat(open()).isEmpty();
    }

    /** The second would exceed the payment, or be held as a possible duplicate, and its approver was told neither. */
    @ParameterizedTest
    @CsvSource({
        "30 --reference re_a, 25 --reference re_b, 1000, 0",
        "30 --reference re_a, 25 --reference re_b, 1000, 10",
        "10, 10, 3000, 0"
    })
    void aRequestForARefundIsOutdatedIfAnotherChangesWhatItWouldDo(
            String first, String second, long net, int secondsBetween) throws Exception {
        startWithApprovals();
        shop.checkout("A", 4000);
        for (String refund : List.of(first, second)) {
            String command =
                    "ledger adjust --endpoint shop --order A --kind refunded --currency EUR --reason lost --amount "
                            + refund;
            assertThat(gateway.command(command.split(" ")).exit()).isZero();
        }

        assertThat(approve(1)).isEqualTo(ApprovalStore.Outcome.DONE);
        if (secondsBetween > 0) {
            gateway.advance(ofSeconds(secondsBetween));
        }
        assertThat(approve(2)).isEqualTo(ApprovalStore.Outcome.OVERTAKEN);

        gateway.advance(ofSeconds(10));
        assertThat(received()).isEqualTo(Map.of("A", net));
    }

    @Test
    void anApproverSeesThatARefundTakesMoneyOut() throws Exception {
        startWithApprovals();
        shop.checkout("A", 5000);
        shop.refund("A", "re_1", 700);
        String refund = gateway.column("SELECT id FROM async_task WHERE effect_key = 'shop:refunded:re_1'")
                .getFirst();

        assertThat(shop.approved("deliveries", "resend", refund)).contains("Amount: " + new Money(-700, "EUR").text());
    }

    @Test
    void anApproverSeesBothAPaymentAndItsFullRefund() throws Exception {
        startWithApprovals();
        gateway.receiver().respond("/orders", 500);
        shop.intent("A", 5000);
        shop.refund("A", "re_1", 5000);
        shop.approved(
                "keys",
                "revoke",
                "--endpoint",
                "shop",
                "--key",
                "secret-1",
                "--from",
                gateway.now().minusSeconds(60).toString());
        String tasks = "[\"%s\",\"%s\"]".formatted(shop.task("intent_A"), shop.task("refund_re_1"));

        long request = gateway.post("/api/v1/tasks/release", "{\"tasks\":" + tasks + ",\"reason\":\"genuine\"}")
                .json()
                .required("approval")
                .asLong();

        assertThat(approvals.find(request).orElseThrow().effect().english())
                .contains("Amount: " + new Money(5000, "EUR").text() + ", " + new Money(-5000, "EUR").text() + ".");
        console.signIn();
        assertThat(Console.text(console.get("/approvals/" + request).body())).contains("Release: 2 deliveries");
    }

    @ParameterizedTest
    @CsvSource({"500, deliveries release", "500, ledger void", "200, deliveries release", "200, ledger void"})
    void aPaymentUnderARevokedKeyNeedsAttentionUntilItIsChecked(int response, String verdict) throws Exception {
        startWithApprovals();
        gateway.receiver().respond("/orders", response);
        shop.checkout("A", 5000);
        gateway.advance(ofSeconds(5));
        shop.approved(
                "keys",
                "revoke",
                "--endpoint",
                "shop",
                "--key",
                "secret-1",
                "--from",
                gateway.now().minusSeconds(60).toString());
        gateway.receiver().respond("/orders", 200);
        gateway.advance(ofMinutes(10));
        String carrier = gateway.column("SELECT id FROM async_task WHERE effect_key = 'shop:paid:pi_A'")
                .getFirst();

        console.signIn();
        assertThat(Console.text(console.get("/alerts").body())).contains("may be forged");
        assertThat(gateway.command("status").out()).contains("may be forged");
        assertThat(Console.text(console.get("/tasks?status=held").body())).doesNotContainPattern("in \\d+ d");
        assertThat(Console.text(console.get("/tasks/" + carrier).body()))
                .contains("had leaked", "Release")
                .doesNotContain("Resend");

        shop.approved((verdict + " " + carrier).split(" "));
        gateway.advance(ofMinutes(1));

        assertThat(received().getOrDefault("A", 0L)).isEqualTo(verdict.endsWith("void") ? 0 : 5000);
        assertThat(Console.text(console.get("/alerts").body())).doesNotContain("may be forged");
        assertThat(gateway.command("status").out()).doesNotContain("may be forged");
        assertThat(Console.text(console.get("/tasks/" + carrier).body()).contains("Resend"))
                .as("a forgery is never sent again")
                .isEqualTo(verdict.endsWith("release"));
    }

    @Test
    void aDayStopsCountingAnAcceptedRowWhileAnotherIsOpen() throws Exception {
        start("");
        reconcile("A 45.00", "B 10.00");
        String certificate = "SELECT body FROM completeness_certificate ORDER BY confirmed_at DESC, id DESC LIMIT 1";
        assertThat(gateway.column(certificate).getFirst()).contains("the statement has EUR 55.00");

        press(page("callback-missing"), "The shop has this payment");
        gateway.advance(ofMinutes(3));

        assertThat(gateway.column(certificate).getFirst()).contains("the statement has EUR 45.00");
    }

    @Test
    void aDayCountsALateWebhookWhileAnotherRowIsOpen() throws Exception {
        start("");
        reconcile("A 45.00", "B 10.00");
        shop.intent("A", 4500);
        gateway.advance(ofMinutes(3));

        assertThat(gateway.column(
                        "SELECT body FROM completeness_certificate ORDER BY confirmed_at DESC, id DESC LIMIT 1"))
                .singleElement()
                .asString()
                .contains("we booked EUR 45.00");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 2", "1, 0", "1, 2"})
    void aDayStopsWaitingOnceARecoveredPaymentIsDelivered(int daysAgo, int otherOpenRows) throws Exception {
        start("");
        day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(1);
        gateway.skip(Duration.between(
                gateway.now(), day.plusDays(daysAgo).atTime(20, 0).toInstant(ZoneOffset.UTC)));
        reconcile(List.of("B 10.00", "C 20.00", "A 45.00")
                .subList(2 - otherOpenRows, 3)
                .toArray(String[]::new));
        press(
                "/discrepancies/" + gateway.number("SELECT id FROM discrepancy WHERE biz_id = 'A'"),
                "The shop lacks this: deliver it");
        gateway.advance(ofMinutes(3));

        assertThat(received()).isEqualTo(Map.of("A", 4500L));
        assertThat(gateway.column(
                        "SELECT body FROM completeness_certificate ORDER BY confirmed_at DESC, id DESC LIMIT 1"))
                .singleElement()
                .asString()
                .doesNotContain("waiting for its delivery", "have not finished");
    }

    @Test
    void aRejectedPaymentIsNotMissingWhileTheShopIsSaidToHaveIt() throws Exception {
        start("");
        gateway.stripe(gateway.node(), "shop", gateway.payment("A", 4500), "whsec_b3RoZXI=");
        reconcile("A 45.00");
        gateway.advance(ofSeconds(20));
        assertThat(gateway.get("/api/v1/rejected/payments").body()).contains("\"A\"");

        press(page("callback-missing"), "The shop has this payment");
        gateway.advance(ofSeconds(20));
        assertThat(gateway.get("/api/v1/rejected/payments").body()).doesNotContain("\"A\"");

        press(page("callback-missing"), "The shop does not have it after all");
        assertThat(gateway.get("/api/v1/rejected/payments").body()).contains("\"A\"");
    }

    @Test
    void anApproverIsToldThatAResentPaymentWasVoided() throws Exception {
        startWithApprovals();
        shop.intent("A", 5000);
        gateway.advance(ofSeconds(10));
        assertThat(shop.approved("deliveries", "resend", shop.task("intent_A"))).doesNotContain("voided");
        shop.approved("ledger", "void", shop.task("intent_A"));

        assertThat(shop.approved("deliveries", "resend", shop.task("intent_A"))).contains("was voided");
        String reversal = gateway.column("SELECT id FROM async_task WHERE event_type = 'tallygate.correction'")
                .getFirst();
        assertThat(shop.approved("deliveries", "resend", reversal))
                .contains("Amount: " + new Money(-5000, "EUR").text());
    }

    @Test
    void aPeriodThatWasClosedWithoutMoneyHadZeroAtClosing() throws Exception {
        start("");
        reconcile();
        String period = "/books/shop?from=%s&through=%1$s".formatted(day);
        console.press(period, "Close this period", "");

        adjust("A", "--amount 3 --reference pi_A");

        assertThat(Console.text(console.get(period).body())).contains("Collected, by the ledger EUR 0.00 EUR 3.00");
    }

    @Test
    void aJobNamesItsCauseInTheReadersLanguage() throws Exception {
        start("");
        gateway.receiver().respond("/orders", 422);
        shop.checkout("A", 5000);
        gateway.advance(ofSeconds(10));

        console.press("/tasks?status=failed", "Retry all…", "");

        assertThat(gateway.stores().bulk().find(1).orElseThrow().cause().in(Language.CHINESE))
                .startsWith("orders: 永久失败：HTTP 422");
    }

    @Test
    void aRequestToDeliverAMissingPaymentIsOutdatedByItsWebhook() throws Exception {
        startWithApprovals();
        reconcile("A 45.00");
        console.signIn();
        console.confirm();
        console.submit(page("callback-missing"), "The shop lacks this: deliver it", "reason=checked");
        assertThat(console.get(page("callback-missing")).body())
                .contains("waits for approval", "/approvals/1")
                .doesNotContain("/deliver\"");

        String event = """
            {"id":"evt_A","type":"payment_intent.succeeded","livemode":true,"created":%d,
             "data":{"object":{"id":"pi_A","amount_received":4500,"currency":"eur","metadata":{"order_id":"A"}}}}
            """.formatted(gateway.now().getEpochSecond());
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);

        gateway.runUntilIdle();
        assertThat(open()).containsExactly("callback-missing");
        assertThat(approve(1)).isEqualTo(ApprovalStore.Outcome.OVERTAKEN);
    }

    @Test
    void aVoidSaysThatARefundWouldStay() throws Exception {
        start("");
        shop.checkout("A", 5000);
        shop.refund("A", "re_1", 700);
        String payment = gateway.column("SELECT id FROM async_task WHERE effect_key LIKE '%:paid:%'")
                .getFirst();
        console.signIn();
        console.confirm();

        assertThat(Console.text(console.get("/tasks/" + payment + "/correction?action=void")
                        .body()))
                .containsPattern("Afterwards the order has EUR .7\\.00");
        assertThat(console.get("/tasks/" + shop.task("refund_re_1") + "/correction?action=void")
                        .body())
                .doesNotContain("Afterwards");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefundThatOutlivesItsPaymentIsReportedUntilOneOfThemIsCorrected(boolean wasPaid) throws Exception {
        start("");
        shop.checkout("A", 5000);
        shop.refund("A", "re_1", 700);
        String payment = gateway.column("SELECT id FROM async_task WHERE effect_key LIKE '%:paid:%'")
                .getFirst();
        String open = "SELECT detail FROM discrepancy WHERE status = 0";

        gateway.command("ledger", "void", payment, "--reason", "forged");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(gateway.column(open)).singleElement().asString().contains("a payment that was voided");

        if (wasPaid) {
            gateway.command("ledger", "adjust", "--undo-void", payment, "--reason", "real");
        } else {
            gateway.command("ledger", "void", shop.task("refund_re_1"), "--reason", "forged");
        }
        gateway.advance(Duration.ofMinutes(5));
        assertThat(gateway.column(open)).isEmpty();
    }

    @Test
    void aVoidedAdjustmentDoesNotDateItsPayment() throws Exception {
        start("");
        gateway.advance(Duration.ofMinutes(5));
        shop.intent("A", 4400);
        gateway.runUntilIdle();
        String payment = shop.task("intent_A");
        List<String> paidAt = gateway.get("/api/v1/payments").json().findValuesAsText("occurredAt");
        gateway.command("ledger", "void", payment, "--reason", "wrong amount");
        gateway.advance(ofSeconds(15));
        String adjust = "ledger adjust --endpoint shop --order A --kind paid --amount 40 --currency EUR --payment pi_A"
                + " --reason corrected --at ";
        assertThat(gateway.command((adjust + gateway.now().minusSeconds(120)).split(" "))
                        .exit())
                .isZero();
        gateway.advance(ofSeconds(15));

        gateway.command(
                "ledger",
                "void",
                gateway.column("SELECT task_id FROM ledger_entry WHERE delta_minor = 4000")
                        .getFirst(),
                "--reason",
                "it was right");
        gateway.advance(ofSeconds(15));
        gateway.command("ledger", "adjust", "--undo-void", payment, "--reason", "it was right");
        gateway.advance(ofSeconds(15));

        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 4400L));
        assertThat(gateway.get("/api/v1/payments").json().findValuesAsText("occurredAt"))
                .hasSize(1)
                .isEqualTo(paidAt);
    }

    private void resolveAFailedPayment() throws Exception {
        start("");
        gateway.receiver().respond("/orders", 422);
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        gateway.receiver().respond("/orders", 204);
        press("/order?orderId=A", "Mark as resolved");
    }

    @Test
    void anAnswerThatALaterCorrectionHasReliedOnStands() throws Exception {
        resolveAFailedPayment();
        assertThat(order("A")).contains("The shop lacks this");
        gateway.command("ledger", "assign", shop.task("intent_A"), "B", "--reason", "wrong cart");
        gateway.advance(ofSeconds(10));

        var refused = gateway.command(
                "deliveries", "resend", shop.task("intent_A"), "--shop-lacks-it", "--reason", "lacks it");

        assertThat(refused.err()).contains("was corrected on the assumption that the shop had it");
        assertThat(order("A")).doesNotContain("The shop lacks this", "action=void", "assign-order");
        assertThat(order("B")).contains("assign-order");
    }

    @Test
    void anEventThatReplacedADeliveredAdjustmentIsNotDeliveredAsWell() throws Exception {
        start("");
        shop.checkout("A", 4500);
        gateway.command(
                "ledger",
                "adjust",
                "--endpoint",
                "shop",
                "--order",
                "A",
                "--kind",
                "refunded",
                "--amount",
                "7.00",
                "--currency",
                "EUR",
                "--reason",
                "lost");
        gateway.advance(ofSeconds(10));
        shop.refund("A", "re_1", 700);
        gateway.advance(ofSeconds(10));
        press(page("booked-by-hand"), "Same money");
        // Another account has used the same reference.
        gateway.execute("""
            INSERT INTO hand_booking (reference, kind, account, task_id, order_id, amount_minor, currency, is_in_shop, state, booked_at)
            VALUES ('re_1', 'refunded', 'another', 0, 'Z', 100, 'EUR', TRUE, 'CONFIRMED', UTC_TIMESTAMP(3))
            """);

        var refused = gateway.command(
                "deliveries", "resend", shop.task("refund_re_1"), "--shop-lacks-it", "--reason", "lacks it");

        assertThat(refused.err()).contains("was sent as an adjustment");
        assertThat(received()).isEqualTo(Map.of("A", 3800L));
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 422})
    void aResendAndItsEndLeaveAPaymentDelivered(int status) throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        gateway.receiver().respond("/orders", status);

        press("/order?orderId=A", "Resend");
        assertThat(order("A")).contains("EUR 45.00 · delivered");
        assertThat(gateway.stores().backoff().pending("orders").money().amounts())
                .isEmpty();

        press("/order?orderId=A", status == 503 ? "Cancel delivery" : "Mark as resolved");
        assertThat(order("A")).contains("EUR 45.00 · delivered").doesNotContain("booked by hand");
        assertThat(gateway.column("SELECT status FROM async_task")).containsExactly("2");
        assertLedgerAddsUp();
    }

    @Test
    void eachReportOfADayClosesWhenItsOwnCauseIsGone() throws Exception {
        start("");
        shop.checkout("R", 4500);
        gateway.receiver().respond("/orders", 422);
        shop.intent("F", 1000);
        gateway.advance(ofSeconds(10));
        gateway.receiver().respond("/orders", 204);
        reconcile("A 45.00", "Z 1.00", "R 45.00", "R -7.00 re_1", "F 10.00");
        assertThat(open())
                .containsExactlyInAnyOrder("callback-missing", "callback-missing", "refund-unknown", "task-failed");

        shop.intent("A", 4500);
        gateway.advance(ofMinutes(5));
        assertThat(open()).containsExactlyInAnyOrder("callback-missing", "refund-unknown", "task-failed");

        shop.refund("R", "re_1", 700);
        gateway.advance(ofMinutes(5));
        assertThat(open()).containsExactlyInAnyOrder("callback-missing", "task-failed");

        press("/order?orderId=F", "Retry now");
        gateway.advance(ofMinutes(5));
        assertThat(open()).containsExactly("callback-missing");
    }

    @Test
    void aDoubtShowsOnEachOfItsOrdersAndTheProbesReportsEndWithTheRepair() throws Exception {
        start("probe: { url: \"RECEIVER/probe\", after: 5s }");
        Set<String> applied = ConcurrentHashMap.newKeySet();
        gateway.receiver()
                .respond(
                        "/probe",
                        call -> StubReceiver.Reply.json(call.json().findValuesAsText("taskId").stream()
                                .map(task -> "{\"taskId\":\"" + task + "\",\"applied\":" + applied.contains(task) + "}")
                                .collect(Collectors.joining(",", "{\"answers\":[", "]}"))));
        gateway.receiver().respond("/orders", _ -> StubReceiver.Reply.json("{\"code\":9999}"));
        for (String order : List.of("A", "B", "C")) {
            shop.intent(order, 4500);
        }
        gateway.advance(ofMinutes(3));
        for (String order : List.of("A", "B", "C")) {
            assertThat(gateway.get("/api/v1/discrepancies?order=" + order)
                            .json()
                            .findValuesAsText("kind"))
                    .containsExactlyInAnyOrder("success-doubted", "effect-missing");
            assertThat(order(order)).contains(page("success-doubted"));
        }
        assertThat(gateway.get("/api/v1/payments").json().findValuesAsText("openDiscrepancies"))
                .containsExactly("2", "2", "2");

        gateway.receiver().respond("/orders", call -> {
            applied.add(call.json().path("taskId").asText());
            return StubReceiver.Reply.of(204);
        });
        press(page("success-doubted"), "It is a failure: resend");
        gateway.advance(ofMinutes(5));

        assertThat(open()).isEmpty();
    }

    @Test
    void theOrderInTheMiddleOfTwoMovesShowsTheReport() throws Exception {
        start("");
        gateway.reload(CONFIG.formatted("").replace("/orders\" }", "/orders\", format: original }"));
        shop.checkout("A", 4500);
        for (String order : List.of("B", "C")) {
            gateway.command("ledger", "assign", shop.task("intent_A"), order, "--reason", "wrong cart");
            gateway.advance(ofSeconds(10));
        }

        for (String order : List.of("A", "B", "C")) {
            assertThat(order(order)).contains(page("correction-undelivered") + "\"");
        }
        assertThat(order("A")).doesNotContain(">Resend<");
    }

    @Test
    void theConsoleCorrectsAnAmountAndUndoesAVoid() throws Exception {
        start("");
        shop.checkout("A", 5000);
        shop.refund("A", "re_1", 700);
        String refund = "/tasks/" + shop.task("refund_re_1");

        press(refund + "/correction?action=void", "Void event");
        assertThat(order("A"))
                .contains(refund + "/correction?action=undo-void")
                .doesNotContain(refund + "/correction?action=void");
        press(refund + "/correction?action=undo-void", "Undo the void");
        assertThat(received()).isEqualTo(Map.of("A", 4300L));

        String preview = console.submit(
                        "/ledger/adjust?orderId=A",
                        "Preview",
                        "endpoint=shop&orderId=A&kind=refunded&amount=1,070.00&currency=eur&booked=false")
                .body();
        assertThat(preview)
                .containsPattern("Enter EUR -1,?070.00 \\(Refunded\\) on order A, dated [\\d-]{10} [\\d:]{8} UTC")
                .contains("This refund is more than the order holds, which is EUR 43.00.", "name=\"exceedsPayment\"");
        assertThat(gateway.command(
                                "ledger",
                                "adjust",
                                "--endpoint",
                                "shop",
                                "--order",
                                "A",
                                "--kind",
                                "refunded",
                                "--amount",
                                "43.01",
                                "--currency",
                                "EUR",
                                "--reason",
                                "typo")
                        .err())
                .contains("--exceeds-payment");
        assertThat(received()).isEqualTo(Map.of("A", 4300L));

        console.submitOn(preview, "Book by hand", "reason=goodwill&exceedsPayment=true");
        gateway.advance(ofSeconds(10));
        assertThat(received()).isEqualTo(Map.of("A", 4300L - 107_000));
        assertThat(Console.text(order("A")))
                .containsPattern("A movement was booked by hand\\..*By \\S+\\. Reason: goodwill");
        assertLedgerAddsUp();
    }

    @Test
    void aConfirmedRefundInAnotherCurrencyIsReportedUntilItIsVoided() throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        String adjust =
                "ledger adjust --endpoint shop --currency USD --kind refunded --order A --amount 7 --reason typed";
        assertThat(gateway.command(adjust.split(" ")).err()).contains(new Money(4500, "EUR").text());
        gateway.command((adjust + " --exceeds-payment").split(" "));
        gateway.advance(ofMinutes(5));
        String open = "SELECT kind FROM discrepancy WHERE resolved_at IS NULL";

        assertThat(gateway.column(open)).containsExactly("unbooked-event");
        assertThat(gateway.command("payments", "show", "A").out()).startsWith("partly-refunded");

        String refund = gateway.column("SELECT id FROM async_task WHERE currency = 'USD'")
                .getFirst();
        gateway.command("ledger", "void", refund, "--reason", "wrong currency");
        gateway.advance(ofMinutes(5));

        assertThat(gateway.column(open)).isEmpty();
        assertThat(gateway.command("payments", "show", "A").out()).startsWith("paid");
    }

    @Test
    void aRefundInAnotherCurrencyThanItsPaymentNeedsAConfirmation() throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));

        var typed = gateway.command(
                "ledger adjust --endpoint shop --currency USD --kind refunded --order A --amount 7 --reason typed"
                        .split(" "));
        gateway.advance(ofSeconds(10));

        assertThat(typed.err()).contains("--exceeds-payment");
        assertThat(received()).isEqualTo(Map.of("A", 4500L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRejectedRefundIsShownOnTheOrderOfItsPayment(boolean isPaymentRejectedToo) throws Exception {
        start("");
        String payment = gateway.payment("A", 990);
        String refund = StripeEvents.event(
                "evt_re",
                "refund.created",
                gateway.now(),
                StripeEvents.moneyBack("re_1", "refund", "A", 490, "succeeded"));
        gateway.stripe(
                gateway.node(), "shop", payment, isPaymentRejectedToo ? "whsec_b3RoZXI=" : SteppedGateway.SECRET);
        gateway.advance(ofSeconds(20));
        gateway.stripe(gateway.node(), "shop", refund, "whsec_b3RoZXI=");
        gateway.advance(ofSeconds(20));
        gateway.stripe("shop", payment);
        gateway.advance(ofSeconds(20));

        assertThat(Console.text(order("A")))
                .contains("A webhook about this order was rejected")
                .containsPattern("It states USD .4\\.90");
    }

    @Test
    void aRefundThatTheShopIsSaidToHaveIsShownOnItsPaidOrderUntilTheLedgerHasIt() throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        reconcile("A 45.00", "A -4.90 re_1");
        console.signIn();
        press(
                "/discrepancies/" + gateway.number("SELECT id FROM discrepancy WHERE reference = 'refunded:re_1'"),
                "The shop has this refund");

        assertThat(Console.text(order("A"))).contains("EUR 4.90", "The shop has this refund");

        shop.refund("A", "re_1", 490);
        gateway.advance(ofSeconds(10));
        press(page("booked-by-hand"), "Same money");
        assertThat(Console.text(order("A"))).doesNotContain("The shop has this refund");
    }

    @Test
    void aMissingRefundIsNoLongerCalledUnbookedOnceItIsBookedByHandThoughTheShopRefusesIt() throws Exception {
        start("");
        reconcile("A -3.00 re_1");
        gateway.receiver().respond("/orders", 422);

        gateway.command(
                "ledger adjust --endpoint shop --currency EUR --kind refunded --order A --at %s --amount 3 --reference re_1 --exceeds-payment --reason typed"
                        .formatted(day)
                        .split(" "));
        gateway.advance(ofMinutes(4));

        assertThat(open()).containsOnly("task-failed");
    }

    @Test
    void theUndoOfAVoidReopensWhatTheVoidHadClosed() throws Exception {
        start("");
        adjust("A", "--amount 9.99 --reference pi_A");
        gateway.skip(Duration.ofDays(25));
        for (LocalDate first = day, last = day.plusDays(12); !first.isAfter(last); first = first.plusDays(1)) {
            gateway.post("/api/v1/statements/shop/" + first, HEADER);
            gateway.post("/api/v1/statements/shop/" + first + "/run", "{}");
            gateway.runUntilIdle();
        }
        assertThat(open()).containsExactly("bank-miss");
        String task = gateway.column("SELECT id FROM async_task").getFirst();
        gateway.command("ledger", "void", task, "--reason", "in no statement");
        gateway.advance(ofMinutes(4));
        assertThat(open()).isEmpty();

        assertThat(gateway.command("ledger", "adjust", "--undo-void", task, "--reason", "it was paid")
                        .err())
                .isEmpty();
        gateway.advance(ofMinutes(4));

        assertThat(open()).containsExactly("bank-miss");
    }

    @Test
    void theListSaysThatAFailureIsOnTheFormerOrderOfAMovedPayment() throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        gateway.receiver()
                .respond(
                        "/orders",
                        call -> StubReceiver.Reply.of(
                                call.json().path("bizId").asText().equals("A") ? 422 : 204));
        gateway.command("ledger", "assign", shop.task("intent_A"), "B", "--reason", "wrong cart");
        gateway.advance(ofMinutes(1));
        console.signIn();

        assertThat(Console.text(console.get("/payments?delivery=failed").body()))
                .containsPattern("Failed\\s+on its former order A");
    }

    @Test
    void aDoubtAboutSeveralOrdersShowsEachOnlyItsOwnDeliveries() throws Exception {
        start("");
        gateway.receiver().respond("/orders", _ -> StubReceiver.Reply.json("{\"code\":0}"));
        shop.intent("A", 100);
        gateway.advance(ofSeconds(10));
        gateway.receiver().respond("/orders", _ -> StubReceiver.Reply.json("{\"code\":9999}"));
        shop.intent("B", 200);
        shop.intent("C", 300);
        gateway.advance(ofMinutes(2));
        assertThat(open()).containsExactly("success-doubted");

        assertThat(order("B")).contains(page("success-doubted")).doesNotContain(shop.task("intent_C"));
        assertThat(order("C")).contains(page("success-doubted")).doesNotContain(shop.task("intent_B"));
    }

    @ParameterizedTest
    @CsvSource({
        "intent_A, callback-missing, The shop has this payment",
        "refund_re_1, refund-unknown, The shop has this refund"
    })
    void aVoidIsNotUndoneWhileTheShopIsSaidToHaveItsMoney(String event, String kind, String answer) throws Exception {
        start("");
        shop.intent("A", 4500);
        shop.refund("A", "re_1", 700);
        gateway.advance(ofSeconds(10));
        gateway.command("ledger", "void", shop.task(event), "--reason", "a mistake");
        gateway.advance(ofSeconds(10));
        reconcile("A 45.00", "A -7.00 re_1");
        press(page(kind), answer);
        Map<String, Long> before = received();
        String[] undo = {"ledger", "adjust", "--undo-void", shop.task(event), "--reason", "it was genuine"};

        assertThat(gateway.command(undo).err()).contains("take that answer back");
        gateway.advance(ofSeconds(10));
        assertThat(received()).isEqualTo(before);
        assertThat(order("A")).doesNotContain("action=undo-void").contains(page(kind), "take that answer back");

        press(page(kind), "The shop does not have it after all");
        assertThat(Console.text(console.get(page(kind)).body())).contains("voided", "undo it on the order's page");
        assertThat(order("A")).doesNotContain("take that answer back");
        assertThat(order("A")).contains("action=undo-void");
        assertThat(gateway.command(undo).err()).isEmpty();
        gateway.advance(ofMinutes(4));
        assertThat(received()).isEqualTo(Map.of("A", 3800L));
        assertThat(open()).isEmpty();
    }

    @Test
    void aVoidedPaymentIsNotOfferedForAMoveWhileTheShopIsSaidToHaveIt() throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        assertThat(order("A")).contains("assign-order");
        gateway.command("ledger", "void", shop.task("intent_A"), "--reason", "a mistake");
        gateway.advance(ofSeconds(10));
        reconcile("A 45.00");

        press(page("callback-missing"), "The shop has this payment");

        assertThat(order("A")).doesNotContain("assign-order");
    }

    @Test
    void anAnswerIsTakenBackWhileItHoldsTheWebhook() throws Exception {
        start("");
        reconcile("A 45.00");
        press(page("callback-missing"), "The shop has this payment");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        assertThat(received()).isEmpty();

        press(page("callback-missing"), "The shop does not have it after all");
        assertThat(received()).isEqualTo(Map.of("A", 4500L));

        gateway.advance(ofMinutes(1));
        assertThat(open()).isEmpty();
        assertLedgerAddsUp();
    }

    @Test
    void theOverviewShowsAReasonThatIsEncrypted() throws Exception {
        startWith(CONFIG.formatted("")
                + "privacy: { keys: [{ id: k, key: \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\" }] }\n");
        var refusal =
                new StubReceiver.Reply(422, Map.of("Tallygate-Failure", "refused"), "{\"reason\":\"order is locked\"}");
        gateway.receiver().respond("/orders", _ -> refusal);
        shop.intent("A", 4500);
        gateway.advance(ofMinutes(3));
        console.signIn();

        for (String page : List.of("/", "/alerts", "/tasks?status=failed")) {
            assertThat(Console.text(console.get(page).body()))
                    .as(page)
                    .contains("order is locked")
                    .doesNotContain("encrypted reason");
        }
    }

    @Test
    void aRejectedPaymentStaysInSightUntilItIsStoredOrDismissed() throws Exception {
        start("");
        for (String order : List.of("A", "A", "B", "C")) {
            assertThat(gateway.stripe(gateway.node(), "shop", gateway.payment(order, 990), "whsec_b3RoZXI="))
                    .isEqualTo(401);
        }
        gateway.webhook("/webhooks/shop", Map.of(), "GET /.env".getBytes(StandardCharsets.UTF_8));
        gateway.advance(ofSeconds(20)).restart();
        shop.checkout("D", 100);
        shop.checkout("E", 100);
        gateway.advance(ofMinutes(70));
        console.signIn();
        assertThat(console.get("/").body()).contains("rejected and are still missing: 3");
        assertThat(console.get("/payments?q=A").status()).isEqualTo(303);
        assertThat(order("A")).contains("A webhook about this order was rejected", "USD 9.90");

        gateway.stripe("shop", gateway.payment("A", 990));
        gateway.advance(ofSeconds(20));
        assertThat(console.get("/").body()).contains("still missing: 2");
        assertThat(order("A")).doesNotContain("was rejected");

        press(
                "/rejected/" + gateway.number("SELECT id FROM rejected_callback WHERE order_id = 'B'"),
                "This is no real payment");
        assertThat(console.get("/").body()).contains("still missing: 1");
        assertThat(gateway.get("/api/v1/rejected/payments").body())
                .contains("\"orderId\":\"C\"")
                .doesNotContain("\"B\"");
        assertThat(gateway.post(
                                "/api/v1/rejected/"
                                        + gateway.number("SELECT id FROM rejected_callback WHERE order_id = 'B'")
                                        + "/dismiss",
                                "{\"reason\":\"again\"}")
                        .status())
                .isEqualTo(409);
        gateway.skip(Duration.ofDays(40));
        console.signIn();
        assertThat(console.get("/").body()).doesNotContain("still missing");
    }

    @Test
    void theListOfAnHourHasTheDeliveriesThatSucceededOrFailedInIt() throws Exception {
        start("");
        shop.checkout("before", 100);
        gateway.receiver().respond("/orders", 503);
        shop.checkout("retried", 100);
        gateway.advance(ofMinutes(1));
        Instant from = gateway.now();
        gateway.advance(ofMinutes(10));
        Instant until = gateway.now();
        gateway.advance(ofSeconds(1));
        shop.checkout("after", 100);
        console.signIn();

        assertThat(console.get("/tasks?attempted=" + from + "/" + until).body())
                .contains(">retried<")
                .doesNotContain(">before<", ">after<");
        assertThat(console.get("/tasks?route=orders&attempted=" + from.minusSeconds(600) + "/" + from)
                        .body())
                .contains(">retried<", ">before<")
                .doesNotContain(">after<");
        assertThat(console.get("/tasks?attempted=yesterday").status()).isEqualTo(400);
        assertThat(console.get("/tasks?status=failed").body()).contains("still being retried are under Pending");
    }

    @Test
    void aPausedJobCountsWhatHasEndedSince() throws Exception {
        start("retry: { schedule: [1h] }");
        gateway.receiver().respond("/orders", 422);
        for (String order : List.of("A", "B", "C")) {
            shop.checkout(order, 100);
        }
        gateway.receiver().respond("/orders", 503);
        console.signIn();
        console.confirm();
        console.submit("/tasks?status=failed", "Retry all matching…", "");
        gateway.post("/api/v1/lanes/orders/pause", "{\"reason\":\"release\"}");
        assertThat(console.get("/jobs/1").body()).contains("Route orders is paused");
        gateway.post("/api/v1/lanes/orders/resume", "{\"reason\":\"released\"}");
        assertThat(console.get("/jobs/1").body()).doesNotContain("is paused");
        console.submit("/jobs/1", "Send 3", "count=3&reason=repaired&pace=5&how=all");
        gateway.advance(ofSeconds(3));
        console.submit("/jobs/1", "Pause", "");
        assertThat(Console.text(console.get("/jobs/1").body())).contains("In flight 3");

        gateway.receiver().respond("/orders", 204);
        gateway.post("/api/v1/lanes/orders/retry-now", "{}");
        gateway.advance(ofSeconds(40));

        assertThat(Console.text(console.get("/jobs/1").body())).contains("In flight 0", "Delivered 3");
    }

    @Test
    void aVoidedPaymentIsNotOfferedAMoveAndAMovedOneCanBeVoided() throws Exception {
        start("");
        shop.checkout("A", 100);
        shop.checkout("B", 200);
        String voided = gateway.column("SELECT id FROM async_task WHERE biz_id = 'A' AND effect_key IS NOT NULL")
                .getFirst();
        String moved = gateway.column("SELECT id FROM async_task WHERE biz_id = 'B' AND effect_key IS NOT NULL")
                .getFirst();
        gateway.post("/api/v1/tasks/" + voided + "/void", "{\"reason\":\"forged\"}");
        gateway.post("/api/v1/tasks/" + moved + "/assign-order", "{\"orderId\":\"C\",\"reason\":\"typo\"}");
        gateway.advance(ofSeconds(10));
        console.signIn();

        assertThat(console.get("/order?orderId=A").body())
                .contains("action=undo-void")
                .doesNotContain("assign-order");
        assertThat(console.get("/tasks/" + moved).body()).contains("action=void");
        assertThat(order("B")).doesNotContain("action=void");
        assertThat(order("C")).containsOnlyOnce("/tasks/" + moved + "/correction?action=void");
        console.confirm();
        assertThat(console.get("/tasks/" + moved + "/correction?action=assign-order&orderId=C")
                        .body())
                .contains("The payment is on this order already.");
        press("/tasks/" + moved + "/correction?action=void", "Void event");
        assertThat(order("C")).containsOnlyOnce("/tasks/" + moved + "/correction?action=undo-void");
        assertThat(received().values()).allMatch(net -> net == 0);

        press("/tasks/" + moved + "/correction?action=undo-void", "Undo the void");
        long undo = gateway.number("SELECT MAX(id) FROM approval");
        assertThat(console.get("/approvals/" + undo).body())
                .doesNotContain("Order: B")
                .contains("/tasks/" + moved + "/order?current=true");
        assertThat(console.get("/tasks/" + moved + "/order?current=true").body())
                .contains("<title>Order C");
    }

    @Test
    void anOrderKeepsShowingThatTheShopWasSaidToHaveItsPayment() throws Exception {
        start("");
        reconcile("A 12.00");
        console.signIn();
        String page = "/discrepancies/" + gateway.number("SELECT id FROM discrepancy");
        press(page, "The shop has this payment");

        assertThat(console.get("/payments?q=A").status()).isEqualTo(303);
        assertThat(console.get("/order?orderId=A").body()).contains(page + "\"", "on-call answered", "12.00");
    }

    @Test
    void aForgeryFromAnotherNetworkIsFoundOnlyBySearch() throws Exception {
        start("");
        shop.checkout("A", 100);
        gateway.execute("UPDATE async_task SET remote_address = '203.0.113.7'");

        gateway.stripe(gateway.node(), "shop", gateway.payment("F", 990), "whsec_b3RoZXI=");
        gateway.advance(ofSeconds(20));

        assertThat(order("F")).contains("it may be forged");
        assertThat(console.get("/").body()).doesNotContain("still missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EUR 1,024.90", "€1,024.90", "1.024,90 €", "eur 1024.9", "#A-1002"})
    void searchTakesWhatThePagesPrint(String text) throws Exception {
        start("");
        shop.checkout("A-1002", 102_490);
        console.signIn();

        assertThat(console.follow("/payments?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
                        .body())
                .contains("pi_A-1002");
    }

    @Test
    void thePreviewOfAnUndoneRefundShowsWhatWasEnteredInstead() throws Exception {
        start("");
        shop.intent("A", 5000);
        shop.refund("A", "re_1", 700);
        gateway.advance(ofSeconds(10));
        gateway.command("ledger", "void", shop.task("refund_re_1"), "--reason", "wrong amount");
        gateway.advance(ofSeconds(10));
        gateway.command(
                "ledger adjust --endpoint shop --currency EUR --kind refunded --order A --amount 9 --payment pi_A --reason r"
                        .split(" "));
        gateway.advance(ofSeconds(15));

        console.signIn();
        assertThat(console.get("/tasks/" + shop.task("refund_re_1") + "/correction?action=undo-void")
                        .body())
                .contains("7.00", "9.00");
    }

    @Test
    void aMovedPaymentIsListedAsDeliveredThoughItsFormerOrderWasResolvedByHand() throws Exception {
        start("");
        gateway.receiver()
                .respond(
                        "/orders",
                        call -> StubReceiver.Reply.of(
                                call.json().path("bizId").asText().equals("A") ? 422 : 204));
        shop.intent("A", 1500);
        gateway.advance(ofSeconds(10));
        gateway.command("deliveries", "resolve", shop.task("intent_A"), "--reason", "typed");
        gateway.command("ledger", "assign", "A", "B", "--reason", "wrong order");
        gateway.advance(ofSeconds(10));
        assertThat(gateway.get("/api/v1/payments").json().findValuesAsText("delivery"))
                .containsExactly("failed");

        gateway.command(
                "deliveries",
                "resolve",
                gateway.column("SELECT id FROM async_task WHERE status = 3").getFirst(),
                "--reason",
                "typed");
        gateway.advance(ofSeconds(10));

        assertThat(gateway.get("/api/v1/payments").json().findValuesAsText("delivery"))
                .containsExactly("delivered");
    }

    @Test
    void anAcceptedEntryThatNoStatementListsIsNoLongerListedOnceItIsVoided() throws Exception {
        start("");
        shop.intent("A", 4500);
        gateway.advance(ofSeconds(10));
        LocalDate paid = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC);
        gateway.execute("""
            INSERT INTO discrepancy (kind, source, reference, statement, biz_id, detail, bill_day, status, resolved_by, resolved_at)
            VALUES ('bank-miss', 'shop', 'paid:pi_A', 'statement', 'A', '', '%s', 2, 'finance', UTC_TIMESTAMP())
            """.formatted(paid));
        day = paid;
        assertThat(books().path("accepted")).hasSize(1);

        gateway.command("ledger", "void", shop.task("intent_A"), "--reason", "never paid");
        gateway.advance(ofSeconds(10));

        assertThat(books().path("accepted")).isEmpty();
    }

    @Test
    void thePreviewOfAnUndoneAdjustmentShowsTheOneThatReplacedIt() throws Exception {
        start("");
        adjust("A", "--amount 31 --payment pi_A");
        String typo = gateway.column("SELECT id FROM async_task").getFirst();
        gateway.command("ledger", "void", typo, "--reason", "typo");
        gateway.advance(ofSeconds(10));
        adjust("A", "--amount 33 --payment pi_A");

        console.signIn();
        assertThat(console.get("/tasks/" + typo + "/correction?action=undo-void")
                        .body())
                .contains("31.00", "33.00");
    }
}
