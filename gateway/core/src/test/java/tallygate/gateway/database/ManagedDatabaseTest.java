package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.core.CommitProbe;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.ConnectionPool;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.schema.Finding;

/** What goes wrong between the gateway and a cloud's database is named. */
@Tag("slow")
class ManagedDatabaseTest {
    private final TestDatabase mysql = TestDatabases.mysql().orElseGet(() -> Assumptions.abort(TestDatabases.NO_MYSQL));

    @Test
    void warnsOfAProxyThatSplitsTransactions() throws SQLException {
        try (Connections direct = mysql.open();
                Connection primary = mysql.connect();
                Connection replica = TestDatabases.embedded().connect();
                var pool = new ConnectionPool(mysql.settings(), new ConnectionFactory(mysql.settings()))) {
            assertThat(direct.probeRouting().level()).isEqualTo(Finding.Level.OK);

            Finding split = new CommitProbe(splitting(primary, replica), pool).routing();

            assertThat(split.level()).isEqualTo(Finding.Level.WARNING);
            assertThat(split.value()).contains("another server");
        }
        assertThat(RootSql.query(mysql, "SELECT name FROM duty WHERE name LIKE 'probe%'"))
                .isEmpty();
    }

    /** Sends a transaction's reads to the replica until it has written. */
    private static Transactor splitting(Connection primary, Connection replica) {
        return new Transactor() {
            @Override
            public <T> T run(String what, Mode mode, Work<T> work) {
                var hasWritten = new AtomicBoolean();
                Object routed = Proxy.newProxyInstance(
                        Connection.class.getClassLoader(),
                        new Class<?>[] {Connection.class},
                        (_, method, arguments) -> {
                            if (!method.getName().equals("prepareStatement")) {
                                return method.invoke(primary, arguments);
                            }
                            if (!arguments[0].toString().startsWith("SELECT")) {
                                hasWritten.set(true);
                            }
                            // A session keeps its statements, so the server is chosen when one runs.
                            Object onPrimary = method.invoke(primary, arguments);
                            Object onReplica = hasWritten.get() ? onPrimary : method.invoke(replica, arguments);
                            return Proxy.newProxyInstance(
                                    Connection.class.getClassLoader(),
                                    new Class<?>[] {method.getReturnType()},
                                    (_, call, values) -> call.invoke(hasWritten.get() ? onPrimary : onReplica, values));
                        });
                try (var session = new JdbcSession((Connection) routed)) {
                    return Transactor.inside(session, what, mode, work);
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }

    @ParameterizedTest
    @CsvSource({
        "sslMode=VERIFY_CA, (?i).*(trust anchor|certification path).*",
        "sslMode=VERIFY_IDENTITY, (?i).*(trust anchor|certification path).*",
        "sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:absent.p12, .*absent.p12.*",
        "sslMode=REQUIRED&tlsVersions=TLSv1.2&tlsCiphersuites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,"
                + " .*handshake_failure.*"
    })
    void aFailedHandshakeNamesItsCause(String parameters, String cause) {
        DatabaseSettings plain = mysql.settings();
        var settings = new DatabaseSettings(
                plain.url().replaceFirst("\\?.*", "") + "?" + parameters,
                plain.username(),
                plain.password(),
                plain.timeouts(),
                plain.poolSize());
        var connector = new ConnectionFactory(settings);
        try (var writer =
                new DedicatedConnection("writer", connector, Duration.ofSeconds(30), System::nanoTime, () -> {})) {
            assertThatThrownBy(() -> writer.exists("read", "SELECT 1"))
                    .hasMessageStartingWith("read: the TLS handshake failed: ")
                    .hasMessageMatching(cause)
                    .hasMessageNotContaining("disk");
        }
    }
}
