package tallygate.gateway.admin.store;

import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.approval.FormRows;
import tallygate.gateway.approval.MySqlApprovalStore;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.encryption.ConflictRequests;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.MySqlPayloadVault;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.saga.sql.SagaContent;
import tallygate.gateway.task.intake.MySqlRejectedStore;

/** Lists the encrypted columns of all modules, apart from a task's own request, for key rotation. */
public final class ContentColumns {
    private ContentColumns() {}

    public static PayloadVault vault(Transactor pool, PayloadCipher cipher) {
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
}
