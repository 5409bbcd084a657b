package tallygate.gateway.encryption;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.signature.RawRequest;

/**
 * Stores a large webhook request with several events (a <em>batch</em>) once, in {@code batch_request}. The row of each
 * task then holds only its own event, and {@link #restore} adds the request when the task is read. A small batch has no
 * row here: each of its tasks keeps a copy of the request.
 */
public final class BatchRequests {
    private static final String INSERT = """
        INSERT INTO batch_request (batch_id, first_task_id, last_task_id, request, payload_key)
        VALUES (?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE first_task_id = LEAST(first_task_id, VALUES(first_task_id)),
                                last_task_id = GREATEST(last_task_id, VALUES(last_task_id))
        """;
    private static final String FIND = "SELECT payload_key, request FROM batch_request WHERE batch_id = ?";
    private static final String ENDING_BETWEEN = """
        SELECT batch_id, first_task_id, last_task_id FROM batch_request WHERE last_task_id > ? AND last_task_id <= ?
        """;

    /** The range of ids is bound, because a subquery that takes it from the request's row reads every task. */
    private static final String DELETE_UNUSED = """
        DELETE FROM batch_request
         WHERE batch_id = ? AND first_task_id = ? AND last_task_id = ?
           AND NOT EXISTS (SELECT 1 FROM async_task
                            WHERE LOCATE(?, payment_facts) > 0 AND id BETWEEN ? AND ? AND payload IS NOT NULL)
        """;

    private static final String RANGE = "SELECT first_task_id, last_task_id FROM batch_request WHERE batch_id = ?";
    private static final String OTHER_TASKS = """
        SELECT id FROM async_task
         WHERE id BETWEEN ? AND ? AND id <> ? AND LOCATE(?, payment_facts) > 0 AND payload IS NOT NULL
         ORDER BY id
        """;
    private static final String OF_TASK = "SELECT payment_flags, payment_facts FROM async_task WHERE id = ?";
    private static final String DELETE = "DELETE FROM batch_request WHERE batch_id = ?";

    /**
     * A copied request has no recorded id range, but the tasks of one delivery are created within its response
     * deadline.
     */
    public static final Duration SEARCH_WINDOW = Duration.ofMinutes(1);

    public static final ContentColumn CONTENT = ContentColumn.of(
                    "batch_request", "request", List.of("batch_id"), row -> aad(row.text("batch_id")))
            .with(new ContentColumn.Scan("t.*", "batch_request t", "t.last_task_id"));

    private final JdbcSession session;
    private final PayloadCipher cipher;

    public BatchRequests(JdbcSession session, PayloadCipher cipher) {
        this.session = session;
        this.cipher = cipher;
    }

    /** The task as its own row stores it. */
    public static NewTask withoutRequest(NewTask task) {
        byte[] content = task.payment().event().sharesContent()
                ? new byte[0]
                : task.event().content();
        return task.withPayload(reduced(task.request(), content), content);
    }

    /** Keeps only the arrival metadata of a request, with one event as its body. */
    public static RawRequest reduced(RawRequest request, byte[] content) {
        return new RawRequest(
                request.method(),
                request.scheme(),
                request.authority(),
                "",
                List.of(),
                content,
                request.remoteAddress());
    }

    /** Stores the request of these tasks, which are of one batch. Must be committed before they are. */
    public void store(List<NewTask> tasks) throws SQLException {
        NewTask first = tasks.getFirst();
        String batchId = first.payment().batchId();
        Optional<byte[]> content = Optional.of(first.event().content())
                .filter(bytes -> first.payment().event().sharesContent()
                        && !Arrays.equals(bytes, first.request().body()));
        PayloadCipher.Ciphertext ciphertext =
                cipher.encrypt(PayloadCipher.pack(first.request(), content), aad(batchId));
        var ids = tasks.stream().mapToLong(task -> task.id().value()).summaryStatistics();
        session.prepare(INSERT)
                .addBytes(batchId)
                .addAll(ids.getMin(), ids.getMax())
                .addBlob(ciphertext.bytes())
                .add(ciphertext.key())
                .update();
    }

    /** Completes what a task's row holds. Returns it unchanged if there is no shared request, or it was erased. */
    public TaskContent restore(TaskContent own, PaymentInfo payment) throws SQLException, UnreadableException {
        if (!payment.event().sharesRequest()) {
            return own;
        }
        return load(payment.batchId())
                .map(PayloadCipher::unpack)
                .map(shared -> own.content().length == 0 ? shared : new TaskContent(shared.request(), own.content()))
                .orElse(own);
    }

    /**
     * The other tasks that came in this task's request and still have a payload, whether they share or copy the
     * request.
     */
    public List<TaskId> otherTasks(TaskId task) throws SQLException {
        String batchId = batchId(task);
        if (batchId.isEmpty()) {
            return List.of();
        }
        long first = TaskIds.firstOf(TaskIds.instantOf(task).minus(SEARCH_WINDOW));
        long last = TaskIds.firstOf(TaskIds.instantOf(task).plus(SEARCH_WINDOW));
        try (Row row = session.prepare(RANGE).addBytes(batchId).rows()) {
            if (row.next()) {
                first = row.getLong("first_task_id");
                last = row.getLong("last_task_id");
            }
        }
        return session.prepare(OTHER_TASKS, first, last, task)
                .addBytes(batchId)
                .list(rows -> new TaskId(rows.getLong("id")));
    }

    /** Deletes the shared request of a task, if it has one. */
    public void delete(TaskId task) throws SQLException {
        session.prepare(DELETE).addBytes(batchId(task)).update();
    }

    private String batchId(TaskId task) throws SQLException {
        return session.prepare(OF_TASK, task)
                .first(row -> PaymentColumns.read(row).batchId())
                .orElse("");
    }

    /** Deletes the requests in a range of task ids once retention has emptied all of their tasks. */
    public static void deleteUnused(JdbcSession session, long after, long upTo) throws SQLException {
        record Batch(String id, long firstTask, long lastTask) {}
        List<Batch> batches = session.prepare(ENDING_BETWEEN, after, upTo)
                .list(row ->
                        new Batch(row.text("batch_id"), row.getLong("first_task_id"), row.getLong("last_task_id")));
        for (Batch batch : batches) {
            session.prepare(DELETE_UNUSED)
                    .addBytes(batch.id())
                    .addAll(batch.firstTask(), batch.lastTask())
                    .addBytes(batch.id())
                    .addAll(batch.firstTask(), batch.lastTask())
                    .update();
        }
    }

    private Optional<byte[]> load(String batchId) throws SQLException, UnreadableException {
        try (Row row = session.prepare(FIND).addBytes(batchId).rows()) {
            return row.next()
                    ? Optional.of(cipher.decrypt(
                            new PayloadCipher.Ciphertext(row.getInt("payload_key"), row.getBytes("request")),
                            aad(batchId)))
                    : Optional.empty();
        }
    }

    private static byte[] aad(String batchId) {
        return PayloadCipher.aad("batch_request", batchId.getBytes(StandardCharsets.US_ASCII));
    }
}
