package tallygate.gateway.bootstrap.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.rendering.Raised;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;

/** The watched folder, on a real database. */
@Tag("mysql")
class StatementFolderJobTest {
    private static final String STRIPE = """
        balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id
        txn_1,2026-05-02 09:00:12,eur,20.00,0.85,19.15,charge,ch_1
        """;

    @TempDir
    private Path folder;

    private final List<String> alerts = new ArrayList<>();
    private Instant now = Instant.parse("2026-05-03T02:00:00Z");

    @BeforeEach
    void clear() {
        alerts.clear();
    }

    private void round(Database stores) throws Exception {
        round(stores, ", folder: \"" + folder + "\"");
    }

    private void round(Database stores, String keys) throws Exception {
        Loading.Loaded loaded = (Loading.Loaded) GatewayConfig.parse("""
            mode: development
            endpoints: [{ name: shop, provider: stripe, secrets: ["whsec_c2VjcmV0c2VjcmV0c2VjcmV0"], route: orders }]
            routes: { orders: { handler: { kind: http, url: "http://127.0.0.1:9/x" } } }
            statements: { shop: { format: stripe%s } }
            """.formatted(keys), folder, Map.of());
        EndpointBindings bindings = EndpointBindings.of(
                loaded.config().endpoints(), tallygate.callback.provider.catalog.Providers.builtIn());
        RuntimeContext runtime = new RuntimeContext(
                        Clock.fixed(now, ZoneOffset.UTC),
                        System::nanoTime,
                        new SplittableRandom(1),
                        new SimpleMeterRegistry())
                .with(new Alerts() {
                    @Override
                    public void raise(Alert alert) {
                        Raised.alert(alert);
                        alerts.add(alert.kind() + " " + alert.summary());
                    }

                    @Override
                    public void resolve(String kind, String subject) {
                        alerts.add("resolved " + kind);
                    }
                });
        TaskIds ids = new TaskIds(12, 0, Clock.systemUTC());
        var factory = new ReconciliationFactory(loaded::config, () -> bindings, stores, ids::next, runtime);
        var accounts = new ConfiguredAccounts(loaded::config, () -> bindings);
        new StatementFolderJob(
                        loaded::config,
                        accounts::account,
                        factory.importer(),
                        factory.reconciliation(),
                        stores,
                        runtime)
                .round();
    }

    private void put(String name, String text, Instant written) throws Exception {
        Path file = Files.writeString(folder.resolve(name), text);
        Files.setLastModifiedTime(file, FileTime.from(written));
    }

    @Test
    void importsGoodFilesAndMovesBadOnesToRefused() throws Exception {
        put("stripe_2026-05-02.csv", STRIPE, now.minusSeconds(60));
        put("stripe_2026-05-01.csv", STRIPE.replace("19.15", "19.16"), now.minusSeconds(60));
        put("stripe_2026-05-03.csv", "still written", now.minusSeconds(1));
        put("nameless.csv", STRIPE, now.minusSeconds(60));
        var database = TestDatabases.embedded();
        try (Connection sql = database.connect();
                var statement = sql.createStatement()) {
            statement.execute(
                    "REPLACE INTO event_gap_mark (source, confirmed_until, configured_at, awaits_switch) VALUES"
                            + " ('shop', '1970-01-01', '2026-01-01', FALSE)");
        }
        try (Database stores = new Database(database.open())) {
            round(stores);

            assertThat(folder.resolve("taken/stripe_2026-05-02.csv")).exists();
            assertThat(folder.resolve("refused/stripe_2026-05-01.csv")).exists();
            assertThat(folder.resolve("refused/stripe_2026-05-01.csv.txt"))
                    .content()
                    .contains("is not net 19.16");
            assertThat(folder.resolve("refused/nameless.csv.txt")).content().contains("has no statement day in it");
            assertThat(folder.resolve("stripe_2026-05-03.csv")).exists();
            assertThat(stores.statements().certificates(LocalDate.parse("2026-05-02")))
                    .singleElement()
                    .satisfies(
                            certificate -> assertThat(certificate.isComplete()).isFalse());
            assertThat(stores.discrepancies().counts())
                    .extracting(count -> count.kind())
                    .containsExactly("callback-missing");
            assertThat(alerts).anyMatch(alert -> alert.startsWith("statement-refused"));
        }
    }

    @Test
    void alertsWhenAStatementIsLate() throws Exception {
        var database = TestDatabases.embedded();
        try (Database stores = new Database(database.open());
                Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            now = Instant.parse("2026-05-03T13:59:00Z");
            round(stores);
            assertThat(alerts).as("for a day before the installation").containsExactly("resolved statement-late");
            alerts.clear();
            sql.execute("UPDATE event_gap_mark SET configured_at = '2026-05-01 12:00:00'");
            round(stores);
            assertThat(alerts).containsExactly("statement-late the statement of 2026-05-01 has not arrived");
            alerts.clear();
            put("stripe_20260502.csv", STRIPE, now.minusSeconds(60));
            now = Instant.parse("2026-05-03T14:01:00Z");
            round(stores);
            assertThat(alerts).contains("resolved statement-late");
        }
    }

    @Test
    void aStatementThatIsFetchedByDefaultIsLateOnlyAfterOneHasCome() throws Exception {
        var database = TestDatabases.embedded();
        try (Database stores = new Database(database.open());
                Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            now = Instant.parse("2026-05-03T13:59:00Z");
            round(stores);
            sql.execute("UPDATE event_gap_mark SET configured_at = '2026-04-01 12:00:00'");
            alerts.clear();
            round(stores, "");
            assertThat(alerts).isEmpty();

            sql.execute("INSERT INTO statement_fetch (source, bill_day, status) VALUES ('shop', '2026-04-30', 1)");
            round(stores, "");
            assertThat(alerts).containsExactly("statement-late the statement of 2026-05-01 has not arrived");
        }
    }

    @Test
    void readsTheDayFromTheFileName() throws Exception {
        assertThat(StatementFolderJob.day("STL-20260301.A.01.011.CSV")).isEqualTo("2026-03-01");
        assertThat(StatementFolderJob.day("2088_20260301_业务明细.zip")).isEqualTo("2026-03-01");
        assertThatThrownBy(() -> StatementFolderJob.day("x-2026-13-01.csv")).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> StatementFolderJob.day("bill-202603011.csv")).hasMessageContaining("no statement day");
    }
}
