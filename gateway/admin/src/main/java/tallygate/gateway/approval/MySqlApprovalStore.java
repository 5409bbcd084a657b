package tallygate.gateway.approval;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.approval.ActionHandler.Change;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.RequesterRights;
import tallygate.gateway.identity.Rights;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LaneIds;
import tallygate.signature.HashAlgorithm;

/**
 * Stores the requests for actions that need a second user, and has the {@link ActionHandler} of an approved one execute
 * it in the transaction of the decision. If approvals are switched off, a request is approved as it is stored.
 *
 * <p>Two hashes make sure that what runs is what was requested. The <em>digest</em> covers the request's own row, and
 * the <em>fingerprint</em> the state of its object, such as a payment. If either differs at the approval, the request
 * is outdated ({@code OVERTAKEN}) and is closed without effect.
 */
public final class MySqlApprovalStore implements ApprovalStore {
    private static final String REQUEST = """
        INSERT INTO approval (action, object_type, object_id, detail, effect, requested_by, reason, expires_at,
                              detail_digest, arguments, fingerprint, maker_user, maker_token)
        VALUES (?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? HOUR, ?, ?, ?, ?, ?)
        """;
    private static final String LOCK = """
        SELECT action, object_type, object_id, detail, requested_by, maker_token, reason,
               status = {approval.open} AND expires_at > UTC_TIMESTAMP(3) AS is_open, status, effect, detail_digest, fingerprint
          FROM approval
         WHERE id = ?
           FOR UPDATE
        """;
    private static final String DECIDE = """
        UPDATE approval SET status = ?, decided_by = ?, decided_at = UTC_TIMESTAMP(3), note = ? WHERE id = ? AND status = {approval.open}
        """;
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
    private static final String OPEN = SELECT + """
         WHERE status = {approval.open} AND expires_at > UTC_TIMESTAMP(3) AND action = ? AND object_id = ? AND detail = ?
           AND (fingerprint IS NULL OR fingerprint = ?)
         ORDER BY id DESC LIMIT 1
        """;

    private static final String ALL_OPEN =
            "SELECT id FROM approval WHERE status = {approval.open} AND expires_at > UTC_TIMESTAMP(3) ORDER BY id DESC"
                    + " LIMIT 200";

    /** The adjustments that expired undecided in the last week, and were not requested again. */
    private static final String EXPIRED = """
        SELECT a.id FROM approval a
         WHERE a.status = {approval.open} AND a.action = 'ledger-adjust'
           AND a.expires_at BETWEEN UTC_TIMESTAMP(3) - INTERVAL 7 DAY AND UTC_TIMESTAMP(3)
           AND NOT EXISTS (SELECT 1 FROM approval again WHERE again.id > a.id AND again.object_id = a.object_id AND again.detail = a.detail)
        """;

    /** The drafts of edits, and the payloads that they have replaced. */
    public static final List<ContentColumn> CONTENT = List.of(EditPayloadHandler.DRAFTS, EditPayloadHandler.HISTORY);

    private static final Actor GATEWAY = new Actor("tallygate", "gateway");

    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final boolean isRequired;
    private final EditPayloadHandler edits;
    private final List<ActionHandler<?>> handlers;

    public MySqlApprovalStore(
            Transactor transactor,
            PayloadCipher cipher,
            LaneIds lanes,
            AdjustmentTasks adjustments,
            boolean isRequired) {
        this.transactor = transactor;
        this.cipher = cipher;
        this.isRequired = isRequired;
        this.edits = new EditPayloadHandler(cipher);
        this.handlers = List.of(
                new AdjustHandler(adjustments, lanes, cipher),
                new AnswerDoubtHandler(cipher),
                new AssignOrderHandler(),
                new DeliverMissingHandler(),
                edits,
                new ErasePayloadHandler(cipher),
                new RebuildHandler(),
                new ReencryptPayloadsHandler(cipher),
                new ReleaseTasksHandler(),
                new ResendTaskHandler(),
                new RevokeKeyHandler(
                        endpoint -> adjustments.endpoints().apply(endpoint).isPresent()),
                new RewrapKeysHandler(cipher),
                new SettleSagaHandler(),
                new StartJobHandler(),
                new TakeBackHandler(),
                new UndoVoidHandler(),
                new VoidEventHandler());
    }

    private ActionHandler<?> handlerOf(OperatorAction action) {
        return handlers.stream()
                .filter(handler -> handler.type().isInstance(action))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no handler for " + action.getClass()));
    }

    /** Empty for a request that a later version has stored. */
    private Optional<ActionHandler<?>> handlerOf(Approval.Action target) {
        return handlers.stream()
                .filter(handler -> handler.names().contains(target.name()))
                .findFirst();
    }

    @Override
    public List<Long> rejectedRequestsOfCustomer(TaskId task) {
        return transactor.read(
                "find a customer's rejected requests",
                session -> new CustomerTraces(session, cipher, task).rejectedRequests());
    }

    @Override
    public boolean isRequired() {
        return isRequired;
    }

    @Override
    public long request(OperatorAction action, Actor actor, String reason) {
        String checked = OperatorAction.checkedReason(reason);
        return transactor.transaction("request approval", session -> {
            long id = store(session, handlerOf(action), action, actor, checked);
            if (!isRequired && decide(session, id, true, actor, Approval.SWITCHED_OFF) != Outcome.DONE) {
                throw new StoreException(
                        StoreException.Kind.REFUSED,
                        "Nothing was done: the task has changed, or its payload is gone or still needed by another"
                                + " task.");
            }
            return id;
        });
    }

    private static <A extends OperatorAction> long store(
            JdbcSession session, ActionHandler<A> handler, OperatorAction action, Actor actor, String reason)
            throws SQLException {
        Proposal proposal = propose(session, handler, action);
        Approval.Action target = proposal.target();
        String effect = TextColumns.truncate(proposal.summary().english(), 1000);
        session.update(
                REQUEST,
                target.name(),
                target.objectType(),
                target.objectId(),
                proposal.detail(),
                effect,
                actor.name(),
                reason,
                HOURS,
                digest(target, proposal.detail(), effect),
                TextColumns.truncate(proposal.summary().encode(), 16_000),
                fingerprint(session, handler, target, proposal.detail()),
                actor.user(),
                actor.token());
        long id = session.lastInsertId();
        handler.requested(session, id, handler.type().cast(action));
        AuditSql.write(session, actor, entry(handler.requestAuditCode(), target, "", effect, reason));
        return id;
    }

    private static <A extends OperatorAction> Proposal propose(
            JdbcSession session, ActionHandler<A> handler, OperatorAction action) throws SQLException {
        return handler.propose(session, handler.type().cast(action));
    }

    private static byte[] fingerprint(
            JdbcSession session, ActionHandler<?> handler, Approval.Action target, String detail) throws SQLException {
        return HashAlgorithm.SHA256.of(handler.fingerprint(session, target, detail));
    }

    /** A digest of everything that the approver approves. */
    private static byte[] digest(Approval.Action action, String detail, String effect) {
        var sha = HashAlgorithm.SHA256.newDigest();
        for (String part : List.of(action.name(), action.objectType(), action.objectId(), detail, effect)) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            sha.update(ByteBuffer.allocate(4).putInt(bytes.length).array());
            sha.update(bytes);
        }
        return sha.digest();
    }

    @Override
    public Optional<Approval> findOpen(OperatorAction action) {
        return transactor.transaction("find open approval", session -> {
            ActionHandler<?> handler = handlerOf(action);
            Proposal proposal = propose(session, handler, action);
            Approval.Action target = proposal.target();
            byte[] fingerprint = fingerprint(session, handler, target, proposal.detail());
            return session.prepare(OPEN, target.name(), target.objectId(), proposal.detail(), fingerprint)
                    .first(this::read);
        });
    }

    @Override
    public Optional<byte[]> readDraft(long approval, Actor actor) {
        return transactor.transaction("read draft", session -> {
            Optional<Locked> open = lock(session, approval)
                    .filter(found -> found.action().name().equals(EditPayloadHandler.NAME));
            if (open.isEmpty()) {
                return Optional.empty();
            }
            var task = TaskId.of(open.get().action().objectId());
            Optional<byte[]> draft =
                    edits.draft(session, approval, task, open.get().detail());
            if (draft.isPresent()) {
                String id = Long.toString(approval);
                AuditSql.write(session, actor, new AuditSql.Entry("payload-read", "approval", id, "", "draft", ""));
            }
            return draft;
        });
    }

    /**
     * A request under its row lock.
     *
     * @param makerToken empty for a user, and for a request of a version before 0.11.0
     * @param isIntact the row still says what the requester asked for
     * @param fingerprint empty for a request of a version before 0.4.0
     */
    private record Locked(
            Approval.Action action,
            String detail,
            String requestedBy,

            OptionalLong makerToken,
            String reason,
            boolean isOpen,
            boolean isOutdated,
            boolean isIntact,
            Optional<byte[]> fingerprint) {
        ActionHandler.Approved decidedBy(long id, Actor actor) {
            return new ActionHandler.Approved(id, action, detail, requestedBy, reason, actor);
        }
    }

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
            return open.isOutdated() && isApproved ? Outcome.OVERTAKEN : Outcome.CLOSED;
        }
        if (isRequired && isApproved && isRequestedBy(session, open, actor)) {
            return Outcome.SAME_PERSON;
        }
        ActionHandler<?> handler = handlerOf(open.action())
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.REFUSED,
                        "a later version has stored this request; decide it on a node of that version"));
        if (isApproved
                && !RequesterRights.holds(session, id, handler.approvers().getFirst(), isRequired)) {
            return Outcome.REQUESTER_LOST_RIGHT;
        }
        ActionHandler.Approved request = open.decidedBy(id, actor);
        if (!isApproved) {
            handler.declined(session, open.action());
            return close(session, handler, open, request, Outcome.REFUSED, Optional.empty(), note);
        }
        Optional<Change> done =
                isCurrent(session, handler, open, request) ? handler.execute(session, request) : Optional.empty();
        return close(session, handler, open, request, done.isPresent() ? Outcome.DONE : Outcome.OVERTAKEN, done, note);
    }

    /** Only a request that was carried out is audited under its action's name. */
    private static Outcome close(
            JdbcSession session,
            ActionHandler<?> handler,
            Locked open,
            ActionHandler.Approved request,
            Outcome outcome,
            Optional<Change> done,
            String note)
            throws SQLException {
        if (done.isEmpty() && open.isIntact()) {
            handler.notExecuted(session, request);
        }
        Approval.State state = switch (outcome) {
            case DONE -> Approval.State.DONE;
            case REFUSED -> Approval.State.REFUSED;
            default -> Approval.State.OVERTAKEN;
        };
        session.update(DECIDE, state.ordinal(), request.by().name(), TextColumns.truncate(note, 1000), request.id());
        session.update(DELETE_DRAFTS, request.id());
        Change change = done.orElse(new Change("", ""));
        String after = "approval " + request.id() + " asked by " + open.requestedBy() + ": " + outcome
                + (change.after().isEmpty() ? "" : "; " + change.after());
        String auditAction = switch (state) {
            case DONE -> open.action().name();
            case REFUSED -> request.by().name().equals(open.requestedBy()) ? "approval-withdraw" : "approval-refuse";
            default -> "approval-outdated";
        };
        String reason = state == Approval.State.DONE ? open.reason() : note;
        AuditSql.write(session, request.by(), entry(auditAction, open.action(), change.before(), after, reason));
        return outcome;
    }

    @Override
    public void closeOutdated() {
        for (long id : transactor.list("find open requests", row -> row.getLong("id"), ALL_OPEN)) {
            try {
                transactor.transaction("close outdated request", session -> closeIfOutdated(session, id));
            } catch (StoreException e) {
                // A damaged payment must not keep the other requests open. Its approval says why it is refused.
                if (e.kind() != StoreException.Kind.REFUSED) {
                    throw e;
                }
            }
        }
    }

    private boolean closeIfOutdated(JdbcSession session, long id) throws SQLException {
        Locked open = lock(session, id).filter(Locked::isOpen).orElse(null);
        ActionHandler<?> handler =
                open == null ? null : handlerOf(open.action()).orElse(null);
        if (open == null || handler == null || isCurrent(session, handler, open, open.decidedBy(id, GATEWAY))) {
            return false;
        }
        close(session, handler, open, open.decidedBy(id, GATEWAY), Outcome.OVERTAKEN, Optional.empty(), "");
        return true;
    }

    @Override
    public void reportExpired() {
        for (long id : transactor.list("find expired requests", row -> row.getLong("id"), EXPIRED)) {
            transactor.transaction("report expired request", session -> {
                Locked expired = lock(session, id).orElse(null);
                if (expired != null && expired.isIntact()) {
                    handlerOf(expired.action()).orElseThrow().notExecuted(session, expired.decidedBy(id, GATEWAY));
                }
                return id;
            });
        }
    }

    /** In person, or possibly with one of their tokens. */
    private static boolean isRequestedBy(JdbcSession session, Locked request, Actor user) throws SQLException {
        return Rights.ownership(session)
                .owners(request.requestedBy(), request.makerToken())
                .contains(user.name());
    }

    private static AuditSql.Entry entry(String name, Approval.Action on, String before, String after, String reason) {
        return new AuditSql.Entry(name, on.objectType(), on.objectId(), before, after, reason);
    }

    private static Optional<Locked> lock(JdbcSession session, long id) throws SQLException {
        return session.prepare(LOCK, id).first(row -> {
            var action = new Approval.Action(
                    row.getString("action"), row.getString("object_type"), row.getString("object_id"));
            String detail = row.getString("detail");
            byte[] digest = digest(action, detail, row.getString("effect"));
            boolean isIntact = !row.has("detail_digest") || Arrays.equals(row.getBytes("detail_digest"), digest);
            return new Locked(
                    action,
                    detail,
                    row.getString("requested_by"),
                    row.optionalLong("maker_token"),
                    row.getString("reason"),
                    row.getBoolean("is_open"),
                    row.getInt("status") == Approval.State.OVERTAKEN.ordinal(),
                    isIntact,
                    Optional.ofNullable(row.getBytes("fingerprint")));
        });
    }

    private static boolean isCurrent(
            JdbcSession session, ActionHandler<?> handler, Locked stored, ActionHandler.Approved request)
            throws SQLException {
        return stored.isIntact()
                && (stored.fingerprint().isEmpty()
                        || Arrays.equals(
                                stored.fingerprint().get(),
                                fingerprint(session, handler, stored.action(), stored.detail())))
                && handler.applies(session, request);
    }

    @Override
    public boolean isRequestedBy(long id, Actor user) {
        return transactor.transaction("check requester", session -> {
            Optional<Locked> request = lock(session, id);
            return request.isPresent() && isRequestedBy(session, request.get(), user);
        });
    }

    @Override
    public Sentence preview(OperatorAction action) {
        return transactor.read(
                "preview action",
                session -> propose(session, handlerOf(action), action).summary());
    }

    @Override
    public Optional<Approval> find(long id) {
        return transactor.first("find approval", this::read, BY_ID, id);
    }

    @Override
    public boolean hasRequesterLostRight(Approval request) {
        Permission needed = request.approvers().getFirst();
        return transactor.read(
                "check requester", session -> !RequesterRights.holds(session, request.id(), needed, isRequired));
    }

    @Override
    public List<Approval> list(int limit) {
        return transactor.list("list approvals", this::read, NEWEST, limit);
    }

    private Approval read(Row row) throws SQLException {
        String decidedBy = row.getString("decided_by");
        var target =
                new Approval.Action(row.getString("action"), row.getString("object_type"), row.getString("object_id"));
        return new Approval(
                row.getLong("id"),
                target,
                handlerOf(target).map(ActionHandler::approvers).orElse(List.of(Permission.CONFIGURE)),
                Sentence.decode(row.getString("arguments"), row.getString("effect")),
                ReleaseTasksHandler.tasks(row.getString("task_lines")),
                new Approval.Request(
                        row.getString("requested_by"), row.getString("reason"), row.instant("requested_at")),
                Approval.State.values()[row.getInt("status")],
                row.instant("expires_at"),
                row.optionalInstant("decided_at").map(at -> new Approval.Decided(decidedBy, at)),
                row.getString("note"));
    }
}
