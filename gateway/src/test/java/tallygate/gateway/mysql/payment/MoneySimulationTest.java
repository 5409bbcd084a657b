package tallygate.gateway.mysql.payment;

import static org.assertj.core.api.Assertions.fail;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.mysql.RealRig;
import tallygate.gateway.mysql.TestDatabases;

/**
 * Seeded histories of one payment on a real database: intake, booking, deliveries with every outcome, crashes, operators,
 * expiry, changed routes and rollbacks. {@code -Dmoney.seed=N} replays one, and {@code -Dmoney.seeds=N} runs that many.
 */
@Tag("integration")
class MoneySimulationTest {
    private static final long FIRST_SEED = Long.getLong("money.seed", 0);
    private static final int SEEDS =
            Integer.getInteger("money.seeds", System.getProperty("money.seed") == null ? 40 : 1);

    @Test
    void theLedgerAndEveryReceiverEndAtTheProvidersNet() throws SQLException {
        try (var rig = new RealRig(TestDatabases.embedded());
                Connection connection = rig.database().connect();
                Statement sql = connection.createStatement()) {
            for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
                MoneyHistory history = MoneyHistory.of(seed);
                Optional<String> failure = failure(rig, sql, history);
                if (failure.isPresent()) {
                    MoneyHistory shortest =
                            history.shortened(fewer -> failure(rig, sql, fewer).isPresent());
                    fail(
                            "seed %d: %s, %s%n%s",
                            seed,
                            history.payment(),
                            history.routes(),
                            failure(rig, sql, shortest).orElse(failure.get()));
                }
            }
        }
    }

    /** The steps as they were taken, and what went wrong. */
    private static Optional<String> failure(RealRig rig, Statement sql, MoneyHistory history) {
        var world = new MoneyWorld(rig, sql, history);
        try {
            world.play(history.steps());
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(String.join("\n", world.log()) + "\n" + e);
        }
    }
}
