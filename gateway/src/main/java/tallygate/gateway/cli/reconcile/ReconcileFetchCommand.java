package tallygate.gateway.cli.reconcile;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.bootstrap.factory.StatementFeedFactory;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.reconcile.FetchStore;
import tallygate.gateway.runtime.RuntimeContext;

/** Fetches one statement from its provider. */
@Command(name = "fetch", mixinStandardHelpOptions = true)
final class ReconcileFetchCommand implements Callable<Integer> {
    @Mixin
    @SuppressWarnings("NullAway.Init")
    private ReconcileMixin reconciling;

    @Mixin
    @SuppressWarnings("NullAway.Init")
    private AccountDay accountDay;

    @Option(names = "--out", paramLabel = "FILE")
    private Optional<Path> out = Optional.empty();

    @Option(names = "--kind", paramLabel = "KIND")
    private String kind = "trade";

    @Override
    public Integer call() throws InterruptedException {
        return reconciling.run(
                (_, endpoint) -> endpoint.account().equals(accountDay.account()), this::fetch, this::viaApi);
    }

    private int viaApi(ApiAccess api) throws ApiAccess.Unreachable {
        if (out.isPresent()) {
            reconciling.err().println("tallygate: with an embedded database, stop the gateway before using --out");
            return Exit.REFUSED;
        }
        return reconciling.handleResponse(api.postLongRunning(accountDay.path("/fetch"), Map.of()), body -> {
            reconciling.out().println(reconciling.asJson() ? body.toString() : accountDay + ": download scheduled");
            return Exit.OK;
        });
    }

    private int fetch(OfflineDatabase database) throws IOException, InterruptedException {
        if (reconciling.account(database, accountDay.account()).isEmpty()) {
            return Exit.REFUSED;
        }
        RuntimeContext runtime = new RuntimeContext(
                        Clock.systemUTC(), System::nanoTime, new SecureRandom(), new SimpleMeterRegistry())
                .withOutbound(ClientOptionsLoader.load(database.config().outbound()));
        StatementFeedFactory accounts = new ReconciliationFactory(database.config(), database.bindings()).feeds();
        if (out.isPresent()) {
            return written(accounts.download(accountDay.account(), accountDay.day(), kind, out.get(), runtime));
        }
        Optional<FetchStore.View> seen = accounts.fetchNow(
                accountDay.account(), accountDay.day(), database.stores(), database.ids()::next, runtime);
        if (seen.isEmpty()) {
            reconciling
                    .err()
                    .println("tallygate: no endpoint of account " + accountDay.account()
                            + " has API credentials for daily statements");
            return Exit.REFUSED;
        }
        reconciling
                .out()
                .println(accountDay + ": " + seen.get().state() + ", "
                        + seen.get().detail());
        return seen.get().state().equals("taken") || seen.get().state().equals("none") ? Exit.OK : Exit.REFUSED;
    }

    private int written(Optional<Fetched> fetched) {
        String message = fetched.map(ReconcileFetchCommand::describe)
                .orElse("no endpoint of the account has keys for statements of kind " + kind);
        boolean isWhole = fetched.filter(Fetched.Whole.class::isInstance).isPresent();
        (isWhole ? reconciling.out() : reconciling.err()).println(accountDay + ": " + message);
        return isWhole ? Exit.OK : Exit.REFUSED;
    }

    private static String describe(Fetched fetched) {
        return switch (fetched) {
            case Fetched.Whole(String sha1) -> "written" + (sha1.isEmpty() ? "" : ", SHA-1 of its text " + sha1);
            case Fetched.NothingThatDay(String detail) -> detail;
            case Fetched.NotYet(String why, var _, var _) -> "not available yet: " + why;
            case Fetched.Failed(String why, var _, var _) -> "not fetched: " + why;
        };
    }
}
