package tallygate.gateway.database;

import tallygate.gateway.core.CoreStores;

class CoreStatementsTest extends StatementsContract {
    CoreStatementsTest() {
        super(CoreStores.class, "MySqlRejectedPayments.MISSING", "ShopReasons.INSERT", "TaskStates.UNAPPLIED_ATTEMPTS");
    }
}
