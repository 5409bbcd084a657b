package tallygate.gateway.database;

import tallygate.gateway.saga.wiring.SagaStores;

class SagaStatementsTest extends StatementsContract {
    SagaStatementsTest() {
        super(SagaStores.class);
    }
}
