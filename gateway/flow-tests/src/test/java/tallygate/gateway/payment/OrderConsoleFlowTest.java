package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.identity.Role;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;

/** What the console says about Checkout payments, against what the receiver has. */
@Tag("slow")
@Tag("mysql")
class OrderConsoleFlowTest {
    private final List<Long> accepted = new CopyOnWriteArrayList<>();
    private SteppedGateway gateway;
    private StripeShop shop;
    private AdminRig console;
    private Browser operator;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" }, events: ["!customer.*"] } }
            """);
        shop = new StripeShop(gateway);
        console = new AdminRig("server: { management: { approvals: off } }\n", gateway.database());
        operator = console.signIn("lin", Role.OPERATOR);
        // The console writes by the real clock, so whatever it schedules is then due at once.
        gateway.skip(Duration.ofHours(1));
        receiverIsUp();
    }

    @AfterEach
    void stop() throws SQLException {
        try (AdminRig _ = console;
                SteppedGateway running = gateway) {
            assertThat(LedgerDifferences.in(running.stores().ledgerCheck())).isEmpty();
        }
    }

    private void receiverIsUp() {
        gateway.receiver().respond("/orders", request -> {
            accepted.add(request.json().at("/effect/deltaMinor").asLong());
            return StubReceiver.Reply.of(204);
        });
    }

    private List<MatchResult> find(String path, String regex) {
        return Pattern.compile(regex)
                .matcher(AdminRig.body(operator.get(path)))
                .results()
                .toList();
    }

    private void assertTab(String status, List<Long> amounts) {
        assertThat(find("/tasks?status=" + status, "class=\"right money\">EUR (.*?)<"))
                .map(cell -> Long.valueOf(cell.group(1).replace('−', '-').replace(".", "")))
                .containsExactlyInAnyOrderElementsOf(amounts);
        assertThat(gateway.get("/tasks?status=" + status).body()).contains(">" + amounts.size() + " on this page");
        assertThat(gateway.get("/tasks.csv?status=" + status).body().lines().skip(1))
                .map(line -> Long.valueOf(line.replaceAll(".*,|\"", "")))
                .containsExactlyInAnyOrderElementsOf(amounts);
    }

    /** Submits the first form of the order's page that has this action. */
    private void act(String order, String action) {
        MatchResult form = find(
                        "/order?orderId=" + order,
                        "action=\"(.*?)\".*name=\"version\" value=\"(.*?)\".*value=\"" + action + "\"")
                .getFirst();
        var fields = Map.of("reason", "checked", "to", action, "version", form.group(2));
        assertThat(Browser.location(operator.post(form.group(1), fields))).isEqualTo("/order?orderId=" + order);
        gateway.advance(Duration.ofSeconds(5));
    }

    @Test
    void tabsCountsAndExportAgreeWithTheReceiverDuringAnOutage() throws Exception {
        shop.checkout("A", 4500);
        shop.refund("A", "re_1", 700);
        gateway.stripe(
                "shop", "{\"id\":\"evt_1\",\"type\":\"customer.created\",\"data\":{\"object\":{\"id\":\"cus_1\"}}}");
        gateway.receiver().respond("/orders", 400);
        shop.checkout("B", 1000);
        gateway.receiver().respond("/orders", 503);
        shop.checkout("C", 2000);
        shop.checkout("D", 3000);

        assertThat(accepted).containsExactly(4500L, -700L);
        assertTab("success", accepted);
        assertTab("failed", List.of(1000L));
        assertTab("pending", List.of(2000L, 3000L));
        assertTab("", List.of(4500L, -700L, 1000L, 2000L, 3000L));
        assertThat(find("/tasks?status=ignored", "data-id")).hasSize(1);
        assertThat(gateway.get("/api/v1/search").json().path("items"))
                .as("the API still lists every event")
                .hasSize(14);

        receiverIsUp();
        act("B", "retry");
        gateway.advance(Duration.ofMinutes(5));
        assertThat(accepted).hasSize(5);
        assertTab("success", accepted);
        assertTab("", accepted);
        assertTab("pending", List.of());
    }

    @Test
    void aRefundThatMayBeBookedByHandIsReleasedOnItsOrdersPage() throws Exception {
        shop.checkout("A", 4500);
        shop.approved("ledger adjust --endpoint shop --order A --currency EUR --kind refunded --amount 7".split(" "));
        shop.refund("A", "re_1", 700);
        assertThat(gateway.get("/order?orderId=A").body()).contains("/discrepancies/", "On hold");

        act("A", "release");

        assertThat(accepted).containsExactly(4500L, -700L, -700L);
        assertThat(shop.net("A")).isEqualTo(3100);
        assertThat(gateway.get("/order?orderId=A").body()).doesNotContain("/discrepancies/", "On hold");
    }

    private String deliveryPage(String order, String status) {
        return "/tasks/"
                + find("/tasks?status=" + status + "&orderPrefix=" + order, "data-id=\"(\\d+)\"")
                        .getFirst()
                        .group(1);
    }

    private void press(String page, String button, String notice) {
        assertThat(operator.press(operator.form(page, button)))
                .startsWith(page + ": ")
                .contains(notice);
        gateway.advance(Duration.ofMinutes(1));
    }

    @Test
    void aFailedDeliveryIsRetriedResentOrResolvedOnItsOwnPage() throws Exception {
        gateway.receiver().respond("/orders", 400);
        shop.checkout("A", 1000);
        shop.checkout("B", 2000);
        String page = deliveryPage("A", "failed");
        assertThat(AdminRig.body(console.signIn("vera", Role.VIEWER).get(page)))
                .doesNotContain("/change", "/correction");
        receiverIsUp();

        press(deliveryPage("B", "failed"), "Mark as resolved", "is closed");
        press(page, "Retry now", "Another attempt is queued");
        assertThat(accepted).containsExactly(1000L);
        press(page, "Resend", "queued again");
        assertThat(accepted).containsExactly(1000L, 1000L);
    }

    @Test
    void aHeldDeliveryShowsItsQuestionAndIsReleasedOnItsOwnPage() throws Exception {
        shop.checkout("A", 4500);
        shop.approved("ledger adjust --endpoint shop --order A --currency EUR --kind refunded --amount 7".split(" "));
        shop.refund("A", "re_1", 700);
        String page = "/tasks/" + gateway.number("SELECT task_id FROM hand_question");
        assertThat(AdminRig.body(operator.get(page))).contains("/discrepancies/", "name=\"discrepancy\"");

        press(page, "Release", "");

        assertThat(accepted).containsExactly(4500L, -700L, -700L);
    }

    @Test
    void chinesePagesTranslateWhyADeliveryFailed() throws Exception {
        gateway.receiver().respond("/orders", 409);
        shop.checkout("A", 1000);
        String delivery = deliveryPage("A", "failed");
        console.change("UPDATE user_account SET language = 'zh-Hans'");

        assertThat(List.of(delivery, "/order?orderId=A", "/tasks", "/tasks?status=failed"))
                .allSatisfy(page -> assertThat(AdminRig.body(operator.get(page)).replaceAll("href=\".*?\"", ""))
                        .contains("永久失败：HTTP 409（空响应），且没有")
                        .doesNotContain("permanent", "(empty", " without "));
    }

    @Test
    void anOrderShowsADiscrepancyThatNamesOnlyItsDelivery() throws Exception {
        shop.checkout("A", 4500);
        shop.checkout("B", 4500);
        var task = OptionalLong.of(gateway.number("SELECT task_id FROM ledger_entry WHERE order_id = 'A'"));
        gateway.stores()
                .discrepancies()
                .open(DiscrepancyFinding.of("amount-short", "shop", "pi_A", "statement", "five short")
                        .about(task, "")
                        .withAmounts(OptionalLong.of(4500), OptionalLong.of(4000), "EUR"));

        assertThat(gateway.get("/order?orderId=A").body())
                .contains("five short")
                .doesNotContain("say good");
        assertThat(gateway.get("/order?orderId=B").body()).contains("say good").doesNotContain("five short");
    }

    @Test
    void aRefundedPaymentCanBeMovedFromEachOrderThatHasIt() throws Exception {
        shop.checkout("A", 4500);
        shop.refund("A", "re_1", 700);
        String order = "A";
        for (String next : List.of("B", "C")) {
            List<MatchResult> forms = find("/order?orderId=" + order, "action=\"/tasks/(\\d+)/correction\"");
            assertThat(forms).hasSize(1);
            var moved = operator.post(
                    "/tasks/" + forms.getFirst().group(1) + "/assign-order", Map.of("orderId", next, "reason", "typo"));
            assertThat(Browser.location(moved)).startsWith("/order?orderId=" + next);
            gateway.advance(Duration.ofSeconds(5));
            assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of(next, 3800L));
            order = next;
        }
    }

    @Test
    void anotherMovementAnswersOnlyTheQuestionThatWasShown() throws Exception {
        shop.checkout("A", 4500);
        shop.approved("ledger adjust --endpoint shop --order A --currency EUR --kind refunded --amount 7".split(" "));
        shop.approved("ledger adjust --endpoint shop --order A --currency EUR --kind refunded --amount 6".split(" "));
        shop.refund("A", "re_1", 700);
        String page = "/discrepancies/" + gateway.number("SELECT id FROM discrepancy WHERE status = 0");
        Browser.Form another = operator.form(page, "Another movement");
        Browser.Form secondTab = operator.form(page, "Another movement");
        Browser.Form release = operator.form("/order?orderId=A", "Release");
        assertThat(operator.press(another)).contains("is released");
        assertThat(gateway.get("/order?orderId=A").body()).contains("not booked yet");
        gateway.advance(Duration.ofSeconds(5));
        List<String> next = shop.open("booked-by-hand");
        assertThat(next).hasSize(1);

        assertThat(operator.press(another))
                .as("the result of its first sending")
                .contains("is released");
        assertThat(operator.press(secondTab)).startsWith(page).contains("answered or replaced");
        assertThat(operator.press(release)).contains("answered or replaced");
        gateway.advance(Duration.ofSeconds(5));
        assertThat(shop.open("booked-by-hand")).isEqualTo(next);
        assertThat(accepted).containsExactly(4500L, -700L, -600L);
    }

    @Test
    void theListAddsUpAfterCorrectionsThatWereNeverDelivered() throws Exception {
        shop.checkout("A", 4500);
        gateway.receiver().respond("/orders", 400);
        shop.checkout("B", 1000);
        shop.approved("ledger", "assign", shop.task("intent_B"), "C");
        shop.approved("ledger", "void", shop.task("intent_B"));

        assertThat(find("/tasks", "EUR [^<]*")).map(MatchResult::group).containsExactly("EUR 45.00");
        assertThat(gateway.command("deliveries", "list").out())
                .containsOnlyOnce("EUR")
                .contains("EUR 45.00");
        assertThat(gateway.command("deliveries", "show", "A").out()).containsPattern("STATUS +delivered");
        assertThat(gateway.command("deliveries", "show", shop.task("intent_B")).out())
                .as("a voided delivery books nothing, but its event has an amount")
                .doesNotContainPattern("(?m)^AMOUNT ")
                .containsPattern("AMOUNT-IN-EVENT +EUR \\d+");
        assertThat(gateway.command("deliveries", "show", "A", "--json").out()).contains("\"success\"");
    }

    @Test
    void testPaymentsShowUntilThereAreLiveOnes() throws Exception {
        gateway.stripe("shop", gateway.payment("T-1", 1234).replace("\"created\"", "\"livemode\":false,\"created\""));
        gateway.runUntilIdle();
        assertThat(gateway.get("/").body()).contains("· Test", "USD 12.34");
        assertThat(gateway.command("payments", "list").out()).contains("Test", "12.34");
        assertThat(gateway.command("ledger", "totals").out()).contains("Test", "12.34");
        assertThat(gateway.command("ledger", "totals", "--json").out()).contains("\"totals\":[]");
        assertThat(gateway.command("ledger", "export").out()).hasLineCount(1);

        shop.checkout("A", 4500);
        assertThat(List.of(
                        gateway.get("/").body(),
                        gateway.command("payments", "list").out(),
                        gateway.command("ledger", "totals").out()))
                .allSatisfy(text -> assertThat(text).contains("45.00").doesNotContain("Test", "12.34"));
    }

    @Test
    void aRecentRefundOfAnOldPaymentIsAmongTheRecentlyRefunded() throws Exception {
        shop.checkout("A", 4500);
        shop.checkout("B", 4500);
        shop.refund("B", "re_0", 100);
        gateway.advance(Duration.ofDays(9));
        shop.refund("A", "re_1", 700);
        shop.refund("A", "re_2", 700);

        assertThat(gateway.get("/payments?state=refunded&range=7d").body())
                .containsOnlyOnce("data-id=")
                .contains("data-id=\"A\"");
    }

    @Test
    void theCommandsCountAndRetryWhatWaits() throws Exception {
        gateway.receiver().respond("/orders", 503);
        shop.checkout("A", 4500);
        gateway.advance(Duration.ofSeconds(30));

        assertThat(gateway.command("routes", "list").out()).contains("PENDING").containsPattern(" 0 +1 +HTTP 503");
        assertThat(gateway.command("deliveries", "retry", "A").exit()).isZero();
    }

    @Test
    void aRejectedPaymentNeedsAttentionUntilAnotherWebhookBringsIt() throws Exception {
        shop.checkout("A", 4500);
        gateway.stripe(gateway.node(), "shop", gateway.payment("B", 100), "whsec_other");
        assertThat(gateway.advance(Duration.ofSeconds(20)).get("/").body()).contains("still missing: 1");
        shop.intent("B", 100);
        assertThat(gateway.runUntilIdle().get("/").body()).doesNotContain("still missing");
    }
}
