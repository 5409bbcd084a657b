package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.reconcile.RelatedMovements;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Loads what the account's other statement rows say about a batch of rows. A few statements fill three maps for the
 * whole batch, and {@link #related} then answers for each row from memory.
 *
 * <pre>
 * Map                Key                    Holds                       Shows, for example
 * amountsByMovement  kind and transaction   every row of that movement  that pi_1 is listed again, for 40.00
 * paymentsByOrder    order                  its unreversed payments     that order A-1 was paid twice
 * dependents         original transaction   the rows that refer to it   that 30.00 of pi_1 was refunded
 * </pre>
 */
final class RelatedMovementQueries {
    /** No subscription bills more often than daily. */
    private static final Duration RENEWAL = Duration.ofHours(20);

    private record Payment(String transaction, String original, Instant time, long amount, String currency) {
        /** Partial captures share the id of their authorisation. */
        String id() {
            return original.isEmpty() ? transaction : original;
        }
    }

    /** A row that refers to another as its original. */
    private record Dependent(RowKind kind, long amount, String transaction, String status) {}

    /** One appearance of a movement in a file. */
    private record Listing(long amount, String refund, long file, long line) {}

    private static final Set<RefundState> NOT_REFUNDED = Set.of(RefundState.CLOSED, RefundState.FAILED);

    private final Map<String, List<Listing>> amountsByMovement = new HashMap<>();
    private final Map<String, List<Payment>> paymentsByOrder = new HashMap<>();
    private final Map<String, List<Dependent>> dependents = new HashMap<>();

    private RelatedMovementQueries() {}

    /** @param repeated rows of {@link RepeatedPayments}, which count as payments of their orders too */
    static List<RelatedMovements> of(
            JdbcSession session, String source, List<StoredStatementRow> rows, List<StoredStatementRow> repeated)
            throws SQLException {
        RelatedMovementQueries queries = new RelatedMovementQueries();
        queries.load(session, source, rows, repeated);
        return rows.stream().map(stored -> queries.related(stored)).toList();
    }

    private void load(
            JdbcSession session, String source, List<StoredStatementRow> rows, List<StoredStatementRow> repeated)
            throws SQLException {
        Set<String> ids = new HashSet<>();
        Map<String, StoredStatementRow> byTransaction = new HashMap<>();
        Map<String, StoredStatementRow> byOrder = new HashMap<>();
        for (StoredStatementRow stored : rows) {
            StatementRow row = stored.row();
            if (row.kind().isSummed() || row.kind() == RowKind.REVERSED) {
                Collections.addAll(ids, row.ids().transaction(), row.ids().original());
            }
            if (row.kind() == RowKind.PAY) {
                byTransaction.put(row.ids().transaction(), stored);
                byOrder.put(row.ids().order(), stored);
            }
        }
        loadListings(session, source, ids, unique(session, StatementSql.REPEATED_TRANSACTIONS, source, byTransaction));
        loadPayments(session, source, byOrder.keySet(), unique(session, StatementSql.REPEATED_ORDERS, source, byOrder));
        repeated.forEach(stored -> addPayment(stored.row()));
        loadDependents(session, source, ids);
        paymentsByOrder
                .values()
                .forEach(payments -> payments.removeIf(
                        payment -> isReversed(payment.transaction(), payment.original(), payment.amount())));
    }

    /** Those of the batch and of its orders' payments. A refund among them has dependents too, if it was reversed. */
    private void loadDependents(JdbcSession session, String source, Set<String> ofBatch) throws SQLException {
        Set<String> ids = new HashSet<>(ofBatch);
        paymentsByOrder.values().stream()
                .flatMap(List::stream)
                .forEach(payment -> Collections.addAll(ids, payment.transaction(), payment.original()));
        AccountKeys.forEach(session, StatementSql.BY_ORIGINAL, source, ids, this::addDependent);
        Set<String> otherRefunds = dependents.values().stream()
                .flatMap(List::stream)
                .filter(row -> row.kind() == RowKind.REFUND && !ids.contains(row.transaction()))
                .map(Dependent::transaction)
                .collect(Collectors.toSet());
        AccountKeys.forEach(session, StatementSql.BY_ORIGINAL, source, otherRefunds, this::addDependent);
    }

    /** The rows whose id no other stored row has. Most payments are such, and need not be read again. */
    private static Map<String, StoredStatementRow> unique(
            JdbcSession session, MultiRowSql repeated, String source, Map<String, StoredStatementRow> byId)
            throws SQLException {
        Map<String, StoredStatementRow> unique = new HashMap<>(byId);
        unique.remove("");
        AccountKeys.forEach(session, repeated, source, byId.keySet(), row -> unique.remove(row.text("id")));
        return unique;
    }

    private void loadListings(
            JdbcSession session, String source, Set<String> ids, Map<String, StoredStatementRow> unique)
            throws SQLException {
        unique.forEach((transaction, stored) -> {
            StatementRow row = stored.row();
            addListing(
                    row.kind().code(),
                    transaction,
                    new Listing(row.grossMinor(), row.ids().refund(), stored.file(), row.line()));
        });
        List<String> others = ids.stream().filter(id -> !unique.containsKey(id)).toList();
        AccountKeys.forEach(session, StatementSql.SAME_MOVEMENT, source, others, row -> {
            var listing = new Listing(
                    row.getLong("gross_minor"), row.text("refund_no"), row.getLong("file_id"), row.getLong("line"));
            addListing(row.getInt("kind"), row.text("txn"), listing);
        });
    }

    private void addListing(int kind, String transaction, Listing listing) {
        amountsByMovement
                .computeIfAbsent(kind + ":" + transaction, _ -> new ArrayList<>())
                .add(listing);
    }

    private void loadPayments(
            JdbcSession session, String source, Set<String> orders, Map<String, StoredStatementRow> unique)
            throws SQLException {
        unique.values().forEach(stored -> addPayment(stored.row()));
        List<String> others =
                orders.stream().filter(order -> !unique.containsKey(order)).toList();
        AccountKeys.forEach(session, StatementSql.PAYMENTS, source, others, row -> {
            var payment = new Payment(
                    row.text("txn"),
                    row.text("original"),
                    row.instant("occurred_at"),
                    row.getLong("gross_minor"),
                    row.getString("currency"));
            addPayment(row.text("order_no"), payment);
        });
    }

    private void addPayment(StatementRow row) {
        RowIds ids = row.ids();
        var payment =
                new Payment(ids.transaction(), ids.original(), row.occurredAt(), row.grossMinor(), row.currency());
        if (!paymentsByOrder.getOrDefault(ids.order(), List.of()).contains(payment)) {
            addPayment(ids.order(), payment);
        }
    }

    private void addPayment(String order, Payment payment) {
        paymentsByOrder.computeIfAbsent(order, _ -> new ArrayList<>()).add(payment);
    }

    private void addDependent(Row row) throws SQLException {
        dependents
                .computeIfAbsent(row.text("original"), _ -> new ArrayList<>())
                .add(new Dependent(
                        RowKind.of(row.getInt("kind")),
                        row.getLong("gross_minor"),
                        row.text("txn"),
                        row.getString("word")));
    }

    private RelatedMovements related(StoredStatementRow stored) {
        StatementRow row = stored.row();
        RowIds ids = row.ids();
        List<Payment> ofOrder = paymentsByOrder.getOrDefault(ids.order(), List.of());
        List<RelatedMovements.Paid> orderPayments = ofOrder.stream()
                .filter(payment -> payment.currency().equals(row.currency()))
                .map(this::paid)
                .toList();
        List<Payment> ofPeriod = ofOrder.stream()
                .filter(payment -> !row.details().isRecurring()
                        || Duration.between(payment.time(), row.occurredAt())
                                        .abs()
                                        .compareTo(RENEWAL)
                                < 0)
                .sorted(Comparator.comparing(Payment::time).thenComparing(Payment::id))
                .toList();
        List<RelatedMovements.Paid> earlier = ofPeriod.stream()
                .takeWhile(payment -> !payment.id().equals(ids.payment()))
                .map(this::paid)
                .toList();
        boolean undone = row.kind() == RowKind.REFUND
                ? sum(ids.transaction(), RowKind.REFUND_REVERSED) > 0
                : isReversed(ids.transaction(), ids.original(), row.grossMinor());
        long captured = sum(ids.original(), RowKind.PAY);
        String paid = row.kind() == RowKind.REFUND ? ids.payment() : ids.original();
        return new RelatedMovements(
                otherAmount(stored),
                ofPeriod.isEmpty() ? "" : ofPeriod.getFirst().id(),
                captured > 0
                        ? OptionalLong.of(captured)
                        : amounts(RowKind.PAY, paid).max(),
                refunded(row.kind() == RowKind.PAY ? ids.payment() : ids.original()),
                new RelatedMovements.Parts(
                        sum(ids.transaction(), RowKind.NOT_CAPTURED), captured, orderPayments, earlier, undone));
    }

    private RelatedMovements.Paid paid(Payment payment) {
        return new RelatedMovements.Paid(
                payment.id(),
                payment.time(),
                payment.amount() - sum(payment.transaction(), RowKind.NOT_CAPTURED),
                payment.currency(),
                refunded(payment.id()));
    }

    /**
     * The amount of another row for the same movement, if there is one. A payment has one row. Refunds and disputes
     * that are listed under the id of their payment are separate movements.
     */
    private OptionalLong otherAmount(StoredStatementRow stored) {
        StatementRow row = stored.row();
        if (row.kind() == RowKind.REFUND_REVERSED) {
            // Its rows have ids of their own, but a refund cannot come back twice.
            long refunded = amounts(RowKind.REFUND, row.ids().original()).sum();
            long returned = sum(row.ids().original(), RowKind.REFUND_REVERSED);
            return refunded > 0 && returned > Math.max(refunded, row.grossMinor())
                    ? OptionalLong.of(returned - row.grossMinor())
                    : OptionalLong.empty();
        }
        if (row.kind() != RowKind.PAY
                && amounts(RowKind.PAY, row.ids().transaction()).findAny().isPresent()) {
            return OptionalLong.empty();
        }
        return amountsByMovement
                .getOrDefault(row.kind().code() + ":" + row.ids().transaction(), List.of())
                .stream()
                .filter(other -> row.kind() == RowKind.PAY
                        || other.refund().equals(row.ids().refund()))
                .filter(other -> other.file() != stored.file() || other.line() != row.line())
                .mapToLong(Listing::amount)
                .findFirst();
    }

    /** The sum of the payment's refunds, without those that failed or came back. */
    private long refunded(String payment) {
        if (!dependents.containsKey(payment)) {
            return 0;
        }
        return dependents(payment, RowKind.REFUND)
                        .filter(refund -> !NOT_REFUNDED.contains(RefundState.of(refund.status())))
                        .mapToLong(refund -> refund.amount() - sum(refund.transaction(), RowKind.REFUND_REVERSED))
                        .sum()
                - sum(payment, RowKind.REFUND_REVERSED);
    }

    /** Reversed in full. A reversal without an amount is a full one. */
    private boolean isReversed(String transaction, String original, long amount) {
        return dependents(transaction, RowKind.REVERSED)
                        .anyMatch(reversal -> reversal.amount() == 0 || reversal.amount() >= amount)
                || sum(original, RowKind.REVERSED) >= Math.max(1, sum(original, RowKind.PAY));
    }

    private LongStream amounts(RowKind kind, String transaction) {
        return amountsByMovement.getOrDefault(kind.code() + ":" + transaction, List.of()).stream()
                .mapToLong(Listing::amount);
    }

    private Stream<Dependent> dependents(String original, RowKind kind) {
        return dependents.getOrDefault(original, List.of()).stream().filter(row -> row.kind() == kind);
    }

    private long sum(String original, RowKind kind) {
        return dependents.containsKey(original)
                ? dependents(original, kind).mapToLong(Dependent::amount).sum()
                : 0;
    }
}
