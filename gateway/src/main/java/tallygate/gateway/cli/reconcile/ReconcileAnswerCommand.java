package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.ledger.Money;

/**
 * Answers a {@code success-doubted} discrepancy, which opens when a receiver responds 2xx with an unusual body. Without
 * an answer, the command shows that response and what got it. With one, it says whether that was a success.
 */
@Command(name = "answer", mixinStandardHelpOptions = true)
final class ReconcileAnswerCommand implements Callable<Integer> {
    @Mixin
    private AdminApiMixin gateway;

    @Parameters(index = "0", paramLabel = "DISCREPANCY", descriptionKey = "DISCREPANCY")
    private long discrepancy;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ANSWER", descriptionKey = "ANSWER")
    private Optional<String> answer = Optional.empty();

    @Option(names = "--resend")
    private boolean resends;

    @Option(names = "--reason", paramLabel = "TEXT")
    private Optional<String> reason = Optional.empty();

    @Override
    public Integer call() {
        String path = "/api/v1/discrepancies/" + discrepancy;
        if (answer.isEmpty() && reason.isEmpty() && !resends) {
            return gateway.run(api -> api.get(path + "/responses"), ReconcileAnswerCommand::text);
        }
        if (answer.isEmpty() || reason.isEmpty()) {
            throw gateway.usageError(ReconcileMixin.messages().get("cli.answer-usage"));
        }
        return gateway.request(api -> {
            int version = AdminApiMixin.body(api.get(path)).path("version").asInt();
            return api.post(
                    path + "/answer",
                    Map.of("version", version, "answer", answer.get(), "resend", resends, "reason", reason.get()));
        });
    }

    private static String text(JsonNode doubt) {
        String successes = doubt.path("successes")
                .valueStream()
                .map(form -> form.path("form").asText())
                .collect(Collectors.joining(" · "));
        return ReconcileMixin.messages()
                        .get(
                                "cli.doubt",
                                doubt.at("/form/form").asText(),
                                doubt.at("/form/verdict").asText(),
                                successes,
                                doubt.path("sample").asText())
                + "\n"
                + new Table()
                        .column(
                                "id",
                                one -> one.path(one.hasNonNull("sagaId") ? "sagaId" : "taskId")
                                        .asText())
                        .fields("bizId")
                        .column("amount", ReconcileAnswerCommand::amount)
                        .rows(doubt.path("affected").valueStream().toList())
                + (doubt.path("hasMore").asBoolean() ? "\n…" : "");
    }

    private static String amount(JsonNode one) {
        return one.hasNonNull("deltaMinor")
                ? new Money(
                                one.path("deltaMinor").asLong(),
                                one.path("currency").asText())
                        .text()
                : "";
    }
}
