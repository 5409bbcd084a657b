package tallygate.gateway.database;

import tallygate.gateway.database.TestDatabases.TestDatabase;

/** All stores on a real database, with the checks of its settings and query plans. */
public final class GatewayStoreRig extends LedgerStoreRig {
    public GatewayStoreRig(TestDatabase database) {
        super(database, database.open(MySqlStores::new));
    }

    @Override
    public MySqlStores stores() {
        return (MySqlStores) super.stores();
    }
}
