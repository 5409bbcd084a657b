package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.run.RunReport;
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
        return common.run(
                this::queriesProvider, database -> onDatabase(database, imports), api -> viaApi(api, imports));
    }

    private boolean queriesProvider(GatewayConfig config, EndpointConfig endpoint) {
        StatementConfig statement = config.statements().get(selection.account());
        return !dryRun
                && endpoint.account().equals(selection.account())
                && statement != null
                && statement.recover() == StatementConfig.Recover.ASK;
    }

    private int onDatabase(OfflineDatabase database, StatementFiles imports) throws IOException, InterruptedException {
        Optional<Account> found = common.account(database, selection.account());
        if (found.isEmpty()) {
            return Exit.REFUSED;
        }
        ReconciliationFactory factory = database.reconciliation();
        imports.importInto(factory.importer(), found.get());
        List<RunReport> reports = factory.reconciliation("reconcile")
                .run(found.get(), imports.days().orElseGet(selection::requirePeriod), dryRun, common.progress());
        List<JsonNode> runs = new ArrayList<>();
        for (RunReport report : reports) {
            ObjectNode run = PlainJson.MAPPER.valueToTree(StatementsApi.Run.of(report, ReconcileMixin.language()));
            ArrayNode certificates = run.putArray("certificates");
            for (CompletenessCertificate certificate : report.certificates()) {
                certificates
                        .addObject()
                        .put("digest", certificate.digest())
                        .set("certificate", PlainJson.MAPPER.readTree(certificate.json()));
            }
            runs.add(run);
        }
        return print(runs);
    }

    private int viaApi(ApiAccess api, StatementFiles imports)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        int imported = imports.upload(api);
        if (imported != Exit.OK) {
            return imported;
        }
        Period period = imports.days().orElseGet(selection::requirePeriod);
        ApiAccess.Response response = api.postLongRunning(
                "/api/v1/statements/" + LocalUrls.encode(selection.account()) + "/" + period.first()
                        + "/run?async=true&through=" + period.last(),
                Map.of("dryRun", dryRun));
        Progress progress = common.progress();
        // Even a job that has finished at once is read again, in the user's language.
        for (boolean isFirst = response.isSuccess();
                isFirst || response.body().path("state").asText().equals("running");
                isFirst = false) {
            JsonNode job = response.body();
            progress.update(
                    Progress.Phase.valueOf(job.path("phase").asText().toUpperCase(Locale.ROOT)),
                    job.path("rows").asLong(),
                    job.path("totalRows").asLong());
            Thread.sleep(Duration.ofMillis(500));
            response = api.get(
                    "/api/v1/statement-jobs/" + job.path("id").asText() + "?" + ReconcileMixin.languageParameter());
        }
        return common.handleResponse(response, job -> {
            if (job.hasNonNull("error")) {
                return common.fail(Exit.UNAVAILABLE, job.path("error").asText());
            }
            return print(job.path("runs").valueStream().toList());
        });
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
