package tallygate.gateway.mysql.operations;

import static tallygate.gateway.mysql.operations.LedgerCorrections.refused;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.signature.HashAlgorithm;

/** Stores approval requests and executes approved ones. */
public final class MySqlApprovalStore implements ApprovalStore {
    private static final String REQUEST = """
        INSERT INTO approval (action, object_type, object_id, detail, effect, requested_by, reason, expires_at,
                              detail_digest, arguments)
        VALUES (?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? HOUR, ?, ?)
        """;
    private static final String LOCK = """
        SELECT action, object_type, object_id, detail, requested_by, reason,
               status = {approval.open} AND expires_at > UTC_TIMESTAMP(3) AS is_open, effect, detail_digest
          FROM approval
         WHERE id = ?
           FOR UPDATE
        """;
    private static final String DECIDE = """
        UPDATE approval SET status = ?, decided_by = ?, decided_at = UTC_TIMESTAMP(3), note = ? WHERE id = ? AND status = {approval.open}
        """;
    private static final String DROP =
            "UPDATE bulk_job SET status = {job.dropped}, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND status ="
                    + " {job.waits_for_approval}";
    private static final String DRAFT =
            "INSERT INTO payload_draft (approval_id, content, payload_key, content_digest) VALUES (?, ?, ?, ?)";
    private static final String DELETE_DRAFTS = """
        DELETE d FROM payload_draft d JOIN approval a ON a.id = d.approval_id
         WHERE a.id = ? OR a.expires_at < UTC_TIMESTAMP(3)
        """;

    private static final String SELECT = """
        SELECT id, action, object_type, object_id, effect, requested_by, reason, requested_at, status, expires_at,
               decided_by, decided_at, note, IF(object_type = 'tasks', detail, '') AS task_lines, arguments
          FROM approval
        """;

    private static final String BY_ID = SELECT + " WHERE id = ?";
    private static final String NEWEST = SELECT + " ORDER BY id DESC LIMIT ?";

    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final boolean isRequired;

    public MySqlApprovalStore(Transactor transactor, PayloadCipher cipher, boolean isRequired) {
        this.transactor = transactor;
        this.cipher = cipher;
        this.isRequired = isRequired;
    }

    @Override
    public boolean isRequired() {
        return isRequired;
    }

    @Override
    public long requestReopen(String taskId, String fromVersion, Actor actor, String reason) {
        var effect = LocalizedText.of("effect.resend", taskId);
        return request(new Approval.Action("task-force", "task", taskId), fromVersion, effect, actor, reason);
    }

    @Override
    public long requestDelivery(long discrepancy, long amountMinor, LocalizedText effect, Actor actor, String reason) {
        var action = new Approval.Action(ApprovedActionExecutor.DELIVER, "discrepancy", Long.toString(discrepancy));
        return request(action, Long.toString(amountMinor), effect, actor, reason);
    }

    @Override
    public long requestStart(long job, LocalizedText effect, Actor actor, String reason) {
        return request(
                new Approval.Action(ApprovedActionExecutor.BULK, "job", Long.toString(job)), "", effect, actor, reason);
    }

    @Override
    public long requestEdit(TaskId task, byte[] wanted, Actor actor, String reason) {
        byte[] content = CvvRedactor.redacted(wanted);
        return transactor.transaction("request edit", session -> {
            ApprovedActionExecutor.LockedTask locked = lockTask(session, task);
            if (!locked.needsOperator()) {
                throw refused(task, "is neither failed nor held, so its payload cannot be edited");
            }
            byte[] digest = HashAlgorithm.SHA256.of(content);
            String hex = HexFormat.of().formatHex(digest);
            var effect = LocalizedText.of("effect.edit", task, locked.content().content().length, content.length, hex);
            String detail = ApprovedActionExecutor.fingerprint(locked) + " -> " + hex;
            long id = request(session, onTask(ApprovedActionExecutor.EDIT, task), detail, effect, actor, reason);
            PayloadCipher.Ciphertext draft =
                    cipher.encrypt(content, ApprovedActionExecutor.contentAad("payload_draft", task, digest));
            session.update(DRAFT, id, draft.bytes(), draft.key(), digest);
            return executeUnlessRequired(session, id, actor);
        });
    }

    @Override
    public Optional<byte[]> readDraft(long approval, Actor actor) {
        return transactor.transaction("read draft", session -> {
            Optional<Locked> open = lock(session, approval)
                    .filter(found -> found.action().name().equals(ApprovedActionExecutor.EDIT));
            if (open.isEmpty()) {
                return Optional.empty();
            }
            var task = new TaskId(Long.parseLong(open.get().action().objectId()));
            String digest = open.get().detail().substring(open.get().detail().lastIndexOf(' ') + 1);
            Optional<byte[]> draft = new ApprovedActionExecutor(session, cipher).draft(approval, task, digest);
            if (draft.isPresent()) {
                String id = Long.toString(approval);
                AuditSql.write(session, actor, new AuditSql.Entry("payload-read", "approval", id, "", "draft", ""));
            }
            return draft;
        });
    }

    @Override
    public long requestErasure(TaskId task, Actor actor, String reason) {
        return transactor.transaction("request erasure", session -> {
            ApprovedActionExecutor.LockedTask locked = lockTask(session, task);
            if (!locked.isEnded()) {
                throw refused(task, "has not ended, so its payload is still needed");
            }
            var others = new ApprovedActionExecutor(session, cipher).lockRestOfBatch(task);
            for (ApprovedActionExecutor.LockedTask other : others) {
                if (!other.isEnded()) {
                    throw refused(
                            task,
                            "shares its request with unfinished task "
                                    + other.binding().id());
                }
            }
            var effect = others.isEmpty()
                    ? LocalizedText.of("effect.erase", task)
                    : LocalizedText.of("effect.erase-batch", task, others.size());
            String detail = ApprovedActionExecutor.fingerprint(locked);
            long id = request(session, onTask(ApprovedActionExecutor.ERASE, task), detail, effect, actor, reason);
            return executeUnlessRequired(session, id, actor);
        });
    }

    @Override
    public long requestAssignment(TaskId task, String order, Actor actor, String reason) {
        var effect = LocalizedText.of("effect.assign", task, order);
        return requestCorrection(onTask(LedgerCorrections.ASSIGN, task), order, effect, actor, reason);
    }

    @Override
    public long requestVoid(TaskId task, Actor actor, String reason) {
        return requestCorrection(
                onTask(LedgerCorrections.VOID, task), "", LocalizedText.of("effect.void", task), actor, reason);
    }

    private long requestCorrection(
            Approval.Action action, String detail, LocalizedText effect, Actor actor, String reason) {
        return transactor.transaction("request correction", session -> {
            new LedgerCorrections(session).check(action.name(), new TaskId(Long.parseLong(action.objectId())));
            return executeUnlessRequired(session, request(session, action, detail, effect, actor, reason), actor);
        });
    }

    @Override
    public long requestRevocation(Revocation revocation, Actor actor, String reason) {
        var effect = LocalizedText.of("effect.revoke", revocation.endpoint(), revocation.from(), revocation.key());
        var action = new Approval.Action(ApprovedActionExecutor.REVOKE, "endpoint", revocation.endpoint());
        return request(action, revocation.key() + " from " + revocation.from(), effect, actor, reason);
    }

    @Override
    public long requestRelease(List<TaskRow> seen, Actor actor, String reason) {
        var effect = HeldTaskReleaser.effect(seen);
        return request(HeldTaskReleaser.action(seen), HeldTaskReleaser.detail(seen), effect, actor, reason);
    }

    @Override
    public long requestRewrap(Actor actor, String reason) {
        return requestKeyChange(ApprovedActionExecutor.REWRAP, "effect.rewrap", actor, reason);
    }

    @Override
    public long requestReencryption(Actor actor, String reason) {
        return requestKeyChange(ApprovedActionExecutor.REENCRYPT, "effect.reencrypt", actor, reason);
    }

    private long requestKeyChange(String name, String effectKey, Actor actor, String reason) {
        if (!cipher.isEnabled()) {
            throw new StoreException(
                    StoreException.Kind.REFUSED, "no key is configured: write privacy.keys and restart first");
        }
        String newest = cipher.keys().newest();
        var action = new Approval.Action(name, "payload-key", "all");
        return request(action, newest, LocalizedText.of(effectKey, newest), actor, reason);
    }

    private static Approval.Action onTask(String name, TaskId task) {
        return new Approval.Action(name, "task", task.toString());
    }

    private ApprovedActionExecutor.LockedTask lockTask(JdbcSession session, TaskId task) throws SQLException {
        return new ApprovedActionExecutor(session, cipher)
                .lockTask(task)
                .orElseThrow(() -> refused(task, "does not exist, or its payload is gone"));
    }

    private long request(Approval.Action action, String detail, LocalizedText effect, Actor actor, String reason) {
        return transactor.transaction(
                "request approval",
                session ->
                        executeUnlessRequired(session, request(session, action, detail, effect, actor, reason), actor));
    }

    private long executeUnlessRequired(JdbcSession session, long id, Actor actor) throws SQLException {
        if (!isRequired && decide(session, id, true, actor, "approvals are switched off") != Outcome.DONE) {
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    "Nothing was done: the task has changed, or its payload is gone or still needed by another task.");
        }
        return id;
    }

    private static long request(
            JdbcSession session,
            Approval.Action action,
            String detail,
            LocalizedText description,
            Actor actor,
            String reason)
            throws SQLException {
        String effect = TextColumns.truncate(description.english(), 1000);
        session.update(
                REQUEST,
                action.name(),
                action.objectType(),
                action.objectId(),
                detail,
                effect,
                actor.name(),
                TextColumns.truncate(reason, 1000),
                HOURS,
                ApprovedActionExecutor.digest(action, detail, effect),
                TextColumns.truncate(description.encode(), 16_000));
        long id = session.lastInsertId();
        AuditSql.write(session, actor, entry("approval-ask", action, "", effect, reason));
        return id;
    }

    /** A request under its row lock. */
    private record Locked(
            Approval.Action action,
            String detail,
            String requestedBy,
            String reason,
            boolean isOpen,
            boolean isUnchanged) {}

    @Override
    public Outcome decide(long id, boolean isApproved, Actor actor, String note) {
        return transactor.transaction("decide approval", session -> decide(session, id, isApproved, actor, note));
    }

    private Outcome decide(JdbcSession session, long id, boolean isApproved, Actor actor, String note)
            throws SQLException {
        Optional<Locked> found = lock(session, id);
        if (found.isEmpty()) {
            return Outcome.MISSING;
        }
        Locked open = found.get();
        if (!open.isOpen()) {
            return Outcome.CLOSED;
        }
        if (isRequired && isApproved && TokenOwnership.isOwnedBy(session, open.requestedBy(), actor.name())) {
            return Outcome.SAME_PERSON;
        }
        var agreed = new ApprovedActionExecutor.Approved(open.requestedBy(), open.reason(), actor);
        Optional<ApprovedActionExecutor.Change> done = isApproved && open.isUnchanged()
                ? new ApprovedActionExecutor(session, cipher).execute(id, open.action(), open.detail(), agreed)
                : Optional.empty();
        Outcome outcome = isApproved ? (done.isPresent() ? Outcome.DONE : Outcome.OVERTAKEN) : reject(session, open);
        Approval.State state = switch (outcome) {
            case DONE -> Approval.State.DONE;
            case REFUSED -> Approval.State.REFUSED;
            default -> Approval.State.OVERTAKEN;
        };
        session.update(DECIDE, state.ordinal(), actor.name(), TextColumns.truncate(note, 1000), id);
        session.update(DELETE_DRAFTS, id);
        ApprovedActionExecutor.Change change = done.orElse(new ApprovedActionExecutor.Change("", ""));
        String after = "approval " + id + " asked by " + open.requestedBy() + ": " + outcome
                + (change.after().isEmpty() ? "" : "; " + change.after());
        String auditAction = isApproved ? open.action().name() : "approval-refuse";
        AuditSql.write(session, actor, entry(auditAction, open.action(), change.before(), after, open.reason()));
        return outcome;
    }

    private static AuditSql.Entry entry(String name, Approval.Action on, String before, String after, String reason) {
        return new AuditSql.Entry(name, on.objectType(), on.objectId(), before, after, reason);
    }

    private static Optional<Locked> lock(JdbcSession session, long id) throws SQLException {
        return session.prepare(LOCK, id).first(row -> {
            var action = new Approval.Action(
                    row.getString("action"), row.getString("object_type"), row.getString("object_id"));
            String detail = row.getString("detail");
            byte[] digest = ApprovedActionExecutor.digest(action, detail, row.getString("effect"));
            boolean isUnchanged = !row.has("detail_digest") || Arrays.equals(row.getBytes("detail_digest"), digest);
            return new Locked(
                    action,
                    detail,
                    row.getString("requested_by"),
                    row.getString("reason"),
                    row.getBoolean("is_open"),
                    isUnchanged);
        });
    }

    private static Outcome reject(JdbcSession session, Locked open) throws SQLException {
        if (open.action().name().equals(ApprovedActionExecutor.BULK)) {
            session.update(DROP, Long.parseLong(open.action().objectId()));
        }
        return Outcome.REFUSED;
    }

    @Override
    public Optional<Approval> find(long id) {
        return transactor.first("find approval", MySqlApprovalStore::read, BY_ID, id);
    }

    @Override
    public List<Approval> list(int limit) {
        return transactor.list("list approvals", MySqlApprovalStore::read, NEWEST, limit);
    }

    private static Approval read(Row row) throws SQLException {
        String decidedBy = row.getString("decided_by");

        return new Approval(
                row.getLong("id"),
                new Approval.Action(row.getString("action"), row.getString("object_type"), row.getString("object_id")),
                LocalizedText.decode(row.getString("arguments"), row.getString("effect")),
                HeldTaskReleaser.tasks(row.getString("task_lines")),
                new Approval.Request(
                        row.getString("requested_by"), row.getString("reason"), row.instant("requested_at")),
                Approval.State.values()[row.getInt("status")],
                row.instant("expires_at"),
                row.optionalInstant("decided_at").map(at -> new Approval.Decided(decidedBy, at)),
                row.getString("note"));
    }
}
