package tallygate.gateway.cli.support;

import static tallygate.gateway.cli.support.Terminal.message;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.GatewayConfig;
import tallygate.gateway.bootstrap.factory.SagaDefinitionFactory;
import tallygate.gateway.database.Database;

/** Compares a configuration with what the database holds. It writes nothing, and works before the schema is migrated. */
public final class StoredConflicts {
    private static final Logger log = LoggerFactory.getLogger(StoredConflicts.class);

    private StoredConflicts() {}

    /** The reasons why a node cannot start with this configuration, as messages. */
    public static List<String> find(Database database, GatewayConfig config, Instant now) {
        List<String> conflicts = new ArrayList<>(SagaDefinitionFactory.changed(database, config));
        if (!conflicts.isEmpty()) {
            conflicts.add(message("serve.saga-changed"));
        }
        database.connections()
                .checkPayloadKeys()
                .ifPresent(fault -> conflicts.add(message("serve.payload-key", fault)));
        var orphans = OrphanedAccounts.find(database.accounts(), config.endpoints(), now);
        if (!orphans.renamed().isEmpty()) {
            conflicts.add(message("serve.orphaned-accounts", orphans.renamed()));
        }
        if (!orphans.removed().isEmpty()) {
            log.warn(
                    "accounts={} have unfinished or recent tasks, but no endpoint. If one was renamed, set formerly on"
                            + " its endpoint, or late duplicates are delivered as new",
                    orphans.removed());
        }
        return conflicts;
    }
}
