package tallygate.gateway.reconcile.wiring;

import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.imports.MySqlFetchStore;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.ImportedTasks;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.recovery.MerchantProofStore;
import tallygate.gateway.reconcile.recovery.MySqlGapStore;
import tallygate.gateway.reconcile.recovery.MySqlImportedTasks;
import tallygate.gateway.reconcile.recovery.MySqlInquiryStore;
import tallygate.gateway.reconcile.recovery.MySqlMerchantProofStore;
import tallygate.gateway.reconcile.recovery.MySqlOrderQuestionStore;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.store.FundStore;
import tallygate.gateway.reconcile.store.MySqlFundStore;
import tallygate.gateway.reconcile.store.MySqlOrderCheckStore;
import tallygate.gateway.reconcile.store.MySqlOrderStore;
import tallygate.gateway.reconcile.store.MySqlReportStore;
import tallygate.gateway.reconcile.store.MySqlStatementStore;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.reconcile.store.UnwantedEvents;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.MySqlTaskHealthStore;
import tallygate.gateway.task.store.TaskHealthStore;

/** The stores of reconciliation. They have no connections of their own. */
public final class ReconcileStores {
    private final Transactor pool;
    private final PayloadCipher cipher;
    private final KnownRefusals refusals;
    private final MySqlOrderStore.SagaTotals sagaTotals;

    public ReconcileStores(
            Transactor pool, PayloadCipher cipher, KnownRefusals refusals, MySqlOrderStore.SagaTotals sagaTotals) {
        this.pool = pool;
        this.cipher = cipher;
        this.refusals = refusals;
        this.sagaTotals = sagaTotals;
    }

    public TaskHealthStore taskHealth() {
        return new MySqlTaskHealthStore(
                pool, refusals, UnwantedEvents::new, new MySqlDiscrepancyStore(pool)::isResolved);
    }

    public GapStore gaps() {
        return new MySqlGapStore(pool);
    }

    public FundStore funds() {
        return new MySqlFundStore(pool);
    }

    public OrderStore orders() {
        return new MySqlOrderStore(pool, sagaTotals);
    }

    public MySqlOrderCheckStore orderChecks() {
        return new MySqlOrderCheckStore(pool);
    }

    public FetchStore fetches() {
        return new MySqlFetchStore(pool);
    }

    public InquiryStore inquiries() {
        return new MySqlInquiryStore(pool, cipher);
    }

    public MerchantProofStore merchantProofs() {
        return new MySqlMerchantProofStore(pool, cipher);
    }

    public OrderQuestionStore orderQuestions() {
        return new MySqlOrderQuestionStore(pool);
    }

    public Reconciliation.Stores reconciliation() {
        return new Reconciliation.Stores(
                statements(), new MySqlReportStore(pool), funds(), orders(), new MySqlDiscrepancyStore(pool), gaps());
    }

    public ImportedTasks importedTasks() {
        return new MySqlImportedTasks(pool);
    }

    public StatementStore statements() {
        return new MySqlStatementStore(pool);
    }
}
