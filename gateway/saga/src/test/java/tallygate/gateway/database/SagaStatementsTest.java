package tallygate.gateway.database;

import tallygate.gateway.saga.store.SagaStore;

class SagaStatementsTest extends StatementsContract {
    SagaStatementsTest() {
        super(SagaStore.class);
    }
}
