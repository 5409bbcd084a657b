package tallygate.gateway.cli.reconcile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.imports.StatementFetcher;

/** Fetches one statement from its provider. */
@Command(name = "fetch", mixinStandardHelpOptions = true)
final class ReconcileFetchCommand implements Callable<Integer> {
    @Mixin
    private ReconcileMixin common;

    @Mixin
    private AccountDay accountDay;

    @Option(names = "--out", paramLabel = "FILE")
    private Optional<Path> out = Optional.empty();

    @Option(names = "--kind", paramLabel = "KIND")
    private String kind = "trade";

    @Override
    public Integer call() throws InterruptedException {
        return common.run((_, endpoint) -> endpoint.account().equals(accountDay.account()), this::fetch, this::viaApi);
    }

    private int viaApi(ApiAccess api) throws ApiAccess.Unreachable {
        if (out.isPresent()) {
            return common.fail(Exit.REFUSED, "with an embedded database, stop the gateway before using --out");
        }
        return common.handleResponse(api.postLongRunning(accountDay.path("/fetch"), Map.of()), body -> {
            common.out().println(common.asJson() ? body.toString() : accountDay + ": download scheduled");
            return Exit.OK;
        });
    }

    private int fetch(OfflineDatabase database) throws IOException, InterruptedException {
        if (common.account(database, accountDay.account()).isEmpty()) {
            return Exit.REFUSED;
        }
        Optional<StatementFetcher.Feed> feed = database.accounts().feed(accountDay.account());
        if (out.isPresent()) {
            if (feed.isEmpty() || !feed.get().source().kinds().contains(kind)) {
                common.err()
                        .println(accountDay + ": no endpoint of the account has keys for statements of kind " + kind);
                return Exit.REFUSED;
            }
            return report(StatementFetcher.download(
                    feed.get(),
                    accountDay.day(),
                    kind,
                    out.get(),
                    database.runtime().queryTools()));
        }
        if (feed.isEmpty() || !feed.get().source().isByDay()) {
            return common.fail(
                    Exit.REFUSED,
                    "no endpoint of account " + accountDay.account() + " has API credentials for daily statements");
        }
        FetchStore fetches = database.stores().fetches();
        var item = new FetchStore.Item(accountDay.account(), accountDay.day(), "");
        StatementFetcher fetcher = database.reconciliation().fetcher("reconcile");
        fetches.enqueueNow(item);
        fetcher.fetchDue(List.of(feed.get()));
        FetchStore.View result = fetches.find(item).orElseThrow();
        common.out().println(accountDay + ": " + result.state() + ", " + result.detail());
        return result.state().equals("taken") || result.state().equals("none") ? Exit.OK : Exit.REFUSED;
    }

    private int report(Fetched fetched) {
        boolean isWhole = fetched instanceof Fetched.Whole;
        (isWhole ? common.out() : common.err()).println(accountDay + ": " + describe(fetched));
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
