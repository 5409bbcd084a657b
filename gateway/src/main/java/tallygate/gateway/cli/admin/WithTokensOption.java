package tallygate.gateway.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.AdminApiMixin;

/** The option of a reset and of a revocation, and the call that both make. */
final class WithTokensOption {
    @Option(names = "--with-tokens")
    private boolean withTokens;

    /** Prints what was done, and then what had been granted with the password or token. */
    int post(AdminApiMixin gateway, String path, Function<JsonNode, String> done) {
        return gateway.run(
                api -> api.post(path + (withTokens ? "?withTokens=true" : ""), Map.of()),
                body -> done.apply(body) + UserCommand.affected(body));
    }
}
