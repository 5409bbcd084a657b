package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.StatementConfig;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.statement.Period;

/** Reconciles a day or a period, after importing any files. */
@Command(name = "run", mixinStandardHelpOptions = true)
final class ReconcileRunCommand implements Callable<Integer> {

    @Mixin
    private ReconcileMixin common;

    @Mixin
    private AccountPeriod selection;

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Parameters(paramLabel = "FILE", arity = "0..*", descriptionKey = "FILE")
    private List<Path> files = List.of();

    @Override
    public Integer call() throws InterruptedException {
        Optional<Period> requested = files.isEmpty() ? Optional.of(selection.requirePeriod()) : selection.period();
        StatementFiles imports = new StatementFiles(
                common, requested, selection.account(), files, new StatementFiles.Options("", dryRun, false));
        return common.run(this::queriesProvider, api -> run(api, imports));
    }

    private boolean queriesProvider(GatewayConfig config, EndpointConfig endpoint) {
        StatementConfig statement = config.statements().get(selection.account());
        return !dryRun
                && endpoint.account().equals(selection.account())
                && statement != null
                && statement.recover() == StatementConfig.Recover.ASK;
    }

    private int run(ReconcileApi api, StatementFiles imports)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        imports.upload(api);
        Period period = imports.days().orElseGet(selection::requirePeriod);
        ApiAccess.Response response = api.post(
                "/api/v1/statements/" + LocalUrls.encode(selection.account()) + "/" + period.first()
                        + "/run?async=true&through=" + period.last(),
                Map.of("dryRun", dryRun));
        JsonNode job = common.await(api, response);
        if (job.hasNonNull("error")) {
            return common.fail(Exit.UNAVAILABLE, job.path("error").asText());
        }
        List<JsonNode> runs = job.path("runs").valueStream().toList();
        // Replaces the digests by whole certificates: in text for a single day, and in JSON unless a gateway holds the
        // embedded database. Programs rely on that difference.
        if (common.asJson() ? !common.isEmbeddedInGateway() : period.isOneDay()) {
            for (JsonNode run : runs) {
                List<JsonNode> digests = run.path("certificates").valueStream().toList();
                ArrayNode whole =
                        ReconcileShowCommand.certificates(api, run.path("day").asText());
                whole.removeIf(one -> !digests.contains(one.path("digest")));
                ((ObjectNode) run).set("certificates", whole);
            }
        }
        if (!common.asJson() && !period.isOneDay() && !runs.isEmpty()) {
            printSpan(api, runs);
        }
        return print(runs);
    }

    /** Says when the account's days begin and end. A dry run has no certificates to tell. */
    private void printSpan(ReconcileApi api, List<JsonNode> runs) throws ApiAccess.Unreachable, IOException {
        Optional<JsonNode> first = certificate(api, runs.getFirst());
        Optional<JsonNode> last = certificate(api, runs.getLast());
        if (first.isPresent() && last.isPresent()) {
            common.out().println(CertificateText.span(first.get(), last.get()));
        }
    }

    private Optional<JsonNode> certificate(ReconcileApi api, JsonNode run) throws ApiAccess.Unreachable, IOException {
        return ReconcileShowCommand.certificates(api, run.path("day").asText())
                .valueStream()
                .map(one -> one.path("certificate"))
                .filter(one -> one.path("account").asText().equals(selection.account()))
                .findFirst();
    }

    /** @return the exit code */
    private int print(List<JsonNode> runs) {
        PrintWriter out = common.out();
        long complete =
                runs.stream().filter(run -> run.path("complete").asBoolean()).count();
        boolean isOneDay = runs.size() == 1;
        if (common.asJson()) {
            ObjectNode period = PlainJson.MAPPER
                    .createObjectNode()
                    .put("account", selection.account())
                    .put("day", runs.getFirst().path("day").asText())
                    .put("through", runs.getLast().path("day").asText())
                    .put("complete", complete == runs.size());
            period.putArray("days").addAll(runs);
            out.println(isOneDay ? runs.getFirst() : period);
        } else {
            for (JsonNode run : runs) {
                out.println(summary(run));
                if (isOneDay && run.path("certificates").path(0).isObject()) {
                    run.path("certificates")
                            .forEach(one -> out.println(CertificateText.of(
                                    one.path("certificate"), one.path("digest").asText())));
                } else {
                    run.path("reasons").forEach(reason -> out.println("    - " + reason.asText()));
                }
            }
            if (!isOneDay && !dryRun) {
                out.println(ReconcileMixin.messages().get("run.period", complete, runs.size()));
            }
        }
        return dryRun || complete == runs.size() ? Exit.OK : Exit.REFUSED;
    }

    private String summary(JsonNode run) {
        Messages text = ReconcileMixin.messages();
        StringBuilder line = new StringBuilder(
                run.path("account").asText() + " " + run.path("day").asText() + ": ");
        line.append(
                text.get(dryRun ? "run.dry" : run.path("complete").asBoolean() ? "run.complete" : "run.incomplete"));
        run.path("verdicts")
                .properties()
                .forEach(verdict -> line.append(", ")
                        .append(verdict.getValue().asLong())
                        .append(' ')
                        .append(verdict.getKey()));
        if (dryRun) {
            return line.toString();
        }
        line.append("; ")
                .append(text.get(
                        "run.counts",
                        run.path("recovered").asLong(),
                        run.path("discrepanciesOpened").asLong()));
        long notOpened = run.path("notOpened").asLong();
        return notOpened == 0 ? line.toString() : line + ", " + text.get("run.not-opened", notOpened);
    }
}
