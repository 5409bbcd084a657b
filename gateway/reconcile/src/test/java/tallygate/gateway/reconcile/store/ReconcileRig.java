package tallygate.gateway.reconcile.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.Announcement;
import tallygate.callback.Customer;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.ingest.RecordingAlerts;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.recovery.ImportedTasks;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.reconcile.recovery.MySqlGapStore;
import tallygate.gateway.reconcile.recovery.ProviderClients;
import tallygate.gateway.reconcile.recovery.Recovery;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.run.ReconciliationNotifier;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** Statements and tasks of one account on a real database, for the tests of reconciliation. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReconcileRig {
    static final LocalDate DAY = LocalDate.parse("2026-05-02");
    static final String[] ONE_PAID = {"1", "88.00", "0.00", "0.00", "0.06000", "88.00", "0.00"};

    @TempDir
    static Path folder;

    final TaskIds ids = new TaskIds(9, 0, Clock.systemUTC());
    private Optional<LedgerStoreRig> real = Optional.empty();
    final List<Inquiry> opened = new ArrayList<>();
    Clock runClock = Clock.systemUTC();
    StateQuery.Found answer = StateQuery.Found.Failed.later(Sentence.verbatim("not set"));

    @BeforeAll
    void open() {
        real = Optional.of(new LedgerStoreRig(TestDatabases.embedded()));
    }

    @BeforeEach
    void empty() {
        runClock = Clock.systemUTC();
        rig().empty();
        opened.clear();
        for (String account : List.of("shop", "wechat-shop", "alipay-shop", "stripe-eu", "adyen-eu", "cup", "own")) {
            rig().execute("INSERT INTO event_gap_mark (source, confirmed_until, configured_at, awaits_switch) VALUES ('"
                    + account + "', '1970-01-01', '2026-01-01', FALSE)");
        }
    }

    void ledgerIsComplete(boolean isComplete) {
        rig().execute("UPDATE ledger_history SET is_complete = " + isComplete);
    }

    @AfterAll
    void close() {
        ledgerIsComplete(true);
        real.ifPresent(LedgerStoreRig::close);
    }

    Reconciliation.Stores stores() {
        Transactor pool = rig().connections().pool();
        return new Reconciliation.Stores(
                new MySqlStatementStore(pool),
                new ReportStore(pool),
                new FundStore(pool),
                new OrderStore(pool, _ -> Map.of()),
                rig().discrepancies(),
                new MySqlGapStore(pool));
    }

    LedgerStoreRig rig() {
        return real.orElseThrow();
    }

    static Account account(Account.RecoveryMode recovering) {
        return SampleAccounts.account(
                "wechat-shop",
                ProviderFormat.WECHAT,
                ZoneOffset.ofHours(8),
                Set.of("1900000555"),
                SampleAccounts.rules("PG-", 3, recovering, 100),
                List.of(SampleAccounts.target("shop-wechat", "wechatpay-v3")));
    }

    StatementImport importer() {
        return new StatementImport(stores(), SampleAccounts.statementReader(), Clock.systemUTC());
    }

    StatementImport.Imported importStatement(LocalDate day, List<String> rows, String... sums) throws IOException {
        Path file = Files.createTempFile(folder, "bill", ".csv");
        Files.write(file, StatementFixtures.wechat(rows, sums).getBytes(StandardCharsets.UTF_8));
        return importer()
                .importFile(
                        account(Account.RecoveryMode.NEVER), new StatementImport.Request(file, day, "", "test"), false);
    }

    RunReport run(LocalDate day, Account.RecoveryMode recovering) throws InterruptedException {
        return reconciliation().run(account(recovering), day, false);
    }

    /** Its first run enters the tasks that the test has inserted. */
    Reconciliation reconciliation() {
        rig().execute("UPDATE ledger_history SET is_complete = FALSE, last_task_id = 0");
        Recovery recovery = recovery("reconcile");
        return new Reconciliation(
                stores(),
                rig().payments(BookingContext.NONE, ids::next),
                recovery,
                new OneAnswer(answer, runClock),
                new RecordingListener());
    }

    /** Each holds a connection until the class ends. */
    private final Map<String, IntakeStore> writers = new HashMap<>();

    final List<String> capped = new ArrayList<>();
    long testRows;

    void saveOrder(String order, ShopOrder state) {
        new OrderStore(rig().connections().pool(), _ -> Map.of())
                .save(List.of(new OrderStore.Report(order, state, "", Optional.empty(), 0)));
    }

    private final class RecordingListener implements Reconciliation.Listener {
        /** Raises the alerts of a gateway in production. That needs no store. */
        private final ReconciliationNotifier notifier =
                new ReconciliationNotifier(null, null, new RecordingAlerts(), null, () -> true);

        @Override
        public void scheduleInquiry(Inquiry inquiry) {
            opened.add(inquiry);
        }

        @Override
        public void beyondLimit(Account account, LocalDate day, long notOpened) {
            if (notOpened == 0) {
                // Not recorded.
                return;
            }
            notifier.beyondLimit(account, day, notOpened);
            capped.add(account.source() + " " + day + " " + notOpened);
        }

        @Override
        public void testRowsFound(Account account, LocalDate day, long rows) {
            notifier.testRowsFound(account, day, rows);
            testRows = rows;
        }
    }

    Recovery recovery(String writer) {
        return new Recovery(
                writers.computeIfAbsent(writer, name -> LedgerStoreRig.intake(rig().connections(), name, ids::next)),
                ids::next,
                Duration.ofDays(400),
                // The samples are dated May 2026. By the system clock they would outlive the dedup memory.
                InstantSource.fixed(Instant.parse("2026-06-01T00:00:00Z")),
                new ImportedTasks(rig().connections().pool())::mayHaveBooked);
    }

    /** A provider with a fixed response and no event list. */
    record OneAnswer(StateQuery.Found found, Clock clock) implements ProviderClients {
        @Override
        public Optional<StateQuery> state(String endpoint) {
            return Optional.of((_, _) -> found);
        }

        @Override
        public Optional<EventList> events(String endpoint) {
            return Optional.empty();
        }

        @Override
        public List<PaymentEvent> read(String endpoint, RawRequest request) {
            return List.of();
        }

        @Override
        public Optional<Account.Target> target(String endpoint) {
            return Optional.of(SampleAccounts.target(endpoint, "wechatpay-v3"));
        }

        @Override
        public Set<String> openTypes() {
            return Set.of();
        }

        @Override
        public QueryTools tools() {
            return new QueryTools(
                    (_) -> {
                        throw new IllegalStateException("nobody calls out here");
                    },
                    clock,
                    new SplittableRandom(1));
        }
    }

    static String paid(String day, String transaction, String order) {
        return StatementFixtures.wechatPaid(day + " 09:12:44", transaction, order, "88.00", "88.00");
    }

    /** Inserts a task as a callback would. */
    void task(String effect, String order, long minor, int status, String occurredAt) {
        rig().execute("INSERT INTO async_task (source, endpoint, provider, route, biz_type, biz_id, event_id,"
                + " event_type, provider_txn_id, amount_minor, currency, occurred_at, effect_key, status,"
                + " payload) VALUES ('wechat-shop', 'shop-wechat',"
                + " 'wechatpay-v3', 'orders',"
                + " 'payment',"
                + " '" + order + "', 'e-" + effect
                + "', 'T', '"
                + effect.substring(effect.indexOf(':') + 1) + "', " + minor + ", 'CNY', '" + occurredAt
                + "', 'wechat-shop:" + effect + "', " + status + ", '{}')");
    }

    List<String> discrepancies() {
        return rig().discrepancies().list(DiscrepancyQuery.unsettled(100)).stream()
                .map(row -> row.finding().kind() + " " + row.finding().reference())
                .sorted()
                .toList();
    }

    /** Books and delivers a Stripe webhook of the account "shop". */
    void book(
            IntakeStore intake,
            String event,
            String kind,
            String id,
            int payment,
            String order,
            long minor,
            String time) {
        book(
                intake,
                event,
                kind,
                id,
                payment,
                order,
                new Money(minor, "EUR"),
                Instant.parse(time),
                PaymentFacts.Mode.UNKNOWN,
                PaymentFacts.Basis.INCREMENT);
    }

    void book(
            IntakeStore intake,
            String event,
            String kind,
            String id,
            int payment,
            String order,
            Money amount,
            Instant time,
            PaymentFacts.Mode mode,
            PaymentFacts.Basis basis) {
        byte[] content = "{}".getBytes(StandardCharsets.UTF_8);
        var reported = new PaymentEvent(
                event,
                kind,
                "payment",
                order,
                id,
                "",
                OptionalLong.of(amount.minor()),
                amount.currency(),
                "",
                Optional.of(time),
                Optional.of(new PaymentEvent.Effect(kind, id)),
                new byte[32],
                content,
                "",
                new PaymentFacts(
                        "pi_" + payment,
                        List.of("ch_" + payment),
                        false,
                        basis,
                        "",
                        0,
                        mode,
                        "",
                        "",
                        PaymentFacts.FIRST_RANK,
                        Announcement.NOTHING,
                        Customer.NONE,
                        Optional.empty()));
        EventRouting.Routed routed = SampleAccounts.target("shop", "stripe")
                .routing()
                .route("shop", reported, EventRouting.Origin.SINGLE)
                .getFirst();
        var request = new RawRequest("POST", "https", "", "/callbacks/shop", List.of(), content, "203.0.113.7");
        intake.insert(
                List.of(new NewTask(
                        ids.next(),
                        "shop",
                        "shop",
                        "stripe",
                        routed.route(),
                        routed.event(),
                        routed.effectKey(),
                        request,
                        new NewTask.Start.Due(),
                        routed.payment())),
                0,
                Duration.ofSeconds(30));
        rig().execute("UPDATE async_task SET status = 2, attempts = 1, lease_epoch = 1 WHERE status = 0");
    }

    IntakeStore intake(String writer) {
        return LedgerStoreRig.intake(rig().connections(), writer, ids::next);
    }
}
