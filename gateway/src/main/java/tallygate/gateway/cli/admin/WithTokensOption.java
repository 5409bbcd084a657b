package tallygate.gateway.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.Terminal;

/** The options of a reset and of a revocation, and the call that both make. */
final class WithTokensOption {
    @Option(names = "--with-tokens")
    private boolean withTokens;

    @Option(names = "--keep-tokens")
    private boolean keepTokens;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Prints what was done, and then what had been granted with the password or token. */
    int post(AdminApiMixin gateway, String path, Function<JsonNode, String> done) {
        if (withTokens && keepTokens) {
            throw new ParameterException(command.commandLine(), Terminal.message("user.tokens-both"));
        }
        return gateway.run(
                api -> api.post(path + (withTokens || keepTokens ? "?withTokens=" + withTokens : ""), Map.of()),
                body -> done.apply(body) + UserCommand.affected(body));
    }
}
