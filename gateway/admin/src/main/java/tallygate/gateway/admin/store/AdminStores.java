package tallygate.gateway.admin.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tallygate.gateway.approval.FormRows;
import tallygate.gateway.approval.MySqlApprovalStore;
import tallygate.gateway.approval.MySqlFormStore;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.encryption.ConflictRequests;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.MySqlPayloadVault;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.MySqlIdempotencyStore;
import tallygate.gateway.identity.MySqlIdentityStore;
import tallygate.gateway.identity.MySqlTokenStore;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.operations.ShopStore;
import tallygate.gateway.operations.TaskImport;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.reconcile.wiring.ReconcileStores;
import tallygate.gateway.saga.sql.SagaClaims;
import tallygate.gateway.saga.sql.SagaContent;
import tallygate.gateway.saga.wiring.SagaStores;
import tallygate.gateway.task.intake.MySqlRejectedStore;

/** Adds the stores of reconciliation and of operators to those of sagas. */
public class AdminStores extends SagaStores {
    public AdminStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        super(settings, wrapping, nanos);
    }

    @Override
    protected List<String> otherWork() {
        return Stream.concat(super.otherWork().stream(), Stream.of(BulkStore.ANY_RUNNING))
                .toList();
    }

    public ReconcileStores reconcile() {
        return new ReconcileStores(pool, cipher, refusals, orders -> SagaClaims.totals(pool, orders));
    }

    public boolean isEncrypted() {
        return cipher.isEnabled();
    }

    public PayloadVault vault() {
        List<ContentColumn> columns = new ArrayList<>(MySqlApprovalStore.CONTENT);
        columns.addAll(List.of(
                FormRows.FORM,
                FormRows.SAMPLE,
                SagaContent.INPUT,
                SagaContent.RESPONSE,
                MySqlRejectedStore.CONTENT,
                ConflictRequests.CONTENT,
                BatchRequests.CONTENT,
                AttemptResponses.CONTENT,
                ShopReasons.CONTENT));
        return new MySqlPayloadVault(pool, cipher, CustomerIndex::replace, columns);
    }

    public ShopStore shop() {
        return new ShopStore(pool, new AttemptResponses(cipher));
    }

    public MySqlFormStore responseForms() {
        return new MySqlFormStore(pool, cipher);
    }

    public TaskImport taskImport() {
        return new TaskImport(pool, cipher);
    }

    public RetentionStore retention() {
        return new RetentionStore(pool);
    }

    public IdentityStore identity() {
        return new MySqlIdentityStore(pool);
    }

    public LoginAttemptStore attempts() {
        return new LoginAttemptStore(pool);
    }

    public TokenStore tokens() {
        return new MySqlTokenStore(pool);
    }

    public ApprovalStore approvals() {
        return approvals(true);
    }

    public ApprovalStore approvals(boolean isRequired) {
        return approvals(isRequired, AdjustmentTasks.NONE);
    }

    public ApprovalStore approvals(boolean isRequired, AdjustmentTasks adjustments) {
        return new MySqlApprovalStore(pool, cipher, lanes, adjustments, isRequired);
    }

    public BulkStore bulk() {
        return new BulkStore(pool);
    }

    public RevocationStore revocations() {
        return new RevocationStore(pool);
    }

    public OperationsStore operations() {
        return new OperationsStore(pool, cipher);
    }

    public IdempotencyStore idempotency() {
        return new MySqlIdempotencyStore(pool);
    }
}
