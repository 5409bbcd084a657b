package tallygate.gateway.reconcile.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.DisputeRounds;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RelatedMovements;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.Opening;

/**
 * Prepares a batch of statement rows for {@link RowMatcher}, and returns each row's result. The constructor loads the
 * rows' bookings and orders in bulk. {@link #match} then loads what the results of earlier batches can change, so
 * batches must be matched in order. Nothing is written: the caller stores the results and opens the discrepancies.
 */
final class BatchMatcher {
    /**
     * @param known what was loaded about the row
     * @param isCorrected the ledger has shown the row to have another kind or amount than the stored one
     */
    record Match(StoredStatementRow stored, MatchResult result, RowMatcher.Context known, boolean isCorrected) {
        StatementRow row() {
            return stored.row();
        }

        /** The task that the row lists, whatever the result. */
        Optional<LocalPayment> listed() {
            return BatchMatcher.listed(row(), known);
        }

        /**
         * Sets aside an older row that the ledger does not know: the shop booked it before the gateway took the account
         * over.
         */
        Match withOpening(Opening opening) {
            boolean isUnknown = row().kind().sign() != 0
                    && result.action() != MatchResult.Action.NOTE
                    && listed().filter(LocalPayment::isEntered).isEmpty()
                    && result.taskId().isEmpty()
                    && known.voided(row()).isEmpty();
            return isUnknown && isLeftToShop(opening)
                    ? new Match(stored, new MatchResult.BeforeOpening(), known, isCorrected)
                    : this;
        }

        /**
         * Whether the row's webhook may have gone straight to the shop, so that only an operator may have it delivered.
         * For a row after the opening, a stored event of its payment rules that out: it shows that the order has the
         * gateway's notify URL.
         */
        boolean isLeftToShop(Opening opening) {
            ShopOrder order = known.orders().get(row().ids().order());
            return opening.leavesToShop(row().occurredAt(), order != null && order.isReportedOpen())
                    && (row().occurredAt().isBefore(opening.at())
                            || known.link().paymentTasks().isEmpty());
        }
    }

    /** What a refund's row can show when it is compared with its own entry alone. */
    private static final List<DiscrepancyKind> REFUND_DIFFERENCES = List.of(
            DiscrepancyKind.REFUND_UNKNOWN,
            DiscrepancyKind.REFUND_WITHOUT_PAYMENT,
            DiscrepancyKind.AMOUNT_OVER,
            DiscrepancyKind.AMOUNT_SHORT,
            DiscrepancyKind.CURRENCY_OR_UNIT);

    private final StatementStore store;
    private final OrderStore shop;
    private final DiscrepancyTracker tracker;
    private final Account account;
    private final List<StoredStatementRow> read;
    private final List<StoredStatementRow> repeated;
    private final Map<String, LocalPayment> byEffect;
    private final Map<String, LocalPayment> voided;
    private final Map<String, ShopOrder> reported;
    private final Map<String, OrderStore.Elsewhere> elsewhere;
    private final Set<String> refundedElsewhere;

    /**
     * Loads only what no row's result changes, so it may run while earlier batches are being matched.
     *
     * @param tracker knows which discrepancies users have accepted
     */
    BatchMatcher(
            StatementStore store,
            OrderStore shop,
            Account account,
            List<StoredStatementRow> read,
            DiscrepancyTracker tracker,
            Instant openedAt) {
        this.tracker = tracker;
        this.store = store;
        this.shop = shop;
        this.account = account;
        Set<String> effects = new HashSet<>();
        for (StoredStatementRow stored : read) {
            RowIds ids = stored.row().ids();
            effects.addAll(ids.effects());
            effects.addAll(RowMatcher.originalEffects(ids));
        }
        byEffect = bookings(store, account, effects);
        repeated = store.repeatedPayments(account.source(), bookedOrders(read));
        this.read = withRounds(withBookedOrders(read));
        Set<String> orders = this.read.stream()
                .map(stored -> stored.row().ids().order())
                .filter(order -> !order.isEmpty())
                .collect(Collectors.toSet());
        List<String> formerNames = account.formerNames();
        voided = new HashMap<>(byEffect);
        voided.values().removeIf(local -> !local.isVoided());
        byEffect.values().removeIf(LocalPayment::isVoided);
        matchCorrectedAmounts();
        elsewhere = new HashMap<>(shop.elsewhere(account.source(), orders));
        elsewhere.values().removeIf(payment -> formerNames.contains(payment.source()));
        refundedElsewhere = new HashSet<>(elsewhere.keySet());
        if (!elsewhere.isEmpty()) {
            refundedElsewhere.removeAll(shop.heldElsewhere(account, elsewhere.keySet()));
        }
        reported = shop.find(account, orders);
        divideTotals(openedAt);
    }

    private Set<String> bookedOrders(List<StoredStatementRow> rows) {
        return rows.stream()
                .filter(stored -> stored.row().kind() == RowKind.PAY)
                .flatMap(stored -> stored.row().ids().firstIn(byEffect).stream())
                .map(LocalPayment::bizId)
                .collect(Collectors.toSet());
    }

    /** Where an order has several payments, their rows take it from the ledger. The stored rows do not change. */
    private List<StoredStatementRow> withBookedOrders(List<StoredStatementRow> rows) {
        record Place(long file, long line) {}
        Map<Place, StatementRow> named = new HashMap<>();
        repeated.forEach(
                stored -> named.put(new Place(stored.file(), stored.row().line()), stored.row()));
        return rows.stream()
                .map(stored -> stored.with(
                        named.getOrDefault(new Place(stored.file(), stored.row().line()), stored.row())))
                .toList();
    }

    /** A dispute that was decided again has several rows under one id. Each takes the round that is nearest in time. */
    private List<StoredStatementRow> withRounds(List<StoredStatementRow> rows) {
        Map<String, List<LocalPayment>> rounds = new HashMap<>();
        List<LocalPayment> first = byEffect.values().stream()
                .filter(local -> EffectKey.parse(local.effect()).isOfDispute())
                .toList();
        for (int round = 2; !first.isEmpty(); round++) {
            Map<String, LocalPayment> byKey = new HashMap<>();
            for (LocalPayment local : first) {
                byKey.put(
                        DisputeRounds.ofRound(EffectKey.parse(local.effect()), round)
                                .toString(),
                        local);
            }
            Map<String, LocalPayment> later = bookings(store, account, byKey.keySet());
            byEffect.putAll(later);
            byKey.keySet().retainAll(later.keySet());
            byKey.forEach((key, local) -> rounds.computeIfAbsent(local.effect(), _ -> new ArrayList<>(List.of(local)))
                    .add(later.get(key)));
            first = List.copyOf(byKey.values());
        }
        return rounds.isEmpty()
                ? rows
                : rows.stream()
                        .map(stored -> stored.row()
                                .ids()
                                .firstIn(rounds)
                                .map(own -> stored.with(inNearestRound(stored.row(), own)))
                                .orElse(stored))
                        .toList();
    }

    private static StatementRow inNearestRound(StatementRow row, List<LocalPayment> rounds) {
        LocalPayment nearest = Collections.min(
                rounds,
                Comparator.comparing(
                        local -> Duration.between(local.occurredAt().orElse(Instant.EPOCH), row.occurredAt())
                                .abs()));
        return row.withEffect(nearest.effect());
    }

    static Map<String, LocalPayment> bookings(StatementStore store, Account account, Collection<String> effects) {
        Map<String, LocalPayment> found = new HashMap<>(store.byEffects(account.source(), effects));
        account.formerNames().forEach(former -> store.byEffects(former, effects).forEach(found::putIfAbsent));
        return found;
    }

    /**
     * Matches a row whose own booking is voided with an adjustment of its amount on the same payment. An operator
     * corrects a reported amount in that way: by voiding the event, and entering the right amount.
     */
    private void matchCorrectedAmounts() {
        List<StatementRow> rows = read.stream()
                .map(StoredStatementRow::row)
                .filter(row -> row.ids().firstIn(voided).isPresent()
                        && row.ids().firstIn(byEffect).isEmpty())
                .toList();
        if (rows.isEmpty()) {
            return;
        }
        Map<String, List<LocalPayment>> ofPayments = store.byPayments(
                account.source(), rows.stream().map(row -> row.ids().payment()).collect(Collectors.toSet()));
        for (StatementRow row : rows) {
            ofPayments.getOrDefault(row.ids().payment(), List.of()).stream()
                    .filter(local -> local.evidence().isAdjustment()
                            && local.sign() == row.kind().sign()
                            && local.hasAmountOf(row)
                            && !byEffect.containsValue(local))
                    .findFirst()
                    .ifPresent(local -> {
                        byEffect.put(row.ids().effects().getFirst(), local);
                        row.ids().effects().forEach(voided::remove);
                    });
        }
    }

    /**
     * Gives each refund row its part of an entry that was booked from a running total; see {@link RefundTotals}. A row
     * gets no part if an operator has accepted its discrepancy, or it is older than the opening, because the shop may
     * have booked it itself.
     */
    private void divideTotals(Instant openedAt) {
        Set<String> payments = read.stream()
                .map(StoredStatementRow::row)
                .filter(row -> RefundTotals.isUnexplained(row, byEffect))
                .map(row -> row.ids().original())
                .collect(Collectors.toSet());
        if (payments.isEmpty()) {
            return;
        }
        List<StatementRow> listed = store.rowsNaming(account.source(), payments).stream()
                .map(StoredStatementRow::row)
                .filter(row -> row.kind() == RowKind.REFUND && !row.occurredAt().isBefore(openedAt))
                .toList();
        Set<String> accepted = tracker.acceptedAs(
                REFUND_DIFFERENCES, listed.stream().map(Findings::reference).toList());
        List<StatementRow> refunds = listed.stream()
                .filter(row -> !accepted.contains(Findings.reference(row)))
                .toList();
        Map<String, LocalPayment> booked = bookings(
                store,
                account,
                refunds.stream().flatMap(row -> row.ids().effects().stream()).toList());
        refunds.stream()
                .collect(Collectors.groupingBy(row -> row.ids().original()))
                .values()
                .forEach(rows -> byEffect.putAll(RefundTotals.parts(rows, booked)));
    }

    List<StoredStatementRow> rows() {
        return read;
    }

    List<Match> match(Instant now) {
        List<StoredStatementRow> batch = read.stream().map(this::identified).toList();
        tracker.loadAccepted(batch.stream().map(stored -> Findings.reference(stored.row())));
        Map<String, List<LocalPayment>> byOrder = tasksByOrder(batch);
        List<RelatedMovements> related = store.relatedMovements(account.source(), batch, repeated);
        PaymentLinks links = new PaymentLinks(store, account.source(), batch, byEffect, byOrder, this::paysUnpaidOrder);
        OrderRefunds refunds = refunds(batch, related);
        Map<String, Map<String, Long>> sagaTotals = sagaTotals(batch, related);
        Account.Rules rules = account.rules();
        List<Match> matches = new ArrayList<>(batch.size());
        for (int i = 0; i < batch.size(); i++) {
            StoredStatementRow stored = batch.get(i);
            PaymentLinks.Link link = links.link(stored, related.get(i));
            String reference = Findings.reference(stored.row());
            var known = new RowMatcher.Context(
                    byEffect,
                    voided,
                    byOrder,
                    related.get(i),
                    reported,
                    elsewhere,
                    refunds,
                    sagaTotals.getOrDefault(stored.row().ids().order(), Map.of()),
                    link,
                    found -> tracker.isAccepted(found.code(), reference));
            stored = stored.with(asBooked(stored.row(), known));
            // Batches always settle days later, so their rows are never late.
            Instant from = account.settlesInBatches()
                    ? Instant.MIN
                    : account.day(stored.day()).from();
            MatchResult result =
                    new RowMatcher(rules.orderPrefix(), rules.fees(), from, now).match(stored.row(), known);
            boolean isWaived = result instanceof MatchResult.NotUnderstood(String type)
                    && account.options().isNonPayment(type);
            matches.add(
                    new Match(stored, isWaived ? new MatchResult.Noted() : result, known, !stored.equals(read.get(i))));
        }
        return matches;
    }

    /** Reads the ledger only for the few orders that have had too much money. */
    private OrderRefunds refunds(List<StoredStatementRow> batch, List<RelatedMovements> related) {
        Set<String> payments = new HashSet<>();
        for (int i = 0; i < batch.size(); i++) {
            RelatedMovements.Parts parts = related.get(i).parts();
            if (mayBeExcess(batch.get(i).row(), parts)) {
                parts.orderPayments().forEach(paid -> payments.add(paid.payment()));
                parts.earlierPayments().forEach(paid -> payments.add(paid.payment()));
            }
        }
        return new OrderRefunds(
                payments.isEmpty() ? Map.of() : store.byPayments(account.source(), payments), refundedElsewhere);
    }

    private Map<String, Map<String, Long>> sagaTotals(List<StoredStatementRow> batch, List<RelatedMovements> related) {
        Set<String> orders = IntStream.range(0, batch.size())
                .filter(i -> !related.get(i).parts().earlierPayments().isEmpty())
                .mapToObj(i -> batch.get(i).row().ids().order())
                .collect(Collectors.toSet());
        return orders.isEmpty() ? Map.of() : shop.sagaTotals(orders);
    }

    private boolean mayBeExcess(StatementRow row, RelatedMovements.Parts parts) {
        boolean exceedsTotal = !row.details().isRecurring()
                && Optional.ofNullable(reported.get(row.ids().order()))
                        .flatMap(order -> order.dueIn(row.currency()))
                        .filter(due -> parts.orderMinor() > due.amountMinor())
                        .isPresent();
        return row.kind() == RowKind.PAY
                && (exceedsTotal
                        || !parts.earlierPayments().isEmpty()
                        || elsewhere.containsKey(row.ids().order()));
    }

    private boolean paysUnpaidOrder(StatementRow row) {
        ShopOrder order = reported.get(row.ids().order());
        return row.kind() == RowKind.PAY && order != null && order.state() != ShopOrder.State.PAID;
    }

    private static Optional<LocalPayment> listed(StatementRow row, RowMatcher.Context known) {
        return row.kind().sign() == 0 || row.kind() == RowKind.NOT_CAPTURED
                ? Optional.empty()
                : RowMatcher.task(row, known);
    }

    /** A row whose type does not tell its kind has the kind of the entry with its id. */
    private StoredStatementRow identified(StoredStatementRow stored) {
        StatementRow row = stored.row();
        if (row.kind() != RowKind.OTHER && row.kind() != RowKind.UNKNOWN) {
            return stored;
        }
        return row.ids()
                .firstIn(byEffect)
                .map(local -> local.collects()
                        ? RowKind.PAY
                        : local.is(EffectKind.REFUNDED) ? RowKind.REFUND : RowKind.CHARGEBACK)
                .map(kind -> stored.with(row.as(kind, row.grossMinor(), row.currency())))
                .orElse(stored);
    }

    /** A refund or reversal may turn out to be a chargeback, and a converted row may lack the payer's amount. */
    private static StatementRow asBooked(StatementRow row, RowMatcher.Context known) {
        LocalPayment local = listed(row, known).orElse(null);
        if (local == null) {
            return row;
        }
        RowKind kind = local.is(EffectKind.CHARGED_BACK) && Category.of(row.kind()) != Category.DISPUTED
                ? RowKind.CHARGEBACK
                : row.kind();
        return PaymentLinks.hasOnlySettledAmount(row, local)
                ? row.as(kind, local.amountMinor().orElseThrow(), local.currency())
                : row.as(kind, row.grossMinor(), row.currency());
    }

    /** Only for the rows that no effect key matches. */
    private Map<String, List<LocalPayment>> tasksByOrder(List<StoredStatementRow> batch) {
        List<String> orders = batch.stream()
                .map(stored -> stored.row().ids())
                .filter(ids -> ids.firstIn(byEffect).isEmpty())
                .map(RowIds::order)
                .toList();
        Map<String, List<LocalPayment>> tasks = new HashMap<>(store.byOrders(account.source(), orders));
        if (!(account.format() instanceof StatementFormat.Mapped)) {
            // For built-in providers, a finished event without an effect is a notice such as "processing", not the
            // payment.
            tasks.replaceAll((_, ofOrder) -> ofOrder.stream()
                    .filter(task -> !task.effect().isEmpty() || task.status() == TaskStatus.PENDING)
                    .toList());
        }
        return tasks;
    }
}
