package tallygate.gateway.bootstrap.factory;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.catalog.BookingSettings;
import tallygate.config.CsvConfig;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.StatementConfig;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.AgreedFee;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.imports.StatementFetcher;
import tallygate.gateway.reconcile.recovery.MerchantProofStore;
import tallygate.gateway.reconcile.statement.CsvMapping;
import tallygate.gateway.reconcile.statement.Notation;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.ReadOptions;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.selection.StuckEntries;

/**
 * The provider accounts of the current configuration, as reconciliation sees them. A reload applies from the next call.
 */
public final class ConfiguredAccounts {
    private final Supplier<GatewayConfig> config;
    private final Supplier<EndpointBindings> bindings;

    public ConfiguredAccounts(Supplier<GatewayConfig> config, Supplier<EndpointBindings> bindings) {
        this.config = config;
        this.bindings = bindings;
    }

    /** Empty unless the account has both statement settings and an endpoint. */
    public Optional<Account> account(String name) {
        StatementConfig statement = config.get().statements().get(name);
        List<Account.Target> targets = config.get().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(name))
                .map(this::target)
                .toList();
        return statement == null || targets.isEmpty() ? Optional.empty() : Optional.of(account(statement, targets));
    }

    /** The accounts that have both statement settings and an endpoint. */
    List<String> accountNames() {
        return config.get().statements().keySet().stream()
                .filter(name -> account(name).isPresent())
                .toList();
    }

    /** For each account, its first endpoint that can list events. */
    public Map<String, Account.Target> eventLists() {
        Map<String, Account.Target> eventLists = new LinkedHashMap<>();
        for (EndpointConfig endpoint : config.get().endpoints()) {
            if (bindings.get()
                    .provider(endpoint.name())
                    .flatMap(BoundProvider::eventList)
                    .isPresent()) {
                eventLists.putIfAbsent(endpoint.account(), target(endpoint));
            }
        }
        return eventLists;
    }

    /** The accounts that can be asked whether an order is paid. */
    public AskableAccounts askable() {
        return askable(config.get().endpoints());
    }

    /** The accounts that can be asked whether an order is paid, and whose payments go to this saga definition. */
    public AskableAccounts askableForSaga(String saga) {
        return askable(config.get().endpointsOfSaga(saga));
    }

    private AskableAccounts askable(List<EndpointConfig> endpoints) {
        return new AskableAccounts(
                endpoints.stream()
                        .filter(endpoint -> isAskable(endpoint, bindings.get()))
                        .collect(Collectors.toMap(EndpointConfig::account, EndpointConfig::name, (first, _) -> first)),
                config.get().asking().openOrders());
    }

    /** With an {@code order-field}, the order number that we hold is not the one that the provider is asked by. */
    private static boolean isAskable(EndpointConfig endpoint, EndpointBindings bindings) {
        return endpoint.credentials().value("order-field").isEmpty()
                && bindings.provider(endpoint.name())
                        .flatMap(BoundProvider::stateQuery)
                        .filter(StateQuery::findsByOrder)
                        .isPresent();
    }

    /** For every account with an endpoint, how far it is reconciled and how its lost webhooks are found. */
    public List<Coverage> coverage(ReportStore store, List<MerchantProofStore.Proof> failedProofs) {
        return new LostWebhooksFactory(config.get(), bindings.get(), failedProofs)
                .ofAccounts().stream()
                        .map(lost -> new Coverage(
                                lost.account(),
                                Optional.ofNullable(config.get().statements().get(lost.account()))
                                        .map(ConfiguredAccounts::zone),
                                lost,
                                store.lastCompleteDay(lost.account())))
                        .toList();
    }

    /** How long the account's provider keeps listable events; empty if it has no event list. */
    public Optional<Duration> eventRetention(String account) {
        return config.get().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(account))
                .flatMap(endpoint -> EndpointBindings.apiClients(endpoint).events().stream())
                .map(EventList::retention)
                .findFirst();
    }

    /** The accounts whose statements are downloaded automatically, each with its source and schedule. */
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
                .filter(statement -> statement.fetch().isRequested())
                .map(StatementConfig::account)
                .filter(account -> feed(account).isEmpty())
                .toList();
    }

    /** Empty if no endpoint of the account has credentials for downloads. */
    public Optional<StatementFetcher.Feed> feed(String name) {
        Optional<Account> account = account(name);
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
                account.get(),
                source.get(),
                fetch.after().orElse(source.get().readyAfter()),
                fetch.days(),
                fetch.isRequested()));
    }

    Optional<Account.Target> endpoint(String name) {
        return config.get().endpoints().stream()
                .filter(one -> one.name().equals(name))
                .map(this::target)
                .findFirst();
    }

    /** The endpoint's settings that decide whether an entry can reach a receiver; empty if it is not bound. */
    Optional<StuckEntries.Endpoint> settings(String name) {
        GatewayConfig current = config.get();
        return current.endpoints().stream()
                .filter(endpoint -> endpoint.name().equals(name))
                .findFirst()
                .flatMap(endpoint -> bindings.get()
                        .provider(name)
                        .map(provider -> new StuckEntries.Endpoint(
                                endpoint.account(),
                                EndpointFactory.routing(current, endpoint),
                                provider,
                                Stream.concat(Stream.of(endpoint.route()), endpoint.additionalRoutes().stream())
                                        .flatMap(route -> Stream.ofNullable(
                                                current.routes().get(route)))
                                        .map(route -> route.name() + ": " + route.events())
                                        .collect(Collectors.joining("; ")),
                                String.join(", ", endpointSetting(endpoint.account(), "order-field")))));
    }

    private Account.Target target(EndpointConfig endpoint) {
        return new Account.Target(
                endpoint.name(), endpoint.provider(), EndpointFactory.routing(config.get(), endpoint));
    }

    /** The zone in which the account's days begin. */
    static ZoneId zone(StatementConfig statement) {
        return statement.zone().orElse(format(statement).zone());
    }

    private static StatementFormat format(StatementConfig statement) {
        ZoneId zone = statement.zone().orElse(ZoneOffset.UTC);
        return statement.format().equals("csv")
                ? new StatementFormat.Mapped(mapping(statement.csv().orElseThrow(), zone))
                : ProviderFormat.of(statement.format()).orElseThrow();
    }

    private Account account(StatementConfig statement, List<Account.Target> targets) {
        StatementFormat format = format(statement);
        Account.RecoveryMode recoveryMode = switch (statement.recover()) {
            case NEVER -> Account.RecoveryMode.NEVER;
            case ASK -> Account.RecoveryMode.ASK;
            case STATEMENT -> Account.RecoveryMode.STATEMENT;
        };
        return new Account(
                statement.account(),
                format,
                zone(statement),
                Set.copyOf(statement.statesMerchants() ? statement.merchants() : merchantIds(targets)),
                new Account.Rules(
                        statement.orderPrefix(),
                        statement.poolBills().orElse(format.poolBills()),
                        recoveryMode,
                        statement.recoverMax(),
                        statement.discrepanciesMax(),
                        statement
                                .fees()
                                .percent()
                                .map(percent -> new AgreedFee(
                                        new BigDecimal(percent),
                                        statement.fees().fixedMinor()))),
                targets,
                readOptions(statement),
                statement.journal());
    }

    private static CsvMapping mapping(CsvConfig csv, ZoneId zone) {
        Map<String, RowKind> kinds = new HashMap<>();
        csv.payWords().forEach(word -> kinds.put(word, RowKind.PAY));
        csv.refundWords().forEach(word -> kinds.put(word, RowKind.REFUND));
        csv.chargebackWords().forEach(word -> kinds.put(word, RowKind.CHARGEBACK));
        csv.chargebackReversalWords().forEach(word -> kinds.put(word, RowKind.CHARGEBACK_REVERSED));
        csv.feeWords().forEach(word -> kinds.put(word, RowKind.FEE));
        csv.payoutWords().forEach(word -> kinds.put(word, RowKind.PAYOUT));
        CsvMapping.Unit unit = switch (csv.unit()) {
            case MAJOR -> CsvMapping.Unit.MAJOR;
            case MINOR -> CsvMapping.Unit.MINOR;
            case HUNDREDTHS -> CsvMapping.Unit.HUNDREDTHS;
        };
        char separator = switch (csv.separator()) {
            case "semicolon" -> ';';
            case "tab" -> '\t';
            case "pipe" -> '|';
            default -> ',';
        };
        return new CsvMapping(
                csv.columns(), kinds, unit, csv.currency(), csv.charset(), separator, csv.timePattern(), zone);
    }

    private ReadOptions readOptions(StatementConfig statement) {
        StatementConfig.Reading reading = statement.reading();
        Notation notation = new Notation(
                Notation.DateOrder.valueOf(
                        reading.dateOrder().toUpperCase(Locale.ROOT).replace('-', '_')),
                Notation.Decimal.valueOf(reading.decimalSeparator().toUpperCase(Locale.ROOT)));
        List<String> capture = endpointSetting(statement.account(), "capture");
        return new ReadOptions(
                statement.zone(),
                notation,
                endpointSetting(statement.account(), "order-field"),
                capture.size() == 1 ? capture.getFirst() : "",
                reading.nonPaymentKinds(),
                reading.currency(),
                reading.charset());
    }

    /** The endpoints' merchant ids, except those of test endpoints: UnionPay's test merchants must stay set aside. */
    private List<String> merchantIds(List<Account.Target> endpoints) {
        return endpoints.stream()
                .flatMap(target -> bindings.get().provider(target.endpoint()).stream())
                .filter(provider -> provider.environment() != EndpointOptions.Environment.TEST)
                .flatMap(provider -> provider.merchantIds().stream())
                .toList();
    }

    private List<String> endpointSetting(String account, String key) {
        return config.get().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(account))
                .flatMap(endpoint -> setting(endpoint, key).stream())
                .distinct()
                .toList();
    }

    static List<String> setting(EndpointConfig endpoint, String key) {
        return BookingSettings.withoutDeclined(endpoint.provider(), EndpointBindings.credentials(endpoint))
                .texts(key);
    }
}
