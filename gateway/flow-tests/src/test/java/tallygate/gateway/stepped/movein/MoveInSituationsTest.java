package tallygate.gateway.stepped.movein;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.movein.Provider.Order;
import tallygate.gateway.stepped.movein.Provider.Webhook;

/** What an unchanged shop meets between {@code init} and its first month's close, beside the plain orders of its journey. */
@Tag("slow")
@Tag("mysql")
class MoveInSituationsTest extends MovedInShop {
    private static String withoutApi(String yaml) {
        return yaml.replaceFirst("format: (wechat|alipay)", "$0, recover: statement");
    }

    private static String inSandbox(String yaml) {
        return yaml.replace("    route: ", "    environment: test\n    route: ");
    }

    @Test
    void aWechatRefundWithoutANotifyUrlIsBookedQuietly() throws Exception {
        moveIn(new WechatPay(), MoveInSituationsTest::withoutApi);
        Order order = sell();
        sell();
        provider.refund(order, 4000, gateway.now());

        importBill(day);

        assertThat(liveNet()).isEqualTo(2 * PRICE - 4000);
        assertThat(reports()).isEmpty();
        assertThat(reconcile(day)).isTrue();
        assertThat(shop.calls()).isEqualTo(2);
    }

    @Test
    void aShopThatGetsRefundWebhooksIsToldOfALostOneUntilItComes() throws Exception {
        moveIn(new WechatPay(), MoveInSituationsTest::withoutApi);
        Order order = sell();
        send(provider.refund(order, 1000, gateway.now()));
        List<Webhook> lost = provider.refund(order, 4000, gateway.now());

        importBill(day);

        assertThat(liveNet()).isEqualTo(PRICE - 5000);
        assertThat(reports()).singleElement().asString().contains("webhook-missing", "CNY -40.00", "A-1");
        assertThat(reconcile(day)).isFalse();

        gateway.reload(shop.config().replace("route: wechatpay-v3", "route: wechatpay-v3\n    tolerance: 7d"));
        shop.respondWith(_ -> Reply.json("{\"code\":\"SUCCESS\"}"));
        send(lost);
        settle();

        assertThat(shop.calls()).isEqualTo(3);
        assertThat(liveNet()).isEqualTo(PRICE - 5000);
        assertThat(reports()).isEmpty();
        assertThat(reconcile(day)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aLostAlipayPaymentThatWasRefundedInFullIsBookedAndShipsNothing(int daysToRefund) throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), yaml -> yaml.replaceFirst("(?s)\nroutes:.*?\nstatements:", """

            routes: { alipay: { handler: { kind: saga, saga: checkout } } }
            sagas:
              participants: { shop: { url: "RECEIVER/shop" } }
              definitions:
                checkout:
                  steps:
                    - { name: pay, await-payment: { within: 4d, amount: /payload/amountMinor, currency: CNY } }
                    - { name: ship, participant: shop, action: /ship, pivot: true }
            statements:\
            """));
        Order order = order();
        post("sagas", "{\"saga\":\"checkout\",\"key\":\"k\",\"bizId\":\"A-1\",\"payload\":{\"amountMinor\":10000}}");
        provider.pay(order, gateway.now());
        provider.refund(order, PRICE, gateway.now().plus(Duration.ofDays(daysToRefund)));

        importBill(day);
        if (daysToRefund > 0) {
            assertThat(liveNet()).as("before its refund").isZero();
            assertThat(reports()).singleElement().asString().startsWith("callback-missing");
            importBill(day.plusDays(daysToRefund));
        }

        assertThat(gateway.column("SELECT delta_minor FROM ledger_entry")).containsExactlyInAnyOrder("10000", "-10000");
        assertThat(gateway.receiver().requests("/shop/ship")).isEmpty();
        assertThat(reports()).isEmpty();
        assertThat(reconcile(day)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnchangedShopNeedsNoWebhookOfAPaymentThatItHasRefundedInFull(boolean asksAlipay) throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), yaml -> asksAlipay ? yaml : withoutApi(yaml));
        Order order = order();
        provider.pay(order, gateway.now());
        provider.refund(order, PRICE, gateway.now());

        importBill(day);

        assertThat(gateway.column("SELECT delta_minor FROM ledger_entry")).containsExactlyInAnyOrder("10000", "-10000");
        assertThat(reports()).isEmpty();
        assertThat(reconcile(day)).isTrue();
        assertThat(shop.calls()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"code\":\"FAIL\",\"message\":\"失败\"}",
                "{\"code\":\"ERROR\"}",
                "{\"code\":\"SYSTEM_ERROR\"}",
                "ERROR",
                "fail\n"
            })
    void aFailureWithStatus200IsRetried(String body) throws Exception {
        moveIn(new WechatPay(), yaml -> yaml);
        shop.respondWith(_ -> Reply.json(shop.calls() == 1 ? body : "{\"code\":\"SUCCESS\",\"message\":\"no error\"}"));

        sell();
        gateway.advance(Duration.ofMinutes(1));

        assertThat(shop.calls()).isEqualTo(2);
    }

    @Test
    void sandboxMoneyIsATestAndAStatementThatListsItIsReported() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), MoveInSituationsTest::inSandbox);
        settle();
        assertThat(alerts("test-environment")).isEmpty();

        send(provider.refund(sell(), 1000, gateway.now()));
        settle();

        assertThat(liveNet()).isZero();
        assertThat(gateway.ledgerSum()).isEqualTo(PRICE - 1000);
        assertThat(shop.accepted()).hasSize(2);
        assertThat(alerts("test-environment")).singleElement().asString().contains("set environment: live");

        gateway.reload(shop.config().replace("environment: test", "environment: live"));
        importBill(day);

        assertThat(alerts("test-environment")).isEmpty();
        assertThat(reports()).hasSize(2).allMatch(report -> report.contains("environment: test"));
        assertThat(reconcile(day)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAccountWithLiveEntriesKeepsItsMoneyLiveAndGetsAWarning(boolean haveTasksExpired) throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), yaml -> yaml);
        sell();
        if (haveTasksExpired) {
            gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
            gateway.execute("DELETE FROM async_task");
        }

        gateway.reload(inSandbox(shop.config()));
        if (haveTasksExpired) {
            settle();
        }
        sell();
        settle();

        assertThat(liveNet()).isEqualTo(2 * PRICE);
        assertThat(alerts("test-environment")).singleElement().asString().contains("still count as live");
    }

    @Test
    void wechatPayHasNoSandbox() throws Exception {
        moveIn(new WechatPay(), MoveInSituationsTest::inSandbox);

        sell();
        settle();

        assertThat(liveNet()).isEqualTo(PRICE);
        assertThat(alerts("test-environment")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CAPTURE, false", "CAPTURE, true", "REFUND, false", "REFUND, true"})
    void adyenRepeatingAMovementAsFailedKeepsTheEntryAndIsReported(String code, boolean comesFirst) throws Exception {
        var adyen = new Adyen(Adyen.Capture.MANUAL);
        moveIn(adyen, yaml -> yaml);
        Order order = code.equals("REFUND") ? sell() : order();
        List<Webhook> success =
                code.equals("REFUND") ? adyen.refund(order, 4000, gateway.now()) : adyen.pay(order, gateway.now());
        List<Webhook> denial = List.of(adyen.denial(code, adyen.movements().getLast()));

        send(comesFirst ? denial : success);
        settle();
        assertThat(reports()).isEmpty();
        send(comesFirst ? success : denial);
        settle();

        assertThat(liveNet()).isEqualTo(code.equals("REFUND") ? PRICE - 4000 : PRICE);
        assertThat(reports()).singleElement().asString().contains("amount-conflict", "as failed", "The entry stays");
    }

    @ParameterizedTest
    @ValueSource(strings = {"before the release", "with the release"})
    void aRefundThatWasAcceptedAndAdjustedCountsOnceWhenItsWebhookComes(String when) throws Exception {
        var alipay = new Alipay(Alipay.Product.APP);
        moveIn(alipay, yaml -> yaml.replace("format: alipay", "format: alipay, recover: never"));
        Order first = sell();
        Order second = first.again(++orders);
        send(alipay.pay(second, gateway.now()));
        send(alipay.refund(first, PRICE, gateway.now()));
        List<Webhook> late = alipay.refund(second, PRICE, gateway.now());
        importBill(day);
        resolve(open().stream()
                .filter(report -> report.path("kind").asText().equals("refund-unknown"))
                .findFirst()
                .orElseThrow());
        var adjusted = gateway.command(
                "ledger adjust --endpoint alipay --order A-1 --currency CNY --kind refunded --amount 100 --booked --reason seen"
                        .split(" "));
        assertThat(adjusted.exit()).as(adjusted.err()).isZero();
        shop.approveLatest(gateway);
        settle();
        String adjustment = question().path("taskId").asText();
        if (when.startsWith("before")) {
            send(late);
        }
        post("tasks/" + adjustment + "/release", "{\"reason\":\"another refund\"}");
        send(late);
        settle();
        for (int answers = 0; answers < 4 && reports().toString().contains("booked-by-hand"); answers++) {
            resolve(question());
        }

        assertThat(liveNet()).isZero();
        assertThat(reports()).allMatch(report -> report.startsWith("paid-twice"));
    }

    private JsonNode question() {
        return open().stream()
                .filter(report -> report.path("kind").asText().equals("booked-by-hand"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"expiry, 200, false", "expiry, 500, false", "refund, 200, false", "payment, 200, true"})
    void onlyARefusedPaymentRaisesAnAlert(String refused, int status, boolean alerts) throws Exception {
        // The second attempt comes later than a deploy of the shop would last.
        moveIn(
                new Alipay(Alipay.Product.APP),
                yaml -> yaml.replace("    handler:", "    retry: { schedule: [55s, 80s] }\n    handler:"));
        Order paid = sell();
        gateway.skip(Duration.ofMinutes(5));
        shop.respondWith(_ -> new Reply(status, Map.of(), "error"));

        send(
                switch (refused) {
                    case "expiry" -> provider.expire(order(), gateway.now());
                    case "refund" -> provider.refund(paid, PRICE, gateway.now());
                    default -> provider.pay(order(), gateway.now());
                });

        for (Duration time : List.of(Duration.ofSeconds(90), Duration.ofMinutes(2))) {
            gateway.advance(time).runDueJobs();
            assertThat(!alerts(".*(failing|failed).*").isEmpty()).isEqualTo(alerts);
        }
        assertThat(shop.calls()).isEqualTo(4);
    }

    @Test
    void aShopThatHasNeverAcceptedAnythingIsNotExcused() throws Exception {
        moveIn(new Alipay(Alipay.Product.APP), yaml -> yaml);
        shop.respondWith(_ -> provider.response(false));

        send(provider.expire(order(), gateway.now()));
        // Until the fifth attempt, at most 102 s after the first, the failures could be a short deploy.
        gateway.advance(Duration.ofMinutes(2)).runDueJobs();

        assertThat(alerts("route-failing")).hasSize(1);
    }

    @Test
    void theFirstMonthClosesWithoutBillsFromBeforeTheOpening() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), yaml -> yaml);
        sell();
        gateway.skip(Duration.ofHours(16));
        String close = "/api/v1/books/alipay/close?month=" + month;
        assertThat(gateway.post(close, "{}").status()).isEqualTo(409);

        importBill(day);

        assertThat(gateway.post(close, "{}").json().path("complete").asBoolean())
                .isTrue();
        assertThat(gateway.get("/api/v1/books/alipay?month=" + month.minusMonths(1))
                        .json()
                        .path("complete")
                        .asBoolean(true))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no sale", "a sale", "a lost sale"})
    void aBillThatDoesNotExistAfterTwoDaysMeansAnEmptyDayUnlessTheLedgerHasMoney(String history) throws Exception {
        var alipay = new Alipay(Alipay.Product.WEB);
        moveIn(alipay, yaml -> yaml.replace("fetch: \"off\"", "fetch-days: 1"));
        if (history.equals("a sale")) {
            sell();
        } else if (history.equals("a lost sale")) {
            alipay.pay(order(), gateway.now());
        }

        gateway.skip(Duration.ofHours(26)).skip(Duration.ofHours(36)).advance(Duration.ofMinutes(5));
        assertThat(reconcile(day)).isFalse();
        gateway.skip(Duration.ofHours(2)).advance(Duration.ofMinutes(5));
        assertThat(reconcile(day)).isEqualTo(!history.equals("a sale"));

        alipay.publishBill(day);
        gateway.skip(Duration.ofDays(4)).advance(Duration.ofMinutes(10));

        assertThat(reports()).hasSize(history.equals("a lost sale") ? 1 : 0);
        assertThat(reconcile(day)).isEqualTo(!history.equals("a lost sale"));
    }

    @Test
    void oldSignaturesThatTheShopConfirmsAreNotReported() throws Exception {
        moveIn(new WechatPay(), yaml -> yaml);

        sellDuringAnOutage(3, Reply.json("{\"code\":\"SUCCESS\",\"message\":\"成功\"}"));

        assertThat(gateway.get("/api/v1/tasks?status=success").json().path("items"))
                .hasSize(3);
        assertThat(reports()).isEmpty();
    }

    @Test
    void otherOldSignaturesShareAReportThatClosesWhenNoneIsLeft() throws Exception {
        moveIn(new WechatPay(), yaml -> yaml);
        sellDuringAnOutage(1, Reply.json("{}"));
        resolve(open().getFirst());

        sellDuringAnOutage(2, Reply.json("{}"));
        assertThat(reports()).singleElement().asString().contains("signature-stale", "CNY 200.00", "Orders: A-2, A-3.");

        shop.respondWith(_ -> Reply.json("{\"code\":\"SUCCESS\"}"));
        resend("A-2");
        assertThat(reports()).singleElement().asString().contains("CNY 100.00", "Orders: A-3.");
        resend("A-3");
        assertThat(reports()).isEmpty();
    }

    private void resend(String order) throws Exception {
        var asked = gateway.command("deliveries", "resend", taskOf(order), "--reason", "checked");
        assertThat(asked.exit()).as(asked.err()).isZero();
        shop.approveLatest(gateway);
        settle();
    }

    @Test
    void aLostPaymentThatTheShopHasTakesOneAction() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), yaml -> yaml);
        sell();
        List<Webhook> lost = provider.pay(order(), gateway.now());
        importBill(day);
        assertThat(reports()).singleElement().asString().contains("copy-held", "A-2", "The shop has it");
        String reason = "{\"reason\":\"the order is paid\"}";
        assertThat(gateway.post("/api/v1/tasks/" + taskOf("A-1") + "/shop-has-it", reason)
                        .status())
                .isEqualTo(409);

        post("tasks/" + taskOf("A-2") + "/shop-has-it", reason);
        settle();

        assertThat(liveNet()).isEqualTo(2 * PRICE);
        assertThat(shop.calls()).isOne();
        assertThat(reports()).isEmpty();
        assertThat(reconcile(day)).isTrue();
        assertThat(gateway.stores().auditChain().unexplained(10)).isEmpty();

        send(lost);
        settle();

        assertThat(liveNet()).isEqualTo(2 * PRICE);
        assertThat(shop.calls()).isEqualTo(2);
        assertThat(reports()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"BILL_DATE_BEFORE_REGISTRATION, 0", "TYPE_NOT_SUPPORTED, 1", "SYSTEM_RATE_LIMIT, 1"})
    void onlyBillsSinceTheOpeningRaiseAWarningWhenTheyKeepFailing(String code, int warnings) throws Exception {
        var alipay = new Alipay(Alipay.Product.WEB);
        alipay.refuseBillsWith(code);
        moveIn(alipay, yaml -> yaml.replace("fetch: \"off\"", "fetch: \"on\", fetch-days: 1"));

        gateway.advance(Duration.ofHours(6));
        assertThat(alerts("statement-.*")).isEmpty();

        gateway.skip(Duration.ofHours(20)).advance(Duration.ofHours(1));
        assertThat(alerts("statement-not-fetched"))
                .hasSize(warnings)
                .allMatch(alert -> alert.path("severity").asText().equalsIgnoreCase("warning"));
    }

    /** The times are placed as in recorded bills of the type {@code REFUND}. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWechatRefundBillIsDatedByItsRefundsAndCompletesNoDay(boolean namesDay) throws Exception {
        moveIn(new WechatPay(), MoveInSituationsTest::withoutApi);
        Order order = sell();
        LocalDate refunded = day.plusDays(2);
        gateway.skip(Duration.ofDays(2));
        String at = provider.time(gateway.now());
        send(provider.refund(order, 4000, gateway.now()));
        gateway.skip(Duration.ofDays(1));
        String bill = new String(provider.statement(refunded), StandardCharsets.UTF_8)
                .replace("交易时间,", "交易时间,退款申请时间,退款成功时间,")
                .replace(at, provider.time(order.placed()) + ",`" + at + ",`");
        String path = "statements/wechatpay-v3" + (namesDay ? "/" + refunded : "") + "?name=refunds.csv";

        assertThat(post(path, bill).at("/preview/firstDay").asText()).isEqualTo(refunded.toString());
        assertThat(List.of(day, day.plusDays(1), refunded)).noneMatch(this::reconcile);

        importBill(refunded);
        post(path + "&replace=true", bill);
        assertThat(reconcile(refunded)).isTrue();
        assertThat(gateway.number("SELECT COUNT(*) FROM statement_row")).isOne();
    }
}
