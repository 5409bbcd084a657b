package tallygate.gateway.reconcile.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.bootstrap.jobs.StatementFolderJob;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.reconcile.recovery.ProviderApi;
import tallygate.gateway.reconcile.run.ReconciliationNotifier;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;

/** Downloads from a local HTTP provider into a real database. Each round runs as a different node. */
@Tag("slow")
@Tag("mysql")
class StatementFetcherTest {
    private static final LocalDate DAY = LocalDate.parse("2026-05-02");
    private static final FetchStore.Item ITEM = new FetchStore.Item("shop", DAY, "");
    private static final String RUNS = "/v1/reporting/report_runs";
    private static final String CSV = """
        balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id
        txn_1,2026-05-02 09:00:12,eur,20.00,0.85,19.15,charge,ch_1
        """;

    @TempDir
    private Path folder;

    private final ProviderApi stripe = new ProviderApi();
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final Database stores = new Database(database.open());
    private final List<String> alerts = new ArrayList<>();
    private String format = "stripe";
    private String watched = "";
    private String fetch = ", fetch: \"on\", fetch-days: 1";
    private Instant now = Instant.parse("2026-05-03T13:00:00Z");

    @BeforeEach
    void empty() {
        for (String table : List.of(
                "statement_fetch",
                "statement_row",
                "statement_file",
                "discrepancy",
                "completeness_certificate",
                "async_task",
                "statement_pool",
                "statement_total",
                "statement_balance",
                "statement_payout",
                "event_gap_mark")) {
            change("DELETE FROM " + table);
        }
        change("INSERT INTO event_gap_mark (source, confirmed_until, configured_at, awaits_switch) VALUES ('shop',"
                + " '1970-01-01', '2026-01-01', FALSE)");
        change("DELETE FROM retention_mark WHERE name = 'default-fetch'");
    }

    @AfterEach
    void close() {
        stores.close();
        stripe.close();
    }

    private void change(String sql) {
        try (Connection connection = database.connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private RuntimeContext related() {
        return new RuntimeContext(
                        Clock.fixed(now, ZoneOffset.UTC),
                        System::nanoTime,
                        new SplittableRandom(1),
                        new SimpleMeterRegistry())
                .with(new Alerts() {
                    @Override
                    public void raise(Alert alert) {
                        alerts.add(alert.kind() + " " + alert.facts());
                    }

                    @Override
                    public void resolve(String kind, String subject) {
                        alerts.add("resolved " + kind);
                    }
                });
    }

    private String yaml() {
        return """
            mode: development
            data-dir: "%s"
            endpoints:
              - name: shop
                provider: stripe
                secrets: ["whsec_c2VjcmV0c2VjcmV0c2VjcmV0"]
                api-key: rk_1
                api-url: "%s"
                route: orders
            routes: { orders: { handler: { kind: http, url: "http://127.0.0.1:9/x" } } }
            statements: { shop: { format: %s%s%s } }
            """.formatted(folder, stripe.url(), format, fetch, watched);
    }

    private GatewayConfig config() {
        return ((Loading.Loaded) GatewayConfig.parse(yaml(), folder, Map.of())).config();
    }

    private EndpointBindings bindings() {
        return EndpointBindings.of(config().endpoints(), Providers.builtIn());
    }

    private ConfiguredAccounts accounts() {
        return new ConfiguredAccounts(this::config, this::bindings);
    }

    private ReconciliationFactory factory() {
        return new ReconciliationFactory(
                this::config, this::bindings, stores, new TaskIds(14, 0, Clock.systemUTC())::next, related());
    }

    private boolean round() throws Exception {
        return factory().fetcher().round(accounts().feeds());
    }

    private void due() {
        change("UPDATE statement_fetch SET next_try_time = UTC_TIMESTAMP(3) - INTERVAL 1 SECOND");
    }

    private void made(String status) {
        String run = "{\"id\":\"frr_1\",\"status\":\"" + status + "\",\"result\":{\"url\":\"" + stripe.url()
                + "/v1/files/1/contents\"}}";
        stripe.knows(RUNS, 200, run).knows(RUNS + "/frr_1", 200, run);
    }

    private Optional<FetchStore.View> find(FetchStore.Item item) {
        return stores.fetches().ofDay(DAY).stream()
                .filter(view -> view.item().equals(item))
                .findFirst();
    }

    private FetchStore.View seen() {
        return find(ITEM).orElseThrow();
    }

    @Test
    void downloadsImportsAndReconcilesAcrossNodes() throws Exception {
        now = Instant.parse("2026-05-03T11:59:00Z");
        made("pending");
        stripe.knows("/v1/files/1/contents", 200, CSV);
        round();
        assertThat(find(ITEM)).as("half a day early").isEmpty();
        now = Instant.parse("2026-05-03T12:01:00Z");
        change("DELETE FROM statement_fetch");
        round();
        assertThat(seen().detail().english()).isEqualTo("Stripe is generating the report");
        assertThat(round()).as("not due").isFalse();
        due();
        made("succeeded");
        assertThat(round()).isTrue();
        assertThat(seen().state()).isEqualTo("taken");
        assertThat(stripe.inquiries())
                .filteredOn(RUNS::equals)
                .as("ordered once a day")
                .hasSize(2);
        assertThat(stores.statements().files("shop", DAY))
                .singleElement()
                .satisfies(file -> assertThat(file.isImported()).isTrue());
        assertThat(stores.statements().certificates(DAY)).hasSize(1);
        assertThat(stores.discrepancies().counts())
                .extracting(count -> count.kind())
                .containsExactly("callback-missing");
        assertThat(folder.resolve("statements/shop/2026-05-02")).doesNotExist();
        assertThat(find(new FetchStore.Item("shop", DAY, "payouts"))).isPresent();
    }

    @Test
    void readsEveryReportWithTheColumnsThatItRequestsByDefault() throws Exception {
        String activity = """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_metadata[order_id],payment_metadata[orderId]
            txn_1,2026-05-02 09:00:12,eur,20.00,0.85,19.15,charge,ch_1,A-1,
            txn_2,2026-05-02 09:00:13,eur,20.00,0.85,19.15,charge,ch_2,,A-2
            """;
        String summary = """
            category,description,net_amount,currency
            starting_balance,Starting balance (2026-05-02),0.00,eur
            ending_balance,Ending balance (2026-05-02),38.30,eur
            """;
        new StripeReportRuns(
                        stripe,
                        Map.of(
                                "balance_change_from_activity.itemized.3",
                                activity,
                                "payouts.itemized.3",
                                "payout_id",
                                "balance.summary.1",
                                summary,
                                "payout_reconciliation.itemized.5",
                                "automatic_payout_id"))
                .serve();

        for (int attempt = 0; attempt < 8; attempt++) {
            round();
            due();
        }

        assertThat(stores.fetches().ofDay(DAY))
                .hasSize(4)
                .allMatch(fetch -> fetch.state().equals("taken"));
        assertThat(stores.statements().rows("shop", DAY, 0, 0, 10))
                .extracting(stored -> stored.row().ids().order())
                .containsExactly("A-1", "A-2");
    }

    @Test
    void fetchesTheFundBillOfADayWithoutSales() throws Exception {
        String withdrawal = StatementFixtures.wechatFund(
                List.of(StatementFixtures.wechatMoved("2026-05-02 20:00:00", "", "F4", "提现", "支出", "10.00 5.00")),
                "1",
                "0",
                "0.00",
                "1",
                "10.00");
        var bills = new StatementSource() {
            @Override
            public Duration readyAfter() {
                return Duration.ZERO;
            }

            @Override
            public List<String> supplements() {
                return List.of("fund");
            }

            @Override
            public Fetched fetch(Wanted wanted, Path into, QueryTools tools) throws IOException {
                if (wanted.kind().equals(TRADE) || !wanted.day().equals(DAY)) {
                    return new Fetched.NothingThatDay(Sentence.verbatim("no bill"));
                }
                Files.writeString(into, withdrawal);
                return new Fetched.Whole("");
            }
        };
        format = "wechat";
        var feed = new StatementFetcher.Feed(accounts().account("shop").orElseThrow(), bills, Duration.ZERO, 2, true);

        for (int download = 0; download < 4; download++) {
            factory().fetcher().round(List.of(feed));
        }

        for (LocalDate day : List.of(DAY.minusDays(1), DAY)) {
            assertThat(stores.statements().files("shop", day))
                    .filteredOn(file -> file.coversDay())
                    .extracting(file -> file.format() + " " + file.rowsNew())
                    .containsExactly("wechat 0", day.equals(DAY) ? "wechat-fund 1" : "wechat-fund 0");
        }
    }

    private List<LocalDate> queuedDays() {
        return stores.fetches().wanted("shop").stream()
                .map(view -> view.item().day())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        stripe | ''                            | 7
        stripe | , fetch: "off"                | 0
        stripe | , folder: bills               | 0
        stripe | , folder: bills, fetch: "on"  | 7
        csv    | , csv: { transaction: id, time: at, amount: amount, currency: EUR } | 0
        """)
    void fetchesByDefaultUnlessTheFilesComeAnotherWay(String ofFiles, String keys, int days) throws Exception {
        format = ofFiles;
        fetch = keys;
        made("pending");

        round();

        assertThat(queuedDays()).hasSize(days);
    }

    @Test
    void anAccountWithoutKeysForDownloadsIsReportedOnlyIfFetchIsOn() {
        for (String keys : List.of("", ", fetch: \"on\"")) {
            fetch = keys;
            var config = ((Loading.Loaded) GatewayConfig.parse(yaml().replace("api-key: rk_1", ""), folder, Map.of()))
                    .config();
            var accounts = new ConfiguredAccounts(
                    () -> config, () -> EndpointBindings.of(config.endpoints(), Providers.builtIn()));

            assertThat(accounts.unfetchableAccounts()).hasSize(keys.isEmpty() ? 0 : 1);
        }
    }

    @Test
    void anUpgradeFetchesEarlierDaysOnlyOnRequest() throws Exception {
        change("INSERT INTO retention_mark (name, next_step_time) VALUES ('default-fetch', '2026-05-01 23:00:00')");
        fetch = "";
        made("pending");
        round();
        assertThat(queuedDays()).containsExactly(DAY.minusDays(1), DAY);

        fetch = ", fetch: \"on\"";
        round();
        assertThat(queuedDays()).hasSize(7);
    }

    private String checklist() throws IOException {
        var settings = database.settings();
        Path file = Files.writeString(
                folder.resolve("tallygate.yaml"),
                yaml()
                        + "database: { url: '%s', username: %s, password: '%s' }"
                                .formatted(settings.url(), settings.username(), settings.password()));
        return TestCommands.run("checklist", "--config=" + file).out();
    }

    @Test
    void byDefaultAKeyThatCouldNeverDownloadShowsOnlyInTheChecklist() throws Exception {
        fetch = ", fetch-days: 1";
        assertThat(checklist()).contains("[passed] reconciliation");
        stripe.knows(RUNS, 403, "{}");
        for (int attempt = 0; attempt < 4; attempt++) {
            round();
            due();
        }
        assertThat(alerts).noneMatch(alert -> alert.startsWith("statement-"));
        assertThat(checklist()).contains("[failed] reconciliation", "[shop] ", "403");

        made("succeeded");
        stripe.knows("/v1/files/1/contents", 200, CSV);
        round();
        assertThat(seen().state()).isEqualTo("taken");

        stripe.knows(RUNS, 403, "{}");
        now = now.plus(Duration.ofDays(1));
        round();
        assertThat(alerts).as("it has worked").anyMatch(alert -> alert.startsWith("statement-not-fetched"));
    }

    @Test
    void byDefaultAnOutageIsReportedFromTheStart() throws Exception {
        fetch = ", fetch-days: 1";
        stripe.knows(RUNS, 503, "{}");
        for (int attempt = 0; attempt < 3; attempt++) {
            round();
            due();
        }

        assertThat(alerts).anyMatch(alert -> alert.startsWith("statement-not-fetched"));
    }

    @Test
    void theCommandDownloadsAtOnce() throws Exception {
        var settings = database.settings();
        Path file = Files.writeString(
                folder.resolve("tallygate.yaml"),
                yaml()
                        + "database: { url: '%s', username: %s, password: '%s' }"
                                .formatted(settings.url(), settings.username(), settings.password()));
        String[] fetch = {"reconcile", "fetch", "--config=" + file, "--account=shop", "--day=" + DAY};
        made("pending");
        assertThat(TestCommands.run(fetch).exit()).isEqualTo(1);

        made("succeeded");
        stripe.knows("/v1/files/1/contents", 200, CSV);
        var result = TestCommands.run(fetch);

        assertThat(result.out()).contains("shop 2026-05-02: taken, 1 rows");
        assertThat(result.exit()).isZero();
    }

    @Test
    void downloadsARefusedFileAgain() throws Exception {
        made("succeeded");
        stripe.knows("/v1/files/1/contents", 200, CSV.replace("19.15", "19.16"));
        StatementFetcher node = factory().fetcher();
        node.round(accounts().feeds());
        assertThat(seen().state()).isEqualTo("wanted");
        assertThat(seen().detail().english()).contains("is not net 19.16");
        assertThat(alerts).anyMatch(alert -> alert.startsWith("statement-refused"));
        assertThat(stores.statements().files("shop", DAY)).isEmpty();
        due();
        stripe.knows("/v1/files/1/contents", 200, CSV);
        round();
        assertThat(seen().state()).isEqualTo("taken");
        node.round(accounts().feeds());
        assertThat(alerts).contains("resolved statement-refused");
    }

    @Test
    void theAlertOutlastsARestartAndTheDownloadOfAnotherDay() throws Exception {
        stores.fetches().enqueue(new FetchStore.Item("shop", DAY.minusDays(1), ""));
        stripe.knows(RUNS, 401, "{}");
        factory().fetcher().fetchDue(accounts().feeds());
        alerts.clear();
        made("succeeded");
        stripe.knows("/v1/files/1/contents", 200, CSV);
        round();

        assertThat(seen().state()).isEqualTo("taken");
        assertThat(alerts)
                .filteredOn(alert -> alert.contains("statement-not-fetched"))
                .singleElement()
                .asString()
                .contains("2026-05-01", "rejects these credentials");
    }

    @Test
    void aRefusedFileIsReportedAfterARestartUntilItIsRemoved() throws Exception {
        watched = ", folder: \"" + folder.resolve("in") + "\"";
        Path refused = Files.createDirectories(folder.resolve("in/refused")).resolve("2026-04-01.csv");
        Files.writeString(refused, "x");
        Files.writeString(refused.resolveSibling("2026-04-01.csv.txt"), "no header\n");
        var job = new StatementFolderJob(
                this::config,
                accounts()::account,
                factory().importer(),
                factory().reconciliation(),
                stores,
                related());
        job.round();
        assertThat(alerts)
                .filteredOn(alert -> alert.startsWith("statement-refused"))
                .singleElement()
                .asString()
                .contains("2026-04-01.csv", "no header");

        Files.delete(refused);
        alerts.clear();
        job.round();
        assertThat(alerts)
                .noneMatch(alert -> alert.startsWith("statement-refused"))
                .contains("resolved statement-refused");
    }

    @Test
    void onlyARunOfItsOwnDayEndsTheAlertForTooManyDiscrepancies() {
        var manager = new AlertManager(new LoggedAlerts(), InstantSource.system(), () -> 0, new SimpleMeterRegistry());
        var notifier = new ReconciliationNotifier(
                stores.inquiries(),
                stores.reconciliation().reports(),
                manager,
                () -> {
                    throw new AssertionError("no inquiry is scheduled");
                },
                () -> true);
        var account = accounts().account("shop").orElseThrow();
        notifier.beyondLimit(account, DAY, 3);
        notifier.beyondLimit(account, DAY.plusDays(1), 0);
        assertThat(manager.open()).extracting(Alert::kind).containsExactly("discrepancies-capped");

        notifier.beyondLimit(account, DAY, 0);
        assertThat(manager.open()).isEmpty();
    }

    @Test
    void backsOffAndReportsTheLastError() throws Exception {
        stripe.knows(RUNS, 401, "{}");
        round();
        assertThat(alerts).anyMatch(alert -> alert.startsWith("statement-not-fetched"));
        assertThat(seen().attempts()).isEqualTo(1);
        now = Instant.parse("2026-05-03T14:01:00Z");
        alerts.clear();
        new StatementFolderJob(
                        this::config,
                        accounts()::account,
                        factory().importer(),
                        factory().reconciliation(),
                        stores,
                        related())
                .round();
        assertThat(alerts)
                .singleElement()
                .satisfies(alert -> assertThat(alert)
                        .startsWith("statement-late")
                        .contains("2026-05-02", "rejects these credentials"));
    }

    @Test
    void skipsLeasedAndAlreadyImportedStatements() throws Exception {
        stores.fetches().enqueue(ITEM);
        FetchStore.Leased slow = stores.fetches()
                .leaseDue(List.of("shop"), java.time.Duration.ofHours(1))
                .orElseThrow();
        made("succeeded");
        stripe.knows("/v1/files/1/contents", 200, CSV);
        assertThat(round()).isFalse();
        due();
        round();
        assertThat(seen().state()).isEqualTo("taken");
        assertThat(stores.fetches().end(slow, FetchStore.Outcome.GIVEN_UP, Sentence.verbatim("late")))
                .isFalse();
        change("DELETE FROM statement_fetch");
        assertThat(round()).isFalse();
        assertThat(find(ITEM)).isEmpty();
        assertThat(folder.resolve("statements/shop/2026-05-02")).doesNotExist();
    }
}
