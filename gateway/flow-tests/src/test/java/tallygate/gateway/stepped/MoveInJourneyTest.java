package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.movein.Adyen;
import tallygate.gateway.stepped.movein.Alipay;
import tallygate.gateway.stepped.movein.OrderMonth;
import tallygate.gateway.stepped.movein.OrderShop;
import tallygate.gateway.stepped.movein.PayPal;
import tallygate.gateway.stepped.movein.Provider;
import tallygate.gateway.stepped.movein.ShopKind;
import tallygate.gateway.stepped.movein.WechatPay;
import tallygate.imitation.StripeCallback;
import tallygate.imitation.StripeEvents;

/** Healthy shops, from {@code init} to the close of their first month. */
class MoveInJourneyTest {
    private static final List<String> WANTED = List.of(
            "checkout.session.completed",
            "customer.subscription.created",
            "customer.subscription.updated",
            "customer.subscription.deleted");
    private static final int CUSTOMERS = 4;

    private record Event(String id, String type, String json) {}

    private final List<String> accepted = new CopyOnWriteArrayList<>();
    private final List<String> owed = new ArrayList<>();
    private final StringBuilder statement = new StringBuilder(
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,charge_id,payment_intent_id\n");
    private SteppedGateway gateway;
    private ShopKind shop;
    private boolean isDistant;
    private Random random;
    private String instructions;
    private int events;

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    static Stream<Arguments> orderShops() {
        return Stream.of(
                argumentSet("Alipay on a website", new Alipay(Alipay.Product.WEB), ShopKind.TAKES_ALL, Set.of()),
                argumentSet("Alipay in an app", new Alipay(Alipay.Product.APP), ShopKind.TAKES_ALL, Set.of()),
                argumentSet(
                        "Alipay, refusing closed trades",
                        new Alipay(Alipay.Product.APP),
                        ShopKind.REFUSES_MOST,
                        Set.of()),
                argumentSet("WeChat Pay v3", new WechatPay(), ShopKind.TAKES_ALL, Set.of()),
                argumentSet("PayPal", new PayPal(), ShopKind.TAKES_ALL, Set.of()),
                argumentSet("PayPal, subscribed to captures", new PayPal(), ShopKind.SUBSCRIBES_TO_FEW, Set.of()),
                argumentSet(
                        "PayPal, refusing order events",
                        new PayPal(),
                        ShopKind.REFUSES_MOST,
                        Set.of("event-type-refused")),
                argumentSet(
                        "Adyen, automatic capture", new Adyen(Adyen.Capture.AUTOMATIC), ShopKind.TAKES_ALL, Set.of()),
                argumentSet("Adyen, manual capture", new Adyen(Adyen.Capture.MANUAL), ShopKind.TAKES_ALL, Set.of()));
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("orderShops")
    void aMonthOfOrdersIsQuietAndCloses(Provider provider, ShopKind kind, Set<String> alerts) throws Exception {
        YearMonth month = YearMonth.now(ZoneOffset.UTC).plusMonths(2);
        try (var orders = new OrderShop(provider, kind)) {
            gateway = orders.moveIn(
                    folder, month.atDay(1).atStartOfDay(provider.zone()).toInstant());

            new OrderMonth(gateway, orders, provider, month).play();

            assertThat(orders.accepted()).containsExactlyInAnyOrderElementsOf(orders.owed());
            assertThat(gateway.column("SELECT CONCAT(kind, ' ', detail) FROM discrepancy"))
                    .isEmpty();
            assertThat(gateway.column(
                            "SELECT CONCAT(order_id, ' ', delta_minor) FROM ledger_entry WHERE delta_minor <> 0"))
                    .containsExactlyInAnyOrderElementsOf(provider.movements().stream()
                            .map(movement -> movement.order().id() + " " + movement.signed())
                            .toList());
            JsonNode totals = close(provider.name(), month);
            assertThat(totals.path(provider.currency() + " ledger.collected").asText())
                    .isEqualTo("480.00");
            assertThat(totals.path(provider.currency() + " ledger.refunded").asText())
                    .isEqualTo("-265.00");
            assertThat(gateway.command("ledger", "verify").exit()).isZero();
            assertThat(Set.copyOf(notices())).isEqualTo(alerts);
        }
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({
        "SUBSCRIBES_TO_FEW, false",
        "SUBSCRIBES_TO_FEW, true",
        "TAKES_ALL, false",
        "TAKES_ALL, true",
        "REFUSES_MOST, false",
        "REFUSES_MOST, true"
    })
    void aMonthOfStripeSubscriptionsIsQuietAndCloses(ShopKind kind, boolean distant) throws Exception {
        shop = kind;
        isDistant = distant;
        random = new Random(kind.name().hashCode() + Boolean.hashCode(distant));
        YearMonth month = YearMonth.now(ZoneOffset.UTC).plusMonths(2);
        moveIn(month.atDay(1));

        for (int day = 0; day < month.lengthOfMonth(); day++) {
            moveTo(month.atDay(day + 1), 10);
            int customer = day % 7;
            if (day < CUSTOMERS) {
                signUp(customer);
            } else if (day / 7 == 2 && customer < CUSTOMERS) {
                send(period(customer, customer + "b"));
            } else if (day / 7 == 3 && customer < 2) {
                refundAndCancel(customer);
            }
            if (shop == ShopKind.REFUSES_MOST) {
                // Enough rounds for the first events to use up their retries.
                moveTo(month.atDay(day + 1), 22);
            }
        }
        moveTo(month.plusMonths(1).atDay(2), 10);
        post(
                "statements/stripe?name=Itemized_balance_change_from_activity_EUR_%s_to_%s_UTC.csv"
                        .formatted(month.atDay(1), month.atEndOfMonth()),
                statement.toString());
        post("statements/stripe/" + month.atDay(1) + "/run?through=" + month.atEndOfMonth(), "{}");
        gateway.advance(Duration.ofMinutes(2));

        assertThat(accepted).containsExactlyInAnyOrderElementsOf(owed);
        assertThat(gateway.column("SELECT CONCAT(kind, ' ', detail) FROM discrepancy"))
                .isEmpty();
        assertThat(close("stripe", month).path("EUR ledger.collected").asText()).isEqualTo("400.00");
        assertThat(gateway.command("ledger", "verify").exit()).isZero();
        assertThat(notices()).isEqualTo(shop == ShopKind.REFUSES_MOST ? List.of("event-type-refused") : List.of());
        assertThat(gateway.get("/api/v1/tasks?status=failed")
                        .json()
                        .path("items")
                        .isEmpty())
                .as("refused events have used up their retries")
                .isEqualTo(shop != ShopKind.REFUSES_MOST);
    }

    /** Takes the route and the statements from {@code init}; the test supplies the database and the listeners. */
    private void moveIn(LocalDate first) throws Exception {
        String endpoint = """
            endpoints: [{ name: stripe, provider: stripe, secrets: [SECRET], route: stripe, opened: %s }]
            alerts: { channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts" }] }
            """.formatted(first);
        Path secrets = Files.createDirectories(folder.resolve("init/secrets"));
        Files.writeString(secrets.resolve("stripe.secrets"), SteppedGateway.SECRET);
        Files.writeString(secrets.resolve("stripe.api-key"), "rk_live_0123456789");
        Path file = folder.resolve("init/tallygate.yaml");
        try (var stripe = new StubReceiver()) {
            String hook = stripe.url() + "/hook";
            stripe.respond("/hook", 400);
            stripe.respond(
                    "/v1/webhook_endpoints",
                    _ -> Reply.json("""
                        {"has_more":false,"data":[{"id":"we_1","status":"enabled","url":"%s","enabled_events":["%s"]}]}
                        """.formatted(
                                    hook, shop == ShopKind.SUBSCRIBES_TO_FEW ? String.join("\",\"", WANTED) : "*")));
            var init = TestCommands.run(
                    "init",
                    "--provider=stripe",
                    "--format=original",
                    "--production",
                    "--alerts=none",
                    "--forward-to=" + hook,
                    "--public-url=https://pay.example",
                    "--set=api-url=" + stripe.url(),
                    "--config=" + file);
            assertThat(init.exit()).as(init.err()).isZero();
            instructions = init.out();
            String yaml = Files.readString(file).replace(hook, "RECEIVER/hook");
            gateway = new SteppedGateway(
                    folder,
                    endpoint + yaml.substring(yaml.indexOf("\nroutes:"), yaml.indexOf("\nalerts:")),
                    first.atStartOfDay().toInstant(ZoneOffset.UTC));
        }
        gateway.receiver().respond("/hook", request -> {
            if (!isSigned(request)
                    || (shop == ShopKind.REFUSES_MOST
                            && !WANTED.contains(request.json().path("type").asText()))) {
                return Reply.of(400);
            }
            accepted.add(request.json().path("id").asText());
            return Reply.of(204);
        });
    }

    private static boolean isSigned(StubReceiver.Request request) {
        String header = request.headers().getFirst("Stripe-Signature");
        Instant at = Instant.ofEpochSecond(Long.parseLong(header.substring("t=".length(), header.indexOf(','))));
        try {
            return StripeCallback.signed(request.body(), SteppedGateway.SECRET, at)
                    .headers()
                    .containsValue(header);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void moveTo(LocalDate day, int hour) {
        gateway.passTo(day.atTime(hour, 0).toInstant(ZoneOffset.UTC));
        gateway.runDueJobs();
    }

    private void signUp(int customer) throws Exception {
        List<Event> all = new ArrayList<>(period(customer, customer + "a"));
        all.add(subscription("created", 2, customer));
        all.add(event("checkout.session.completed", 0, """
            "id":"cs_%1$d","object":"checkout.session","mode":"subscription","payment_status":"paid","amount_total":5000,
            "subscription":"sub_%1$d","invoice":"in_%1$da","client_reference_id":"user%1$d"
            """.formatted(customer)));
        send(all);
    }

    private List<Event> period(int customer, String id) {
        list("txn_#,@,eur,50.00,1.00,49.00,charge,ch_#,ch_#,pi_#", id);
        String invoice = """
            "id":"in_%s","object":"invoice","amount_due":5000,"parent":{"subscription_details":{"subscription":"sub_%d"}},
            """.formatted(id, customer);
        String intent = "\"id\":\"pi_%s\",\"object\":\"payment_intent\",\"amount\":5000,".formatted(id);
        return List.of(
                event("invoice.created", 2, invoice + "\"status\":\"draft\""),
                event("payment_intent.created", 2, intent + "\"status\":\"requires_payment_method\""),
                event("charge.succeeded", 1, charge(id, 0)),
                event("payment_intent.succeeded", 1, intent + "\"status\":\"succeeded\",\"amount_received\":5000"),
                event("invoice.paid", 1, invoice + "\"status\":\"paid\",\"amount_paid\":5000"),
                event("invoice_payment.paid", 0, """
                    "id":"inpay_%1$s","object":"invoice_payment","invoice":"in_%1$s","amount_paid":5000,"payment":{"payment_intent":"pi_%1$s"}
                    """.formatted(id)),
                subscription("updated", 1, customer));
    }

    private void refundAndCancel(int customer) throws Exception {
        String id = customer + "b";
        list("txn_r#,@,eur,-50.00,0.00,-50.00,refund,re_#,ch_#,pi_#", id);
        send(List.of(
                event("refund.created", 1, """
                    "id":"re_%1$s","object":"refund","status":"succeeded","amount":5000,"charge":"ch_%1$s","payment_intent":"pi_%1$s"
                    """.formatted(id)),
                event("charge.refunded", 1, charge(id, 5000)),
                subscription("deleted", 0, customer)));
    }

    private static String charge(String id, int refunded) {
        return """
            "id":"ch_%1$s","object":"charge","captured":true,"amount":5000,"amount_refunded":%2$d,"payment_intent":"pi_%1$s"
            """.formatted(id, refunded);
    }

    private Event subscription(String change, int secondsAgo, int customer) {
        return event(
                "customer.subscription." + change,
                secondsAgo,
                "\"object\":\"subscription\",\"id\":\"sub_" + customer + '"');
    }

    private Event event(String type, int secondsAgo, String fields) {
        String id = "evt_" + ++events;
        Instant created = gateway.now().minusSeconds(secondsAgo);
        return new Event(id, type, StripeEvents.liveEvent(id, type, created, "\"currency\":\"eur\"," + fields));
    }

    private void list(String row, String id) {
        statement
                .append(row.replace("#", id)
                        .replace("@", LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC) + " 10:00:00"))
                .append('\n');
    }

    private void send(List<Event> burst) throws Exception {
        List<Event> shuffled = new ArrayList<>(burst);
        shuffled.removeIf(event -> shop == ShopKind.SUBSCRIBES_TO_FEW
                && !WANTED.contains(event.type())
                && !instructions.contains(event.type()));
        Collections.shuffle(shuffled, random);
        for (Event event : shuffled) {
            assertThat(gateway.stripe("stripe", event.json())).isEqualTo(200);
            if (shop == ShopKind.TAKES_ALL || WANTED.contains(event.type())) {
                owed.add(event.id());
            }
            if (isDistant) {
                // A distant database gets several writers, so ids, times and commits each have an order of their own.
                gateway.execute(
                        "UPDATE async_task SET created_at = created_at - INTERVAL %d MICROSECOND WHERE event_id = '%s'"
                                .formatted(random.nextInt(900) * 1000, event.id()));
            }
            if (random.nextInt(4) == 0) {
                gateway.runUntilIdle();
            }
        }
        gateway.runUntilIdle();
        for (int seconds : shop == ShopKind.REFUSES_MOST ? List.of(2, 6, 20, 45, 80) : List.of(80)) {
            gateway.pass(Duration.ofSeconds(seconds));
            gateway.runDueJobs();
        }
    }

    /** Returns the totals that were recorded. */
    private JsonNode close(String account, YearMonth month) {
        return post("books/%s/close?from=%s&through=%s".formatted(account, month.atDay(1), month.atEndOfMonth()), "{}")
                .at("/closing/totals");
    }

    private JsonNode post(String path, String body) {
        SteppedGateway.Response response = gateway.post("/api/v1/" + path, body);
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
        return response.json();
    }

    /** Without the two that the test causes: its clock jumps past the heartbeats, and it imports no daily statement. */
    private List<String> notices() {
        return gateway.receiver().requests("/alerts").stream()
                .flatMap(message -> message.json().path("alerts").valueStream())
                .map(alert -> alert.path("kind").asText())
                .filter(kind -> !kind.equals("database-down") && !kind.equals("not-reconciled"))
                .toList();
    }
}
