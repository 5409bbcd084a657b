package tallygate.gateway.database;

import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.ledger.store.LedgerStores;

/** The ledger's stores on a real database. Its intake also books what it inserts. */
public class LedgerStoreRig extends RealRig {
    public LedgerStoreRig(TestDatabase database) {
        this(database, database.open(LedgerStores::new));
    }

    protected LedgerStoreRig(TestDatabase database, LedgerStores stores) {
        super(database, stores, LedgerStores::intake);
    }

    @Override
    public LedgerStores stores() {
        return (LedgerStores) super.stores();
    }
}
