package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.admin.LedgerCommand.major;
import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.OrderHeadline;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.privacy.DisplayText;
import tallygate.gateway.reconcile.recovery.OrderAnswer;

/** Finds payments, shows what became of an order, and asks its provider. */
@Command(name = "payments", mixinStandardHelpOptions = true)
public final class PaymentsCommand {
    private static final int LISTED = 50;

    @Command(mixinStandardHelpOptions = true)
    int show(
            @Mixin AdminApiMixin gateway,
            @Parameters(paramLabel = "ORDER", descriptionKey = "ledger-shown-order") String order) {
        return gateway.run(
                api -> api.get(AdminApiMixin.path(
                        "/api/v1/order",
                        Map.of(
                                "orderId",
                                Optional.of(order),
                                "lang",
                                Optional.of(Terminal.language().locale().getLanguage())))),
                PaymentsCommand::summary);
    }

    @Command(mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminApiMixin gateway,
            @Parameters(paramLabel = "TEXT", arity = "0..1", descriptionKey = "ledger-search-text")
                    Optional<String> text,
            @Option(names = "--test", descriptionKey = "ledger-test") boolean isTest,
            @Option(names = "--after", paramLabel = "CURSOR") Optional<String> after) {
        String path = text.isPresent() ? "/api/v1/payments/search" : "/api/v1/payments";
        Table table = new Table()
                .column("at", payment -> payment.path("occurredAt").asText())
                .column("bizId", payment -> payment.path("orderId").asText())
                .column("id", payment -> payment.path("paymentId").asText())
                .column("state", OrderHeadline::of);
        // The text goes into the body, since it may be an e-mail address.
        TestFallback.Fetch fetch = (api, first) -> FullPage.of(
                first,
                after,
                LISTED,
                target -> text.isPresent() ? api.post(target, Map.of("q", text.get())) : api.get(target));
        return new TestFallback(gateway, isTest)
                .print(
                        path,
                        fetch,
                        page -> page.path("items").isEmpty() && text.isPresent()
                                ? message("ledger.nothing-found")
                                : table.page(page));
    }

    @Command(mixinStandardHelpOptions = true)
    int query(
            @Mixin AdminApiMixin gateway,
            @Parameters(paramLabel = "ORDER", descriptionKey = "ledger-shown-order") String order,
            @Option(names = "--account", paramLabel = "ACCOUNT", descriptionKey = "ledger-asked-account")
                    Optional<String> account) {
        Map<String, String> body = new HashMap<>(Map.of("orderId", order));
        account.ifPresent(name -> body.put("account", name));
        String path =
                "/api/v1/orders/query?lang=" + Terminal.language().locale().getLanguage();
        return gateway.run(
                api -> api.postLongRunning(path, body),
                result -> lines(
                                result.path("answers"),
                                answer -> answer.path("text").asText())
                        .strip(),
                result -> !result.findValuesAsText("answer").contains(OrderAnswer.Kind.NO_ANSWER.code()));
    }

    private static String summary(JsonNode order) {
        Table entries = new Table();
        entries.column("at", entry -> entry.path("occurredAt").asText());
        entries.fields("account", "kind", "currency");
        entries.column("amount", entry -> major(entry, "deltaMinor"));
        boolean isUnpaid = order.path("state").asText().equals("none");
        return DisplayText.text(OrderHeadline.of(order))
                + (isUnpaid && order.path("sagas").isEmpty()
                        ? "\n"
                                + message(
                                        "ledger.no-payment",
                                        Terminal.quote(order.path("orderId").asText()))
                        : "")
                + (order.path("entries").isEmpty() ? "" : "\n" + entries.rows(order.path("entries")))
                + lines(order.path("sagas"), PaymentsCommand::saga)
                + lines(order.path("discrepancies"), PaymentsCommand::discrepancy)
                + lines(
                        order.path("queries"),
                        queries -> message("ledger.query", queries.path("text").asText()))
                + (order.path("complete").asBoolean() ? "" : "\n" + message("ledger.incomplete"));
    }

    private static String lines(JsonNode items, Function<JsonNode, String> line) {
        return items.valueStream()
                .map(item -> "\n" + DisplayText.text(line.apply(item)).replace('\n', ' '))
                .collect(Collectors.joining());
    }

    private static String saga(JsonNode saga) {
        String detail = saga.hasNonNull("waitsUntil")
                ? message("ledger.saga-waits", saga.path("waitsUntil").asText())
                : saga.path("error").asText();
        return message(
                "ledger.saga",
                saga.path("sagaId").asText(),
                saga.path("type").asText(),
                Terminal.label("saga", saga.path("status").asText()) + (detail.isEmpty() ? "" : " · " + detail));
    }

    private static String discrepancy(JsonNode open) {
        return message(
                "ledger.discrepancy",
                open.path("id").asText(),
                Terminal.label("discrepancy-kind", open.path("kind").asText()),
                open.path("detail").asText());
    }
}
