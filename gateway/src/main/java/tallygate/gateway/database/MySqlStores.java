package tallygate.gateway.database;

import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import tallygate.config.text.Language;
import tallygate.gateway.admin.store.AdminStores;
import tallygate.gateway.database.check.DatabaseChecks;
import tallygate.gateway.database.check.Evidence;
import tallygate.gateway.database.check.EvidenceQueries;
import tallygate.gateway.database.check.PlanChecks;
import tallygate.gateway.database.check.Restored;
import tallygate.gateway.database.check.RestoredQueries;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.schema.Finding;

/** The stores of all modules, and the checks of the whole database. */
public class MySqlStores extends AdminStores {

    public MySqlStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        super(settings, wrapping, nanos);
    }

    /** @param nanos a monotonic clock, for pauses between connection attempts */
    public static MySqlStores open(DatabaseSettings settings, LongSupplier nanos) {
        return new MySqlStores(settings, WrappingKeys.NONE, nanos);
    }

    /** @param wrapping wraps the keys that encrypt tasks, rejected requests and conflicts */
    public static MySqlStores open(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        return new MySqlStores(settings, wrapping, nanos);
    }

    /**
     * Checks durability, isolation, time, schema and query plans.
     *
     * @param clock this node's, to measure the skew
     */
    public List<Finding> check(InstantSource clock) {
        return check(clock, Language.ENGLISH);
    }

    /** @param language of the finding about data loss on failover */
    public List<Finding> check(InstantSource clock, Language language) {
        return pool.read("check", session -> new DatabaseChecks(session).run(clock, language));
    }

    /** Checks only the plans of hot queries. */
    public List<Finding> plans() {
        return pool.read("plans", PlanChecks::plans);
    }

    /** Compose's backup service renews this duty whenever it has saved all data. Other installations lack it. */
    public boolean isBackupOverdue() {
        return pool.read(
                "backup",
                session -> session.prepare(
                                "SELECT 1 FROM duty WHERE name = 'backup' AND lease_until < UTC_TIMESTAMP(3)")
                        .exists());
    }

    /** The checks plus usage data, for the go-live checklist. */
    public Evidence evidence(InstantSource clock) {
        return pool.read("evidence", session -> new EvidenceQueries(session).run(clock));
    }

    /** Summarises a database restored from a backup. */
    public Restored restored() {
        return pool.read("restored", session -> new RestoredQueries(session).run());
    }

    public RestoreEvidence restoreEvidence() {
        return new RestoreEvidence(pool);
    }

    public InventedDeliveries inventedDeliveries() {
        return new InventedDeliveries(pool, lanes);
    }

    public ClockRepair clockRepair() {
        return new ClockRepair(pool);
    }
}
