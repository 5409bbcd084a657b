package tallygate.gateway.database;

import tallygate.gateway.core.CoreStores;

class CoreStatementsTest extends StatementsContract {
    CoreStatementsTest() {
        super(CoreStores.class, "RejectedPayments.MISSING", "ShopReasons.INSERT", "TaskStates.UNAPPLIED_ATTEMPTS");
    }
}
