package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.FileErrors;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.json.PlainJson;

/** Lists and verifies the audit log of a running gateway. */
@Command(name = "audit", mixinStandardHelpOptions = true)
public final class AuditCommand {

    @Command(mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit,
            @Option(names = "--after", paramLabel = "CURSOR") Optional<String> after) {
        Map<String, Optional<?>> parameters = Map.of("limit", Optional.of(limit), "after", after);
        return gateway.run(
                api -> api.get(AdminApiMixin.path("/api/v1/audit", parameters)),
                new Table()
                        .fields("id", "at", "actor", "action")
                        .column(
                                "object",
                                row -> row.path("objectType").asText() + ":"
                                        + row.path("objectId").asText())
                        .fields("reason")::page);
    }

    @Command(mixinStandardHelpOptions = true)
    int verify(@Mixin AdminApiMixin gateway, @Option(names = "--heads", paramLabel = "FILE") Optional<Path> heads) {
        return gateway.run(
                api -> compareAndVerify(api, heads),
                AuditCommand::verdict,
                body -> body.path("isIntact").asBoolean());
    }

    private static ApiAccess.Response compareAndVerify(ApiAccess api, Optional<Path> heads)
            throws ApiAccess.Unreachable {
        if (heads.isPresent()) {
            ApiAccess.Response compared = api.post("/api/v1/audit/compare", Map.of("heads", read(heads.get())));
            if (!compared.isSuccess() || !compared.body().path("isIntact").asBoolean()) {
                return compared;
            }
        }
        return api.get("/api/v1/audit/verify");
    }

    private static List<Map<String, Object>> read(Path file) throws ApiAccess.Unreachable {
        List<Map<String, Object>> heads = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(file)) {
                JsonNode head = PlainJson.MAPPER.readTree(line);
                heads.add(Map.of(
                        "chainSeq",
                        head.path("chainSeq").asLong(),
                        "rowHash",
                        head.path("rowHash").asText()));
            }
        } catch (IOException e) {
            throw new ApiAccess.Unreachable(FileErrors.cannotRead(file, e));
        }
        return heads;
    }

    private static String verdict(JsonNode body) {
        StringBuilder out = new StringBuilder(message(
                "audit.counts",
                body.path("sealed").asLong(),
                body.path("unsealed").asLong()));
        if (body.has("firstBreak")) {
            out.append("\nBROKEN ").append(body.get("firstBreak").asText());
        }
        body.path("unexplained").forEach(state -> out.append("\nUNEXPLAINED ").append(state.asText()));
        return out.append("\n" + message(body.path("isIntact").asBoolean() ? "audit.intact" : "audit.broken"))
                .toString();
    }
}
