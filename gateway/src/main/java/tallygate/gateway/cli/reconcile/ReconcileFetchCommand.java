package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.callback.Sentence;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.reconcile.imports.StatementFetcher;

/** Fetches one statement from its provider. */
@Command(name = "fetch", mixinStandardHelpOptions = true)
final class ReconcileFetchCommand implements Callable<Integer> {
    @Mixin
    private ReconcileMixin common;

    @Option(names = "--account", paramLabel = "ACCOUNT", required = true)
    private String account;

    @Option(names = "--day", paramLabel = "DAY", required = true)
    private LocalDate day;

    @Option(names = "--out", paramLabel = "FILE")
    private Optional<Path> out = Optional.empty();

    @Option(names = "--kind", paramLabel = "KIND")
    private String kind = "trade";

    @Override
    public Integer call() throws InterruptedException {
        // A gateway can neither write the file of --out, nor promise that the download has ended.
        return common.run(
                (_, endpoint) -> endpoint.account().equals(account),
                false,
                api -> out.isPresent() ? download(api, out.get()) : fetch(api));
    }

    private int fetch(ReconcileApi api) throws ApiAccess.Unreachable, IOException, InterruptedException {
        JsonNode job = common.await(
                api, api.post("/api/v1/statements/" + LocalUrls.encode(account) + "/" + day + "/fetch", Map.of()));
        if (job.hasNonNull("error")) {
            return common.fail(Exit.UNAVAILABLE, job.path("error").asText());
        }
        // Files have a digest. The first download is the statement's, and the others are its supplements.
        JsonNode result = ReconcileMixin.body(api.get("/api/v1/statements?day=" + day))
                .path("items")
                .valueStream()
                .filter(item -> item.path("account").asText().equals(account) && !item.hasNonNull("sha256"))
                .findFirst()
                .orElseThrow();
        String state = result.path("state").asText();
        String text = account + " " + day + ": " + state + ", "
                + result.path("detail").asText();
        common.out().println(common.asJson() ? result : text);
        // "taken" means imported, and "none" that the day has no statement. Scripts rely on these exit codes: with a
        // gateway, a download that is still queued is no failure.
        return state.equals("taken") || state.equals("none") || api instanceof ReconcileApi.Remote
                ? Exit.OK
                : Exit.REFUSED;
    }

    private int download(ReconcileApi api, Path file) throws IOException, InterruptedException {
        if (!(api instanceof ReconcileApi.Local(OfflineDatabase database, var _))) {
            return common.fail(Exit.REFUSED, ReconcileMixin.messages().get("cli.stop-first"));
        }
        Optional<StatementFetcher.Feed> feed = database.accounts().feed(account);
        if (feed.isEmpty() || !feed.get().source().kinds().contains(kind)) {
            return common.fail(Exit.REFUSED, ReconcileMixin.messages().get("cli.no-keys", account, kind));
        }
        Fetched fetched = StatementFetcher.download(
                feed.get(), day, kind, file, database.runtime().queryTools());
        boolean isWhole = fetched instanceof Fetched.Whole;
        (isWhole ? common.out() : common.err()).println(account + " " + day + ": " + describe(fetched));
        return isWhole ? Exit.OK : Exit.REFUSED;
    }

    private static String describe(Fetched fetched) {
        return switch (fetched) {
            case Fetched.Whole(String sha1) -> "written" + (sha1.isEmpty() ? "" : ", SHA-1 of its text " + sha1);
            case Fetched.NothingThatDay(Sentence detail) -> detail.in(Terminal.language());
            case Fetched.NotYet(Sentence why, var _, var _) ->
                ReconcileMixin.messages().get("cli.not-yet", why.in(Terminal.language()));
            case Fetched.Failed(Sentence why, var _, var _) ->
                ReconcileMixin.messages().get("cli.not-fetched", why.in(Terminal.language()));
        };
    }
}
