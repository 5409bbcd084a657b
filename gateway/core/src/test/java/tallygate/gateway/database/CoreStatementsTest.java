package tallygate.gateway.database;

import tallygate.gateway.core.Connections;

class CoreStatementsTest extends StatementsContract {
    CoreStatementsTest() {
        super(Connections.class, "RejectedPayments.MISSING", "ShopReasons.INSERT", "TaskStates.UNAPPLIED_ATTEMPTS");
    }
}
