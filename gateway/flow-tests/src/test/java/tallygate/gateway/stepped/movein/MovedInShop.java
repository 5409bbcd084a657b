package tallygate.gateway.stepped.movein;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.movein.Provider.Order;
import tallygate.gateway.stepped.movein.Provider.Webhook;

/** An unchanged shop behind the configuration that {@code init} writes, on the last day of a month. */
abstract class MovedInShop {
    static final long PRICE = 10_000;

    final YearMonth month = YearMonth.now(ZoneOffset.UTC).plusMonths(2);
    final LocalDate day = month.atEndOfMonth();
    Provider provider;
    OrderShop shop;
    SteppedGateway gateway;
    int orders;

    @TempDir
    private Path folder;

    void moveIn(Provider chosen, UnaryOperator<String> edit) throws Exception {
        provider = chosen;
        shop = new OrderShop(provider, ShopKind.TAKES_ALL);
        gateway = shop.moveIn(folder, day.atTime(9, 0).atZone(provider.zone()).toInstant(), edit);
        gateway.assumeSwitched();
    }

    @AfterEach
    void stop() throws Exception {
        try (var _ = shop;
                var running = gateway) {
            assertThat(running.command("ledger", "verify").exit()).isZero();
        }
    }

    Order order() {
        return new Order(++orders, PRICE, gateway.now());
    }

    Order sell() {
        Order order = order();
        send(provider.pay(order, gateway.now()));
        return order;
    }

    void send(List<Webhook> webhooks) {
        webhooks.forEach(webhook -> shop.send(gateway, webhook));
        gateway.runUntilIdle();
    }

    JsonNode post(String path, String body) {
        SteppedGateway.Response response = gateway.post("/api/v1/" + path, body);
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
        return response.json();
    }

    void settle() {
        gateway.skip(Duration.ofMinutes(2)).advance(Duration.ofSeconds(30));
    }

    boolean reconcile(LocalDate date) {
        return post("statements/%s/%s/run".formatted(provider.name(), date), "{}")
                .path("complete")
                .asBoolean();
    }

    /** On the next morning. What the run recovers is booked and reported afterwards. */
    void importBill(LocalDate date) {
        gateway.skip(Duration.between(
                gateway.now(),
                date.plusDays(1).atTime(9, 30).atZone(provider.zone()).toInstant()));
        var imported = gateway.upload(
                "/api/v1/statements/%s/%s?name=bill.csv".formatted(provider.name(), date), provider.statement(date));
        assertThat(imported.status()).as(imported.body()).isBetween(200, 201);
        reconcile(date);
        settle();
    }

    long liveNet() throws Exception {
        return gateway.number("SELECT COALESCE(SUM(delta_minor), 0) FROM ledger_entry WHERE NOT is_test");
    }

    List<JsonNode> open() {
        return gateway.get("/api/v1/discrepancies?status=open")
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    List<String> reports() {
        return open().stream()
                .map(report -> report.path("kind").asText() + ": "
                        + report.path("detail").asText())
                .toList();
    }

    List<JsonNode> alerts(String kinds) {
        return gateway.get("/api/v1/alerts")
                .json()
                .path("items")
                .valueStream()
                .filter(alert -> alert.path("kind").asText().matches(kinds))
                .toList();
    }

    void resolve(JsonNode report) {
        post(
                "discrepancies/" + report.path("id").asText() + "/resolve",
                "{\"version\":" + report.path("version") + ",\"reason\":\"seen\"}");
        settle();
    }

    void sellDuringAnOutage(int sales, Reply afterwards) {
        shop.respondWith(_ -> Reply.of(502));
        for (int i = 0; i < sales; i++) {
            sell();
        }
        gateway.skip(Duration.ofMinutes(6));
        shop.respondWith(_ -> afterwards);
        gateway.advance(Duration.ofMinutes(10));
        settle();
    }

    String taskOf(String order) throws Exception {
        return gateway.column("SELECT id FROM async_task WHERE biz_id = '" + order + "'")
                .getFirst();
    }
}
