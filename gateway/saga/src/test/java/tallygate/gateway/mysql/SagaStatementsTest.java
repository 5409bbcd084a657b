package tallygate.gateway.mysql;

import tallygate.gateway.mysql.saga.SagaStores;

class SagaStatementsTest extends StatementsContract {
    SagaStatementsTest() {
        super(SagaStores.class);
    }
}
