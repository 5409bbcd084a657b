package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.StatementStore.UnlistedPayment;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.OrderRow;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.task.TaskId;

/**
 * Builds the discrepancies that a reconciliation run reports for one account and day, about a row, a payout, a balance
 * or an order. Each finding has a text for the operator, our amount and the provider's, and a <em>reference</em> by
 * which a later run recognises it. This class neither decides what differs nor stores anything.
 */
final class Findings {
    /** Starts the origin of every finding about a row. */
    static final String OF_STATEMENT = "statement of ";

    private final String source;
    private final LocalDate day;

    Findings(String source, LocalDate day) {
        this.source = source;
        this.day = day;
    }

    /** Identifies the discrepancy: by the row's effect key if it has one, so that a late callback can resolve it. */
    static String reference(StatementRow row) {
        return row.ids().effects().isEmpty()
                ? row.kind() + ":" + row.ids().transaction()
                : row.ids().effects().getFirst();
    }

    /**
     * The finding about a row that does not match the ledger.
     *
     * @param why a second sentence that explains the first
     * @param isDeliverable whether an operator may deliver the row as a missing payment
     */
    DiscrepancyFinding of(
            StatementRow row,
            RowMatcher.Context known,
            MatchResult result,
            Optional<Sentence> why,
            boolean isDeliverable) {
        OptionalLong ours = switch (result) {
            case MatchResult.AmountShort differs -> OptionalLong.of(differs.localMinor());
            case MatchResult.AmountOver differs -> OptionalLong.of(differs.localMinor());
            case MatchResult.CurrencyOrUnit(var _, var minor, var currency)
            when currency.equals(row.currency()) -> minor;
            default -> OptionalLong.empty();
        };
        Sentence sentence = about(row.ids().order(), row.ids().transaction(), describe(row, known, result));
        Sentence whole = Stream.of(
                        why, equalAdjustment(row, known).filter(_ -> isDeliverable), laterTotal(row, known, result))
                .flatMap(Optional::stream)
                .reduce(sentence, Sentence::then);
        return new DiscrepancyFinding(
                result.code(),
                source,
                reference(row),
                OF_STATEMENT + day + ", " + StatementRow.location(row.line()),
                result.taskId().stream().mapToLong(TaskId::value).findAny(),
                row.ids().order(),
                ours,
                OptionalLong.of(row.grossMinor()),
                row.currency(),
                whole.english(),
                Optional.of(day),
                whole,
                isDeliverable ? DiscrepancyFinding.Delivery.AVAILABLE : DiscrepancyFinding.Delivery.UNAVAILABLE,
                result instanceof MatchResult.OrderConflict(var _, var booked, var _) ? Set.of(booked) : Set.of());
    }

    /** A hint that an operator has entered this amount already. Without the provider's id, it cannot match the row. */
    private static Optional<Sentence> equalAdjustment(StatementRow row, RowMatcher.Context known) {
        return bookingsNear(row, known)
                .filter(local -> local.evidence().isAdjustment() && local.hasAmountOf(row))
                .findFirst()
                .map(local -> Sentence.of("finding.equal-adjustment", local.id().toString()));
    }

    /**
     * A hint that a later refund's running total may include this refund. {@link RefundTotals} can divide that total
     * only once the later refund's row is imported too.
     */
    private static Optional<Sentence> laterTotal(StatementRow row, RowMatcher.Context known, MatchResult result) {
        boolean isUnbooked = result instanceof MatchResult.RefundUnknown || result instanceof MatchResult.AmountOver;
        return Stream.concat(RowMatcher.task(row, known).stream(), bookingsNear(row, known))
                .filter(local -> isUnbooked
                        && row.kind() == RowKind.REFUND
                        && local.evidence() == LocalPayment.Evidence.RUNNING_TOTAL)
                .filter(local -> local.amountMinor().orElse(0) == 0
                        || local.occurredAt().filter(row.occurredAt()::isBefore).isPresent())
                .findFirst()
                .map(_ -> Sentence.of("finding.later-total"));
    }

    /** Those of the row's kind on its payment or order. */
    private static Stream<LocalPayment> bookingsNear(StatementRow row, RowMatcher.Context known) {
        return Stream.concat(
                        known.link().paymentTasks().stream(),
                        known.byOrder().getOrDefault(row.ids().order(), List.of()).stream())
                .filter(local -> PaymentLinks.fits(row.kind(), local));
    }

    private static Sentence about(String order, String transaction, Sentence finding) {
        return order.isEmpty()
                ? Sentence.of("finding.of-transaction", transaction, finding)
                : Sentence.of("finding.of-order", order, finding);
    }

    private static Sentence describe(StatementRow row, RowMatcher.Context known, MatchResult result) {
        String key = "finding." + result.code();
        String currency = row.currency();
        String theirs = Amounts.text(row.grossMinor(), currency);
        return switch (result) {
            case MatchResult.AmountShort(var _, long ours) -> Sentence.of(key, theirs, Amounts.text(ours, currency));
            case MatchResult.AmountOver(var _, long ours, var paid) ->
                paid.isPresent()
                        ? withOrderRefunds(
                                Sentence.of(
                                        "finding.order-overpaid",
                                        Amounts.text(paid.getAsLong(), currency),
                                        Amounts.text(ours, currency)),
                                row,
                                known)
                        : Sentence.of(key, theirs, Amounts.text(ours, currency));
            case MatchResult.CurrencyOrUnit(var _, var ours, var ourCurrency) ->
                Sentence.of(key, theirs, Amounts.text(ours.orElse(0), ourCurrency));
            case MatchResult.PaidAfterClose _
            when !hasClosingTime(row, known) -> withRefunds(Sentence.of("finding.order-closed", theirs), row, known);
            case MatchResult.PaidAfterClose _, MatchResult.OrderFailed _, MatchResult.EffectMissing _ ->
                withRefunds(Sentence.of(key, theirs), row, known);
            case MatchResult.CallbackMissing(var problem)
            when problem.isPresent() ->
                Sentence.of(key, theirs)
                        .then(Sentence.of(
                                "finding.book-first",
                                MatchResult.label(problem.get().code())));
            case MatchResult.OrderConflict(var task, var booked, var listed) ->
                Sentence.of(
                        row.kind() == RowKind.PAY ? "finding.payment-on-other-order" : key,
                        theirs,
                        task.toString(),
                        booked,
                        listed);
            case MatchResult.RefundFailed _
            when row.kind() == RowKind.REFUND_REVERSED ->
                Sentence.of(
                        "finding.refund-returned",
                        theirs,
                        EffectKey.parse(reference(row)).reference());
            case MatchResult.PaidTwice(var first) -> withOrderRefunds(Sentence.of(key, theirs, first), row, known);
            case MatchResult.PaidElsewhere(var _, var account, var transaction) ->
                withOrderRefunds(Sentence.of(key, theirs, account, transaction), row, known);
            case MatchResult.RefundedTooMuch(long paid, long refunded) ->
                Sentence.of(key, Amounts.text(refunded, currency), Amounts.text(paid, currency));
            case MatchResult.Contradiction(var other) -> Sentence.of(key, theirs, other);
            case MatchResult.RefundUnknown _
            when row.kind() == RowKind.PAY ->
                Sentence.of(key, Amounts.text(row.details().refundedMinor(), currency));
            case MatchResult.DisputeUnknown _
            when row.kind() == RowKind.PAY ->
                Sentence.of(key, Amounts.text(row.details().disputedMinor(), currency));
            case MatchResult.NotUnderstood _
            when !row.tenders().isEmpty() ->
                Sentence.of("finding.split-sale", theirs, row.ids().original());
            default -> Sentence.of(key, theirs, row.status());
        };
    }

    private static boolean hasClosingTime(StatementRow row, RowMatcher.Context known) {
        ShopOrder order = known.orders().get(row.ids().order());
        return order != null && order.closedAt().isPresent();
    }

    private static Sentence withRefunds(Sentence finding, StatementRow row, RowMatcher.Context known) {
        return withRemainder(
                finding, row, OrderMatcher.refundedMinor(row, known), OrderMatcher.remainingMinor(row, known));
    }

    private static Sentence withOrderRefunds(Sentence finding, StatementRow row, RowMatcher.Context known) {
        long refunded = OrderMatcher.orderRefundsMinor(known);
        return withRemainder(finding, row, refunded, known.related().parts().orderMinor() - refunded);
    }

    private static Sentence withRemainder(Sentence finding, StatementRow row, long refunded, long remaining) {
        return refunded <= 0
                ? finding
                : finding.then(Sentence.of(
                        "finding.remains",
                        Amounts.text(refunded, row.currency()),
                        Amounts.text(Math.max(0, remaining), row.currency())));
    }

    /** A payout whose amount differs from the sum of its rows. */
    DiscrepancyFinding payoutGap(Payout payout) {
        long rowsMinor = Amounts.minor(payout.expected(), payout.currency());
        return finding(
                DiscrepancyKind.PAYOUT_GAP,
                "payout:" + day + payoutSuffix(payout),
                "payout of " + day,
                OptionalLong.empty(),
                "",
                OptionalLong.of(rowsMinor),
                payout.amount().stream()
                        .mapToLong(amount -> Amounts.minor(amount, payout.currency()))
                        .findAny(),
                payout.currency(),
                payout.sentence());
    }

    static String reference(StatedBalance balance) {
        return String.join(
                ":",
                "balance",
                balance.day().toString(),
                balance.isClosing() ? "closing" : "opening",
                balance.origin().name().toLowerCase(Locale.ROOT),
                balance.currency());
    }

    /** A stated balance that does not follow from the one before it. */
    DiscrepancyFinding balanceGap(DiscrepancyKind kind, Balance step) {
        StatedBalance end = step.closing().orElseThrow();
        return finding(
                kind,
                reference(end),
                "balance of " + day,
                OptionalLong.empty(),
                "",
                OptionalLong.of(Amounts.minor(step.expected().orElseThrow(), step.currency())),
                OptionalLong.of(end.minor()),
                step.currency(),
                step.sentence());
    }

    DiscrepancyFinding unpaid(
            OrderStore.Unverified order, Optional<ShopOrder.Due> due, Optional<OrderRow.Total> totalWithoutCurrency) {
        String currency = due.map(ShopOrder.Due::currency).orElse("");
        long collected = order.collected().getOrDefault(currency, 0L);
        Sentence detail = due.map(total -> describeUnpaid(total, order.collected()))
                .or(() -> totalWithoutCurrency.map(
                        total -> Sentence.of(DiscrepancyFinding.UNPAID_TOTAL, total.sentence())))
                .orElse(Sentence.of("finding.order-unpaid"));
        return finding(
                DiscrepancyKind.ORDER_UNPAID,
                "order:" + order.order(),
                "orders of " + day,
                OptionalLong.empty(),
                order.order(),
                due.isEmpty() ? OptionalLong.empty() : OptionalLong.of(collected),
                due.stream().mapToLong(ShopOrder.Due::amountMinor).findAny(),
                currency,
                about(order.order(), "", detail));
    }

    private static Sentence describeUnpaid(ShopOrder.Due due, Map<String, Long> collected) {
        String total = Amounts.text(due.amountMinor(), due.currency());
        if (collected.keySet().stream().allMatch(due.currency()::equals)) {
            return Sentence.of(
                    "finding.order-underpaid",
                    total,
                    Amounts.text(collected.getOrDefault(due.currency(), 0L), due.currency()));
        }
        String paid = collected.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(sum -> Amounts.text(sum.getValue(), sum.getKey()))
                .collect(Collectors.joining(" + "));
        return Sentence.of("finding.order-currency", total, paid);
    }

    private DiscrepancyFinding finding(
            DiscrepancyKind kind,
            String reference,
            String foundIn,
            OptionalLong task,
            String order,
            OptionalLong ours,
            OptionalLong theirs,
            String currency,
            Sentence sentence) {
        return DiscrepancyFinding.of(kind.code(), source, reference, foundIn, sentence)
                .about(task, order)
                .withAmounts(ours, theirs, currency)
                .onDay(day);
    }

    /** Ends the reference of a payout, whose day can change as rows arrive. */
    static String payoutSuffix(Payout payout) {
        return ":" + payout.id() + ":" + payout.currency();
    }

    /**
     * A difference found in the fund statement, which lists the changes of its balance.
     *
     * @param name the order or transaction that it concerns
     * @param booked according to the trade statement
     * @param movedMinor according to the fund statement
     */
    record Fund(String reference, long line, String name, OptionalLong booked, long movedMinor, String currency) {}

    DiscrepancyFinding fund(DiscrepancyKind kind, Fund difference) {
        String moved = Amounts.text(difference.movedMinor(), difference.currency());
        String booked = Amounts.text(difference.booked().orElse(0), difference.currency());
        return finding(
                kind,
                difference.reference(),
                "statements of " + day + ", " + StatementRow.location(difference.line()),
                OptionalLong.empty(),
                difference.name(),
                difference.booked(),
                OptionalLong.of(difference.movedMinor()),
                difference.currency(),
                about("", difference.name(), Sentence.of("finding." + kind.code(), moved, booked)));
    }

    /** A payment in the ledger that no statement has listed. */
    DiscrepancyFinding unlisted(UnlistedPayment payment, MatchResult miss) {
        LocalPayment local = payment.local();
        String amount = Amounts.text(local.amountMinor().orElse(0), local.currency());
        Sentence detail = Sentence.of("finding." + miss.code(), amount, payment.statementCount());
        return finding(
                DiscrepancyKind.of(miss.code()).orElseThrow(),
                local.effect(),
                "statements since " + payment.day(),
                OptionalLong.of(local.id().value()),
                local.bizId(),
                local.amountMinor(),
                OptionalLong.empty(),
                local.currency(),
                about(local.bizId(), local.transaction(), detail));
    }
}
