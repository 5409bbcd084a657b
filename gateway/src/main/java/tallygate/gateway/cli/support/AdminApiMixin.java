package tallygate.gateway.cli.support;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.privacy.DisplayText;

/** Options and output handling for commands that call the management API. */
public final class AdminApiMixin {
    /** The options that scripts may leave empty, because they select nothing. */
    private static final Set<String> MAY_BE_EMPTY =
            Set.of("--after", "--reason", "--zone", "--body", "--select", "rebuild --order");

    @Mixin
    private ApiAccess api;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** One API call. */
    @FunctionalInterface
    public interface ApiCall {
        ApiAccess.Response call(ApiAccess api) throws ApiAccess.Unreachable;
    }

    /** Makes the call and prints the response. Any 2xx status is a success. */
    public int run(ApiCall apiCall, Function<JsonNode, String> text) {
        return run(apiCall, text, _ -> true);
    }

    /**
     * Makes the call and prints the response.
     *
     * @param text formats the response for the terminal
     * @param isSuccess decides between exit codes 0 and 1
     */
    public int run(ApiCall apiCall, Function<JsonNode, String> text, Function<JsonNode, Boolean> isSuccess) {
        return call(apiCall, body -> {
            spec.commandLine().getOut().println(api.isJson() ? json(body) : DisplayText.text(text.apply(body)));
            return isSuccess.apply(body) ? Exit.OK : Exit.REFUSED;
        });
    }

    /** Streams a file to standard output. If its name contains the mark, the warning goes to standard error. */
    public int download(String path, String mark, String warning) {
        PrintWriter out = spec.commandLine().getOut();
        return call(_ -> api.download(path, out), body -> {
            if (body.path("disposition").asText().contains(mark)) {
                warn(warning);
            }
            return out.checkError() ? Exit.UNAVAILABLE : Exit.OK;
        });
    }

    /** An empty filter usually comes from a shell variable that is not set, and would select everything. */
    private void refuseEmptyFilters() {
        for (CommandLine.Model.ArgSpec argument :
                spec.commandLine().getParseResult().matchedArgs()) {
            String name = argument instanceof CommandLine.Model.OptionSpec option
                    ? option.longestName()
                    : argument.paramLabel();
            boolean isFilter = !argument.required()
                    && argument.auxiliaryTypes()[0] == String.class
                    && !MAY_BE_EMPTY.contains(name)
                    && !MAY_BE_EMPTY.contains(spec.name() + " " + name);
            if (isFilter && argument.stringValues().stream().allMatch(String::isBlank)) {
                throw usageError(message("usage.empty", name));
            }
        }
    }

    public void warn(String warning) {
        spec.commandLine().getErr().println("tallygate: " + warning);
    }

    private int call(ApiCall apiCall, Function<JsonNode, Integer> print) {
        refuseEmptyFilters();
        try {
            return print.apply(body(apiCall.call(api)));
        } catch (ApiAccess.Unreachable e) {
            return Terminal.fail(spec.commandLine().getErr(), e.exit, e.getMessage());
        }
    }

    /** The body of a successful response. Any other ends the command. */
    public static JsonNode body(ApiAccess.Response response) throws ApiAccess.Unreachable {
        if (!response.isSuccess()) {
            throw new ApiAccess.Unreachable(DisplayText.text(response.text()), response.exit());
        }
        return response.body();
    }

    public ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Serialises JSON with control and bidirectional characters escaped. */
    public static String json(JsonNode body) {
        StringBuilder safe = new StringBuilder();
        body.toString().chars().forEach(c -> {
            if (DisplayText.needsEscaping((char) c)) {
                safe.append(String.format("\\u%04x", c));
            } else {
                safe.append((char) c);
            }
        });
        return safe.toString();
    }

    /** A command for the same gateway, ready to paste. */
    public String command(Object... arguments) {
        return api.command(arguments);
    }

    /** Appends the query parameters that are present. */
    public static String path(String path, Map<String, Optional<?>> parameters) {
        StringBuilder all = new StringBuilder(path);
        parameters.forEach((name, value) -> value.ifPresent(given -> all.append(all.indexOf("?") < 0 ? '?' : '&')
                .append(name)
                .append('=')
                .append(LocalUrls.encode(given.toString()))));
        return all.toString();
    }

    /** A line that names the pending approval, if the response has one. */
    public static String approvalNote(JsonNode response) {
        return awaitsApproval(response)
                ? "\n" + message("approval.pending", response.get("approval").asText())
                : "";
    }

    /** Requests an action that needs approval unless approvals are switched off, and prints what it does. */
    public int request(ApiCall apiCall) {
        return run(apiCall, response -> {
            String state = awaitsApproval(response) ? approvalNote(response).strip() : message("approval.not-needed");
            try {
                JsonNode approval = body(
                        api.get("/api/v1/approvals/" + response.path("approval").asLong()));
                return state + "\n" + approval.path("effect").asText();
            } catch (ApiAccess.Unreachable e) {
                // The request has committed, and an error would invite a second one.
                return state + "\n" + message("approval.unreadable", String.valueOf(e.getMessage()));
            }
        });
    }

    private static boolean awaitsApproval(JsonNode response) {
        return response.hasNonNull("approval") && !response.path("executed").asBoolean();
    }
}
