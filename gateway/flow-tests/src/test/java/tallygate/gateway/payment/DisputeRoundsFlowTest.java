package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.lifecycle.Lifecycle;
import tallygate.gateway.stepped.SteppedGateway;

/** A dispute can be decided any number of times, at every provider that books its reversal. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DisputeRoundsFlowTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonNode PROVIDERS =
            JSON.valueToTree(new Load(LoadSettings.builder().build())
                    .loadFromInputStream(DisputeRoundsFlowTest.class.getResourceAsStream("dispute-rounds.yaml")));
    private static final Instant START = Instant.parse("2026-12-01T12:00:00Z");
    private static final List<String> TWO_ROUNDS = List.of("taken", "returned", "taken-again", "returned-again");

    private PaymentCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        cluster = new PaymentCluster(folder, """
            endpoints: [{ name: shop, provider: stripe, route: orders, secrets: [SECRET], opened: 2026-11-01 }]
            statements: { shop: { format: stripe } }
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """, START.plus(Duration.ofDays(14)));
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
    }

    static Stream<String> providers() {
        return PROVIDERS.propertyStream().map(Map.Entry::getKey);
    }

    /** @param step from 1, and 0 for the payment */
    private static PaymentEvent event(String provider, int step, String meaning) throws Exception {
        JsonNode forms = PROVIDERS.get(provider);
        String plain = meaning.replace("-again", "");
        ObjectNode request = JSON.createObjectNode();
        request.set("body", forms.has(plain) ? forms.get(plain) : forms.get("body"));
        request.set("headers", forms.has(plain + "-headers") ? forms.get(plain + "-headers") : forms.get("headers"));
        Instant time = START.plus(Duration.ofDays(step));
        JsonNode filled = JSON.readTree(request.toString()
                .replace(
                        "WORD",
                        forms.at("/words/" + meaning)
                                .asText(forms.at("/words/" + plain).asText()))
                .replace("STEP", Integer.toString(step))
                .replace("ROUND", step > 2 ? "2" : "1")
                .replace("TIME", time.toString())
                .replace("SECONDS", Long.toString(time.getEpochSecond())));
        return Lifecycle.completed(
                Lifecycle.read(provider, forms.path("endpoint"), filled).getFirst(), forms.path("api"));
    }

    private static List<PaymentEvent> history(String provider, List<String> steps) throws Exception {
        List<PaymentEvent> events = new ArrayList<>();
        for (String step : steps) {
            events.add(event(provider, events.size() + 1, step));
        }
        return events;
    }

    private static <T> Stream<List<T>> orders(List<T> items) {
        return items.isEmpty()
                ? Stream.of(List.of())
                : IntStream.range(0, items.size()).boxed().flatMap(first -> {
                    List<T> rest = new ArrayList<>(items);
                    T head = rest.remove((int) first);
                    return orders(rest)
                            .map(tail -> Stream.concat(Stream.of(head), tail.stream())
                                    .toList());
                });
    }

    private void play(String provider, String prefix, Map<String, List<PaymentEvent>> byAccount) throws Exception {
        PaymentEvent paid = event(provider, 0, "paid");
        byAccount.keySet().forEach(account -> cluster.send("shop", account, paid));
        for (int step = 0; step < TWO_ROUNDS.size(); step++) {
            cluster.runUntilDelivered(prefix);
            for (var run : byAccount.entrySet()) {
                run.getValue().stream().skip(step).limit(1).forEach(event -> cluster.send("shop", run.getKey(), event));
            }
        }
        cluster.runUntilDelivered(prefix);
    }

    private long net(String account) {
        return cluster.ledger("orders", account).getOrDefault("A-7", 0L);
    }

    @ParameterizedTest
    @MethodSource("providers")
    void theLatestDecisionCountsInEveryOrderOfArrival(String provider) throws Exception {
        List<PaymentEvent> events = history(provider, TWO_ROUNDS);
        Map<String, List<PaymentEvent>> runs = new LinkedHashMap<>();
        Stream.concat(orders(events), orders(events.subList(0, 3)))
                .forEach(order -> runs.put(provider + "." + runs.size(), order));

        play(provider, provider + ".", runs);

        runs.forEach((account, order) -> assertThat(net(account))
                .as("after %s", order.stream().map(events::indexOf).toList())
                .isEqualTo(order.size() == 4 ? 9000 : 0));
        // Two reversals that both wait for a chargeback cannot be told apart, and these IPN messages have no time.
        runs.values().removeIf(order -> events.indexOf(order.get(0)) % 2 == 1 && events.indexOf(order.get(1)) % 2 == 1);
        for (String account : provider.equals("paypal-ipn") ? List.<String>of() : runs.keySet()) {
            assertThat(cluster.gateway()
                            .column("SELECT SUM(delta_minor) FROM ledger_entry WHERE account = '" + account
                                    + "' AND kind LIKE 'charge%' GROUP BY DATE(occurred_at) ORDER BY"
                                    + " DATE(occurred_at)"))
                    .as(
                            "each day's money after %s",
                            runs.get(account).stream().map(events::indexOf).toList())
                    .isEqualTo(List.of("-9000", "9000", "-9000", "9000")
                            .subList(0, runs.get(account).size()));
        }
        assertThat(cluster.received("orders", provider + ".0"))
                .as("in order, each event brings its own movement")
                .extracting(call -> call.body().at("/effect/deltaMinor").asLong())
                .containsExactly(9000L, -9000L, 9000L, -9000L, 9000L);
    }

    @ParameterizedTest
    @MethodSource("providers")
    void anUnknownOutcomeIsReported(String provider) throws Exception {
        String account = "unknown." + provider;
        play(provider, account, Map.of(account, history(provider, List.of("taken", "unknown"))));

        assertThat(net(account)).isZero();
        assertThat(cluster.number("SELECT COUNT(*) FROM ledger_gap WHERE account = '" + account + "'"))
                .isOne();
    }

    @Test
    void aStatementAgreesWithEachRound() throws Exception {
        SteppedGateway gateway = cluster.gateway();
        var csv = new StringBuilder(
                "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id\n");
        for (int step = 1; step <= 4; step++) {
            csv.append("txn_%d,2026-12-0%d 12:00:00,eur,%3$s,0,%3$s,%4$s,du_1,pi_1\n"
                    .formatted(
                            step,
                            step + 1,
                            step % 2 == 1 ? "-90.00" : "90.00",
                            step % 2 == 1 ? "dispute" : "dispute_reversal"));
        }
        play("stripe", "shop", Map.of("shop", history("stripe", TWO_ROUNDS)));
        Path file = Files.writeString(gateway.configFile().resolveSibling("balance.csv"), csv);

        var result = gateway.command("reconcile", "run", "--account", "shop", file.toString());

        assertThat(gateway.column("SELECT CONCAT(kind, ' ', detail) FROM discrepancy WHERE source = 'shop'"))
                .isEmpty();
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(gateway.number("SELECT COUNT(DISTINCT task_id) FROM statement_row"))
                .isEqualTo(4);
    }

    /** Cashfree and Razorpay take the money only when the merchant loses. */
    @Test
    void aWinDoesNotUndoALaterLoss() throws Exception {
        for (String provider : List.of("cashfree", "razorpay")) {
            List<PaymentEvent> events = history(provider, List.of("returned", "taken"));
            String prefix = "lost." + provider;
            play(provider, prefix, Map.of(prefix + 1, events, prefix + 2, events.reversed()));

            assertThat(List.of(net(prefix + 1), net(prefix + 2))).containsOnly(0L);
        }
    }
}
