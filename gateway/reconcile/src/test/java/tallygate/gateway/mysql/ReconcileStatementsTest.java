package tallygate.gateway.mysql;

import tallygate.gateway.mysql.reconcile.ReconcileStores;

class ReconcileStatementsTest extends StatementsContract {
    ReconcileStatementsTest() {
        super(ReconcileStores.class, "CertificateSql.TASK_TOTALS");
    }
}
