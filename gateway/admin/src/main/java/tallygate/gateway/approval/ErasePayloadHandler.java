package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.operations.OperatorAction.ErasePayload;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.signature.RawRequest;

/**
 * Erases a customer's personal data: the stored requests of one payment, and of that customer's events without an
 * order, with every copy in attempts, conflicts, edits and sagas. Ids and amounts stay. It erases all of them, or none
 * while an unfinished task or a saga that may run again still needs one.
 *
 * <p>A request's detail lists the events and rejected requests to erase, and then the state of the payment's payloads.
 * If those payloads have changed by the approval, nothing is erased.
 */
final class ErasePayloadHandler extends ActionHandler<ErasePayload> {
    private static final String NAME = "payload-erase";
    private static final String EXISTS = "SELECT id FROM async_task WHERE id = ?";
    private static final String ERASE_PAYLOAD = """
        UPDATE async_task
           SET payload = NULL, content = NULL, request_headers = NULL, request_target = NULL, remote_address = NULL,
               payload_key = 0, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status IN ({task.success}, {task.compensated})
        """;
    private static final String KEEP_OWN_EVENT = """
        UPDATE async_task
           SET payload = ?, payload_key = ?, compression = 0, content = NULL, request_target = NULL, request_headers = NULL,
               payment_flags = payment_flags | ?, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;
    private static final String ERASE_HISTORY = "DELETE FROM payload_history WHERE task_id = ?";
    private static final String ERASE_RESPONSES =
            "UPDATE task_attempt SET response = NULL, payload_key = 0 WHERE task_id = ?";
    private static final String ERASE_REASONS = "DELETE FROM shop_reason WHERE task_id = ?";
    private static final String ERASE_SAGA_REASONS = "DELETE FROM shop_reason WHERE task_id = 0 AND saga_row = ?";
    private static final String ERASE_SAMPLES = "UPDATE doubted_response SET sample = '' WHERE task_id = ?";
    private static final String ERASE_SAGA = """
        UPDATE saga_instance s
          LEFT JOIN saga_log l ON l.saga_id = s.saga_id
          LEFT JOIN doubted_response d ON d.saga_id = s.saga_id
           SET s.payload = '', l.response = NULL, d.sample = ''
         WHERE s.id = ? AND s.status IN ({saga.completed}, {saga.compensated})
        """;
    private static final String ERASE_SENDERS = "UPDATE callback_copy SET last_address = NULL WHERE task_id = ?";
    private static final String EMPTY_CONFLICTS =
            "UPDATE callback_conflict SET request = ?, content = NULL, payload_key = 0 WHERE task_id = ?";

    private static final String ERASE_DRAFTS = """
        DELETE d FROM payload_draft d JOIN approval a ON a.id = d.approval_id WHERE a.object_id = ?
        """;
    private static final String ACCEPTED_REJECTIONS = "SELECT id FROM rejected_callback WHERE LOCATE(?, result) > 0";
    private static final String ERASE_REJECTION = "DELETE FROM rejected_callback WHERE id = ?";

    /** A rollback that awaits review may still be run again from its payload. */
    private static final String UNFINISHED_SAGA = """
        SELECT s.id FROM saga_instance s
         WHERE s.id = ? AND (s.status NOT IN ({saga.completed}, {saga.compensated})
                             OR EXISTS (SELECT 1 FROM saga_rollback_review r WHERE r.saga_row = s.id))
        """;

    /**
     * A rolled-back saga may also be run again while its discrepancy {@code paid-but-undone} is open or about to open.
     * A row with {@code check_at} only watches the order after a refund, which needs no payload.
     */
    private static final String PAID_BUT_UNDONE = """
        SELECT 1 FROM saga_undone WHERE saga_row = ? AND check_at IS NULL
         UNION ALL
        SELECT 1 FROM discrepancy FORCE INDEX (k_task) WHERE task_id = ? AND kind = ? AND status <> {discrepancy.resolved}
        """;

    /**
     * The sagas that the task has started, and those that the shop has started for its order. A saga that has started
     * without an order keeps none when its task gets one.
     */
    private static final String SAGAS = """
        SELECT s.id FROM async_task t JOIN saga_instance s ON s.biz_id = t.biz_id
         WHERE t.id = ? AND (s.task_id = t.id OR s.task_id IS NULL AND t.biz_id <> '')
         UNION
        SELECT id FROM saga_instance FORCE INDEX (k_biz) WHERE biz_id = '' AND task_id = ?
        """;

    /**
     * What one erasure touches.
     *
     * @param tasks all tasks of the payment
     * @param payloads those of them that still have a payload
     * @param neighbours tasks of other payments that came in the same requests
     */
    private record Scope(Set<TaskId> tasks, List<LockedTask> payloads, List<LockedTask> neighbours) {
        String state() {
            return payloads.stream().map(LockedTask::state).collect(Collectors.joining("\n"));
        }

        List<LockedTask> locked() {
            return Stream.concat(payloads.stream(), neighbours.stream()).toList();
        }
    }

    /** A line of a request's detail, before the state of the payment's payloads. Each is followed by an id. */
    private static final String EVENT = "event ";

    private static final String REJECTED = "rejected ";

    private final PayloadCipher cipher;

    ErasePayloadHandler(PayloadCipher cipher) {
        super(ErasePayload.class, List.of(NAME), Permission.OPERATE);
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, ErasePayload action) throws SQLException {
        TaskId task = action.task();
        var traces = new CustomerTraces(session, cipher, task);
        List<Long> rejected = confirmed(traces.rejectedRequests(), action.rejected());
        List<Long> events = traces.eventsWithoutOrder();
        Scope scope = lockScope(session, task);
        // A repetition succeeds, because a script may erase each event of a payment in turn.
        if (!session.prepare(EXISTS, task).exists()) {
            throw ActionHandler.refused(task, "does not exist");
        }
        requireUnused(session, scope, task);
        for (long event : events) {
            requireUnused(session, lockScope(session, new TaskId(event)), task);
        }
        Sentence summary = scope.neighbours().isEmpty()
                ? Sentence.of("effect.erase", task)
                : Sentence.of("effect.erase-batch", task, scope.neighbours().size());
        return new Proposal(
                ActionHandler.onTask(NAME, task),
                lines(EVENT, events) + lines(REJECTED, rejected) + scope.state(),
                summary.append(Sentence.of(
                                "effect.erase-payment", scope.payloads().size()))
                        .append(events.isEmpty() ? Sentence.EMPTY : Sentence.of("effect.erase-events", events.size()))
                        .append(
                                rejected.isEmpty()
                                        ? Sentence.EMPTY
                                        : Sentence.of("effect.erase-rejected", join(rejected)))
                        .append(TaskAmounts.summary(session, List.of(task))));
    }

    /**
     * Returns the rejected requests to erase. One may be the only record of a genuine payment, so if any name the
     * customer, the erasure is refused until the operator has chosen among them.
     */
    private static List<Long> confirmed(List<Long> found, Optional<List<Long>> chosen) {
        if (chosen.map(found::containsAll).orElse(found.isEmpty())) {
            return chosen.orElse(List.of());
        }
        throw new StoreException(
                StoreException.Kind.REFUSED,
                found.isEmpty()
                        ? Sentence.of("outcome.erase-no-rejected")
                        : Sentence.of("outcome.erase-rejected", join(found)));
    }

    private static String join(List<Long> ids) {
        return ids.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private static String lines(String prefix, List<Long> ids) {
        return ids.stream().map(id -> prefix + id + "\n").collect(Collectors.joining());
    }

    private static List<Long> ids(String prefix, String detail) {
        return detail.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> Long.valueOf(line.substring(prefix.length())))
                .toList();
    }

    private static void requireUnused(JdbcSession session, Scope scope, TaskId task) throws SQLException {
        Optional<String> unfinished = unfinishedWork(session, scope);
        if (unfinished.isPresent()) {
            throw ActionHandler.refused(task, "cannot be erased yet: " + unfinished.get() + " still needs its payload");
        }
        if (isPaidButUndone(session, scope)) {
            throw new StoreException(StoreException.Kind.REFUSED, Sentence.of("outcome.erase-undone", task));
        }
    }

    private static boolean isInUse(JdbcSession session, Scope scope) throws SQLException {
        return unfinishedWork(session, scope).isPresent() || isPaidButUndone(session, scope);
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        Scope scope = lockScope(session, approved.task());
        List<Long> events = ids(EVENT, approved.detail());
        List<Long> rejected = ids(REJECTED, approved.detail());
        String detail = lines(EVENT, events) + lines(REJECTED, rejected) + scope.state();
        if ((!scope.payloads().isEmpty() && !detail.equals(approved.detail())) || isInUse(session, scope)) {
            return Optional.empty();
        }
        for (long event : events) {
            if (isInUse(session, lockScope(session, new TaskId(event)))) {
                return Optional.empty();
            }
        }
        erase(session, scope);
        for (long event : events) {
            // Read again, since it may share a request with what has just been erased.
            erase(session, lockScope(session, new TaskId(event)));
        }
        for (long request : rejected) {
            session.update(ERASE_REJECTION, request);
        }
        String digests = scope.payloads().stream()
                .map(task -> HexFormat.of().formatHex(task.digest()))
                .distinct()
                .collect(Collectors.joining(","));
        return Optional.of(new Change("content_sha256=" + TextColumns.truncate(digests, 16_000), "erased"));
    }

    private void erase(JdbcSession session, Scope scope) throws SQLException {
        for (TaskId task : scope.tasks()) {
            new BatchRequests(session, cipher).delete(task);
            erase(session, task);
        }
        CustomerIndex.erase(session, scope.tasks());
        for (LockedTask neighbour : scope.neighbours()) {
            eraseBatchRequest(session, neighbour, scope.payloads());
        }
        for (LockedTask task : scope.locked()) {
            for (long rejection :
                    session.prepare(ACCEPTED_REJECTIONS, "task=" + task.id()).list(row -> row.getLong("id"))) {
                session.update(ERASE_REJECTION, rejection);
            }
        }
    }

    /** Locks the tasks, so that none is reopened during the erasure. */
    private Scope lockScope(JdbcSession session, TaskId task) throws SQLException {
        Set<TaskId> tasks = CustomerIndex.tasksOfPayment(session, task);
        Set<TaskId> neighbours = new TreeSet<>();
        for (TaskId own : tasks) {
            neighbours.addAll(new BatchRequests(session, cipher).otherTasks(own));
        }
        neighbours.removeAll(tasks);
        return new Scope(tasks, lockPayloads(session, tasks), lockPayloads(session, neighbours));
    }

    private List<LockedTask> lockPayloads(JdbcSession session, Set<TaskId> tasks) throws SQLException {
        List<LockedTask> locked = new ArrayList<>();
        for (TaskId task : tasks) {
            LockedTask.find(session, cipher, task).ifPresent(locked::add);
        }
        return locked;
    }

    private static Optional<String> unfinishedWork(JdbcSession session, Scope scope) throws SQLException {
        for (LockedTask task : scope.locked()) {
            if (!task.isEnded()) {
                return Optional.of("unfinished task " + task.id());
            }
            for (long saga : sagas(session, task.id())) {
                if (session.prepare(UNFINISHED_SAGA, saga).exists()) {
                    return Optional.of("the unfinished saga of task " + task.id());
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isPaidButUndone(JdbcSession session, Scope scope) throws SQLException {
        for (LockedTask task : scope.locked()) {
            for (long saga : sagas(session, task.id())) {
                if (session.prepare(PAID_BUT_UNDONE, saga, task.id(), DiscrepancyKind.PAID_BUT_UNDONE.code())
                        .exists()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Long> sagas(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(SAGAS, task, task).list(row -> row.getLong("id"));
    }

    private static void erase(JdbcSession session, TaskId task) throws SQLException {
        for (String statement :
                List.of(ERASE_PAYLOAD, ERASE_HISTORY, ERASE_RESPONSES, ERASE_REASONS, ERASE_SAMPLES, ERASE_SENDERS)) {
            session.update(statement, task);
        }
        for (long saga : sagas(session, task)) {
            session.update(ERASE_SAGA, saga);
            session.update(ERASE_SAGA_REASONS, saga);
        }
        session.update(ERASE_DRAFTS, task.toString());
        session.update(EMPTY_CONFLICTS, RequestBytes.whole(RequestBytes.NO_REQUEST), task);
    }

    /**
     * Removes the erased events from a task of another payment that came in the same request. That task keeps only its
     * own event, or no payload if its event cannot be separated from the erased ones.
     */
    private void eraseBatchRequest(JdbcSession session, LockedTask other, List<LockedTask> erased) throws SQLException {
        RawRequest request = other.content().request();
        byte[] event = other.content().content();
        boolean hasCopy = !request.target().isEmpty();
        boolean isWholeBatch = hasCopy ? Arrays.equals(event, request.body()) : event.length == 0;
        if (isWholeBatch
                || erased.stream()
                        .anyMatch(task -> Arrays.equals(event, task.content().content()))) {
            erase(session, other.id());
            // Its customer must stay findable while another event of that payment has a payload.
            Set<TaskId> payment = CustomerIndex.tasksOfPayment(session, other.id());
            if (lockPayloads(session, payment).isEmpty()) {
                CustomerIndex.erase(session, payment);
            }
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
                            PaymentFlag.SHARED_REQUEST.when(true),
                            other.binding().id())
                    .update();
        }
    }
}
