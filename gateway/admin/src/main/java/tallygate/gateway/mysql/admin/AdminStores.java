package tallygate.gateway.mysql.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.mysql.approval.MySqlApprovalStore;
import tallygate.gateway.mysql.encryption.AttemptResponses;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.ConflictRequests;
import tallygate.gateway.mysql.encryption.ContentColumn;
import tallygate.gateway.mysql.encryption.MySqlPayloadVault;
import tallygate.gateway.mysql.encryption.ShopReasons;
import tallygate.gateway.mysql.encryption.WrappingKeys;
import tallygate.gateway.mysql.identity.MySqlIdempotencyStore;
import tallygate.gateway.mysql.identity.MySqlIdentityStore;
import tallygate.gateway.mysql.identity.MySqlLoginAttemptStore;
import tallygate.gateway.mysql.identity.MySqlTokenStore;
import tallygate.gateway.mysql.ingest.MySqlRejectedStore;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.mysql.operations.MySqlBulkStore;
import tallygate.gateway.mysql.operations.MySqlOperationsStore;
import tallygate.gateway.mysql.operations.MySqlRetentionStore;
import tallygate.gateway.mysql.operations.MySqlRevocationStore;
import tallygate.gateway.mysql.operations.MySqlShopStore;
import tallygate.gateway.mysql.operations.MySqlTaskImport;
import tallygate.gateway.mysql.payment.CustomerIndex;
import tallygate.gateway.mysql.reconcile.ReconcileStores;
import tallygate.gateway.mysql.response.FormRows;
import tallygate.gateway.mysql.response.MySqlFormStore;
import tallygate.gateway.mysql.saga.SagaClaims;
import tallygate.gateway.mysql.saga.SagaContent;
import tallygate.gateway.mysql.saga.SagaStores;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.task.admin.RetentionStore;
import tallygate.gateway.task.admin.ShopStore;
import tallygate.gateway.task.intake.TaskImport;

/** Adds the stores of reconciliation and of operators to those of sagas. */
public class AdminStores extends SagaStores {
    public AdminStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        super(settings, wrapping, nanos);
    }

    @Override
    protected List<String> otherWork() {
        return Stream.concat(super.otherWork().stream(), Stream.of(MySqlBulkStore.ANY_RUNNING))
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
        return new MySqlShopStore(pool, new AttemptResponses(cipher));
    }

    public MySqlFormStore responseForms() {
        return new MySqlFormStore(pool, cipher);
    }

    public TaskImport taskImport() {
        return new MySqlTaskImport(pool, cipher);
    }

    public RetentionStore retention() {
        return new MySqlRetentionStore(pool);
    }

    public IdentityStore identity() {
        return new MySqlIdentityStore(pool);
    }

    public LoginAttemptStore attempts() {
        return new MySqlLoginAttemptStore(pool);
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
        return new MySqlBulkStore(pool);
    }

    public RevocationStore revocations() {
        return new MySqlRevocationStore(pool);
    }

    public OperationsStore operations() {
        return new MySqlOperationsStore(pool, cipher);
    }

    public IdempotencyStore idempotency() {
        return new MySqlIdempotencyStore(pool);
    }
}
