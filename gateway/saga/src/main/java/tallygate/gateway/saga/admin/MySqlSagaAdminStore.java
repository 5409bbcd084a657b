package tallygate.gateway.saga.admin;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.payment.OrderMoney;
import tallygate.gateway.saga.run.PaymentStep;
import tallygate.gateway.saga.sql.OrderSagas;
import tallygate.gateway.saga.sql.SagaAdminSql;
import tallygate.gateway.saga.sql.SagaCodes;
import tallygate.gateway.saga.sql.SagaContent;
import tallygate.gateway.saga.sql.SagaDefinitionStore;
import tallygate.gateway.saga.sql.SagaRows;
import tallygate.gateway.saga.sql.SagaStarts;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaAdminStore;

/**
 * Saga queries and operator actions. Each action locks the saga's row first and writes an audit entry. It returns
 * STALE, and changes nothing, if the saga's state does not allow it. A <i>held</i> saga is suspended until an operator
 * decides. A <i>dead letter</i> is a request to a participant that was given up, for an operator to retry or skip.
 */
public final class MySqlSagaAdminStore implements SagaAdminStore {
    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final Function<String, Optional<Integer>> configuredVersions;

    public MySqlSagaAdminStore(Transactor transactor, PayloadCipher cipher) {
        this(transactor, cipher, _ -> Optional.empty());
    }

    private MySqlSagaAdminStore(
            Transactor transactor, PayloadCipher cipher, Function<String, Optional<Integer>> configuredVersions) {
        this.cipher = cipher;
        this.transactor = transactor;
        this.configuredVersions = configuredVersions;
    }

    @Override
    public SagaAdminStore withConfiguredVersions(Function<String, Optional<Integer>> versions) {
        return new MySqlSagaAdminStore(transactor, cipher, versions);
    }

    @Override
    public Optional<Row> find(SagaId id) {
        return transactor.read(
                "find saga",
                session -> rows(session.prepare(SagaAdminSql.FIND, id.value())).stream()
                        .findFirst());
    }

    @Override
    public List<Row> list(Optional<SagaStatus> status, Optional<String> bizId, long before, int limit) {
        return transactor.read("list sagas", session -> {
            Params params = session.prepare(SagaAdminSql.list(status, bizId), before == 0 ? Long.MAX_VALUE : before);
            if (status.isPresent()) {
                params.add(status.get().code());
            }
            return rows((bizId.isPresent() ? params.add(IdColumns.column(bizId.get())) : params).add(limit));
        });
    }

    private static List<Row> rows(Params params) throws SQLException {
        return params.list(row -> {
            SagaStatus status = SagaStatus.of(row.getInt("status"));

            return new Row(
                    row.getLong("id"),
                    new SagaId(row.getString("saga_id")),
                    row.getString("saga_type"),
                    row.getInt("version"),
                    row.text("biz_id"),
                    status,
                    row.getInt("current_step"),
                    row.getBoolean("held"),
                    status.isFinal(),
                    ErrorColumns.read(row, "last_error"),
                    row.instant("created_at"),
                    row.instant("updated_at"),
                    row.optionalInstant("waits_until").filter(_ -> status == SagaStatus.RUNNING),
                    row.optionalLong("task_id"));
        });
    }

    @Override
    public Outlook outlook(Row row, PaymentFeed feed) {
        if (row.status() != SagaStatus.CREATED && row.status() != SagaStatus.RUNNING) {
            return Outlook.NOTHING;
        }
        return transactor.read("saga outlook", session -> {
            Optional<SagaDefinition> definition =
                    SagaDefinitionStore.of(session, new NewSaga.Kind(row.type(), row.version()));
            List<SagaSnapshot> readable = SagaRows.snapshots(session, cipher, List.of(row.row()));
            if (definition.isEmpty() || readable.isEmpty()) {
                return Outlook.NOTHING;
            }
            SagaSnapshot saga = readable.getFirst();
            Optional<Money> price = PaymentStep.awaited(definition.get(), saga);
            return new Outlook(
                    definition.get().stepsAhead(saga),
                    price.isEmpty() ? Optional.empty() : Optional.of(payment(session, saga, price.get(), feed)),
                    row.isHeld()
                            ? !definition.get().isPivotDone(saga)
                            : definition.get().mayRollBack(saga));
        });
    }

    private static AwaitedPayment payment(JdbcSession session, SagaSnapshot saga, Money price, PaymentFeed feed)
            throws SQLException {
        OrderMoney money = OrderSagas.money(session, saga.bizId().getBytes(StandardCharsets.UTF_8), feed);
        List<Money> others = money.delivered().stream()
                .map(entry -> entry.amount().currency())
                .filter(currency -> !currency.equals(price.currency()))
                .distinct()
                .map(currency -> money.unclaimed(saga.type(), currency))
                .filter(amount -> amount.minor() > 0)
                .toList();
        return new AwaitedPayment(price, money.unclaimed(saga.type(), price.currency()), others);
    }

    @Override
    public List<Line> timeline(SagaId id) {
        return transactor.read(
                "saga timeline",
                session -> session.prepare(SagaAdminSql.TIMELINE, id.value(), id.value(), id.value(), id.value())
                        .list(row -> new Line(
                                row.instant("created_at"),
                                row.getString("kind"),
                                row.getString("request_id"),
                                row.getString("step_name"),
                                row.getInt("number"),
                                row.getString("outcome"),
                                ErrorColumns.read(row, "detail"),
                                row.getString("actor"),
                                Masking.text(new String(
                                        SagaContent.RESPONSE.readOrEmpty(row, cipher), StandardCharsets.UTF_8)))));
    }

    @Override
    public List<Letter> deadLetters(boolean onlyOpen, int limit) {
        return transactor.read("dead letters", session -> deadLetters(session, onlyOpen, limit));
    }

    private static List<Letter> deadLetters(JdbcSession session, boolean onlyOpen, int limit) throws SQLException {
        return letters(session.prepare(SagaAdminSql.DEAD_LETTERS, onlyOpen, limit));
    }

    @Override
    public List<Letter> openDeadLetters(SagaId id) {
        return transactor.read(
                "dead letters of saga", session -> letters(session.prepare(SagaAdminSql.OPEN_LETTERS_OF, id.value())));
    }

    private static List<Letter> letters(Params query) throws SQLException {
        return query.list(row -> new Letter(
                row.getLong("id"),
                new SagaId(row.getString("saga_id")),
                row.getString("request_id"),
                row.getString("step_name"),
                row.getInt("tries"),
                ErrorColumns.read(row, "last_error"),
                row.getInt("status") == SagaCodes.DeadLetter.OPEN.ordinal(),
                row.getString("owner"),
                row.getString("resolution"),
                row.instant("created_at"),
                row.text("biz_id"),
                row.getString("saga_type")));
    }

    @Override
    public Open open(int limit) {
        return transactor.read(
                "open sagas",
                session ->
                        new Open(deadLetters(session, true, limit), rows(session.prepare(SagaAdminSql.HELD, limit))));
    }

    /** The saga's row under its lock. */
    private record LockedSaga(long row, SagaStatus status, boolean isHeld) {
        boolean needsOperator() {
            return isHeld || status == SagaStatus.COMPENSATION_FAILED;
        }

        SagaStatus resumed() {
            return status == SagaStatus.COMPENSATION_FAILED ? SagaStatus.COMPENSATING : status;
        }
    }

    private static Optional<LockedSaga> lock(JdbcSession session, String saga) throws SQLException {
        return session.prepare(SagaAdminSql.LOCKED, saga)
                .first(row ->
                        new LockedSaga(row.getLong("id"), SagaStatus.of(row.getInt("status")), row.getBoolean("held")));
    }

    private static Optional<String> sagaOf(JdbcSession session, String requestId) throws SQLException {
        return session.prepare(SagaAdminSql.SAGA_OF, requestId).first(row -> row.getString("saga_id"));
    }

    /** An operator's action on a saga whose row is locked. */
    @FunctionalInterface
    private interface SagaAction {
        ActionResult run(JdbcSession session, LockedSaga locked) throws SQLException;
    }

    private ActionResult onLocked(SagaId id, String what, SagaAction action) {
        return transactor.transaction(what, session -> {
            Optional<LockedSaga> locked = lock(session, id.value());
            return locked.isEmpty() ? ActionResult.MISSING : action.run(session, locked.get());
        });
    }

    /** Applies an operator's change to one request, which returns the number of changed rows, and resumes the saga. */
    private ActionResult decide(
            String requestId, Actor actor, String action, String reason, Transactor.Work<Integer> change) {
        return transactor.transaction(action, session -> {
            Optional<String> saga = sagaOf(session, requestId);
            Optional<LockedSaga> locked = saga.isPresent() ? lock(session, saga.get()) : Optional.empty();
            if (saga.isEmpty() || locked.isEmpty()) {
                return ActionResult.MISSING;
            }
            if (!locked.get().needsOperator() || change.run(session) != 1) {
                return ActionResult.STALE;
            }
            resume(session, locked.get(), locked.get().resumed());
            recordDecision(session, saga.get(), locked.get(), requestId, actor, action, reason);
            return ActionResult.MADE;
        });
    }

    private static void recordDecision(
            JdbcSession session,
            String saga,
            LockedSaga locked,
            String requestId,
            Actor actor,
            String action,
            String reason)
            throws SQLException {
        session.update(
                SagaAdminSql.RESOLVE, actor.name(), TextColumns.truncate(action + ": " + reason, 1000), requestId);
        audit(session, actor, action, saga, locked.status().name(), requestId + " " + locked.resumed(), reason);
    }

    private static void resume(JdbcSession session, LockedSaga locked, SagaStatus to) throws SQLException {
        int changed = session.update(
                SagaAdminSql.RESUME, to.code(), locked.row(), locked.status().code());
        if (changed != 1) {
            throw new IllegalStateException(changed + " rows of saga row " + locked.row() + " changed under its lock");
        }
    }

    @Override
    public ActionResult retry(String requestId, Actor actor, String reason) {
        return decide(requestId, actor, "saga-retry", reason, session -> session.update(SagaAdminSql.RETRY, requestId));
    }

    @Override
    public ActionResult retryDeadLetters(SagaId id, Actor actor, String reason) {
        return onLocked(id, "saga-retry", (session, locked) -> {
            if (!locked.needsOperator()) {
                return ActionResult.STALE;
            }
            boolean isAnyRetried = false;
            for (Letter letter : letters(session.prepare(SagaAdminSql.OPEN_LETTERS_OF, id.value()))) {
                if (session.update(SagaAdminSql.RETRY, letter.requestId()) == 1) {
                    recordDecision(session, id.value(), locked, letter.requestId(), actor, "saga-retry", reason);
                    isAnyRetried = true;
                }
            }
            if (!isAnyRetried) {
                if (!locked.isHeld()) {
                    return ActionResult.STALE;
                }
                audit(
                        session,
                        actor,
                        "saga-retry",
                        id.value(),
                        locked.status().name(),
                        locked.resumed().name(),
                        reason);
            }
            resume(session, locked, locked.resumed());
            return ActionResult.MADE;
        });
    }

    @Override
    public ActionResult skip(String requestId, Actor actor, String reason) {
        StepStatus to = requestId.contains(":c:") ? StepStatus.COMPENSATED : StepStatus.DONE;
        var note = ErrorColumns.of(Sentence.of("saga-error.skipped", actor.name(), reason));
        return decide(
                requestId,
                actor,
                "saga-skip",
                reason,
                session -> session.update(SagaAdminSql.SKIP, to.code(), note.text(), note.sentence(), requestId));
    }

    @Override
    public ActionResult compensate(SagaId id, Actor actor, String reason) {
        return rollBack(id, false, actor, reason);
    }

    @Override
    public ActionResult compensateAfterCheck(SagaId id, Actor actor, String reason) {
        return rollBack(id, true, actor, reason);
    }

    /** @param isChecked an operator has verified that the pivot, the step that cannot be undone, did not take effect */
    private ActionResult rollBack(SagaId id, boolean isChecked, Actor actor, String reason) {
        return onLocked(id, "saga-compensate", (session, locked) -> {
            SagaSnapshot saga = SagaRows.snapshot(session, cipher, locked.row());
            Optional<SagaDefinition> began =
                    SagaDefinitionStore.of(session, new NewSaga.Kind(saga.type(), saga.version()));
            boolean isAllowed = began.filter(definition ->
                            isChecked ? locked.isHeld() && !definition.isPivotDone(saga) : definition.mayRollBack(saga))
                    .isPresent();
            if (!locked.status().next().contains(SagaStatus.COMPENSATING) || !isAllowed) {
                return ActionResult.STALE;
            }
            resume(session, locked, SagaStatus.COMPENSATING);
            resolveDeadLetters(session, id.value(), actor, "saga-compensate: " + reason);
            audit(session, actor, "saga-compensate", id.value(), locked.status().name(), "COMPENSATING", reason);
            return ActionResult.MADE;
        });
    }

    /** Resolves the saga's open dead letters, in the caller's transaction. */
    public static void resolveDeadLetters(JdbcSession session, String saga, Actor actor, String resolution)
            throws SQLException {
        session.update(SagaAdminSql.RESOLVE_ALL, actor.name(), TextColumns.truncate(resolution, 1000), saga);
    }

    @Override
    public ActionResult rerun(SagaId id, Actor actor, String reason) {
        return onLocked(id, "saga-rerun", (session, locked) -> {
            String rerun = id.rerun().value();
            long row = locked.row();
            SagaSnapshot saga = SagaRows.snapshot(session, cipher, row);
            Optional<SagaDefinition> current = currentDefinition(session, saga.type());
            if (saga.status() != SagaStatus.COMPENSATED
                    || saga.payload().length == 0 // expired
                    || current.isEmpty()
                    || lock(session, rerun).isPresent()) {
                return ActionResult.STALE;
            }
            boolean takesLock = current.get().lock() != SagaDefinition.Lock.NONE
                    && !saga.bizId().isEmpty();
            byte[] lockKey = takesLock ? SagaStarts.lockKey(saga.bizId()) : null;
            PayloadCipher.Ciphertext input = SagaContent.input(cipher, rerun, saga.payload());
            session.prepare(SagaAdminSql.RERUN, rerun, current.get().version(), lockKey)
                    .addBlob(input.bytes())
                    .addAll(input.key(), row)
                    .update();
            session.update(SagaAdminSql.CLOSE_REVIEW, row);
            audit(session, actor, "saga-rerun", id.value(), "COMPENSATED", rerun, reason);
            return ActionResult.MADE;
        });
    }

    private Optional<SagaDefinition> currentDefinition(JdbcSession session, String type) throws SQLException {
        Optional<Integer> configured = configuredVersions.apply(type);
        int version = configured.isPresent()
                ? configured.get()
                : (int) session.prepare(SagaAdminSql.NEWEST_VERSION, type).number();
        return SagaDefinitionStore.of(session, new NewSaga.Kind(type, version));
    }

    @Override
    public ActionResult acceptRollback(SagaId id, Actor actor, String reason) {
        return onLocked(id, "saga-accept-rollback", (session, locked) -> {
            if (locked.status() != SagaStatus.COMPENSATED
                    || session.update(SagaAdminSql.CLOSE_REVIEW, locked.row()) != 1) {
                return ActionResult.STALE;
            }
            audit(session, actor, "saga-accept-rollback", id.value(), "COMPENSATED", "COMPENSATED", reason);
            return ActionResult.MADE;
        });
    }

    @Override
    public List<Row> unreviewedRollbacks(int limit) {
        return transactor.read(
                "unreviewed rollbacks", session -> rows(session.prepare(SagaAdminSql.UNREVIEWED, limit)));
    }

    @Override
    public boolean awaitsReview(SagaId id) {
        return transactor.exists("find rollback review", SagaAdminSql.AWAITS_REVIEW, id.value());
    }

    @Override
    public boolean wasStartedWith(SagaId id, String bizId, JsonValue payload) {
        return transactor.read("compare saga input", session -> {
            try (var rows = session.prepare(SagaAdminSql.PAYLOAD, id.value(), IdColumns.column(bizId))
                    .rows()) {
                if (!rows.next()) {
                    return false;
                }
                byte[] stored = SagaContent.INPUT.readOrFail(rows, cipher);
                // An expired payload cannot be compared.
                return stored.length == 0
                        || payload.equals(JsonReader.read(stored).members().get("payload"));
            } catch (tallygate.callback.provider.read.UnreadableException e) {
                throw new IllegalStateException("the stored payload of saga " + id + " is not JSON", e);
            }
        });
    }

    private static void audit(
            JdbcSession session, Actor actor, String action, String saga, String before, String after, String reason)
            throws SQLException {
        AuditSql.write(session, actor, new AuditSql.Entry(action, "saga", saga, before, after, reason));
    }
}
