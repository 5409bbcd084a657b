package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.source.Problems;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.web.Problem;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.embedded.EmbeddedException;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.runtime.StoreException;

/**
 * The options, database access and error reporting of the commands that also work without a running gateway. A
 * {@code reconcile} command is written against the management API. It calls the running gateway if that holds the
 * embedded database or has the same settings, and otherwise serves the same API in its own process.
 */
public final class ReconcileMixin {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Pattern DECISIVE_SETTING =
            Pattern.compile("^(database\\.url |mode |endpoints|routes|statements)");

    @Option(names = "--config", paramLabel = "FILE")
    private Path config = ConfigFiles.standard();

    @Option(names = "--json")
    private boolean asJson;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private boolean isEmbeddedInGateway;

    /** Works with an open database. */
    @FunctionalInterface
    public interface Work {
        int with(OfflineDatabase database) throws IOException, InterruptedException;
    }

    public boolean asJson() {
        return asJson;
    }

    boolean isEmbeddedInGateway() {
        return isEmbeddedInGateway;
    }

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    @FunctionalInterface
    interface ApiWork {
        int call(ReconcileApi api) throws ApiAccess.Unreachable, IOException, InterruptedException;
    }

    /** Ends a command with an error response. */
    private static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final transient ApiAccess.Response response;

        RefusedException(ApiAccess.Response response) {
            this.response = response;
        }
    }

    /** The body of a successful response. Any other ends the command. */
    static JsonNode body(ApiAccess.Response response) {
        if (!response.isSuccess()) {
            throw new RefusedException(response);
        }
        return response.body();
    }

    /**
     * Calls the running gateway if it can do the work, and otherwise opens the database.
     *
     * @param callsApi selects the endpoints whose provider the work may call
     */
    int run(BiPredicate<GatewayConfig, EndpointConfig> callsApi, ApiWork work) throws InterruptedException {
        return run(callsApi, true, work);
    }

    /** @param prefersGateway if false, a gateway is called only if it holds the embedded database */
    int run(BiPredicate<GatewayConfig, EndpointConfig> callsApi, boolean prefersGateway, ApiWork work)
            throws InterruptedException {
        if (load(new Problems()) instanceof Loading.Loaded loaded) {
            ApiAccess gateway = ApiAccess.of(config);
            isEmbeddedInGateway = isHeldByAGateway(loaded.config());
            if (isEmbeddedInGateway || (prefersGateway && hasSameSettings(gateway, loaded))) {
                return call(work, new ReconcileApi.Remote(gateway));
            }
        }
        return runOffline(callsApi, database -> call(work, ReconcileApi.Local.of(database)));
    }

    /**
     * Whether the gateway runs with this file's database, endpoints, routes and statements. The file may have been
     * edited since the gateway read it, or a variable may name another database.
     */
    private static boolean hasSameSettings(ApiAccess gateway, Loading.Loaded loaded) {
        List<String> own = loaded.effective().settings().stream()
                .map(setting -> setting.path() + " = " + setting.shown())
                .filter(DECISIVE_SETTING.asPredicate())
                .toList();
        try {
            return gateway.get("/api/v1/settings")
                    .body()
                    .path("lines")
                    .valueStream()
                    .map(JsonNode::asText)
                    .filter(DECISIVE_SETTING.asPredicate())
                    .map(line -> line.substring(0, line.lastIndexOf("  (")))
                    .toList()
                    .equals(own);
        } catch (ApiAccess.Unreachable _) {
            return false;
        }
    }

    private int call(ApiWork work, ReconcileApi api) throws InterruptedException {
        try {
            return work.call(api);
        } catch (RefusedException e) {
            // Scripts rely on these exit codes. A 404 always exits with REFUSED. Unless a gateway holds the embedded
            // database, so does every data error other than a refused statement file.
            boolean isRefused = e.response.status() == 404
                    || (!isEmbeddedInGateway
                            && e.response.exit() == Exit.DATA
                            && !e.response.body().path("type").asText().endsWith("statement-refused"));
            return fail(isRefused ? Exit.REFUSED : e.response.exit(), e.response.text());
        } catch (BadStatementException e) {
            return fail(Exit.DATA, e.reason().in(language()));
        } catch (IOException e) {
            return Terminal.failToRead(err(), e);
        } catch (ApiAccess.Unreachable e) {
            return fail(
                    Exit.UNAVAILABLE,
                    isEmbeddedInGateway
                            ? "a gateway has the embedded database of " + config
                                    + " open, and its management API is unreachable: " + e.getMessage()
                                    + ". Try again when it is up, or stop it first."
                            : String.valueOf(e.getMessage()));
        } finally {
            out().flush();
            err().flush();
        }
    }

    /** @param unavailable gets the secrets that cannot be read */
    Loading load(Problems unavailable) {
        return ConfigFiles.loadWithoutSecrets(config, unavailable);
    }

    private static boolean isHeldByAGateway(GatewayConfig config) {
        if (DatabaseSource.external(config).isPresent()) {
            return false;
        }
        try {
            DataDirLock.take(config.dataDir()).close();
            return false;
        } catch (EmbeddedException e) {
            return true;
        }
    }

    PrintWriter err() {
        return spec.commandLine().getErr();
    }

    int fail(int exit, String message) {
        return Terminal.fail(err(), exit, message);
    }

    public int run(Work work) throws InterruptedException {
        return runOffline((_, _) -> false, work);
    }

    private int runOffline(BiPredicate<GatewayConfig, EndpointConfig> callsApi, Work work) throws InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        try {
            return switch (OfflineDatabase.open(config, callsApi, err)) {
                case OfflineDatabase.Opened.Broken broken -> {
                    broken.problems().forEach(err::println);
                    yield Exit.CONFIG;
                }
                case OfflineDatabase.Opened.Open open -> {
                    try (OfflineDatabase database = open.database()) {
                        yield work.with(database);
                    }
                }
            };

        } catch (IOException e) {
            return Terminal.failToRead(err, e);
        } catch (StoreException | EmbeddedException e) {
            return Terminal.fail(err, Exit.UNAVAILABLE, e.getMessage());
        } finally {
            out().flush();
            err.flush();
        }
    }

    static Messages messages() {
        return Messages.of("reconcile", language());
    }

    static Language language() {
        return Language.fromEnvironment(System.getenv());
    }

    /** Asks the API for sentences in the user's language. */
    static String languageParameter() {
        return language() == Language.CHINESE ? "lang=zh" : "lang=en";
    }

    /** The result of an upload. One that goes on as a job ends as if it had been answered at once. */
    JsonNode awaitImport(ReconcileApi api, ApiAccess.Response response)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        if (response.status() != 202) {
            return body(response);
        }
        printProgress(response.body());
        JsonNode job = await(api, response);
        if (job.hasNonNull("error")) {
            Problem problem = StatementsApi.failure(
                    job.path("refused").asBoolean(), job.path("error").asText(), language());
            throw new RefusedException(new ApiAccess.Response(problem.status(), PlainJson.MAPPER.valueToTree(problem)));
        }
        return job.path("imported");
    }

    /** Follows a job to its end, and prints its progress every five seconds. */
    JsonNode await(ReconcileApi api, ApiAccess.Response started)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        String path = "/api/v1/statement-jobs/" + body(started).path("id").asText() + "?" + languageParameter();
        for (int polls = 1; ; polls++) {
            Thread.sleep(POLL);
            JsonNode job = body(api.get(path));
            if (!job.path("state").asText().equals("running")) {
                return job;
            }
            if (polls % Duration.ofSeconds(5).dividedBy(POLL) == 0) {
                printProgress(job);
            }
        }
    }

    private void printProgress(JsonNode job) {
        if (!asJson) {
            err().println(messages()
                    .get("phase." + job.path("phase").asText(), job.path("rows"), job.path("totalRows")));
            err().flush();
        }
    }
}
