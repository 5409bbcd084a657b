package tallygate.gateway.reconcile.wiring;

import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.ImportedTasks;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.recovery.MerchantProofStore;
import tallygate.gateway.reconcile.recovery.MySqlGapStore;
import tallygate.gateway.reconcile.recovery.MySqlInquiryStore;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.store.FundStore;
import tallygate.gateway.reconcile.store.MySqlStatementStore;
import tallygate.gateway.reconcile.store.OrderCheckStore;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.reconcile.store.UnwantedEvents;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.TaskHealthStore;

/** The stores of reconciliation. They have no connections of their own. */
public final class ReconcileStores {
    private final Transactor pool;
    private final PayloadCipher cipher;
    private final KnownRefusals refusals;
    private final OrderStore.SagaTotals sagaTotals;

    public ReconcileStores(
            Transactor pool, PayloadCipher cipher, KnownRefusals refusals, OrderStore.SagaTotals sagaTotals) {
        this.pool = pool;
        this.cipher = cipher;
        this.refusals = refusals;
        this.sagaTotals = sagaTotals;
    }

    public TaskHealthStore taskHealth() {
        return new TaskHealthStore(pool, refusals, UnwantedEvents::new, new MySqlDiscrepancyStore(pool)::isResolved);
    }

    public GapStore gaps() {
        return new MySqlGapStore(pool);
    }

    public FundStore funds() {
        return new FundStore(pool);
    }

    public OrderStore orders() {
        return new OrderStore(pool, sagaTotals);
    }

    public OrderCheckStore orderChecks() {
        return new OrderCheckStore(pool);
    }

    public FetchStore fetches() {
        return new FetchStore(pool);
    }

    public InquiryStore inquiries() {
        return new MySqlInquiryStore(pool, cipher);
    }

    public MerchantProofStore merchantProofs() {
        return new MerchantProofStore(pool, cipher);
    }

    public OrderQuestionStore orderQuestions() {
        return new OrderQuestionStore(pool);
    }

    public Reconciliation.Stores reconciliation() {
        return new Reconciliation.Stores(
                statements(), new ReportStore(pool), funds(), orders(), new MySqlDiscrepancyStore(pool), gaps());
    }

    public ImportedTasks importedTasks() {
        return new ImportedTasks(pool);
    }

    public StatementStore statements() {
        return new MySqlStatementStore(pool);
    }
}
