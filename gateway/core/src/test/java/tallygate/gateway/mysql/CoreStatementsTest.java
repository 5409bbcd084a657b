package tallygate.gateway.mysql;

import tallygate.gateway.mysql.core.CoreStores;

class CoreStatementsTest extends StatementsContract {
    CoreStatementsTest() {
        super(CoreStores.class, "MySqlRejectedPayments.MISSING", "ShopReasons.INSERT", "TaskStates.UNAPPLIED_ATTEMPTS");
    }
}
