package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandBooking.State;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.payment.LedgerFindings;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.StoredEntry;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/** The {@code hand_booking} table, inside the caller's transaction. */
public record HandBookings(JdbcSession session) {
    private static final String LATEST = "SELECT MAX(booked_at) AS booked_at FROM hand_booking";
    private static final String SELECT =
            "SELECT reference, kind, account, task_id, order_id, amount_minor, currency, is_in_shop, state, booked_at"
                    + " FROM hand_booking WHERE ";
    private static final MultiRowSql BY_REFERENCE = MultiRowSql.of(SELECT + "reference IN ((…))", "?");
    private static final MultiRowSql BY_ORDER = MultiRowSql.of(SELECT + "order_id IN ((…))", "?");
    private static final String ADJUSTED_SINCE = SELECT + "booked_at > ? AND task_id <> 0";

    private static final String SAVE = """
        INSERT INTO hand_booking (reference, kind, account, task_id, order_id, amount_minor, currency, is_in_shop, state, booked_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3))
        ON DUPLICATE KEY UPDATE order_id = VALUES(order_id), amount_minor = VALUES(amount_minor), state = VALUES(state)
        """;

    private static final String ASKED = """
        SELECT task_id FROM discrepancy WHERE biz_id = ? AND status IN ({discrepancy.open}, {discrepancy.in_work}) AND kind = ?
        """;

    private static final String PAYMENTS = """
        (SELECT payment_id, effect_key FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? ORDER BY occurred_at DESC LIMIT 200)
        UNION
        (SELECT payment_id, effect_key FROM ledger_entry FORCE INDEX (k_order)
          WHERE order_id = '' AND occurred_at > ? AND delta_minor = ? LIMIT 200)
        """;

    /** The keys of the order's payments, and of recent ones that have this signed amount and no order. */
    public List<String> paymentsNear(String order, Instant time, long minor) throws SQLException {
        return session.prepare(PAYMENTS, IdColumns.column(order), time.minus(HandBooking.ORDER_WINDOW), minor)
                .list(row -> row.text("payment_id").isEmpty()
                        ? EffectKey.parse(EffectKeys.effect(row.text("effect_key")))
                                .lookupKey()
                        : row.text("payment_id"));
    }

    /** The increase of a running total includes the movements whose own webhooks were lost. */
    public static boolean mayInclude(Collection<Payment> payments, StoredEntry entry, Money amount) {
        return entry.amount().absolute().minor() > amount.minor()
                && payments.stream()
                        .flatMap(payment -> payment.facts().stream())
                        .anyMatch(fact -> fact.reports(entry.effect())
                                && fact.report().orElseThrow().basis() == Report.Basis.RUNNING_TOTAL);
    }

    /** Those that the payments name by an id or an order, and the adjustments that only their amounts may reveal. Empty if nothing was ever booked by hand. */
    Optional<Set<HandBooking>> near(List<Payment> payments) throws SQLException {
        Optional<Instant> latest = session.prepare(LATEST).one(row -> row.optionalInstant("booked_at"));
        if (latest.isEmpty()) {
            return Optional.empty();
        }
        Set<String> references = new HashSet<>();
        Set<String> orders = new HashSet<>();
        Instant since = latest.get();
        for (Fact fact :
                payments.stream().flatMap(payment -> payment.facts().stream()).toList()) {
            references.addAll(fact.ids());
            fact.report().ifPresent(report -> references.add(report.effect().reference()));
            orders.add(fact.reference().order());
            since = Collections.min(List.of(since, fact.time().minus(HandBooking.AMOUNT_WINDOW)));
        }
        orders.remove("");
        Set<HandBooking> found = new LinkedHashSet<>(
                Batches.list(session, BY_REFERENCE, IdColumns.columns(references), HandBookings::read));
        found.addAll(Batches.list(session, BY_ORDER, IdColumns.columns(orders), HandBookings::read));
        if (since.isBefore(latest.get())) {
            found.addAll(session.prepare(ADJUSTED_SINCE, since).list(HandBookings::read));
        }
        return Optional.of(found);
    }

    private static HandBooking read(Row row) throws SQLException {
        return new HandBooking(
                row.text("account"),
                new EffectKey(row.getString("kind"), row.text("reference")),
                row.getLong("task_id"),
                row.text("order_id"),
                new Money(row.getLong("amount_minor"), row.getString("currency")),
                row.getBoolean("is_in_shop"),
                State.valueOf(row.getString("state")),
                row.instant("booked_at"));
    }

    /** The database's clock dates a new one. Events that wait are booked again once it can no longer be theirs. */
    public void save(HandBooking booking) throws SQLException {
        session.update(
                SAVE,
                IdColumns.column(booking.effect().reference()),
                booking.effect().kindCode(),
                IdColumns.column(booking.account()),
                booking.task(),
                IdColumns.column(booking.order()),
                booking.amount().minor(),
                booking.amount().currency(),
                booking.isInShop(),
                booking.state().name());
        if (booking.state() != State.OPEN) {
            TaskUpdates.bookAgain(
                    session,
                    session.prepare(ASKED, IdColumns.column(booking.order()), LedgerFindings.BOOKED_BY_HAND)
                            .list(row -> row.taskId("task_id")));
        }
    }

    /** Has booking read the answer to its question. Call it before the discrepancy is locked, because booking locks the task first. */
    public void answering(DiscrepancyFinding finding) throws SQLException {
        if (finding.kind().equals(LedgerFindings.BOOKED_BY_HAND)) {
            TaskUpdates.bookAgain(session, List.of(new TaskId(finding.task().orElseThrow())));
        }
    }

    /** Tells booking that a person has accepted a discrepancy, or that it is no longer accepted. */
    public void decided(DiscrepancyRow row, DiscrepancyWriter.Opener discrepancies) throws SQLException {
        DiscrepancyFinding finding = row.finding();
        EffectKey listed = EffectKey.parse(finding.reference());
        EffectKind kind = switch (finding.kind()) {
            case "callback-missing" -> EffectKind.PAID;
            case "refund-unknown", "refund-without-payment" -> EffectKind.REFUNDED;
            case "dispute-unknown" ->
                listed.is(EffectKind.CHARGEBACK_REVERSED) ? EffectKind.CHARGEBACK_REVERSED : EffectKind.CHARGED_BACK;
            default -> null;
        };
        if (kind == null) {
            return;
        }
        LedgerHistory.excludeBookings(session);
        var booking = new HandBooking(
                finding.source(),
                new EffectKey(kind.code(), listed.reference()),
                0,
                finding.bizId(),
                new Money(Math.abs(finding.theirsMinor().orElse(0)), finding.currency()),
                true,
                State.OPEN,
                row.updatedAt());
        // The webhook may have come since the statement was reconciled, also as another stage or in a running total.
        List<String> keys = new ArrayList<>(List.of(listed.lookupKey()));
        if (!booking.order().isEmpty()) {
            keys.addAll(paymentsNear(
                    booking.order(),
                    booking.bookedAt(),
                    kind.sign() * booking.amount().minor()));
        }
        Collection<Payment> near =
                MySqlLedgerStore.payments(session, finding.source(), keys).values();
        Predicate<StoredEntry> isSame = entry -> entry.effect().reference().equals(listed.reference());
        Optional<StoredEntry> entered = near.stream()
                .flatMap(payment -> EntryRules.standing(payment.entries()).values().stream()
                        .map(entry -> StoredEntry.of(payment, entry)))
                .filter(entry -> entry.effect().isSameKind(booking.effect())
                        && (isSame.test(entry) || mayInclude(near, entry, booking.amount())))
                .max(Comparator.comparing(isSame::test));
        save(row.isAccepted() && entered.filter(isSame).isEmpty() ? booking : booking.with(State.WITHDRAWN));
        if (row.isAccepted() && entered.isPresent()) {
            discrepancies.open(session, LedgerFindings.enteredBefore(booking, entered.get()));
        }
    }
}
