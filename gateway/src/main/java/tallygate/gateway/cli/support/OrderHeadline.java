package tallygate.gateway.cli.support;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.StringJoiner;
import tallygate.gateway.ledger.Money;

/** Sums up an order or a payment of the API in one line, such as {@code Paid · net EUR 50.00 · delivered}. */
public final class OrderHeadline {
    private OrderHeadline() {}

    public static String of(JsonNode order) {
        String state = Terminal.label("payment-state", order.path("state").asText());
        var headline =
                new StringJoiner(" · ").add(order.path("test").asBoolean() ? message("ledger.test", state) : state);
        order.path("net")
                .forEach(net -> headline.add(message(
                        "ledger.net",
                        new Money(
                                        net.path("netMinor").asLong(),
                                        net.path("currency").asText())
                                .text())));
        JsonNode routes = order.path("deliveries");
        String sagaState = order.path("sagaState").asText("none");
        // Beside a rollback, "delivered" would read as if the customer had got the goods.
        routes.valueStream()
                .filter(route -> !(sagaState.equals("rolled-back")
                        && route.path("delivery").asText().equals("delivered")))
                .forEach(route -> headline.add(
                        (routes.size() == 1 ? "" : route.path("route").asText() + ": ")
                                + delivery(route.path("delivery").asText())));
        if (!sagaState.equals("none")) {
            String label = Terminal.label("saga-state", sagaState);
            headline.add(label.equals(sagaState) ? "saga " + sagaState : label);
        }
        return headline.toString();
    }

    private static String delivery(String code) {
        return Terminal.label("route-delivery", "only-" + code).replaceFirst("^only-", "");
    }
}
