package tallygate.gateway.database;

import tallygate.gateway.admin.store.AdminStores;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** The stores of admin and the earlier modules on a real database. */
public final class AdminStoreRig extends LedgerStoreRig {
    public AdminStoreRig(TestDatabase database) {
        super(database, database.open(AdminStores::new));
    }

    @Override
    public AdminStores stores() {
        return (AdminStores) super.stores();
    }
}
