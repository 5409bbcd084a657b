package tallygate.gateway.mysql.operations;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.PayloadRows;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.encryption.UnreadableException;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;

/** Executes an action inside its approval's transaction, provided the object has not changed since the request. */
final class ApprovedActionExecutor {
    static final String EDIT = "payload-edit";
    static final String ERASE = "payload-erase";
    static final String REVOKE = "key-revoke";
    static final String DELIVER = "discrepancy-deliver";
    static final String BULK = "bulk-retry";
    static final String REWRAP = "payload-key-rewrap";
    static final String REENCRYPT = "payload-reencrypt";

    private static final String REOPEN = """
        UPDATE async_task
           SET status = {task.pending}, retry_count = 0, crashes = 0, wait_reason = {wait.none},
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND CONCAT(status, '.', lease_epoch, '.', retry_count) = ? AND status = {task.success} AND payload IS NOT NULL
        """;
    /** A run of the discrepancy's day then delivers the row, if its webhook is still missing. */
    private static final String APPROVE_DELIVERY =
            "UPDATE discrepancy SET delivery = {delivery.approved} WHERE id = ? AND theirs_minor = ? AND delivery ="
                    + " {delivery.available} AND status <> {discrepancy.resolved}";

    private static final String START =
            "UPDATE bulk_job SET status = {job.runs}, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND status ="
                    + " {job.waits_for_approval}";
    private static final String START_REENCRYPTION =
            "INSERT INTO retention_mark (name) VALUES ('reencrypt') ON DUPLICATE KEY UPDATE last_id = 0";
    private static final String TASK = """
        SELECT %s,
               CONCAT(status, '.', lease_epoch, '.', retry_count) AS version, status, wait_reason
          FROM async_task
         WHERE id = ? AND payload IS NOT NULL
           FOR UPDATE
        """.formatted(PayloadRows.COLUMNS);
    private static final String DRAFT =
            "SELECT content, payload_key, content_digest FROM payload_draft WHERE approval_id = ?";
    private static final String SET_CONTENT =
            "UPDATE async_task SET content = ?, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND payload_key = 0";
    private static final String SET_CIPHERTEXT = """
        UPDATE async_task
           SET payload = ?, payload_key = ?, content = NULL, request_target = NULL, request_headers = NULL,
               updated_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;
    private static final String SAVE_HISTORY = """
        INSERT INTO payload_history (task_id, approval_id, content, payload_key, content_digest) VALUES (?, ?, ?, ?, ?)
        """;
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
    private static final String REVOCATION = """
        INSERT INTO key_revocation (endpoint, key_id, from_at, last_id, asked_by)
        VALUES (?, ?, CAST(? AS DATETIME(3)),
                GREATEST(0, TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', CAST(? AS DATETIME(3))) DIV 1000) << 22, ?)
        """;

    private final JdbcSession session;
    private final PayloadCipher cipher;

    ApprovedActionExecutor(JdbcSession session, PayloadCipher cipher) {
        this.session = session;
        this.cipher = cipher;
    }

    /** The requester, the reason and the approver. */
    record Approved(String requestedBy, String reason, Actor by) {}

    /** The object's state before and after, for the audit log. */
    record Change(String before, String after) {}

    /** A task under its row lock. */
    record LockedTask(
            TaskContent content,
            PayloadRows.RowBinding binding,
            String version,
            boolean isEnded,
            boolean needsOperator) {
        byte[] digest() {
            return HashAlgorithm.SHA256.of(content.content());
        }
    }

    /** @return empty, with nothing done, if the object has changed since the request */
    Optional<Change> execute(long approval, Approval.Action action, String detail, Approved approved)
            throws SQLException {
        return switch (action.name()) {
            case BULK -> updateOne(session.prepare(START, number(action)), "", "runs");
            case DELIVER ->
                updateOne(
                        session.prepare(APPROVE_DELIVERY, number(action), Long.parseLong(detail)),
                        "",
                        "delivery approved");
            case EDIT -> edit(approval, new TaskId(number(action)), detail);
            case ERASE -> erase(new TaskId(number(action)), detail);
            case LedgerCorrections.ASSIGN -> new LedgerCorrections(session).assign(new TaskId(number(action)), detail);
            case LedgerCorrections.VOID -> new LedgerCorrections(session).voidEvent(new TaskId(number(action)));
            case REVOKE -> revoke(action, detail, approved.requestedBy());
            case HeldTaskReleaser.ONE -> new HeldTaskReleaser(session).releaseOne(number(action), detail);
            case HeldTaskReleaser.SOME -> new HeldTaskReleaser(session).releaseAll(approval, detail, approved);
            case REWRAP -> isNewest(detail) ? Optional.of(rewrap(detail)) : Optional.empty();
            case REENCRYPT -> isNewest(detail) ? Optional.of(startReencryption()) : Optional.empty();
            default ->
                updateOne(session.prepare(REOPEN, number(action), detail), "version=" + detail, "status=pending");
        };
    }

    private static long number(Approval.Action action) {
        return Long.parseLong(action.objectId());
    }

    private static Optional<Change> updateOne(Params update, String before, String after) throws SQLException {
        return update.update() == 1 ? Optional.of(new Change(before, after)) : Optional.empty();
    }

    /** Empty when there is no such task, or its content is gone. */
    Optional<LockedTask> lockTask(TaskId id) throws SQLException {
        try (Row row = session.prepare(TASK, id).rows()) {
            if (!row.next()) {
                return Optional.empty();
            }
            PayloadRows.Payload payload = PayloadRows.read(row, id.value(), cipher);
            int status = row.getInt("status");
            return Optional.of(new LockedTask(
                    payload.content(),
                    payload.binding(),
                    row.getString("version"),
                    status == TaskStatus.SUCCESS.code() || status == TaskStatus.COMPENSATED.code(),
                    status == TaskStatus.FAILED.code()
                            || (status == TaskStatus.PENDING.code()
                                    && row.getInt("wait_reason") == WaitReason.HELD.code())));
        } catch (UnreadableException e) {
            throw new StoreException(StoreException.Kind.REFUSED, "task " + id + ": " + e.getMessage());
        }
    }

    /** What a request about a task is bound to: its version and the digest of its content. */
    static String fingerprint(LockedTask locked) {
        return locked.version() + " " + HexFormat.of().formatHex(locked.digest());
    }

    private Optional<Change> edit(long approval, TaskId id, String detail) throws SQLException {
        String[] fingerprint = detail.split(" -> ", 2);
        Optional<LockedTask> found = lockTask(id)
                .filter(locked -> locked.needsOperator() && fingerprint(locked).equals(fingerprint[0]));
        Optional<byte[]> fresh = found.isPresent() ? draft(approval, id, fingerprint[1]) : Optional.empty();
        if (found.isEmpty() || fresh.isEmpty()) {
            return Optional.empty();
        }
        LockedTask locked = found.get();
        saveHistory(approval, locked);
        store(locked, fresh.get());
        return Optional.of(new Change(
                "content_sha256=" + HexFormat.of().formatHex(locked.digest()), "content_sha256=" + fingerprint[1]));
    }

    /** Empty if the draft is missing or does not match the requested digest. */
    Optional<byte[]> draft(long approval, TaskId id, String digest) throws SQLException {
        try (Row row = session.prepare(DRAFT, approval).rows()) {
            if (!row.next()) {
                return Optional.empty();
            }
            byte[] wanted = HexFormat.of().parseHex(digest);
            byte[] content = cipher.decryptOrFail(
                    new PayloadCipher.Ciphertext(row.getInt("payload_key"), row.getBytes("content")),
                    contentAad("payload_draft", id, wanted));
            return Optional.of(content).filter(bytes -> Arrays.equals(HashAlgorithm.SHA256.of(bytes), wanted));
        }
    }

    /** Associated data for a draft or an earlier version of a task's content. */
    static byte[] contentAad(String table, TaskId task, byte[] digest) {
        byte[] id = ByteBuffer.allocate(8).putLong(task.value()).array();
        return PayloadCipher.aad(table, id, digest);
    }

    private void saveHistory(long approval, LockedTask locked) throws SQLException {
        TaskId id = new TaskId(locked.binding().id());
        byte[] digest = locked.digest();
        PayloadCipher.Ciphertext kept =
                cipher.encrypt(locked.content().content(), contentAad("payload_history", id, digest));
        session.update(SAVE_HISTORY, id, approval, kept.bytes(), kept.key(), digest);
    }

    private void store(LockedTask locked, byte[] content) throws SQLException {
        if (!cipher.isEnabled() && locked.binding().key() == 0) {
            session.update(SET_CONTENT, content, locked.binding().id());
            return;
        }
        PayloadCipher.Ciphertext ciphertext = cipher.encrypt(
                PayloadCipher.pack(locked.content().request(), Optional.of(content)),
                locked.binding().aad());
        session.update(
                SET_CIPHERTEXT,
                ciphertext.bytes(),
                ciphertext.key(),
                locked.binding().id());
    }

    private Optional<Change> erase(TaskId id, String detail) throws SQLException {
        Optional<LockedTask> found = lockTask(id)
                .filter(locked -> locked.isEnded() && fingerprint(locked).equals(detail));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<LockedTask> others = lockRestOfBatch(id);
        if (!others.stream().allMatch(LockedTask::isEnded)) {
            return Optional.empty();
        }
        for (LockedTask other : others) {
            eraseBatchRequest(other, found.get().content().content());
        }
        new BatchRequests(session, cipher).delete(id);

        session.update(ERASE_HISTORY, id);
        session.update(ERASE_RESPONSES, id);
        session.update(ERASE_SAGAS, id);
        session.update(ERASE_SENDERS, id);
        session.update(EMPTY_CONFLICTS, RequestBytes.whole(RequestBytes.NO_REQUEST), id);
        String before = "content_sha256=" + HexFormat.of().formatHex(found.get().digest());
        return updateOne(session.prepare(ERASE_PAYLOAD, id), before, "erased");
    }

    /** Locks the other tasks that came in the same request, so that none is reopened during an erasure. */
    List<LockedTask> lockRestOfBatch(TaskId id) throws SQLException {
        List<LockedTask> others = new ArrayList<>();
        for (TaskId other : new BatchRequests(session, cipher).otherTasks(id)) {
            lockTask(other).ifPresent(others::add);
        }
        return others;
    }

    /** Leaves another task of the batch only its own event, or no payload if that cannot be separated from the erased one. */
    private void eraseBatchRequest(LockedTask other, byte[] erased) throws SQLException {
        RawRequest request = other.content().request();
        byte[] event = other.content().content();
        boolean hasCopy = !request.target().isEmpty();
        boolean isWholeBatch = hasCopy ? Arrays.equals(event, request.body()) : event.length == 0;
        if (isWholeBatch || Arrays.equals(event, erased)) {
            session.update(ERASE_PAYLOAD, other.binding().id());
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
                            Flag.SHARED_REQUEST.when(true),
                            other.binding().id())
                    .update();
        }
    }

    /** Whether this node's newest wrapping key is still the one that the request named. */
    private boolean isNewest(String key) {
        return cipher.isEnabled() && cipher.keys().newest().equals(key);
    }

    private Change rewrap(String newest) throws SQLException {
        Map<String, Integer> done = cipher.keys().rewrap(session);
        int all = done.values().stream().mapToInt(Integer::intValue).sum();
        return new Change("wrapped_by=" + String.join(",", done.keySet()), all + " keys wrapped_by=" + newest);
    }

    private Change startReencryption() throws SQLException {
        session.update(START_REENCRYPTION);
        return new Change("", "begun");
    }

    /** What a request about a task's state is bound to. */
    static String version(TaskRow task) {
        return task.status().code() + "." + task.leaseEpoch() + "." + task.retryCount();
    }

    /** @param detail {@code KEY from INSTANT} */
    private Optional<Change> revoke(Approval.Action action, String detail, String requestedBy) throws SQLException {
        int at = detail.lastIndexOf(" from ");
        String from = Params.text(Instant.parse(detail.substring(at + 6)));
        Params insert =
                session.prepare(REVOCATION, action.objectId(), detail.substring(0, at), from, from, requestedBy);
        return updateOne(insert, "", detail + ": tasks received since then are put on hold");
    }

    /** A digest of everything that the approver approves. */
    static byte[] digest(Approval.Action action, String detail, String effect) {
        var sha = HashAlgorithm.SHA256.newDigest();
        for (String part : List.of(action.name(), action.objectType(), action.objectId(), detail, effect)) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            sha.update(ByteBuffer.allocate(4).putInt(bytes.length).array());
            sha.update(bytes);
        }
        return sha.digest();
    }
}
