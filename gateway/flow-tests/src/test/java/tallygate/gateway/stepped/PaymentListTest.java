package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.imitation.StripeEvents;

/** "Was it paid?", for a shop with two routes of which one refuses refunds. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaymentListTest {
    private SteppedGateway gateway;

    @BeforeAll
    void sell(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: games, additional-routes: [books] }]
            routes:
              games: { handler: { kind: http, url: "RECEIVER/games" } }
              books: { handler: { kind: http, url: "RECEIVER/books" } }
            """);
        gateway.receiver()
                .respond(
                        "/books",
                        call -> StubReceiver.Reply.of(
                                call.json().at("/effect/kind").asText().equals("refunded") ? 422 : 204));
        long amount = 2490;
        for (String order : List.of("Web-1001", "Web-1002", "APP-7")) {
            gateway.stripe("shop", gateway.payment(order, amount));
            gateway.advance(Duration.ofSeconds(1));
            amount += 1000;
        }
        moneyBack("charge.dispute.funds_withdrawn", "dispute", "Web-1001", 2490, "needs_response");
        moneyBack("refund.created", "refund", "Web-1002", 500, "succeeded");
        gateway.runUntilIdle();
    }

    private void moneyBack(String type, String object, String order, long amount, String status) throws Exception {
        String fields = StripeEvents.moneyBack("x_" + object, object, order, amount, status);
        assertThat(gateway.stripe("shop", StripeEvents.event("evt_" + object, type, gateway.now(), fields)))
                .isEqualTo(200);
    }

    @AfterAll
    void stop() throws Exception {
        gateway.close();
    }

    private static String describe(JsonNode payment) {
        return "%s %s %s %s"
                .formatted(
                        payment.path("orderId").asText(),
                        payment.path("state").asText(),
                        payment.at("/net/0/netMinor"),
                        payment.path("deliveries").findValuesAsText("delivery"));
    }

    @Test
    void listsEachPaymentOnceNewestFirstOverAnyNumberOfPages() {
        List<String> listed = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = gateway.get("/api/v1/payments?limit=2" + after).json();
            page.path("items").forEach(payment -> listed.add(describe(payment)));
            after = page.hasNonNull("next") ? "&after=" + page.path("next").asText() : "";
        } while (!after.isEmpty());

        assertThat(listed)
                .containsExactly(
                        "APP-7 paid 4490 [delivered, delivered]",
                        "Web-1002 partly-refunded 2990 [failed, delivered]",
                        "Web-1001 charged-back 0 [delivered, delivered]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        web-100     | [Web-1002, Web-1001]
        pp-7        | [APP-7]
        1002        | [Web-1002]
        24.90       | [Web-1001]
        24,9        | [Web-1001]
        5           | [Web-1002]
        2490        | []
        pi_APP-7    | [APP-7]
        %25         | []
        """)
    void findsPartOfAnOrderInAnyCaseAnAmountOrAPayment(String text, String orders) {
        assertThat(gateway.get("/api/v1/payments?q=" + text).json().findValuesAsText("orderId"))
                .hasToString(orders);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        state=refunded&range=7d           | [Web-1002]
        state=charged-back                | [Web-1001]
        state=paid                        | [APP-7]
        delivery=failed                   | [Web-1002]
        delivery=none                     | []
        state=paid&delivery=failed        | []
        q=web&state=refunded              | [Web-1002]
        since=2020-01-01&until=2999-01-01 | [APP-7, Web-1002, Web-1001]
        until=2020-01-01                  | []
        since=2999-01-01                  | []
        """)
    void theConsoleFiltersByStateDeliveryAndDate(String query, String orders) {
        String page = gateway.get("/payments?" + query).body();
        assertThat(page).contains("<h1>Payments").containsOnlyOnce("type=\"search\"");
        assertThat(Pattern.compile("data-id=\"(.*?)\"")
                        .matcher(page)
                        .results()
                        .map(row -> row.group(1))
                        .toList())
                .hasToString(orders);
    }

    @Test
    void theConsoleShowsTheAmountBesideTheNet() {
        assertThat(gateway.get("/payments?state=charged-back").body()).containsSubsequence("USD 24.90", "USD 0.00");
    }

    @ParameterizedTest
    @CsvSource({
        "state=ded",
        "delivery=x",
        "range=1y",
        "since=yesterday",
        "until=2026-02-30",
        "since=2026-02-02&until=2026-02-01"
    })
    void anInvalidFilterIsRefused(String query) {
        assertThat(gateway.get("/payments?" + query).status()).isEqualTo(400);
    }

    @Test
    void theCommandListsMatchesOrSaysWhatItCannotFind() throws Exception {
        assertThat(gateway.command("payments", "list", "app-").out())
                .contains("APP-7", "paid · net USD 44.90 · books: delivered · games: delivered")
                .doesNotContain("Web-");
        assertThat(gateway.command("payments", "list", "nobody@example.org").out())
                .contains("erased or has expired", "payments query ORDER")
                .doesNotContain("version 0.4.0");
    }

    @Test
    void anOrderIsSummedUpInOneLine() throws Exception {
        assertThat(describe(gateway.get("/api/v1/order?orderId=Web-1001").json()))
                .isEqualTo("Web-1001 charged-back 0 [delivered, delivered]");
        assertThat(gateway.get("/api/v1/order?orderId=other")
                        .json()
                        .path("state")
                        .asText())
                .isEqualTo("none");
        var shown = gateway.command("payments", "show", "Web-1002");
        assertThat(shown.out())
                .as(shown.err())
                .startsWith("partly-refunded · net USD 29.90 · books: failed · games: delivered");
    }
}
