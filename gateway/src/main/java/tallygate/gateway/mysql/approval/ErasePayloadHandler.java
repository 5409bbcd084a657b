package tallygate.gateway.mysql.approval;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.payment.CustomerIndex;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.operations.OperatorAction.ErasePayload;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.signature.RawRequest;

/** Erases what a finished task holds of its request, wherever that is stored. */
final class ErasePayloadHandler extends ActionHandler<ErasePayload> {
    private static final String NAME = "payload-erase";
    private static final String ERASE_PAYLOAD = """
        UPDATE async_task
           SET payload = NULL, content = NULL, request_headers = NULL, request_target = NULL, remote_address = NULL,
               payload_key = 0, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status IN ({task.success}, {task.compensated})
        """;
    private static final String KEEP_OWN_EVENT = """
        UPDATE async_task
           SET payload = ?, payload_key = ?, content = NULL, request_target = NULL, request_headers = NULL,
               payment_flags = payment_flags | ?, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;
    private static final String ERASE_HISTORY = "DELETE FROM payload_history WHERE task_id = ?";
    private static final String ERASE_RESPONSES =
            "UPDATE task_attempt SET response = NULL, payload_key = 0 WHERE task_id = ?";
    private static final String ERASE_SAGAS = """
        UPDATE async_task t
          JOIN saga_instance s ON s.biz_id = t.biz_id AND s.task_id = t.id
          LEFT JOIN saga_log l ON l.saga_id = s.saga_id
           SET s.payload = '', l.response = NULL
         WHERE t.id = ? AND s.status IN ({saga.completed}, {saga.compensated})
        """;
    private static final String ERASE_SENDERS = "UPDATE callback_copy SET last_address = NULL WHERE task_id = ?";
    private static final String EMPTY_CONFLICTS =
            "UPDATE callback_conflict SET request = ?, content = NULL, payload_key = 0 WHERE task_id = ?";

    private final PayloadCipher cipher;

    ErasePayloadHandler(PayloadCipher cipher) {
        super(ErasePayload.class, List.of(NAME), Permission.OPERATE);
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, ErasePayload action) throws SQLException {
        TaskId task = action.task();
        LockedTask locked = LockedTask.require(session, cipher, task);
        if (!locked.isEnded()) {
            throw ActionHandler.refused(task, "has not ended, so its payload is still needed");
        }
        List<LockedTask> others = lockRestOfBatch(session, task);
        for (LockedTask other : others) {
            if (!other.isEnded()) {
                throw ActionHandler.refused(
                        task,
                        "shares its request with unfinished task "
                                + other.binding().id());
            }
        }
        LocalizedText summary = others.isEmpty()
                ? LocalizedText.of("effect.erase", task)
                : LocalizedText.of("effect.erase-batch", task, others.size());
        return new Proposal(
                ActionHandler.onTask(NAME, task),
                locked.state(),
                summary.append(TaskAmounts.summary(session, List.of(task))));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        TaskId id = approved.task();
        Optional<LockedTask> found = LockedTask.find(session, cipher, id)
                .filter(locked -> locked.isEnded() && locked.state().equals(approved.detail()));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<LockedTask> others = lockRestOfBatch(session, id);
        if (!others.stream().allMatch(LockedTask::isEnded)) {
            return Optional.empty();
        }
        for (LockedTask other : others) {
            eraseBatchRequest(session, other, found.get().content().content());
        }
        new BatchRequests(session, cipher).delete(id);

        CustomerIndex.erase(session, id);
        session.update(ERASE_HISTORY, id);
        session.update(ERASE_RESPONSES, id);
        session.update(ERASE_SAGAS, id);
        session.update(ERASE_SENDERS, id);
        session.update(EMPTY_CONFLICTS, RequestBytes.whole(RequestBytes.NO_REQUEST), id);
        String before = "content_sha256=" + HexFormat.of().formatHex(found.get().digest());
        return Change.ifUpdated(session.prepare(ERASE_PAYLOAD, id), before, "erased");
    }

    /** Locks the other tasks that came in the same request, so that none is reopened during an erasure. */
    private List<LockedTask> lockRestOfBatch(JdbcSession session, TaskId id) throws SQLException {
        List<LockedTask> others = new ArrayList<>();
        for (TaskId other : new BatchRequests(session, cipher).otherTasks(id)) {
            LockedTask.find(session, cipher, other).ifPresent(others::add);
        }
        return others;
    }

    /** Leaves another task of the batch only its own event, or no payload if that cannot be separated from the erased one. */
    private void eraseBatchRequest(JdbcSession session, LockedTask other, byte[] erased) throws SQLException {
        RawRequest request = other.content().request();
        byte[] event = other.content().content();
        boolean hasCopy = !request.target().isEmpty();
        boolean isWholeBatch = hasCopy ? Arrays.equals(event, request.body()) : event.length == 0;
        if (isWholeBatch || Arrays.equals(event, erased)) {
            session.update(ERASE_PAYLOAD, other.binding().id());
            CustomerIndex.erase(session, new TaskId(other.binding().id()));
        } else if (hasCopy) {
            PayloadCipher.Ciphertext payload = cipher.isEnabled()
                    ? cipher.encrypt(
                            PayloadCipher.pack(BatchRequests.reduced(request, event), Optional.empty()),
                            other.binding().aad())
                    : new PayloadCipher.Ciphertext(0, event);
            // The flag keeps a route with format: original from forwarding the event as if it were the request.
            session.prepare(KEEP_OWN_EVENT)
                    .addBlob(payload.bytes())
                    .addAll(
                            payload.key(),
                            PaymentInfo.Flag.SHARED_REQUEST.when(true),
                            other.binding().id())
                    .update();
        }
    }
}
