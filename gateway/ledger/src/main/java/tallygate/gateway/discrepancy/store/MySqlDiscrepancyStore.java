package tallygate.gateway.discrepancy.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.payment.store.HandBookings;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.store.ProbeScheduler;
import tallygate.gateway.text.SentenceJson;

/**
 * Stores discrepancies. Each transition commits together with its audit entry.
 *
 * <p>A finding that recurs reopens a discrepancy that the gateway resolved, but not one that an operator resolved. By
 * resolving a discrepancy about a missing movement, an operator makes an <em>acceptance</em>: a statement that the shop
 * has that money. It is stored as a hand booking, so that a late webhook is not delivered on top.
 */
public final class MySqlDiscrepancyStore implements DiscrepancyStore {
    private static final int SENTENCE_BYTES_MAX = 65_535;

    public static final DiscrepancyWriter WRITER =
            new DiscrepancyWriter(MySqlDiscrepancyStore::open, MySqlDiscrepancyStore::explain);

    /**
     * An operator who acts on one of these has probably corrected the shop, so the order's balance is probed at once.
     */
    private static final Set<String> OF_SHOP_BALANCE = Set.of(
            DiscrepancyKind.SHOP_DIFFERS.code(),
            DiscrepancyKind.EFFECT_MISSING.code(),
            DiscrepancyKind.CORRECTION_UNDELIVERED.code());

    private final Transactor transactor;

    public MySqlDiscrepancyStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Opened open(DiscrepancyFinding finding) {
        return transactor.transaction("open discrepancy", session -> open(session, finding));
    }

    /** Runs in the caller's transaction. */
    public static Opened open(JdbcSession session, DiscrepancyFinding finding) throws SQLException {
        Params params = session.prepare(
                DiscrepancySql.INSERT,
                finding.kind(),
                IdColumns.column(finding.source()),
                IdColumns.column(finding.reference()),
                TextColumns.truncate(finding.statement(), 255),
                finding.task(),
                IdColumns.column(finding.bizId()));
        int inserted = amounts(params, finding).update();
        DiscrepancyRow row = byKey(session, finding.source(), finding.reference(), finding.kind())
                .orElseThrow(
                        () -> new IllegalStateException("a discrepancy that was inserted is not there: " + finding));
        if (inserted == 1) {
            addOrders(session, row, finding);
            if (finding.kind().equals(DiscrepancyKind.EFFECT_MISSING.code())) {
                ProbeScheduler.askForBalanceNow(session, finding.bizId());
            }
            return new Opened.Fresh(row.id());
        }
        if (row.status() != DiscrepancyStatus.RESOLVED) {
            seen(session, DiscrepancySql.SEEN, row, finding);
            return new Opened.Known(row.id());
        }
        if (!row.resolvedBy().equals(RECONCILE.name())) {
            return new Opened.Settled(row.id());
        }
        reopen(session, row, finding);
        return new Opened.Reopened(row.id());
    }

    /** Like {@link #open(JdbcSession, DiscrepancyFinding)}, for news that an operator who resolved it has not seen. */
    public static void openAgain(JdbcSession session, DiscrepancyFinding finding) throws SQLException {
        if (open(session, finding) instanceof Opened.Settled(long id)) {
            reopen(session, find(session, id).orElseThrow(), finding);
        }
    }

    private static void reopen(JdbcSession session, DiscrepancyRow row, DiscrepancyFinding finding)
            throws SQLException {
        session.update(DiscrepancySql.FORGET_ORDERS, row.id());
        seen(session, DiscrepancySql.REOPEN_SEEN, row, finding);
        audit(session, RECONCILE, new DiscrepancyMove.Reopen("found again in " + finding.statement()), row);
    }

    private static Params amounts(Params params, DiscrepancyFinding finding) throws SQLException {
        String sentence = SentenceJson.write(finding.sentence()).toString();
        boolean fits = sentence.getBytes(StandardCharsets.UTF_8).length <= SENTENCE_BYTES_MAX;
        return params.addAll(
                finding.oursMinor(),
                finding.theirsMinor(),
                finding.currency(),
                TextColumns.truncate(finding.detail(), DiscrepancyRows.DETAIL_MAX),
                finding.day(),
                finding.sentence().key().isEmpty() || !fits ? null : sentence,
                finding.delivery().ordinal());
    }

    private static void seen(JdbcSession session, String sql, DiscrepancyRow row, DiscrepancyFinding finding)
            throws SQLException {
        Params params = session.prepare(
                sql, TextColumns.truncate(finding.statement(), 255), finding.task(), IdColumns.column(finding.bizId()));
        // The row is locked, so a count of 0 only means that the same values were written within one millisecond.
        amounts(params, finding).addAll(row.id(), row.version()).update();
        addOrders(session, row, finding);
    }

    private static void addOrders(JdbcSession session, DiscrepancyRow row, DiscrepancyFinding finding)
            throws SQLException {
        Batches.update(
                session,
                DiscrepancySql.ADD_ORDERS,
                finding.otherOrders().stream().sorted().toList(),
                (to, order) -> to.addAll(IdColumns.column(order), row.id()));
    }

    @Override
    public Moved move(long id, int seenVersion, DiscrepancyMove move, Actor actor) {
        Moved moved = transactor.transaction("change discrepancy", session -> {
            Optional<DiscrepancyRow> seen = find(session, id);
            if (seen.isEmpty()) {
                return new Moved.Missing();
            }
            new HandBookings(session).answering(seen.get().finding());
            DiscrepancyRow locked =
                    session.prepare(DiscrepancySql.FIND_LOCKED, id).one(DiscrepancyRows::row);
            if (move instanceof DiscrepancyMove.Resolve
                    && locked.finding().delivery() == DiscrepancyFinding.Delivery.APPROVED) {
                return new Moved.DeliveryApproved(id);
            }
            if (move instanceof DiscrepancyMove.Resolve && new HandBookings(session).isReleased(locked.finding())) {
                return new Moved.Stale(locked);
            }
            return moved(session, locked, seenVersion, move, actor);
        });
        // A booking that ran at the same time could not see the acceptance, so compare it again after the commit.
        if (moved instanceof Moved.Made(DiscrepancyRow after) && after.isAccepted()) {
            AdjustmentPlanner.acceptance(after)
                    .ifPresent(accepted -> transactor.transaction("compare acceptance", session -> {
                        new HandBookings(session).compare(accepted, true, WRITER);
                        return accepted;
                    }));
        }
        return moved;
    }

    /** Resolves it as part of another action, in the caller's transaction, unless it is resolved already. */
    public static void resolve(JdbcSession session, long id, String note, Actor actor) throws SQLException {
        DiscrepancyRow row = session.prepare(DiscrepancySql.FIND_LOCKED, id).one(DiscrepancyRows::row);
        moved(session, row, row.version(), new DiscrepancyMove.Resolve(note, false), actor);
    }

    private static Moved moved(JdbcSession session, DiscrepancyRow before, int seen, DiscrepancyMove move, Actor actor)
            throws SQLException {
        if (before.version() != seen || !before.status().next().contains(move.target())) {
            return new Moved.Stale(before);
        }
        int changed = apply(session, before, move, actor);
        if (changed != 1) {
            throw new IllegalStateException(
                    changed + " rows of discrepancy " + before.id() + " changed under its lock, rolled back");
        }
        DiscrepancyRow after = audit(session, actor, move, before);
        if (!actor.equals(RECONCILE) && OF_SHOP_BALANCE.contains(after.finding().kind())) {
            ProbeScheduler.askForBalanceNow(session, after.finding().bizId());
        }
        Optional<HandBooking> acceptance = AdjustmentPlanner.acceptance(after);
        if (acceptance.isPresent() && after.isAccepted() != before.isAccepted()) {
            var bookings = new HandBookings(session);
            bookings.save(acceptance.get());
            bookings.compare(acceptance.get(), false, WRITER);
        }
        return new Moved.Made(after);
    }

    private static int apply(JdbcSession session, DiscrepancyRow row, DiscrepancyMove move, Actor actor)
            throws SQLException {
        Params params = switch (move) {
            case DiscrepancyMove.Assign(var owner, var note) ->
                session.prepare(DiscrepancySql.ASSIGN, owner, TextColumns.truncate(note, 1000));
            case DiscrepancyMove.Resolve resolve ->
                session.prepare(DiscrepancySql.RESOLVE, TextColumns.truncate(resolve.stored(), 1000), actor.name());
            case DiscrepancyMove.Reopen(var note) -> session.prepare(DiscrepancySql.REOPEN, note);
        };
        return params.addAll(row.id(), row.version()).update();
    }

    private static DiscrepancyRow audit(JdbcSession session, Actor actor, DiscrepancyMove move, DiscrepancyRow before)
            throws SQLException {
        DiscrepancyRow after = find(session, before.id()).orElseThrow();
        var entry = new AuditSql.Entry(
                move.action(),
                "discrepancy",
                Long.toString(before.id()),
                before.stateLine(),
                after.stateLine(),
                move.note());
        AuditSql.write(session, actor, entry);
        return after;
    }

    @Override
    public boolean explain(String source, String reference, String kind, Sentence how) {
        return transactor.transaction("explain discrepancy", session -> explain(session, source, reference, kind, how));
    }

    /** Runs in the caller's transaction. */
    public static boolean explain(JdbcSession session, String source, String reference, String kind, Sentence how)
            throws SQLException {
        Optional<DiscrepancyRow> row = byKey(session, source, reference, kind);
        if (row.isEmpty() || row.get().status() == DiscrepancyStatus.RESOLVED) {
            return false;
        }
        moved(session, row.get(), row.get().version(), new DiscrepancyMove.Resolve(NoteColumns.text(how)), RECONCILE);
        session.update(
                DiscrepancySql.SET_RESOLUTION_SENTENCE,
                NoteColumns.sentence(how),
                row.get().id());
        return true;
    }

    private static Optional<DiscrepancyRow> byKey(JdbcSession session, String source, String reference, String kind)
            throws SQLException {
        return session.prepare(
                        DiscrepancySql.BY_KEY_LOCKED, IdColumns.column(source), IdColumns.column(reference), kind)
                .first(DiscrepancyRows::row);
    }

    @Override
    public Optional<DiscrepancyRow> findAccepted(String source, String reference, String kind) {
        return transactor
                .transaction("find discrepancy", session -> byKey(session, source, reference, kind))
                .filter(DiscrepancyRow::isAccepted);
    }

    @Override
    public Optional<DiscrepancyRow> find(long id) {
        return transactor.read("find discrepancy", session -> find(session, id));
    }

    public static Optional<DiscrepancyRow> find(JdbcSession session, long id) throws SQLException {
        return session.prepare(DiscrepancySql.FIND, id).first(DiscrepancyRows::row);
    }

    @Override
    public List<DiscrepancyRow> list(DiscrepancyQuery query) {
        List<String> conditions = new ArrayList<>(List.of("id < ?"));
        List<Object> values = new ArrayList<>();
        query.order()
                .map(IdColumns::column)
                .ifPresent(order -> values.addAll(Collections.nCopies(DiscrepancySql.ORDER_LISTS, order)));
        values.add(query.before());
        BiConsumer<String, Optional<?>> filter = (condition, value) -> value.ifPresent(present -> {
            conditions.add(condition);
            values.add(present);
        });
        filter.accept("source = ?", query.source().map(IdColumns::column));
        query.kind().map(DiscrepancyKind::selectedBy).ifPresent(kinds -> {
            conditions.add("kind IN (" + String.join(", ", Collections.nCopies(kinds.size(), "?")) + ")");
            values.addAll(kinds);
        });
        filter.accept("task_id = ?", query.task());
        filter.accept("COALESCE(bill_day, DATE(opened_at)) >= ?", query.from());
        filter.accept("COALESCE(bill_day, DATE(opened_at)) <= ?", query.through());
        if (!query.statuses().isEmpty()) {
            // At most three enum codes, so there are only a few distinct statements.
            conditions.add(query.statuses().stream()
                    .map(status -> Integer.toString(status.code()))
                    .sorted()
                    .collect(Collectors.joining(", ", "status IN (", ")")));
        }
        values.add(query.limit());
        String select = query.order().isPresent() ? DiscrepancySql.OF_ORDER : DiscrepancySql.COLUMNS;
        return transactor.list(
                "list discrepancies", DiscrepancyRows::row, DiscrepancySql.list(select, conditions), values.toArray());
    }

    @Override
    public ToIntFunction<String> openOfOrders(Collection<String> orders) {
        List<byte[]> columns = IdColumns.columns(
                orders.stream().filter(order -> !order.isEmpty()).distinct().toList());
        Map<String, Integer> counts = new HashMap<>();
        transactor.read("count discrepancies of orders", session -> {
            boolean isAnyOpen = !columns.isEmpty()
                    && session.prepare(DiscrepancySql.ANY_OPEN).exists();
            for (int from = 0; isAnyOpen && from < columns.size(); from += DiscrepancySql.COUNTED_ORDERS) {
                Params query = session.prepare(DiscrepancySql.OPEN_OF_ORDERS);
                for (int i = 0; i < DiscrepancySql.ORDER_LISTS * DiscrepancySql.COUNTED_ORDERS; i++) {
                    query.addBlob(columns.get(Math.min(from + i % DiscrepancySql.COUNTED_ORDERS, columns.size() - 1)));
                }
                query.forEach(row -> counts.put(row.text("order_id"), row.getInt("total")));
            }
            return counts;
        });
        return order -> counts.getOrDefault(IdColumns.text(order), 0);
    }

    @Override
    public List<Count> counts() {
        return transactor.list(
                "count discrepancies",
                row -> new Count(
                        row.text("source"), row.getString("kind"), row.getLong("total"), row.getLong("oldest_seconds")),
                DiscrepancySql.COUNTS);
    }

    @Override
    public long countUnfetchedEvents() {
        return transactor.read(
                "count unfetched events",
                session -> session.prepare(DiscrepancySql.UNFETCHED_EVENTS).number());
    }

    /** Whether a discrepancy of the kind about this task is resolved. */
    public boolean isResolved(TaskRow task, String kind) {
        return transactor.exists(
                "resolved discrepancy",
                DiscrepancySql.IS_RESOLVED,
                IdColumns.text(task.source()),
                task.id().toString(),
                kind);
    }
}
