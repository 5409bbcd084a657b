package tallygate.gateway.database;

import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Adds the stores of all modules, as a node creates them. */
public final class GatewayStoreRig extends LedgerStoreRig {
    private final Database stores = new Database(connections());

    public GatewayStoreRig(TestDatabase database) {
        super(database);
    }

    public Database stores() {
        return stores;
    }
}
