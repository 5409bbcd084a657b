package tallygate.gateway.stepped.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.provider.read.JsonReader;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.stepped.OnCall;
import tallygate.gateway.stepped.SteppedGateway;

/**
 * A shop behind a stepped gateway, with accounts that can be asked by order number. The route {@code orders} delivers
 * envelopes, {@code plugin} the original webhooks, and {@code checkout} pays carts that wait five minutes.
 */
final class ReportingShop implements AutoCloseable {
    static final long PRICE = 5000;
    static final Duration CART_TIME = ofMinutes(5);

    private static final String CONFIG = OnCall.CONFIG + """
        routes:
          orders: { events: ["effect:*"], handler: { kind: http, url: RECEIVER/orders } }
          plugin: { handler: { kind: http, url: RECEIVER/plugin, format: original } }
          checkout: { handler: { kind: saga, saga: checkout } }
        sagas:
          report-at: ["20:00"]
          participants: { shop: { url: "RECEIVER/shop" } }
          definitions:
            checkout:
              steps:
                - { name: stock, participant: shop, action: /freeze, compensation: /unfreeze, timeout: 20s, timeout-floor: 20s }
                - { name: pay, await-payment: { within: 5m, amount: /payload/amountMinor, currency: /payload/currency } }
                - { name: ship, participant: shop, action: /ship, pivot: true, timeout: 20s, timeout-floor: 20s }
        """;

    final SteppedGateway gateway;
    final OnCall onCall;
    private final List<OrderProvider> providers;

    /**
     * @param settings of each endpoint, with its route
     * @param more further sections of the configuration
     */
    ReportingShop(Path folder, List<OrderProvider> providers, String settings, String more) throws Exception {
        this.providers = providers;
        // Morning in China, so that a test's payments are on one bill.
        Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(25));
        gateway = new SteppedGateway(folder, config(settings, more), start);
        onCall = new OnCall(gateway);
        providers.forEach(provider -> provider.serve(gateway));
        gateway.advance(ofSeconds(2)).assumeSwitched();
    }

    String config(String settings, String more) {
        return "endpoints: "
                + providers.stream()
                        .map(provider -> provider.endpoint(settings))
                        .toList() + "\n" + CONFIG + more + "\n";
    }

    /** Reports the order with its total, and returns what the response says about asking. */
    String report(String order, String status) {
        return report(order, status, "");
    }

    String report(String order, String status, String account) {
        var response = gateway.post("/api/v1/orders", """
            {"orderId":"%s","status":"%s","amountMinor":%s,"currency":"%s"%s}
            """.formatted(
                        order,
                        status,
                        PRICE,
                        providers.getFirst().currency(),
                        account.isEmpty() ? "" : ",\"account\":\"" + account + "\""));
        assertThat(response.status()).as(response.body()).isEqualTo(204);
        return response.headers().firstValue("Tallygate-Asking").orElseThrow();
    }

    /** Not through the API, whose rate limit does not refill while the clock stands still. */
    void checkOut(String order, String currency) {
        checkOut(order, order, currency);
    }

    void checkOut(String key, String order, String currency) {
        var stores = gateway.stores();
        new SagaStarter(stores.sagas(), stores.definitions(), stores.arrivals())
                .begin(
                        "checkout",
                        key,
                        order,
                        JsonReader.readOrNothing("{\"amountMinor\":%s,\"currency\":\"%s\"}".formatted(PRICE, currency)),
                        () -> false);
    }

    /** Lets the time pass in steps of this length. */
    void waits(Duration time, Duration step) {
        for (Duration left = time; left.isPositive(); left = left.minus(step)) {
            gateway.pass(step);
            gateway.runDueJobs();
        }
    }

    void waits(Duration time) {
        waits(time, ofSeconds(10));
        gateway.runUntilIdle();
    }

    Map<String, Long> booked() {
        return gateway.receiver().orders("/orders");
    }

    /** The orders for which the participant has had this call. */
    Set<String> called(String action) {
        return gateway.receiver().requests("/shop/" + action).stream()
                .map(call -> call.json().path("bizId").asText())
                .collect(Collectors.toSet());
    }

    List<String> discrepancies() throws SQLException {
        return gateway.column(
                "SELECT CONCAT(kind, ' ', biz_id) FROM discrepancy WHERE resolved_at IS NULL ORDER BY id");
    }

    String answer(String order) throws SQLException {
        return String.join(",", gateway.column("SELECT answer FROM order_question WHERE order_no = '" + order + "'"));
    }

    void assertQuiet() throws SQLException {
        assertThat(discrepancies()).isEmpty();
        assertThat(onCall.raised()).isEmpty();
    }

    /** Moves to the next morning, imports the provider's bill, and reconciles it until its deliveries are done. */
    String reconcile(OrderProvider provider) {
        return reconcile(provider, provider.bill());
    }

    String reconcile(OrderProvider provider, String bill) {
        LocalDate day = LocalDate.ofInstant(gateway.now(), ZoneOffset.ofHours(8));
        gateway.skip(Duration.ofDays(1));
        String statements = "/api/v1/statements/" + provider.name();
        var imported = gateway.upload(statements + "?name=bill.csv&day=" + day, bill.getBytes(UTF_8));
        assertThat(imported.status()).as(imported.body()).isBetween(200, 204);
        gateway.post(statements + "/" + day + "/run", "{}");
        gateway.advance(ofSeconds(30));
        return gateway.post(statements + "/" + day + "/run", "{}").body();
    }

    @Override
    public void close() throws IOException, SQLException {
        try (var closing = gateway) {
            var verified = closing.command("ledger", "verify");
            assertThat(verified.exit()).as(verified.out()).isZero();
        }
    }
}
