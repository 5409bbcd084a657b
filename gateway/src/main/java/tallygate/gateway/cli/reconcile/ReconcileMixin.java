package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.source.Problems;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.embedded.EmbeddedException;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.task.StoreException;

/** Options, database access and error reporting for the commands that open the database themselves. */
public final class ReconcileMixin {
    @Option(names = "--config", paramLabel = "FILE")
    private Path config = ConfigFiles.standard();

    @Option(names = "--json")
    private boolean asJson;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Works with an open database. */
    @FunctionalInterface
    public interface Work {
        int with(OfflineDatabase database) throws IOException, InterruptedException;
    }

    public boolean asJson() {
        return asJson;
    }

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** The same work through the API of a gateway that has the embedded database open. */
    @FunctionalInterface
    interface ApiWork {
        int call(ApiAccess api) throws ApiAccess.Unreachable, IOException, InterruptedException;
    }

    /** Prints an error response, or passes a successful one on. Returns the exit code. */
    int handleResponse(ApiAccess.Response response, ToIntFunction<JsonNode> onSuccess) {
        if (!response.isSuccess()) {

            // An unknown account has the same exit code as offline.
            return fail(response.status() == 404 ? Exit.REFUSED : response.exit(), response.text());
        }
        return onSuccess.applyAsInt(response.body());
    }

    /** Uses the database directly, or the gateway's API if a running gateway has it embedded. */
    int run(Work work, ApiWork online) throws InterruptedException {
        return run((_, _) -> false, work, online);
    }

    /** @param callsApi selects the endpoints whose provider the work may call */
    int run(BiPredicate<GatewayConfig, EndpointConfig> callsApi, Work work, ApiWork online)
            throws InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        if (!isHeldByAGateway()) {
            return runOffline(callsApi, work);
        }
        try {
            return online.call(ApiAccess.of(config));
        } catch (IOException e) {
            return Terminal.failToRead(err, e);
        } catch (ApiAccess.Unreachable e) {
            return fail(
                    Exit.UNAVAILABLE,
                    "a gateway has the embedded database of " + config
                            + " open, and its management API is unreachable: " + e.getMessage()
                            + ". Try again when it is up, or stop it first.");
        } finally {
            out().flush();
            err.flush();
        }
    }

    private boolean isHeldByAGateway() {
        if (!(ConfigFiles.loadWithoutSecrets(config, new Problems()) instanceof Loading.Loaded loaded)
                || DatabaseSource.external(loaded.config()).isPresent()) {
            return false;
        }
        try {
            DataDirLock.take(loaded.config().dataDir()).close();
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
        } catch (BadStatementException e) {
            err.println(
                    "tallygate: " + messages().get("import.refused", e.reason().in(language())));
            return Exit.DATA;
        } catch (IOException e) {
            return Terminal.failToRead(err, e);
        } catch (StoreException | EmbeddedException | Reconciliation.OlderNodeException e) {
            return Terminal.fail(err, Exit.UNAVAILABLE, e.getMessage());
        } finally {
            out().flush();
            err.flush();
        }
    }

    /** Prints an error if the account is not configured. */
    Optional<Account> account(OfflineDatabase database, String name) {
        Optional<Account> account = database.accounts().account(name);
        if (account.isEmpty()) {
            List<String> known =
                    database.config().statements().keySet().stream().sorted().toList();
            err().println("tallygate: unknown statement account " + name + "; the configuration has " + known
                    + " under statements, and an endpoint must use the account");
        }
        return account;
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

    /** Prints to standard error every ten seconds, unless JSON is requested. */
    Progress progress() {
        AtomicLong last = new AtomicLong(System.nanoTime());
        return (phase, rows, total) -> {
            if (!asJson && System.nanoTime() - last.get() > TimeUnit.SECONDS.toNanos(10)) {
                last.set(System.nanoTime());
                err().println(messages().get("phase." + phase.name().toLowerCase(Locale.ROOT), rows, total));
                err().flush();
            }
        };
    }
}
