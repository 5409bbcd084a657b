package tallygate.gateway.mysql.saga;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.saga.NewSaga;
import tallygate.gateway.saga.SagaAdminStore;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StepStatus;

/** Saga queries and operator actions. Each action locks the saga's row first and writes an audit entry. */
public final class MySqlSagaAdminStore implements SagaAdminStore {
    private final Transactor transactor;
    private final boolean requiresApproval;

    public MySqlSagaAdminStore(Transactor transactor, boolean requiresApproval) {
        this.requiresApproval = requiresApproval;
        this.transactor = transactor;
    }

    @Override
    public Optional<Row> find(SagaId id) {
        return transactor.run(
                "find saga",
                Transactor.Mode.READ,
                session -> rows(session.prepare(SagaAdminSql.FIND).add(id.value())).stream()
                        .findFirst());
    }

    @Override
    public List<Row> list(Optional<SagaStatus> status, Optional<String> bizId, long before, int limit) {
        return transactor.run("list sagas", Transactor.Mode.READ, session -> {
            Params params =
                    session.prepare(SagaAdminSql.list(status, bizId)).add(before == 0 ? Long.MAX_VALUE : before);
            if (status.isPresent()) {
                params.add(status.get().code());
            }
            return rows((bizId.isPresent() ? params.add(IdColumns.column(bizId.get())) : params).add(limit));
        });
    }

    private static List<Row> rows(Params params) throws SQLException {
        List<Row> found = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                SagaStatus status = SagaStatus.of(rows.getInt(6));
                found.add(new Row(
                        rows.getLong(1),
                        new SagaId(rows.getString(2)),
                        rows.getString(3),
                        rows.getInt(4),
                        new String(rows.getBytes(5), StandardCharsets.UTF_8),
                        status,
                        rows.getInt(7),
                        rows.getInt(8) == 1,
                        status.isFinal(),
                        rows.getString(9),
                        Params.instant(rows, 10),
                        Params.instant(rows, 11)));
            }
        }
        return found;
    }

    @Override
    public List<Line> timeline(SagaId id) {
        return transactor.run("saga timeline", Transactor.Mode.READ, session -> {
            List<Line> lines = new ArrayList<>();
            Params params = session.prepare(SagaAdminSql.TIMELINE)
                    .add(id.value())
                    .add(id.value())
                    .add(id.value())
                    .add(id.value());
            try (ResultSet rows = params.query()) {
                while (rows.next()) {
                    lines.add(new Line(
                            Params.instant(rows, 1),
                            rows.getString(2),
                            rows.getString(3),
                            rows.getString(4),
                            rows.getInt(5),
                            rows.getString(6),
                            rows.getString(7),
                            rows.getString(8),
                            Masking.text(rows.getString(9))));
                }
            }
            return lines;
        });
    }

    @Override
    public List<Letter> deadLetters(boolean onlyOpen, int limit) {
        return transactor.run("dead letters", Transactor.Mode.READ, session -> deadLetters(session, onlyOpen, limit));
    }

    private static List<Letter> deadLetters(JdbcSession session, boolean onlyOpen, int limit) throws SQLException {
        List<Letter> letters = new ArrayList<>();
        Params params =
                session.prepare(SagaAdminSql.DEAD_LETTERS).add(onlyOpen ? 1 : 0).add(limit);
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                letters.add(new Letter(
                        rows.getLong(1),
                        new SagaId(rows.getString(2)),
                        rows.getString(3),
                        rows.getString(4),
                        rows.getInt(5),
                        rows.getString(6),
                        rows.getInt(7) == 0,
                        rows.getString(8),
                        rows.getString(9),
                        Params.instant(rows, 10),
                        new String(rows.getBytes(11), StandardCharsets.UTF_8)));
            }
        }
        return letters;
    }

    @Override
    public Open open(int limit) {
        return transactor.run(
                "open sagas",
                Transactor.Mode.READ,
                session -> new Open(
                        deadLetters(session, true, limit),
                        rows(session.prepare(SagaAdminSql.HELD).add(limit))));
    }

    /** The saga's row under its lock. */
    private record LockedSaga(long row, SagaStatus status, boolean isHeld) {}

    private static Optional<LockedSaga> lock(JdbcSession session, String saga) throws SQLException {
        try (ResultSet rows = session.prepare(SagaAdminSql.LOCKED).add(saga).query()) {
            return rows.next()
                    ? Optional.of(new LockedSaga(rows.getLong(1), SagaStatus.of(rows.getInt(2)), rows.getInt(3) == 1))
                    : Optional.empty();
        }
    }

    private static Optional<String> sagaOf(JdbcSession session, String requestId) throws SQLException {
        try (ResultSet rows =
                session.prepare(SagaAdminSql.SAGA_OF).add(requestId).query()) {
            return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
        }
    }

    /** Applies an operator's action to one request and returns the number of changed rows. */
    @FunctionalInterface
    private interface Change {
        int make(JdbcSession session) throws SQLException;
    }

    private ActionResult decide(String requestId, Actor actor, String action, String reason, Change change) {
        return transactor.run(action, Transactor.Mode.TRANSACTION, session -> {
            Optional<String> saga = sagaOf(session, requestId);
            Optional<LockedSaga> locked = saga.isPresent() ? lock(session, saga.get()) : Optional.empty();
            if (saga.isEmpty() || locked.isEmpty()) {
                return ActionResult.MISSING;
            }
            boolean isWaiting = locked.get().isHeld() || locked.get().status() == SagaStatus.COMPENSATION_FAILED;
            if (!isWaiting || change.make(session) != 1) {
                return ActionResult.STALE;
            }
            session.prepare(SagaAdminSql.RESOLVE)
                    .add(actor.name())
                    .add(TextColumns.truncate(action + ": " + reason, 1000))
                    .add(requestId)
                    .update();
            SagaStatus to = locked.get().status() == SagaStatus.COMPENSATION_FAILED
                    ? SagaStatus.COMPENSATING
                    : locked.get().status();
            resume(session, locked.get(), to);
            audit(
                    session,
                    actor,
                    new AuditSql.Entry(
                            action, "saga", saga.get(), locked.get().status().name(), requestId + " " + to, reason));
            return ActionResult.MADE;
        });
    }

    private static void resume(JdbcSession session, LockedSaga locked, SagaStatus to) throws SQLException {
        int changed = session.prepare(SagaAdminSql.RESUME)
                .add(to.code())
                .add(locked.row())
                .add(locked.status().code())
                .update();
        if (changed != 1) {
            throw new IllegalStateException(changed + " rows of saga row " + locked.row() + " changed under its lock");
        }
    }

    private static void audit(JdbcSession session, Actor actor, AuditSql.Entry entry) throws SQLException {
        AuditSql.write(session, actor, entry);
    }

    @Override
    public ActionResult retry(String requestId, Actor actor, String reason) {
        return decide(
                requestId,
                actor,
                "saga-retry",
                reason,
                session -> session.prepare(SagaAdminSql.RETRY).add(requestId).update());
    }

    @Override
    public ActionResult skip(String requestId, Actor actor, String reason) {
        StepStatus to = requestId.contains(":c:") ? StepStatus.COMPENSATED : StepStatus.DONE;
        return decide(
                requestId,
                actor,
                "saga-skip",
                reason,
                session -> session.prepare(SagaAdminSql.SKIP)
                        .add(to.code())
                        .add(TextColumns.truncate("skipped by " + actor.name() + ": " + reason, TextColumns.ERROR_MAX))
                        .add(requestId)
                        .update());
    }

    @Override
    public ActionResult compensate(SagaId id, Actor actor, String reason) {
        return transactor.run("saga-compensate", Transactor.Mode.TRANSACTION, session -> {
            Optional<LockedSaga> locked = lock(session, id.value());
            if (locked.isEmpty()) {
                return ActionResult.MISSING;
            }
            SagaSnapshot saga = SagaRows.snapshot(session, locked.get().row());
            Optional<SagaDefinition> began = MySqlSagaDefinitionStore.of(session, saga);
            if (locked.get().status() != SagaStatus.RUNNING
                    || began.isEmpty()
                    || !began.get().mayRollBack(saga)) {
                return ActionResult.STALE;
            }
            resume(session, locked.get(), SagaStatus.COMPENSATING);
            audit(
                    session,
                    actor,
                    new AuditSql.Entry("saga-compensate", "saga", id.value(), "RUNNING", "COMPENSATING", reason));
            return ActionResult.MADE;
        });
    }

    @Override
    public ActionResult settle(SagaId id, Actor actor, String reason) {
        return transactor.run("saga-settle", Transactor.Mode.TRANSACTION, session -> {
            Optional<LockedSaga> locked = lock(session, id.value());
            if (locked.isEmpty()) {
                return ActionResult.MISSING;
            }
            if (locked.get().status() != SagaStatus.COMPENSATION_FAILED) {
                return ActionResult.STALE;
            }
            try (ResultSet rows = session.prepare(SagaAdminSql.PENDING_APPROVAL)
                    .add(id.value())
                    .query()) {
                if (rows.next()) {
                    return requiresApproval && rows.getString(2).equals(actor.name())
                            ? ActionResult.SAME_PERSON
                            : approve(session, locked.get(), id, rows.getLong(1), actor, reason);
                }
            }
            session.prepare(SagaAdminSql.REQUEST_APPROVAL)
                    .add(id.value())
                    .add(actor.name())
                    .add(reason)
                    .update();
            audit(
                    session,
                    actor,
                    new AuditSql.Entry("saga-settle-asked", "saga", id.value(), "COMPENSATION_FAILED", "", reason));
            if (requiresApproval) {
                return ActionResult.ASKED;
            }
            try (ResultSet request = session.prepare(SagaAdminSql.PENDING_APPROVAL)
                    .add(id.value())
                    .query()) {
                request.next();
                return approve(session, locked.get(), id, request.getLong(1), actor, reason);
            }
        });
    }

    private static ActionResult approve(
            JdbcSession session, LockedSaga locked, SagaId id, long retryAfter, Actor actor, String reason)
            throws SQLException {
        session.prepare(SagaAdminSql.APPROVE).add(actor.name()).add(retryAfter).update();
        if (session.prepare(SagaAdminSql.SETTLE).add(locked.row()).update() != 1) {
            throw new IllegalStateException("saga row " + locked.row() + " changed under its lock");
        }
        session.prepare(SagaAdminSql.RESOLVE_ALL)
                .add(actor.name())
                .add(TextColumns.truncate("settled: " + reason, 1000))
                .add(id.value())
                .update();
        audit(
                session,
                actor,
                new AuditSql.Entry("saga-settle", "saga", id.value(), "COMPENSATION_FAILED", "COMPENSATED", reason));
        return ActionResult.MADE;
    }

    @Override
    public ActionResult rerun(SagaId id, Actor actor, String reason) {
        return transactor.run("saga-rerun", Transactor.Mode.TRANSACTION, session -> {
            Optional<LockedSaga> locked = lock(session, id.value());
            if (locked.isEmpty()) {
                return ActionResult.MISSING;
            }
            String rerun = id.rerun().value();
            long row = locked.get().row();
            SagaSnapshot saga = SagaRows.snapshot(session, row);
            Optional<SagaDefinition> newest = newestDefinition(session, saga.type());
            if (saga.status() != SagaStatus.COMPENSATED
                    || saga.payload().length == 0 // expired
                    || newest.isEmpty()
                    || lock(session, rerun).isPresent()) {
                return ActionResult.STALE;
            }
            boolean takesLock = newest.get().lock() != SagaDefinition.Lock.NONE
                    && !saga.bizId().isEmpty();
            session.prepare(SagaAdminSql.RERUN)
                    .add(rerun)
                    .add(newest.get().version())
                    .addOrNull(takesLock ? MySqlSagaStore.lockKey(saga.bizId()) : null)
                    .add(row)
                    .update();
            session.prepare(SagaAdminSql.CLOSE_REVIEW).add(row).update();
            audit(session, actor, new AuditSql.Entry("saga-rerun", "saga", id.value(), "COMPENSATED", rerun, reason));
            return ActionResult.MADE;
        });
    }

    private static Optional<SagaDefinition> newestDefinition(JdbcSession session, String type) throws SQLException {
        try (ResultSet rows =
                session.prepare(SagaAdminSql.NEWEST_VERSION).add(type).query()) {
            rows.next();
            return MySqlSagaDefinitionStore.of(session, new NewSaga.Kind(type, rows.getInt(1)));
        }
    }

    @Override
    public ActionResult acceptRollback(SagaId id, Actor actor, String reason) {
        return transactor.run("saga-accept-rollback", Transactor.Mode.TRANSACTION, session -> {
            Optional<LockedSaga> locked = lock(session, id.value());
            if (locked.isEmpty()) {
                return ActionResult.MISSING;
            }
            if (locked.get().status() != SagaStatus.COMPENSATED
                    || session.prepare(SagaAdminSql.CLOSE_REVIEW)
                                    .add(locked.get().row())
                                    .update()
                            != 1) {
                return ActionResult.STALE;
            }
            audit(
                    session,
                    actor,
                    new AuditSql.Entry(
                            "saga-accept-rollback", "saga", id.value(), "COMPENSATED", "COMPENSATED", reason));
            return ActionResult.MADE;
        });
    }

    @Override
    public List<Row> unreviewedRollbacks(int limit) {
        return transactor.run(
                "unreviewed rollbacks",
                Transactor.Mode.READ,
                session -> rows(session.prepare(SagaAdminSql.UNREVIEWED).add(limit)));
    }

    @Override
    public boolean awaitsReview(SagaId id) {
        return transactor.run(
                "find rollback review",
                Transactor.Mode.READ,
                session -> !rows(session.prepare(SagaAdminSql.AWAITS_REVIEW).add(id.value()))
                        .isEmpty());
    }

    @Override
    public boolean wasStartedWith(SagaId id, String bizId, JsonValue payload) {
        return transactor.run("compare saga input", Transactor.Mode.READ, session -> {
            try (ResultSet rows = session.prepare(SagaAdminSql.PAYLOAD)
                    .add(id.value())
                    .add(IdColumns.column(bizId))
                    .query()) {
                if (!rows.next()) {
                    return false;
                }
                byte[] stored = rows.getBytes("payload");
                // An expired payload cannot be compared.
                return stored.length == 0
                        || payload.equals(JsonReader.read(stored).members().get("payload"));
            } catch (tallygate.callback.provider.read.UnreadableException e) {
                throw new IllegalStateException("the stored payload of saga " + id + " is not JSON", e);
            }
        });
    }
}
