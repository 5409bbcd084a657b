package tallygate.callback.provider.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.Subject;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.query.ApiSimulator.Reply;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Notifications that are booked from the result of a query. */
class CompletedWebhooksTest {
    private static final String PAYU_REFUND =
            "{\"key\":\"K\",\"action\":\"refund\",\"request_id\":\"117\",\"amt\":\"999.00\"}";

    private final ApiSimulator api = new ApiSimulator();

    @AfterEach
    void close() {
        api.close();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static RawRequest post(String body, Header... headers) {
        return new RawRequest("POST", "https", "h", "/callbacks/shop", List.of(headers), utf8(body), "");
    }

    private static RawRequest signed(BoundProvider provider, String type, String id) {
        return provider.maker()
                .orElseThrow()
                .genuine(
                        new SampleEvent(type, "EV-1", 1, "A-7", id, OptionalLong.of(1000), "USD"),
                        "https://h/callbacks/shop",
                        ApiSimulator.NOW);
    }

    private static Found confirm(BoundProvider provider, RawRequest request) throws InterruptedException {
        List<PaymentEvent> claimed = ((VerificationResult.NeedsConfirmation)
                        provider.judge(request, Optional.of(ApiSimulator.NOW)))
                .claimed();
        return provider.stateQuery()
                .orElseThrow()
                .ask(
                        new Subject(
                                claimed.getFirst().providerTxnId(),
                                claimed.getFirst().bizId(),
                                request,
                                claimed),
                        ApiSimulator.tools());
    }

    private static List<String> bookings(Found found) {
        return ((Found.Known) found)
                .events().stream()
                        .map(event -> event.effect()
                                        .map(PaymentEvent.Effect::key)
                                        .orElse(event.facts().announcement().isOfMoney() ? "reported" : "none")
                                + " " + event.amountMinor().orElse(-1) + " of "
                                + event.facts().paymentId())
                        .toList();
    }

    private BoundProvider mercadoPago(String state) {
        api.knowing(Map.of(
                "/v1/payments/11",
                """
                {"id":11,"collector_id":5,"external_reference":"A-7","currency_id":"BRL","transaction_amount":90.5,"live_mode":true,%s}\
                """.formatted(state),
                "/v1/chargebacks/33",
                "{\"id\":\"33\",\"payments\":[11],\"amount\":40,\"currency\":\"BRL\"}"));
        return api.bound("mercadopago", Map.of("secrets", "s3cret", "access-token", "APP_USR-1", "merchant-id", "5"));
    }

    @Test
    void eachDecisionOfAMercadoPagoDisputeIsAnEventOfItsOwn() throws InterruptedException {
        List<PaymentEvent> decisions = new ArrayList<>();
        for (String outcome : List.of("reimbursed", "settled", "reimbursed")) {
            BoundProvider provider = mercadoPago("""
                "status":"charged_back","status_detail":"%s","date_last_updated":"2026-06-0%dT08:00:00Z"\
                """.formatted(outcome, decisions.size() + 1));
            decisions.add(((Found.Known) confirm(provider, signed(provider, "payment.updated", "11")))
                    .events()
                    .getLast());
        }

        assertThat(decisions).extracting(PaymentEvent::eventId).doesNotHaveDuplicates();
        assertThat(decisions)
                .extracting(event -> event.effect().orElseThrow().key())
                .containsExactly("chargeback-reversed:11", "charged-back:11", "chargeback-reversed:11");
        assertThat(decisions.getFirst().facts().formerEventId()).isEqualTo("chargeback:11:reimbursed");
    }

    @Test
    void booksAMercadoPagoPaymentWithItsRefundsAndChargeback() throws InterruptedException {
        BoundProvider provider = mercadoPago("""
            "status":"charged_back","status_detail":"reimbursed",
            "refunds":[{"id":21,"amount":10,"status":"approved"},{"id":22,"amount":5,"status":"in_process"}]\
            """);
        Found found = confirm(provider, signed(provider, "payment.updated", "11"));
        assertThat(bookings(found))
                .containsExactly(
                        "paid:11 9050 of 11",
                        "refunded:21 1000 of 11",
                        "none 500 of 11",
                        "charged-back:11 8050 of 11",
                        "chargeback-reversed:11 8050 of 11");
        assertThat(((Found.Known) found).events())
                .extracting(PaymentEvent::bizId)
                .containsOnly("A-7");
        assertThat(api.questions().getFirst().header("Authorization")).isEqualTo("Bearer APP_USR-1");
    }

    @Test
    void readsThePayerOfAMercadoPagoPayment() throws InterruptedException {
        BoundProvider provider = mercadoPago("""
            "status":"approved","payer":{"id":"7","email":"ada@x.org"}
            """);
        Found.Known found = (Found.Known) confirm(provider, signed(provider, "payment.created", "11"));

        assertThat(found.events().getFirst().facts().customer().terms()).containsExactly("7", "ada@x.org");
    }

    @Test
    void addsShippingToAMercadoPagoPayment() throws InterruptedException {
        BoundProvider provider = mercadoPago("\"status\":\"approved\",\"shipping_amount\":9.5");

        assertThat(bookings(confirm(provider, signed(provider, "payment.created", "11"))))
                .containsExactly("paid:11 10000 of 11");
    }

    @Test
    void booksNothingForAnUnpaidMercadoPagoPayment() throws InterruptedException {
        BoundProvider provider = mercadoPago("\"status\":\"authorized\"");
        assertThat(bookings(confirm(provider, signed(provider, "payment.created", "11"))))
                .containsExactly("none 9050 of 11");
    }

    @Test
    void reportsAMercadoPagoChargebackThatThePaymentDoesNotShow() throws InterruptedException {
        BoundProvider provider = mercadoPago("\"status\":\"approved\"");
        RawRequest sample = signed(provider, "", "33");
        var request = new RawRequest(
                "POST",
                "https",
                "h",
                sample.target(),
                sample.headers(),
                utf8("{\"id\":1,\"type\":\"topic_chargebacks_wh\",\"data\":{\"id\":\"33\"}}"),
                "");
        assertThat(bookings(confirm(provider, request))).containsExactly("paid:11 9050 of 11", "reported 4000 of 11");
    }

    @Test
    void linksAuthorizeNetRefundsAndReversesVoidedOnes() throws InterruptedException {
        api.answering(
                _ -> Reply.of(
                        "\uFEFF{\"transaction\":{\"transId\":\"62\",\"refTransId\":\"61\",\"transactionType\":\"refundTransaction\"}}"));
        BoundProvider provider = api.bound(
                "authorizenet",
                Map.of("secrets", "ab".repeat(64), "currency", "USD", "api-login-id", "L", "transaction-key", "T"));
        assertThat(bookings(confirm(provider, signed(provider, "net.authorize.payment.refund.created", "62"))))
                .containsExactly("refunded:62 1000 of 61");
        RawRequest voided = signed(provider, "net.authorize.payment.void.created", "62");
        assertThat(bookings(confirm(provider, voided))).containsExactly("refund-reversed:62 1000 of 61");
        api.answering(_ -> Reply.of("{\"messages\":{\"message\":[{\"code\":\"E00011\"}]}}"));
        assertThat(((Found.Failed) confirm(provider, voided)).isOurs()).isTrue();
    }

    @Test
    void booksAPayuRefundFromTheApiAndNotFromItsCallback() throws InterruptedException {
        api.answering(_ -> Reply.of("""
            {"status":1,"transaction_details":{"117":{"117":{"mihpayid":"170","amt":"49.00","action":"refund","status":"success"}}}}\
            """));
        BoundProvider provider =
                api.bound("payu-india", Map.of("merchant-key", "K", "secrets", "salt", "confirm-refunds", "true"));
        assertThat(bookings(confirm(provider, post(PAYU_REFUND)))).containsExactly("refunded:117 4900 of 170");
        assertThat(api.questions().getFirst().body())
                .endsWith("&hash=" + HashAlgorithm.SHA512.hex(utf8("K|check_action_status_txnid|117|salt")));
        assertThat(provider.judge(post(PAYU_REFUND.replace("\"K\"", "\"other\"")), Optional.empty()))
                .isInstanceOf(VerificationResult.Refused.class);
    }

    @Test
    void keepsAPayuRefundWaitingUntilConfirmationIsEnabled() throws InterruptedException {
        BoundProvider provider = api.bound("payu-india", Map.of("merchant-key", "K", "secrets", "salt"));
        assertThat(((Found.Failed) confirm(provider, post(PAYU_REFUND))).isOurs())
                .isTrue();
        assertThat(api.questions()).isEmpty();
    }

    @Test
    void reportsATossDepositThatWasTakenBack() throws InterruptedException {
        api.answering(_ -> Reply.of(
                "{\"paymentKey\":\"pk\",\"orderId\":\"A-7\",\"status\":\"WAITING_FOR_DEPOSIT\",\"totalAmount\":300}"));
        BoundProvider toss = api.bound("toss", Map.of("api-secret-key", "sk"));
        assertThat(bookings(confirm(toss, post("{\"orderId\":\"A-7\",\"status\":\"WAITING_FOR_DEPOSIT\"}"))))
                .contains("reported 300 of pk");
        assertThat(bookings(
                        confirm(toss, post("{\"data\":{\"paymentKey\":\"pk\",\"status\":\"WAITING_FOR_DEPOSIT\"}}"))))
                .containsExactly("none 300 of pk");
    }
}
