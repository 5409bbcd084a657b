package tallygate.callback.provider.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Credentials.Value;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.EventList.ListedEvent;
import tallygate.callback.provider.EventList.Page;
import tallygate.callback.provider.EventList.Span;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.PaymentStatus;
import tallygate.callback.provider.StateQuery.Subject;
import tallygate.callback.provider.Webhooks;
import tallygate.callback.provider.query.ApiSimulator.Reply;
import tallygate.callback.provider.read.CompactJws;
import tallygate.signature.RawRequest;

/** Event list paging and status queries. */
@Tag("slow")
class EventListsTest {
    private static final Span DAY =
            new Span(Instant.parse("2026-11-29T00:00:00Z"), Instant.parse("2026-11-30T00:00:00Z"));

    private final ApiSimulator api = new ApiSimulator();

    @AfterEach
    void close() {
        api.close();
    }

    private static List<ListedEvent> all(BoundProvider provider) throws InterruptedException {
        return all(provider.eventList().orElseThrow());
    }

    private static List<ListedEvent> all(EventList list) throws InterruptedException {
        List<ListedEvent> events = new ArrayList<>();
        Optional<String> cursor = Optional.of("");
        while (cursor.isPresent()) {
            Page page = (Page) list.page(DAY, cursor.get(), ApiSimulator.tools());
            events.addAll(page.events());
            cursor = page.next();
        }
        return events;
    }

    /** Parses a listed event as its callback would be parsed. */
    private static PaymentEvent read(BoundProvider provider, ListedEvent event) {
        return provider.readProven(new RawRequest("POST", "https", "", "/", List.of(), event.body(), ""))
                .getFirst();
    }

    private static Found state(BoundProvider provider, String transaction) throws InterruptedException {
        return provider.stateQuery().orElseThrow().ask(Subject.of(transaction, ""), ApiSimulator.tools());
    }

    private BoundProvider stripe() {
        return api.bound(
                "stripe",
                new Credentials(Map.of(
                        "secrets", new Value.Texts(List.of("whsec_x")), "api-key", new Value.Text("rk_live_1"))));
    }

    private static String stripeEvent(String id) {
        return "{\"id\":\"" + id
                + "\",\"object\":\"event\",\"created\":1764400000,\"type\":\"payment_intent.succeeded\","
                + "\"data\":{\"object\":{\"id\":\"pi_1\",\"amount_received\":1099,\"currency\":\"usd\",\"status\":"
                + "\"succeeded\",\"metadata\":{\"order_id\":\"o-1\"}}},\"livemode\":true}";
    }

    @Test
    void pagesThroughStripeEvents() throws InterruptedException {
        api.answering(got -> Reply.of(
                got.resource().contains("starting_after=evt_2")
                        ? "{\"data\":[" + stripeEvent("evt_3") + "],\"has_more\":false}"
                        : "{\"data\":[" + stripeEvent("evt_1") + "," + stripeEvent("evt_2") + "],\"has_more\":true}"));
        List<ListedEvent> events =
                all(stripe().eventList().orElseThrow().ofTypes(Set.of("payment_intent.succeeded", "refund.created")));
        assertThat(events).extracting(ListedEvent::eventId).containsExactly("evt_1", "evt_2", "evt_3");
        assertThat(api.questions().getFirst().resource())
                .startsWith(
                        "/v1/events?limit=100&created%5Bgte%5D=1795910400&created%5Blt%5D=1795996800&types%5B%5D=payment_intent.succeeded&");
        assertThat(api.questions().getFirst().header("Authorization")).isEqualTo("Bearer rk_live_1");
        PaymentEvent event = read(stripe(), events.getFirst());
        assertThat(event.eventId()).isEqualTo("evt_1");
        assertThat(event.effect()).contains(new PaymentEvent.Effect("paid", "pi_1"));
        assertThat(event.amountMinor()).hasValue(1099);
    }

    @Test
    void readsStripeWebhooks() throws InterruptedException {
        api.answering(_ -> Reply.of("{\"object\":\"list\",\"data\":[{\"id\":\"we_1\",\"status\":\"disabled\","
                + "\"url\":\"https://shop.example/hook\",\"enabled_events\":[\"charge.succeeded\"]}]}"));
        EventList list = stripe().eventList().orElseThrow();
        assertThat(list.webhooks(ApiSimulator.tools()))
                .isEqualTo(new Webhooks.Listed(
                        List.of(new Webhooks.Webhook("https://shop.example/hook", false, Set.of("charge.succeeded")))));

        api.answering(_ -> Reply.of(403, "{}"));
        assertThat(list.webhooks(ApiSimulator.tools())).isInstanceOf(Webhooks.Unknown.class);
    }

    @Test
    void readsPayPalWebhooks() throws InterruptedException {
        api.answering(got -> Reply.of(
                got.path().equals("/v1/notifications/webhooks")
                        ? "{\"webhooks\":[{\"id\":\"W\",\"url\":\"https://h/x\",\"event_types\":[{\"name\":\"*\"}]}]}"
                        : "{\"access_token\":\"A21\",\"expires_in\":32400}"));
        assertThat(paypal().eventList().orElseThrow().webhooks(ApiSimulator.tools()))
                .isEqualTo(new Webhooks.Listed(List.of(new Webhooks.Webhook("https://h/x", true, Set.of("*")))));
    }

    @Test
    void pagesThroughTheAppStoreHistoryOfEachApp() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair key = generator.generateKeyPair();
        String item = "{\"signedPayload\":\"%s.c2ln\",\"sendAttempts\":[]}"
                .formatted(CompactJws.unsigned(
                        "{}",
                        "{\"notificationUUID\":\"u\",\"notificationType\":\"REFUND\",\"signedDate\":1795950000000}"));
        api.answering(_ -> Reply.of("{\"notificationHistory\":[" + item + "],\"paginationToken\":\"p 2\",\"hasMore\":"
                + (api.questions().size() == 1) + "}"));
        BoundProvider store = api.bound(
                "app-store",
                new Credentials(Map.of(
                        "root-certificate", new Value.Text(TestCertificate.pem("root")),
                        "bundle-id", new Value.Texts(List.of("app.one", "app.two")),
                        "issuer-id", new Value.Text("issuer"),
                        "key-id", new Value.Text("K1"),
                        "api-private-key",
                                new Value.Text(Base64.getEncoder()
                                        .encodeToString(key.getPrivate().getEncoded())))));

        assertThat(all(store)).extracting(ListedEvent::eventId).containsExactly("u", "u", "u");

        String path = "/inApps/v1/notifications/history";
        assertThat(api.questions())
                .extracting(ApiSimulator.Got::resource)
                .containsExactly(path, path + "?paginationToken=p%202", path);
        assertThat(api.questions().getFirst().body())
                .isEqualTo("{\"startDate\":1795910400000,\"endDate\":1795996800000}");
        CompactJws token = CompactJws.parse(
                api.questions().getLast().header("Authorization").substring("Bearer ".length()));
        assertThat(token.header().scalarAt("/kid")).isEqualTo("K1");
        assertThat(Stream.of("/iss", "/aud", "/bid").map(token.payload()::scalarAt))
                .containsExactly("issuer", "appstoreconnect-v1", "app.two");
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initVerify(key.getPublic());
        signature.update(token.signingInput());
        assertThat(signature.verify(token.signature())).isTrue();
    }

    @Test
    void queriesStripePaymentAndRefund() throws InterruptedException {
        api.knowing(Map.of(
                "/v1/payment_intents/pi_1",
                "{\"id\":\"pi_1\",\"status\":\"succeeded\",\"amount_received\":1099,\"currency\":\"usd\",\"created\":1764400000,"
                    + "\"latest_charge\":{\"amount_refunded\":99}}",
                "/v1/refunds/re_1",
                "{\"id\":\"re_1\",\"status\":\"succeeded\",\"amount\":99,\"currency\":\"usd\"}"));
        Found.Known payment = (Found.Known) state(stripe(), "pi_1");
        assertThat(payment.standing()).isEqualTo(PaymentStatus.PAID_THEN_REFUNDED);
        assertThat(payment.events().getFirst().effect()).contains(new PaymentEvent.Effect("paid", "pi_1"));
        assertThat(((Found.Known) state(stripe(), "re_1")).events().getFirst().effect())
                .contains(new PaymentEvent.Effect("refunded", "re_1"));
        assertThat(state(stripe(), "pi_2")).isInstanceOf(Found.NoSuch.class);
        assertThat(state(stripe(), "cus_1")).isInstanceOf(Found.NotAskable.class);
    }

    @Test
    void readsTheCustomerOfAQueriedStripePayment() throws InterruptedException {
        api.knowing(Map.of("/v1/payment_intents/pi_1", """
            {"id":"pi_1","status":"succeeded","amount_received":1099,"currency":"usd","customer":"cus_1",
             "receipt_email":"ada@x.org","latest_charge":{"billing_details":{"email":"bo@x.org"}}}
            """));
        PaymentEvent event = ((Found.Known) state(stripe(), "pi_1")).events().getFirst();

        assertThat(event.facts().customer().terms()).containsExactly("cus_1", "ada@x.org", "bo@x.org");
    }

    private BoundProvider paypal() {
        return api.bound(
                "paypal",
                new Credentials(Map.of(
                        "webhook-id", new Value.Text("WH-1"),
                        "certificate", new Value.Text(TestCertificate.pem("messageverificationcerts.paypal.com")),
                        "client-id", new Value.Text("app"),
                        "client-secret", new Value.Text("s3cret"))));
    }

    private static String paypalEvent(String id) {
        return "{\"id\":\"" + id
                + "\",\"event_type\":\"PAYMENT.CAPTURE.COMPLETED\",\"create_time\":\"2026-11-29T10:00:00Z\","
                + "\"resource\":{\"id\":\"cap_1\",\"status\":\"COMPLETED\",\"amount\":{\"value\":\"10.00\",\"currency_code\":"
                + "\"USD\"}}}";
    }

    @Test
    @Tag("T-08")
    void followsPayPalPageLinksWithOneToken() throws InterruptedException {
        api.answering(got -> switch (got.path()) {
            case "/v1/oauth2/token" -> Reply.of("{\"access_token\":\"A21\",\"expires_in\":32400}");
            default ->
                Reply.of(
                        got.resource().contains("page=2")
                                ? "{\"events\":[" + paypalEvent("WH-2") + "]}"
                                : "{\"events\":[" + paypalEvent("WH-1") + "],\"links\":[{\"rel\":\"next\",\"href\":\""
                                        + api.aliasUrl() + "/v1/notifications/webhooks-events?page=2\"}]}");
        });
        BoundProvider paypal = paypal();
        List<ListedEvent> events = all(paypal);
        assertThat(events).extracting(ListedEvent::eventId).containsExactly("WH-1", "WH-2");
        assertThat(read(paypal, events.getFirst()).effect()).contains(new PaymentEvent.Effect("paid", "cap_1"));
        assertThat(api.questions()).extracting(ApiSimulator.Got::path).containsOnlyOnce("/v1/oauth2/token");
        assertThat(api.questions().getFirst().header("Authorization")).isEqualTo("Basic YXBwOnMzY3JldA==");
        assertThat(api.questions().getLast().header("Authorization")).isEqualTo("Bearer A21");
        assertThat(api.questions()).allMatch(got -> api.url().endsWith(got.header("Host")));
    }

    @Test
    void queriesPayPalAndRenewsRejectedToken() throws InterruptedException {
        api.answering(got -> switch (got.path()) {
            case "/v1/oauth2/token" -> Reply.of("{\"access_token\":\"A21\",\"expires_in\":32400}");
            case "/v2/payments/captures/cap_1" ->
                Reply.of("{\"id\":\"cap_1\",\"status\":\"PARTIALLY_REFUNDED\",\"amount\":{\"value\":\"10.00\","
                        + "\"currency_code\":\"USD\"},\"custom_id\":\"o-1\"}");
            case "/v2/payments/refunds/ref_1" ->
                Reply.of("{\"id\":\"ref_1\",\"status\":\"COMPLETED\",\"amount\":{\"value\":\"1.00\",\"currency_code\":"
                        + "\"USD\"}}");
            case "/v2/payments/captures/cap_401" -> Reply.of(401, "{}");
            default -> Reply.of(404, "{\"name\":\"RESOURCE_NOT_FOUND\"}");
        });
        BoundProvider paypal = paypal();
        Found.Known capture = (Found.Known) state(paypal, "cap_1");
        assertThat(capture.standing()).isEqualTo(PaymentStatus.PAID_THEN_REFUNDED);
        assertThat(capture.events().getFirst().amountMinor()).hasValue(1000);
        assertThat(((Found.Known) state(paypal, "ref_1")).events().getFirst().effect())
                .contains(new PaymentEvent.Effect("refunded", "ref_1"));
        assertThat(state(paypal, "nothing")).isInstanceOf(Found.NoSuch.class);
        assertThat(state(paypal, "cap_401")).isInstanceOf(Found.Failed.class);
        state(paypal, "cap_1");
        assertThat(api.questions().stream().filter(q -> q.path().equals("/v1/oauth2/token")))
                .hasSize(2);
    }

    @Test
    void squaresListIsSearchedByTimeAndCursor() throws InterruptedException {
        String event = "{\"merchant_id\":\"m\",\"type\":\"payment.updated\",\"event_id\":\"%s\",\"created_at\":"
            + "\"2026-11-29T10:00:00Z\",\"data\":{\"object\":{\"payment\":{\"id\":\"pay_1\",\"status\":\"COMPLETED\","
            + "\"total_money\":{\"amount\":100,\"currency\":\"USD\"}}}}}";
        api.answering(got -> Reply.of(
                got.body().contains("\"cursor\":\"c2\"")
                        ? "{\"events\":[" + event.formatted("e2") + "]}"
                        : "{\"events\":[" + event.formatted("e1") + "],\"cursor\":\"c2\"}"));
        BoundProvider square = api.bound(
                "square",
                new Credentials(Map.of(
                        "secrets", new Value.Texts(List.of("key")),
                        "public-url", new Value.Text("https://h/callbacks/shop"),
                        "access-token", new Value.Text("EAAA"))));
        assertThat(all(square)).extracting(ListedEvent::eventId).containsExactly("e1", "e2");
        assertThat(api.questions().getFirst().body())
                .contains("\"start_at\":\"2026-11-29T00:00:00Z\"", "\"end_at\":\"2026-11-30T00:00:00Z\"");
    }

    @Test
    void gocardlessListReadsAsItsCallbacksDo() throws InterruptedException {
        api.answering(got -> Reply.of(
                got.resource().contains("after=")
                        ? "{\"events\":[],\"meta\":{\"cursors\":{\"after\":null}}}"
                        : "{\"events\":[{\"id\":\"EV1\",\"created_at\":\"2026-11-29T10:00:00.000Z\",\"resource_type\":"
                                + "\"payments\",\"action\":\"confirmed\",\"links\":{\"payment\":\"PM1\"}}],\"meta\":"
                                + "{\"cursors\":{\"after\":\"EV1\"}}}"));
        BoundProvider gocardless = api.bound(
                "gocardless",
                new Credentials(
                        Map.of("secrets", new Value.Texts(List.of("key")), "access-token", new Value.Text("live_x"))));
        List<ListedEvent> events = all(gocardless);
        assertThat(events).extracting(ListedEvent::type).containsExactly("payments.confirmed");
        assertThat(read(gocardless, events.getFirst()).eventId()).isEqualTo("EV1");
        assertThat(read(gocardless, events.getFirst()).effect()).contains(new PaymentEvent.Effect("paid", "PM1"));
        assertThat(api.questions().getFirst().header("GoCardless-Version")).isEqualTo("2015-07-06");
    }

    @Test
    void failedListIsNotReportedAsEmpty() throws InterruptedException {
        EventList list = stripe().eventList().orElseThrow();
        for (Reply reply : List.of(
                Reply.of(403, ""), Reply.of(500, ""), Reply.of(400, "{}"), Reply.of("<html>"), Reply.of("{}"))) {
            api.answering(_ -> reply);
            assertThat(list.page(DAY, "", ApiSimulator.tools())).isInstanceOf(EventList.Failed.class);
        }
    }

    @Test
    void requiresAllApiCredentialsOrNone() {
        BoundProvider without =
                api.bound("stripe", new Credentials(Map.of("secrets", new Value.Texts(List.of("whsec_x")))));
        assertThat(without.eventList()).isEmpty();
        assertThat(without.stateQuery()).isEmpty();
        List<Problem> problems = new ArrayList<>();
        ApiQueries.bind(
                "paypal",
                new Credentials(Map.of("client-id", new Value.Text("x"))),
                EndpointOptions.named("e"),
                problems);
        assertThat(problems).singleElement().satisfies(p -> assertThat(p.key()).isEqualTo("client-secret"));
    }

    @Test
    @Tag("T-08")
    void failsOnAPayPalLinkThatLeavesTheEventList() throws InterruptedException {
        api.knowing(Map.of(
                "/v1/oauth2/token",
                "{\"access_token\":\"A21\",\"expires_in\":32400}",
                "/v1/notifications/webhooks-events",
                "{\"events\":[" + paypalEvent("WH-1") + "],\"links\":[{\"rel\":\"next\",\"href\":\"" + api.aliasUrl()
                        + "/other\"}]}"));
        assertThat(paypal().eventList().orElseThrow().page(DAY, "", ApiSimulator.tools()))
                .isInstanceOf(EventList.Failed.class);
        assertThat(api.questions()).hasSize(2);
    }

    @Test
    void listsOnlyTheSelectedStripeEventTypes() throws InterruptedException {
        api.answering(_ -> Reply.of("{\"data\":[" + stripeEvent("evt_1") + ","
                + stripeEvent("evt_2").replace("payment_intent.succeeded", "customer.created") + "]}"));
        EventList list =
                stripe().eventList().orElseThrow().ofTypes(Set.of("refund.created", "payment_intent.succeeded"));
        assertThat(all(list)).extracting(ListedEvent::eventId).containsExactly("evt_1");
        assertThat(api.questions().getFirst().resource())
                .endsWith("&types%5B%5D=payment_intent.succeeded&types%5B%5D=refund.created");
        assertThat(all(api.bound("stripe", Map.of("secrets", "s", "api-key", "k", "event-types", "customer.*"))))
                .extracting(ListedEvent::eventId)
                .containsExactly("evt_2");
    }

    @Test
    void appliesTheOrderFieldToQueriedPayments() throws InterruptedException {
        api.answering(_ -> Reply.of("{\"id\":\"pi_1\",\"status\":\"succeeded\",\"metadata\":{\"cart\":\"C-9\"}}"));
        var found = (Found.Known) state(
                api.bound("stripe", Map.of("secrets", "s", "api-key", "k", "order-field", "metadata.cart")), "pi_1");
        assertThat(found.events().getFirst().bizId()).isEqualTo("C-9");
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, pi_1, /data/object/note,         secrets api-key",
        "square, p1,   /data/object/payment/note, secrets access-token",
        "mollie, tr_1, /_embedded/entity/note,    secrets api-key",
        "paypal, c1,   /resource/note,            webhook-id client-id client-secret"
    })
    void appliesAPointerIntoWebhooksToQueriedPayments(String provider, String id, String field, String keys)
            throws InterruptedException {
        String payment = "\"id\":\"" + id + "\",\"status\":\"open\",\"note\":\"C-9\"";
        api.answering(_ ->
                Reply.of("{\"access_token\":\"t\",\"expires_in\":900,%1$s,\"payment\":{%1$s}}".formatted(payment)));
        Map<String, String> settings =
                new HashMap<>(Map.of("order-field", field, "public-url", "https://pay.example/x"));
        List.of(keys.split(" ")).forEach(key -> settings.put(key, "k"));
        if (provider.equals("paypal")) {
            settings.put("certificate-download", "on");
        }

        var found = (Found.Known) state(api.bound(provider, settings), id);

        assertThat(found.events().getFirst().bizId()).isEqualTo("C-9");
    }

    @Test
    void queriesAmountAndPaymentOfAGoCardlessRefund() throws InterruptedException {
        api.knowing(
                Map.of(
                        "/refunds/RF1",
                        "{\"refunds\":{\"id\":\"RF1\",\"status\":\"paid\",\"amount\":150,\"currency\":\"GBP\",\"links\":{\"payment\":\"PM1\"}}}"));
        PaymentEvent refund = ((Found.Known)
                        state(api.bound("gocardless", Map.of("secrets", "s", "access-token", "t")), "RF1"))
                .events()
                .getFirst();
        assertThat(refund.amountMinor()).hasValue(150);
        assertThat(refund.facts().paymentId()).isEqualTo("PM1");
    }

    @Test
    void booksThePaymentOfAMollieOrderUnderItsOrderNumber() throws InterruptedException {
        String payment =
                "{\"id\":\"tr_1\",\"status\":\"paid\",\"orderId\":\"ord_1\",\"amount\":{\"value\":\"9.00\",\"currency\":\"EUR\"}}";
        api.knowing(Map.of(
                "/v2/payments/tr_1",
                payment,
                "/v2/orders/ord_1",
                "{\"id\":\"ord_1\",\"status\":\"paid\",\"orderNumber\":\"o-1\",\"_embedded\":{\"payments\":[" + payment
                        + "]}}"));
        var found = (Found.Known) state(api.bound("mollie-legacy", Map.of("api-key", "k")), "ord_1");
        assertThat(found.events())
                .extracting(event -> event.bizId() + " "
                        + event.effect().map(PaymentEvent.Effect::key).orElse("none"))
                .containsExactly("o-1 none", "o-1 paid:tr_1");
    }
}
