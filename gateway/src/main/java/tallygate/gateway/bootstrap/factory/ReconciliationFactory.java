package tallygate.gateway.bootstrap.factory;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.EventList;
import tallygate.config.AskingConfig;
import tallygate.config.Credential;
import tallygate.config.CsvConfig;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Mode;
import tallygate.config.StatementConfig;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.payment.CompanionEventCheck;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.AgreedFee;
import tallygate.gateway.reconcile.GapCheck;
import tallygate.gateway.reconcile.InquiryProcessor;
import tallygate.gateway.reconcile.ProviderClients;
import tallygate.gateway.reconcile.Reconciliation;
import tallygate.gateway.reconcile.ReconciliationNotifier;
import tallygate.gateway.reconcile.Recovery;
import tallygate.gateway.reconcile.StatementImport;
import tallygate.gateway.reconcile.statement.CsvMapping;
import tallygate.gateway.reconcile.statement.Notation;
import tallygate.gateway.reconcile.statement.ReadOptions;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementLimits;
import tallygate.gateway.reconcile.statement.StatementReader;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;

/** Builds reconciliation accounts and services from the configuration. */
public final class ReconciliationFactory {
    private final Supplier<GatewayConfig> config;
    private final Supplier<EndpointBindings> bindings;

    public ReconciliationFactory(GatewayConfig config, EndpointBindings bindings) {
        this(() -> config, () -> bindings);
    }

    /** The suppliers return the current configuration, which a reload can change. */
    public ReconciliationFactory(Supplier<GatewayConfig> config, Supplier<EndpointBindings> bindings) {
        this.config = config;
        this.bindings = bindings;
    }

    private GatewayConfig config() {
        return config.get();
    }

    /** Empty unless the account has both statement settings and an endpoint. */
    public Optional<Account> account(String name) {
        StatementConfig statement = config().statements().get(name);
        List<Account.Target> targets = config().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(name))
                .map(this::target)
                .toList();
        return statement == null || targets.isEmpty() ? Optional.empty() : Optional.of(account(statement, targets));
    }

    /** The accounts that have both statement settings and an endpoint. */
    List<String> accountNames() {
        return config().statements().keySet().stream()
                .filter(name -> account(name).isPresent())
                .toList();
    }

    public StatementFeedFactory feeds() {
        return new StatementFeedFactory(config, bindings, this);
    }

    public StatementImport importer(MySqlStores stores, InstantSource clock) {
        return new StatementImport(
                stores.statements(), new StatementReader(StatementLimits.standard(), uploadFolder()), clock);
    }

    /** @param newIds must use a node number that stays leased during the run */
    public Reconciliation reconciliation(MySqlStores stores, Supplier<TaskId> newIds, RuntimeContext runtime) {
        return reconciliation("reconcile", stores, newIds, runtime);
    }

    /** @param writer names the connection that stores recovered events */
    public Reconciliation reconciliation(
            String writer, MySqlStores stores, Supplier<TaskId> newIds, RuntimeContext runtime) {
        Recovery recovery = recovery(writer, stores, newIds, runtime);
        return new Reconciliation(
                stores.reconciliation(),
                recovery,
                providerClients(runtime),
                new ReconciliationNotifier(
                        stores.inquiries(),
                        runtime.alerts(),
                        this::schedule,
                        () -> config().mode() == Mode.PRODUCTION));
    }

    public GapCheck gapCheck(MySqlStores stores, Supplier<TaskId> newIds, RuntimeContext runtime) {
        Recovery recovery = recovery("gap-check", stores, newIds, runtime);
        return new GapCheck(stores.gaps(), recovery, providerClients(runtime), runtime.clock());
    }

    public InquiryProcessor inquiryProcessor(MySqlStores stores, Supplier<TaskId> newIds, RuntimeContext runtime) {
        Recovery recovery = recovery("questioner", stores, newIds, runtime);
        return new InquiryProcessor(
                new InquiryProcessor.Stores(stores.inquiries(), stores.statements(), stores.discrepancies()),
                recovery,
                providerClients(runtime),
                runtime.alerts(),
                this::schedule,
                event -> {
                    if (event.eventType().equals(InquiryProcessor.REPORT_TYPE)) {
                        feeds().enqueue(stores, event);
                    } else if (!event.isHeld()) {
                        companionCheck(stores).check(event.id());
                    }
                });
    }

    public CompanionEventCheck companionCheck(MySqlStores stores) {
        return new CompanionEventCheck(
                endpoint -> bindings.get().provider(endpoint), stores.admin(), stores.ledger(), stores.discrepancies());
    }

    private Recovery recovery(String writer, MySqlStores stores, Supplier<TaskId> newIds, RuntimeContext runtime) {
        return new Recovery(
                stores.intake(writer, newIds, ConfiguredBookingContext.of(config, bindings)),
                newIds,
                config().dedup().memory(),
                runtime.clock(),
                stores.importedTasks());
    }

    private InquiryProcessor.Schedule schedule() {
        AskingConfig asking = config().asking();
        return new InquiryProcessor.Schedule(asking.first(), asking.then(), asking.until());
    }

    /** For each account, its first endpoint that can list events. */
    public Map<String, Account.Target> lists() {
        Map<String, Account.Target> lists = new LinkedHashMap<>();
        for (EndpointConfig endpoint : config().endpoints()) {
            if (bindings.get()
                    .provider(endpoint.name())
                    .flatMap(BoundProvider::eventList)
                    .isPresent()) {
                lists.putIfAbsent(endpoint.account(), target(endpoint));
            }
        }
        return lists;
    }

    /** How long the account's provider keeps listable events; empty if it has no event list. */
    public Optional<Duration> listedFor(String account) {
        return config().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(account))
                .flatMap(endpoint -> EndpointBindings.apiClients(endpoint).events().stream())
                .map(EventList::retention)
                .findFirst();
    }

    private ProviderClients providerClients(RuntimeContext runtime) {
        return new ProviderClientAdapter(bindings, this::endpoint, runtime.queryTools());
    }

    private Optional<Account.Target> endpoint(String name) {
        return config().endpoints().stream()
                .filter(one -> one.name().equals(name))
                .map(this::target)
                .findFirst();
    }

    private Account.Target target(EndpointConfig endpoint) {
        return new Account.Target(endpoint.name(), endpoint.provider(), EndpointFactory.routing(config(), endpoint));
    }

    private Account account(StatementConfig statement, List<Account.Target> targets) {
        ZoneId written = statement.zone().orElse(java.time.ZoneOffset.UTC);
        StatementFormat format = switch (statement.format()) {
            case "wechat" -> new StatementFormat.Wechat();
            case "alipay" -> new StatementFormat.Alipay();
            case "unionpay" -> new StatementFormat.UnionPay();
            case "stripe" -> new StatementFormat.Stripe();
            case "paypal" -> new StatementFormat.PayPal();
            case "adyen" -> new StatementFormat.Adyen();
            case "square" -> new StatementFormat.Square();
            case "mollie" -> new StatementFormat.Mollie();
            case "razorpay" -> new StatementFormat.Razorpay();
            case "csv" -> new StatementFormat.Mapped(mapping(statement.csv().orElseThrow(), written));
            default -> throw new IllegalStateException("unknown statement format " + statement.format());
        };
        Account.RecoveryMode recovering = switch (statement.recover()) {
            case NEVER -> Account.RecoveryMode.NEVER;
            case ASK -> Account.RecoveryMode.ASK;
            case STATEMENT -> Account.RecoveryMode.STATEMENT;
        };
        return new Account(
                statement.account(),
                format,
                statement.zone().orElse(format.zone()),
                Set.copyOf(statement.merchants()),
                new Account.Rules(
                        statement.orderPrefix(),
                        statement.poolBills().orElse(format.poolBills()),
                        recovering,
                        statement.recoverMax(),
                        statement.discrepanciesMax(),
                        statement
                                .fees()
                                .percent()
                                .map(percent -> new AgreedFee(
                                        new BigDecimal(percent),
                                        statement.fees().fixedMinor()))),
                targets,
                readOptions(statement));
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

    Path uploadFolder() {
        return config().dataDir().resolve("statements").resolve("uploads");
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
                reading.currency());
    }

    private List<String> endpointSetting(String account, String key) {
        return config().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(account))
                .flatMap(endpoint -> endpoint.credentials().value(key).stream())
                .flatMap(value -> switch (value) {
                    case Credential.Text text -> Stream.of(text);
                    case Credential.Texts texts -> texts.texts().stream();
                    case Credential.TextMap _ -> Stream.<Credential.Text>empty();
                })
                .map(text -> text.secret().reveal())
                .distinct()
                .toList();
    }
}
