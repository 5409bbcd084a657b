package tallygate.gateway.reconcile.store;

import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.SameMovement;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Stores a batch of one file's rows in the caller's transaction, so that each movement has one row however many
 * overlapping files list it. If {@link SameMovement} finds that the account has the movement already, the stored row
 * only gains what the new one adds, such as its payout. If that row was imported under another day but belongs to this
 * file's day, it moves to this file.
 */
final class StatementRowWriter {
    private static final int SAME_ID_MAX = 1000;

    private static final MultiRowSql BY_TRANSACTION = MultiRowSql.of(
            StatementSql.ROW_COLUMNS + " FORCE INDEX (k_txn) WHERE r.source = ? AND r.txn IN ((…))", "?");
    private static final MultiRowSql BY_KEY = MultiRowSql.of(
            StatementSql.ROW_COLUMNS + " FORCE INDEX (uk_movement) WHERE r.source = ? AND r.row_key IN ((…))", "?");
    private static final String SAME_UPLOAD =
            "SELECT f.id FROM statement_file f JOIN statement_file own ON own.source = f.source AND own.sha256 ="
                    + " f.sha256 WHERE own.id = ?";
    private static final MultiRowSql DELETE =
            MultiRowSql.of("DELETE FROM statement_row WHERE file_id = ? AND line IN ((…))", "?");

    private static final String REPORTED =
            "SELECT 1 FROM async_task WHERE effect_key = ? AND payment_flags & {flag.reconstructed} = 0 LIMIT 1";

    /** A stored row, or one of this batch, with its key. Compared by identity. */
    private static final class Known {
        private final StoredStatementRow stored;
        private final byte[] key;

        Known(StoredStatementRow stored, byte[] key) {
            this.stored = stored;
            this.key = key;
        }
    }

    private final JdbcSession session;
    private final String source;
    private final StoredFile file;
    private final Map<String, Set<Known>> byId = new HashMap<>();
    private final Set<Long> sameUpload = new HashSet<>();
    private final Map<Long, List<Long>> removed = new TreeMap<>();
    private final List<Known> added = new ArrayList<>();

    StatementRowWriter(JdbcSession session, String source, StoredFile file) {
        this.session = session;
        this.source = source;
        this.file = file;
    }

    /** @return how many rows now count for this file */
    int write(List<StatementRow> rows, Predicate<StatementRow> belongsToDay) throws SQLException {
        List<Known> incoming = rows.stream()
                .map(row -> new Known(new StoredStatementRow(file.id(), file.day(), row), StatementRows.key(row)))
                .toList();
        load(incoming);
        for (Known fresh : incoming) {
            StatementRow row = fresh.stored.row();
            Set<Known> candidates = new LinkedHashSet<>();
            ids(row).forEach(id -> candidates.addAll(byId.getOrDefault(id, Set.of())));
            if (candidates.size() > SAME_ID_MAX) {
                throw new UncheckedIOException(new BadStatementException(
                        Sentence.of("file.same-id", SAME_ID_MAX, row.ids().transaction())));
            }
            Optional<Known> same = candidates.stream()
                    .filter(known -> isSame(known.stored, row))
                    .findFirst();
            if (same.isEmpty()) {
                boolean isTaken = candidates.stream()
                        .anyMatch(known -> Arrays.equals(known.key, fresh.key)
                                && (known.stored.row().kind() == row.kind()
                                        || SameMovement.areOpposite(known.stored.row(), row)));
                add(isTaken ? new Known(fresh.stored, StatementRows.distinctKey(row)) : fresh);
                continue;
            }
            StoredStatementRow before = same.get().stored;
            reportOtherOrder(before, row);
            StatementRow merged = merge(before.row(), row);
            if (!before.day().equals(file.day()) && belongsToDay.test(row)) {
                // A row that was first imported under another day must count for its own, or that day could be complete
                // without it.
                replace(
                        same.get(),
                        new StoredStatementRow(file.id(), file.day(), merged.at(row.line(), row.occurredAt())));
            } else if (before.file() != file.id() && !merged.equals(before.row())) {
                replace(same.get(), before.with(merged));
            }
        }
        for (var ofFile : removed.entrySet()) {
            session.update(StatementSql.OUTDATE_TOTALS, ofFile.getKey());
            Batches.updateAll(session, DELETE, ofFile.getValue(), ofFile.getKey());
        }
        int inserted = Batches.update(
                session,
                StatementSql.ADD,
                added,
                (to, known) -> StatementRows.bind(to, source, known.stored, known.key));
        // Rows that were only completed keep their own file.
        return inserted
                - (int) added.stream()
                        .filter(known -> known.stored.file() != file.id())
                        .count();
    }

    /**
     * Opens {@code order-conflict} if two uploads give one movement different orders. The first file's order stays.
     * That matters only where no webhook names the order, as after a recovery, so only then is it reported.
     */
    private void reportOtherOrder(StoredStatementRow before, StatementRow row) throws SQLException {
        String first = before.row().ids().order();
        String second = row.ids().order();
        if (first.isEmpty()
                || second.isEmpty()
                || first.equals(second)
                || row.ids().effects().isEmpty()
                || sameUpload.contains(before.file())) {
            return;
        }
        String effect = row.ids().effects().getFirst();
        if (session.prepare(REPORTED, (Object) IdColumns.column(source + ":" + effect))
                .first(_ -> true)
                .isEmpty()) {
            MySqlDiscrepancyStore.WRITER
                    .opener()
                    .open(
                            session,
                            DiscrepancyFinding.of(
                                            DiscrepancyKind.ORDER_CONFLICT.code(),
                                            source,
                                            effect + StatementStore.OF_TWO_FILES,
                                            "import",
                                            Sentence.of(
                                                    "finding.files-disagree",
                                                    row.ids().transaction(),
                                                    first,
                                                    file.name(),
                                                    second))
                                    .aboutOrder(second)
                                    .alsoAbout(Stream.of(first)));
        }
    }

    private void load(List<Known> incoming) throws SQLException {
        session.prepare(SAME_UPLOAD, file.id()).forEach(files -> sameUpload.add(files.getLong("id")));
        Map<ByteBuffer, Known> found = new HashMap<>();
        Row.Handler collect = row -> found.put(
                ByteBuffer.wrap(row.getBytes("row_key")),
                new Known(StatementRows.stored(row), row.getBytes("row_key")));
        List<String> ids = new ArrayList<>();
        incoming.forEach(fresh -> ids.addAll(ids(fresh.stored.row())));
        AccountKeys.forEach(session, BY_TRANSACTION, source, ids, collect);
        List<byte[]> keys = incoming.stream()
                .filter(fresh -> !fresh.stored.row().details().movement().isEmpty())
                .map(fresh -> fresh.key)
                .toList();
        Batches.forEach(session, BY_KEY, keys, collect, IdColumns.column(source));
        found.values().forEach(this::index);
    }

    private static List<String> ids(StatementRow row) {
        String transaction = row.ids().transaction();
        String movement = row.details().movement();
        return movement.isEmpty() ? List.of(transaction) : List.of(transaction, movement);
    }

    private boolean isSame(StoredStatementRow stored, StatementRow row) {
        boolean inSameTable = sameUpload.contains(stored.file())
                && row.sharesTableWith(stored.row().line());
        return SameMovement.test(stored.row(), row, inSameTable, file.format());
    }

    /** Keeps what is stored and adds what only the new row knows, such as its PaymentIntent or its payout. */
    private static StatementRow merge(StatementRow stored, StatementRow row) {
        if (stored.kind() != row.kind()) {
            return SameMovement.isProvisionalFormOf(row, stored) || SameMovement.isUnknownFormOf(row, stored)
                    ? stored
                    : row.at(stored.line(), stored.occurredAt());
        }
        RowIds old = stored.ids();
        boolean hasBetterIds = (old.effects().isEmpty() && !row.ids().effects().isEmpty())
                || (RowIds.isStripeCharge(old.transaction())
                        && !RowIds.isStripeCharge(row.ids().transaction()));
        RowIds ids = hasBetterIds ? row.ids() : old;
        Settlement known = stored.settlement();
        String payout = row.settlement().payout();
        boolean namesPayout = !payout.isEmpty()
                && !payout.equals(known.payout())
                && (known.payout().isEmpty() || !payout.startsWith(Settlement.UNNAMED_PAYOUT));
        boolean hasBetterSettlement =
                row.settlement().net().isPresent() && (known.net().isEmpty() || namesPayout);
        return new StatementRow(
                stored.line(),
                stored.kind(),
                new RowIds(
                        ids.transaction(),
                        ids.original(),
                        old.order().isEmpty() ? row.ids().order() : old.order(),
                        old.refund(),
                        ids.effects()),
                stored.grossMinor(),
                stored.currency(),
                stored.fee().amount().isEmpty()
                                || (hasBetterSettlement && row.fee().amount().isPresent())
                        ? row.fee()
                        : stored.fee(),
                stored.status(),
                stored.occurredAt(),
                hasBetterSettlement ? row.settlement() : known,
                new StatementRow.Details(
                        stored.details().movement().isEmpty()
                                ? row.details().movement()
                                : stored.details().movement(),
                        Math.max(stored.details().refundedMinor(), row.details().refundedMinor()),
                        Math.max(stored.details().disputedMinor(), row.details().disputedMinor()),
                        stored.details().isRecurring() || row.details().isRecurring(),
                        stored.details().isOfSubMerchant() || row.details().isOfSubMerchant()));
    }

    private void index(Known known) {
        ids(known.stored.row())
                .forEach(id ->
                        byId.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(known));
    }

    private void add(Known known) {
        index(known);
        added.add(known);
    }

    private void replace(Known before, StoredStatementRow after) {
        ids(before.stored.row())
                .forEach(id -> byId.getOrDefault(id, new HashSet<>()).remove(before));
        added.remove(before);
        removed.computeIfAbsent(before.stored.file(), _ -> new ArrayList<>())
                .add(before.stored.row().line());
        add(new Known(after, before.key));
    }
}
