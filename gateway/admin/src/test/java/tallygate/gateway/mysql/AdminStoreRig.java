package tallygate.gateway.mysql;

import tallygate.gateway.mysql.TestDatabases.TestDatabase;
import tallygate.gateway.mysql.admin.AdminStores;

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
