package tallygate.gateway.database;

import java.util.Map;
import java.util.function.LongSupplier;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.ledger.store.LedgerStores;
import tallygate.gateway.reconcile.wiring.ReconcileStores;

/** The stores of the ledger and of reconciliation on a real database. No order has a saga. */
public final class ReconcileStoreRig extends LedgerStoreRig {
    public ReconcileStoreRig(TestDatabase database) {
        super(database, database.open(Stores::new));
    }

    @Override
    public Stores stores() {
        return (Stores) super.stores();
    }

    public static final class Stores extends LedgerStores {
        private Stores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
            super(settings, wrapping, nanos);
        }

        public ReconcileStores reconcile() {
            return new ReconcileStores(pool, cipher, refusals, _ -> Map.of());
        }
    }
}
