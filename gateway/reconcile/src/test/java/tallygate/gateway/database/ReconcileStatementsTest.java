package tallygate.gateway.database;

import tallygate.gateway.reconcile.StatementStore;

class ReconcileStatementsTest extends StatementsContract {
    ReconcileStatementsTest() {
        super(StatementStore.class, "CertificateSql.TASK_TOTALS");
    }
}
