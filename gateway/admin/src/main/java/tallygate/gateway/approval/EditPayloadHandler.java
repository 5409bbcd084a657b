package tallygate.gateway.approval;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.Compression;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.operations.InvalidArgumentException;
import tallygate.gateway.operations.OperatorAction.EditPayload;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.TaskId;
import tallygate.signature.HashAlgorithm;

/** Replaces a task's payload with a draft that is stored until the decision. */
final class EditPayloadHandler extends ActionHandler<EditPayload> {
    static final String NAME = "payload-edit";
    private static final String SEPARATOR = " -> ";
    private static final int CONTENT_MAX = 512 * 1024;
    private static final String SAVE_DRAFT =
            "INSERT INTO payload_draft (approval_id, content, payload_key, content_digest) VALUES (?, ?, ?, ?)";
    private static final String DRAFT =
            "SELECT content, payload_key, content_digest FROM payload_draft WHERE approval_id = ?";
    private static final String SET_CONTENT =
            "UPDATE async_task SET content = ?, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND payload_key = 0";
    private static final String SET_PACKED = """
        UPDATE async_task
           SET payload = ?, payload_key = ?, compression = ?, content = NULL, request_target = NULL, request_headers = NULL,
               updated_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;
    private static final String SAVE_HISTORY = """
        INSERT INTO payload_history (task_id, approval_id, content, payload_key, content_digest) VALUES (?, ?, ?, ?, ?)
        """;

    static final ContentColumn DRAFTS = ContentColumn.of(
                    "payload_draft",
                    "content",
                    List.of("approval_id"),
                    row -> contentAad(
                            "payload_draft", TaskId.of(row.getString("object_id")), row.getBytes("content_digest")))
            .with(new ContentColumn.Scan(
                    "t.*, a.object_id", "payload_draft t JOIN approval a ON a.id = t.approval_id", "t.approval_id"));
    static final ContentColumn HISTORY = ContentColumn.of(
            "payload_history",
            "content",
            List.of("task_id", "approval_id"),
            row -> contentAad("payload_history", new TaskId(row.getLong("task_id")), row.getBytes("content_digest")));

    private final PayloadCipher cipher;

    EditPayloadHandler(PayloadCipher cipher) {
        super(EditPayload.class, List.of(NAME), Permission.OPERATE);
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, EditPayload action) throws SQLException {
        int length = new String(action.content(), StandardCharsets.UTF_8).length();
        if (length == 0 || length > CONTENT_MAX) {
            throw new InvalidArgumentException("content", Sentence.of("error.length", CONTENT_MAX, length));
        }
        TaskId task = action.task();
        LockedTask locked = LockedTask.require(session, cipher, task);
        if (!locked.needsOperator()) {
            throw ActionHandler.refused(task, "is neither failed nor held, so its payload cannot be edited");
        }
        byte[] content = CvvRedactor.redacted(action.content());
        String digest = HexFormat.of().formatHex(HashAlgorithm.SHA256.of(content));
        Sentence summary = Sentence.of("effect.edit", task, locked.content().content().length, content.length, digest)
                .append(TaskAmounts.summary(session, List.of(task)));
        return new Proposal(ActionHandler.onTask(NAME, task), locked.state() + SEPARATOR + digest, summary);
    }

    @Override
    public void requested(JdbcSession session, long approval, EditPayload action) throws SQLException {
        byte[] content = CvvRedactor.redacted(action.content());
        byte[] digest = HashAlgorithm.SHA256.of(content);
        PayloadCipher.Ciphertext draft = cipher.encrypt(content, contentAad("payload_draft", action.task(), digest));
        session.update(SAVE_DRAFT, approval, draft.bytes(), draft.key(), digest);
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        String[] detail = approved.detail().split(SEPARATOR, 2);
        Optional<LockedTask> found = LockedTask.find(session, cipher, approved.task())
                .filter(locked -> locked.needsOperator() && locked.state().equals(detail[0]));
        Optional<byte[]> draft = draft(session, approved.id(), approved.task(), approved.detail());
        if (found.isEmpty() || draft.isEmpty()) {
            return Optional.empty();
        }
        LockedTask locked = found.get();
        saveHistory(session, approved.id(), locked);
        store(session, locked, draft.get());
        return Optional.of(new Change(
                "content_sha256=" + HexFormat.of().formatHex(locked.digest()), "content_sha256=" + detail[1]));
    }

    /** Empty if the draft is missing or does not match the requested digest. */
    Optional<byte[]> draft(JdbcSession session, long approval, TaskId id, String detail) throws SQLException {
        try (Row row = session.prepare(DRAFT, approval).rows()) {
            if (!row.next()) {
                return Optional.empty();
            }
            byte[] wanted = HexFormat.of().parseHex(detail.split(SEPARATOR, 2)[1]);
            byte[] content = cipher.decryptOrFail(
                    new PayloadCipher.Ciphertext(row.getInt("payload_key"), row.getBytes("content")),
                    contentAad("payload_draft", id, wanted));
            return Optional.of(content).filter(bytes -> Arrays.equals(HashAlgorithm.SHA256.of(bytes), wanted));
        }
    }

    /** Associated data for a draft or an earlier version of a task's content. */
    private static byte[] contentAad(String table, TaskId task, byte[] digest) {
        byte[] id = ByteBuffer.allocate(8).putLong(task.value()).array();
        return PayloadCipher.aad(table, id, digest);
    }

    private void saveHistory(JdbcSession session, long approval, LockedTask locked) throws SQLException {
        TaskId id = locked.id();
        byte[] digest = locked.digest();
        PayloadCipher.Ciphertext kept =
                cipher.encrypt(locked.content().content(), contentAad("payload_history", id, digest));
        session.update(SAVE_HISTORY, id, approval, kept.bytes(), kept.key(), digest);
    }

    private void store(JdbcSession session, LockedTask locked, byte[] content) throws SQLException {
        if (!cipher.isEnabled() && !locked.binding().isPacked()) {
            session.update(SET_CONTENT, content, locked.binding().id());
            return;
        }
        PayloadCipher.Ciphertext ciphertext = cipher.encrypt(
                Compression.zstd(PayloadCipher.pack(locked.content().request(), Optional.of(content))),
                locked.binding().aad());
        session.update(
                SET_PACKED,
                ciphertext.bytes(),
                ciphertext.key(),
                Compression.ZSTD,
                locked.binding().id());
    }
}
