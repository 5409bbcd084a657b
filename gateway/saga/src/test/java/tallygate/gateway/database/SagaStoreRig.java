package tallygate.gateway.database;

import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.saga.wiring.SagaStores;

/** The stores of the ledger and of sagas on a real database. */
public final class SagaStoreRig extends LedgerStoreRig {
    public SagaStoreRig(TestDatabase database) {
        super(database, database.open(SagaStores::new));
    }

    @Override
    public SagaStores stores() {
        return (SagaStores) super.stores();
    }
}
