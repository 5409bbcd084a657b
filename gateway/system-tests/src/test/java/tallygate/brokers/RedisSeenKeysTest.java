package tallygate.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClient;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.guard.Once;
import tallygate.callback.guard.RedisSeenKeys;
import tallygate.gateway.database.TestDatabases;

/** A real Redis in front of the unique index of a real database. */
@Tag("slow")
class RedisSeenKeysTest {
    private static final TestDatabases.TestDatabase DATABASE = TestDatabases.embedded();
    private static final String KEY = "shop:paid:pi_1";

    private final RedisServer redis;
    private final RedisClient client;
    private final EffectGuard guard;

    RedisSeenKeysTest(@TempDir Path folder) throws IOException {
        Optional<RedisServer> server = RedisServer.start(folder);
        assumeTrue(server.isPresent(), "no Redis here: Debian's redis-server is not installed");
        redis = server.orElseThrow();
        client = redis.client();
        guard = EffectGuard.on("applied_effect").behind(new RedisSeenKeys(client, "seen:", Duration.ofHours(24)));
    }

    @BeforeEach
    void createTables() throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            execute(connection, "DROP TABLE IF EXISTS applied_effect, coupon");
            execute(connection, EffectGuard.TABLE);
            execute(connection, "CREATE TABLE coupon (id BIGINT AUTO_INCREMENT PRIMARY KEY)");
        }
    }

    @AfterEach
    void stopRedis() {
        client.close();
        redis.close();
    }

    @Test
    void aDuplicateOfACachedKeyTouchesNoTable() throws SQLException {
        assertThat(deliver()).isEqualTo(Once.APPLIED);
        assertThat(client.ttl("seen:" + KEY)).isBetween(86_000L, 86_400L);
        try (Connection connection = DATABASE.connect()) {
            execute(connection, "DROP TABLE applied_effect");
        }

        assertThat(deliver()).isEqualTo(Once.BEFORE);
        assertThat(coupons()).isOne();
    }

    @Test
    void aRolledBackKeyIsNotCached() throws SQLException {
        try (Connection connection = begin()) {
            guard.inside(connection, KEY, RedisSeenKeysTest::addCoupon);
            assertThat(client.dbSize()).as("before the commit").isZero();
            connection.rollback();
        }

        assertThatTheRetryApplies();
    }

    @Test
    void aFailedCommitCachesNothing() throws SQLException {
        try (Connection connection = begin();
                Connection other = DATABASE.connect()) {
            guard.inside(connection, KEY, RedisSeenKeysTest::addCoupon);
            execute(other, "KILL " + number(connection, "SELECT CONNECTION_ID()"));
            assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
        }

        assertThatTheRetryApplies();
    }

    @Test
    void theKeyOfAFailedEffectIsNotCachedAlthoughTheCallerCommits() throws SQLException {
        try (Connection connection = begin()) {
            assertThatThrownBy(() -> guard.inside(connection, KEY, same -> execute(same, "not SQL")))
                    .isInstanceOf(SQLException.class);
            connection.commit();
        }

        assertThatTheRetryApplies();
    }

    @Test
    void aKeyCannotBeCachedBeforeItsCommit() throws SQLException {
        try (Connection connection = begin()) {
            guard.inside(connection, KEY, RedisSeenKeysTest::addCoupon);

            assertThatThrownBy(() -> guard.remember(connection, KEY)).isInstanceOf(IllegalStateException.class);
            rememberOnAnotherConnection();

            assertThat(client.dbSize()).isZero();
            connection.rollback();
        }
    }

    @Test
    void theIndexCatchesAKeyThatRedisForgotAndItIsCachedAgain() throws SQLException {
        deliver();
        client.flushAll();

        assertThat(deliver()).isEqualTo(Once.BEFORE);
        assertThat(coupons()).isOne();
        assertThat(client.keys("*")).containsExactly("seen:" + KEY);
    }

    @Test
    void appliesAnEffectOnceWhileRedisIsDown() throws SQLException {
        redis.close();

        assertThat(deliver()).isEqualTo(Once.APPLIED);
        assertThat(deliver()).isEqualTo(Once.BEFORE);
        assertThat(coupons()).isOne();
    }

    /** Even a caller that asks to remember the lost key, as from a finally block, must not lose the effect. */
    private void assertThatTheRetryApplies() throws SQLException {
        rememberOnAnotherConnection();
        assertThat(client.dbSize()).isZero();
        assertThat(deliver()).isEqualTo(Once.APPLIED);
        assertThat(coupons()).isOne();
    }

    private void rememberOnAnotherConnection() throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            connection.setAutoCommit(true);
            guard.remember(connection, KEY);
        }
    }

    /** The sequence that java.md shows. */
    private Once deliver() throws SQLException {
        try (Connection connection = begin()) {
            Once result = guard.inside(connection, KEY, RedisSeenKeysTest::addCoupon);
            connection.commit();
            connection.setAutoCommit(true);
            guard.remember(connection, KEY);
            return result;
        }
    }

    private static Connection begin() throws SQLException {
        Connection connection = DATABASE.connect();
        connection.setAutoCommit(false);
        return connection;
    }

    private static void addCoupon(Connection connection) throws SQLException {
        execute(connection, "INSERT INTO coupon () VALUES ()");
    }

    private static long coupons() throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            return number(connection, "SELECT COUNT(*) FROM coupon");
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long number(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }
}
