package tallygate.gateway.database;

import tallygate.gateway.reconcile.wiring.ReconcileStores;

class ReconcileStatementsTest extends StatementsContract {
    ReconcileStatementsTest() {
        super(ReconcileStores.class, "CertificateSql.TASK_TOTALS");
    }
}
