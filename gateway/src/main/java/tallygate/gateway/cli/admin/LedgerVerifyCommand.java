package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;

/** Checks every payment through the management API, a part per call. */
@Command(name = "verify", mixinStandardHelpOptions = true)
final class LedgerVerifyCommand implements Callable<Integer> {
    @Mixin
    private AdminApiMixin gateway;

    @Option(names = "--from", paramLabel = "DAY", descriptionKey = "ledger-verify-from")
    private Optional<String> from = Optional.empty();

    @Option(
            names = {"--through", "--to"},
            paramLabel = "DAY",
            descriptionKey = "ledger-verify-through")
    private Optional<String> through = Optional.empty();

    @Option(names = "--zone", paramLabel = "ZONE", descriptionKey = "ledger-zone")
    private Optional<String> zone = Optional.empty();

    @Override
    public Integer call() {
        return gateway.run(
                this::verifyAll,
                this::report,
                result -> result.path("differences").isEmpty());
    }

    private ApiAccess.Response verifyAll(ApiAccess api) throws ApiAccess.Unreachable {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        Map<String, JsonNode> differences = new LinkedHashMap<>();
        Optional<String> after = Optional.empty();
        do {
            ApiAccess.Response part = api.get(AdminApiMixin.path(
                    "/api/v1/ledger/verify", Map.of("from", from, "through", through, "zone", zone, "after", after)));
            if (!part.isSuccess()) {
                return part;
            }
            for (String count : List.of("payments", "entries")) {
                all.put(
                        count,
                        all.path(count).asLong() + part.body().path(count).asLong());
            }
            all.put(
                    "complete",
                    all.path("complete").asBoolean(true)
                            && part.body().path("complete").asBoolean());
            part.body()
                    .path("differences")
                    .forEach(found -> differences.put(found.path("payment").asText(), found));
            after = Optional.ofNullable(part.body().path("next").textValue());
        } while (after.isPresent());
        all.putArray("differences").addAll(differences.values());
        return new ApiAccess.Response(200, all);
    }

    private String report(JsonNode result) {
        List<String> lines = new ArrayList<>();
        for (JsonNode found : result.path("differences")) {
            lines.add(describe(found));
            String payment = found.path("payment").asText();
            String order = found.path("orderId").asText();
            if (found.path("isDamaged").asBoolean(true)) {
                lines.add("  "
                        + gateway.command("ledger", "rebuild", payment, "--order", order, "--reason", "ledger verify"));
            }
        }
        lines.add(message(
                "ledger.verified",
                result.path("payments").asText(),
                result.path("entries").asText(),
                result.path("differences").size()));
        if (!result.path("complete").asBoolean()) {
            lines.add(message("ledger.incomplete"));
        }
        return String.join("\n", lines);
    }

    static String describe(JsonNode difference) {
        return difference
                .path("details")
                .valueStream()
                .map(detail -> "\n  " + detail.asText())
                .collect(Collectors.joining(
                        "", message("ledger.differs", difference.path("payment").asText()), ""));
    }
}
