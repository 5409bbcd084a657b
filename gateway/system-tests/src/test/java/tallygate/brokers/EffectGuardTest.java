package tallygate.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.guard.Once;
import tallygate.gateway.database.TestDatabases;

/** The guard commits key and effect in one transaction on a real database. */
class EffectGuardTest {
    private static final TestDatabases.TestDatabase DATABASE = TestDatabases.embedded();
    private final EffectGuard guard = EffectGuard.on("applied_effect");

    private Once inNewTransaction(String key, EffectGuard.Effect effect) throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            connection.setAutoCommit(false);
            Once result = guard.inside(connection, key, effect);
            connection.commit();
            return result;
        }
    }

    @BeforeEach
    void tables() throws SQLException {
        execute("DROP TABLE IF EXISTS applied_effect, coupon");
        execute("CREATE TABLE applied_effect (idempotency_key VARBINARY(128) NOT NULL PRIMARY KEY,"
                + " applied_at DATETIME(3) NOT NULL DEFAULT (UTC_TIMESTAMP(3)))");
        execute("CREATE TABLE coupon (id BIGINT AUTO_INCREMENT PRIMARY KEY, customer VARCHAR(32))");
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = DATABASE.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long coupons() throws SQLException {
        try (Connection connection = DATABASE.connect();
                Statement statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT COUNT(*) FROM coupon")) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static void coupon(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO coupon (customer) VALUES ('anna')");
        }
    }

    @Test
    void appliesAnEffectOnceUnderConcurrentDuplicates() throws Exception {
        List<Callable<Once>> calls = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            calls.add(() -> inNewTransaction("shop:paid:pi_1", EffectGuardTest::coupon));
        }
        int applied = 0;
        try (var threads = Executors.newFixedThreadPool(8)) {
            for (Future<Once> call : threads.invokeAll(calls)) {
                applied += call.get() == Once.APPLIED ? 1 : 0;
            }
        }
        assertThat(applied).isEqualTo(1);
        assertThat(coupons()).isEqualTo(1);
    }

    @Test
    void aFailedEffectReleasesItsKey() throws SQLException {
        assertThatThrownBy(() -> inNewTransaction("k", connection -> {
                    coupon(connection);
                    throw new IllegalStateException("the process died here");
                }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(coupons()).isZero();
        assertThat(inNewTransaction("k", EffectGuardTest::coupon)).isEqualTo(Once.APPLIED);
        assertThat(coupons()).isEqualTo(1);
    }

    @Test
    void callersTransactionSurvivesAFailedEffect() throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> guard.inside(connection, "k", _ -> {
                        throw new IllegalStateException("no");
                    }))
                    .isInstanceOf(IllegalStateException.class);
            connection.commit();
        }
        assertThat(inNewTransaction("k", EffectGuardTest::coupon)).isEqualTo(Once.APPLIED);
    }

    @Test
    void requiresATransaction() throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            connection.setAutoCommit(true);
            assertThatThrownBy(() -> guard.inside(connection, "k", EffectGuardTest::coupon))
                    .isInstanceOf(IllegalStateException.class);
        }
        assertThat(coupons()).isZero();
    }
}
