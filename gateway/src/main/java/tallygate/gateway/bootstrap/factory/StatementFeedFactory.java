package tallygate.gateway.bootstrap.factory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.provider.StatementSource;
import tallygate.config.GatewayConfig;
import tallygate.config.StatementConfig;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.FetchStore;
import tallygate.gateway.reconcile.InquiryStore;
import tallygate.gateway.reconcile.Reconciliation;
import tallygate.gateway.reconcile.StatementFetcher;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/** Builds statement downloads from the configuration. */
public final class StatementFeedFactory {
    private final Supplier<GatewayConfig> config;
    private final Supplier<EndpointBindings> bindings;
    private final ReconciliationFactory factory;

    StatementFeedFactory(
            Supplier<GatewayConfig> config, Supplier<EndpointBindings> bindings, ReconciliationFactory factory) {
        this.config = config;
        this.bindings = bindings;
        this.factory = factory;
    }

    public List<StatementFetcher.Feed> feeds() {
        List<StatementFetcher.Feed> feeds = new ArrayList<>();
        for (StatementConfig statement : config.get().statements().values()) {
            if (statement.fetch().isOn()) {
                feed(statement.account()).ifPresent(feeds::add);
            }
        }
        return feeds;
    }

    /** Accounts with {@code fetch: on} for which nothing can be downloaded. */
    public List<String> unfetchableAccounts() {
        return config.get().statements().values().stream()
                .filter(statement -> statement.fetch().isOn())
                .map(StatementConfig::account)
                .filter(account -> feed(account).isEmpty())
                .toList();
    }

    /** Empty if no endpoint of the account has credentials for downloads. */
    Optional<StatementFetcher.Feed> feed(String name) {
        Optional<Account> account = factory.account(name);
        Optional<StatementSource> source = account.stream()
                .flatMap(found -> found.endpoints().stream())
                .flatMap(target -> bindings.get().provider(target.endpoint()).stream())
                .flatMap(provider -> provider.statementSource().stream())
                .findFirst();
        StatementConfig statement = config.get().statements().get(name);
        if (account.isEmpty() || source.isEmpty() || statement == null) {
            return Optional.empty();
        }
        StatementConfig.Fetch fetch = statement.fetch();
        return Optional.of(new StatementFetcher.Feed(
                account.get(), source.get(), fetch.after().orElse(source.get().readyAfter()), fetch.days()));
    }

    public StatementFetcher fetcher(MySqlStores stores, Reconciliation reconciliation, RuntimeContext runtime) {
        return new StatementFetcher(new StatementFetcher.Parts(
                stores.fetches(),
                stores.statements(),
                factory.importer(stores, runtime.clock()),
                reconciliation,
                runtime.queryTools(),
                runtime.alerts(),
                config.get().dataDir().resolve("statements")));
    }

    /** Downloads, imports and reconciles one day. Empty if the account cannot download daily statements. */
    public Optional<FetchStore.View> fetchNow(
            String account, LocalDate day, MySqlStores stores, Supplier<TaskId> newIds, RuntimeContext runtime)
            throws InterruptedException {
        Optional<StatementFetcher.Feed> feed =
                feed(account).filter(found -> found.source().isByDay());
        if (feed.isEmpty()) {
            return Optional.empty();
        }
        FetchStore.Item item = new FetchStore.Item(account, day, "");
        stores.fetches().enqueueNow(item);
        fetcher(stores, factory.reconciliation(stores, newIds, runtime), runtime)
                .fetchDue(List.of(feed.get()));
        return stores.fetches().find(item);
    }

    /** Downloads a statement without importing it. Empty if the account cannot download this kind. */
    public Optional<StatementSource.Fetched> download(
            String account, LocalDate day, String kind, Path into, RuntimeContext runtime)
            throws IOException, InterruptedException {
        Optional<StatementFetcher.Feed> feed =
                feed(account).filter(found -> found.source().kinds().contains(kind));
        return feed.isEmpty()
                ? Optional.empty()
                : Optional.of(StatementFetcher.download(feed.get(), day, kind, into, runtime.queryTools()));
    }

    /** Schedules the download of a batch report, filed under the day of its notification. */
    void enqueue(MySqlStores stores, InquiryStore.Candidate report) {
        feeds().stream()
                .filter(feed -> feed.account().source().equals(report.source()))
                .filter(feed ->
                        !feed.source().isByDay() && !report.transaction().isEmpty())
                .filter(feed -> feed.source().isOwnReport(report.eventId()))
                .forEach(feed -> stores.fetches()
                        .enqueue(new FetchStore.Item(
                                report.source(),
                                LocalDate.ofInstant(
                                        TaskIds.instantOf(report.id()),
                                        feed.account().zone()),
                                report.transaction())));
    }
}
