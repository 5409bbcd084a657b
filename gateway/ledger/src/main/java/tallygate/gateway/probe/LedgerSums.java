package tallygate.gateway.probe;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.FullRefunds;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.OrderRecords;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Works out the balance that a shop should have for one order: the sum of the entries that the shop's routes select.
 * Those routes feed the same books, so an entry that two of them have had counts once. Has no side effects.
 *
 * <p>The result is {@code NoMoney} if the routes have had nothing, and {@code Unknown} if no sum can be compared, as
 * with two currencies. A sum is <em>settled</em> once all its deliveries have ended and no correction waits for an
 * operator.
 */
final class LedgerSums {
    private static final Set<EffectKind> OF_DISPUTES = Set.of(EffectKind.CHARGED_BACK, EffectKind.CHARGEBACK_REVERSED);

    private final Set<String> routes;
    private final BalanceContext context;
    private final OrderRecords records;
    private final boolean countsTests;
    private final Map<TaskId, TaskRow> tasks = new HashMap<>();

    private LedgerSums(Set<String> routes, BalanceContext context, OrderRecords records, boolean countsTests) {
        this.routes = routes;
        this.context = context;
        this.records = records;
        this.countsTests = countsTests;
        records.tasks().forEach(task -> tasks.put(task.id(), task));
    }

    static LedgerSum of(Set<String> routes, BalanceContext context, OrderRecords records, boolean countsTests) {
        return new LedgerSums(routes, context, records, countsTests).sum();
    }

    private LedgerSum sum() {
        Set<String> names = new HashSet<>(routes);
        List<LedgerSum.Part> parts = new ArrayList<>();
        // True if a route forwards the provider's webhooks to a plugin, whose balance may leave out chargebacks.
        boolean isUnchangedShop = false;
        for (Payment payment : records.payments()) {
            List<Receipt> receipts = receipts(payment);
            receipts.forEach(receipt -> names.add(receipt.member().route()));
            isUnchangedShop |= receipts.stream().anyMatch(Receipt::isOriginal);
            ownEntries(payment)
                    .filter(entry -> isSelected(payment, entry.effect(), receipts))
                    .forEach(entry -> parts.add(new LedgerSum.Part(entry, delivery(payment, entry, receipts))));
        }
        List<TaskRow> deliveries = records.tasks().stream()
                .filter(task ->
                        names.contains(task.route()) && (countsTests ? task.movesMoney() : task.movesLiveMoney()))
                .toList();
        boolean isSettled = !records.awaitsCorrection()
                && deliveries.stream()
                        .allMatch(
                                task -> task.status() == TaskStatus.SUCCESS || task.status() == TaskStatus.COMPENSATED);
        Optional<LedgerSum> none = withoutSum(parts);
        if (none.isPresent()) {
            return isSettled ? none.get() : new LedgerSum.Unknown(BalanceResult.UNSETTLED);
        }
        parts.sort(Comparator.comparing(part -> part.entry().time()));
        return new LedgerSum.Known(
                expected(parts.stream().map(LedgerSum.Part::entry).toList(), isUnchangedShop),
                parts,
                deliveries.stream()
                        .map(LedgerSums::end)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH),
                isSettled,
                records.payments().stream().map(Payment::facts).anyMatch(Subscriptions::beganEarlier));
    }

    private Optional<LedgerSum> withoutSum(List<LedgerSum.Part> parts) {
        if (records.isWhole() && parts.isEmpty()) {
            return Optional.of(new LedgerSum.NoMoney());
        }
        if (records.isWhole() && isProvisional()) {
            return Optional.of(new LedgerSum.Unknown(BalanceResult.NO_ORDER));
        }
        if (!records.isWhole() || records.payments().stream().anyMatch(this::lacksAmount)) {
            return Optional.of(new LedgerSum.Unknown(BalanceResult.UNKNOWN_MONEY));
        }
        long currencies = parts.stream()
                .map(part -> part.entry().amount().currency())
                .distinct()
                .count();
        return currencies > 1 ? Optional.of(new LedgerSum.Unknown(BalanceResult.TWO_CURRENCIES)) : Optional.empty();
    }

    private ExpectedBalance expected(List<Entry> entries, boolean isUnchangedShop) {
        Instant since = entries.stream()
                .map(entry -> context.openings().apply(entry.account()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return new ExpectedBalance(
                records.order(),
                entries.getFirst().amount().withMinor(sum(entries, _ -> true)),
                sum(
                        entries,
                        entry -> isUnchangedShop
                                && entry.key()
                                        .kind()
                                        .filter(OF_DISPUTES::contains)
                                        .isPresent()),
                since,
                sum(entries, entry -> entry.time().isBefore(since)),
                hasEarlierMoney());
    }

    private static long sum(List<Entry> entries, Predicate<Entry> counts) {
        return entries.stream()
                .filter(counts)
                .mapToLong(entry -> entry.amount().minor())
                .sum();
    }

    /** A task that booking has ended while it was held keeps its due time, which lies far ahead. */
    private static Instant end(TaskRow task) {
        return Collections.min(List.of(task.nextRetryTime(), task.updatedAt()));
    }

    private Stream<Entry> ownEntries(Payment payment) {
        return payment.entries().stream()
                .filter(entry -> entry.order().equals(records.order())
                        && (countsTests || !entry.isTest())
                        && entry.amount().minor() != 0
                        && entry.key().kind().isPresent());
    }

    /** A task that one of the routes has taken, under its present or an earlier name. */
    private record Receipt(Payment.Member member, boolean isOriginal) {}

    private List<Receipt> receipts(Payment payment) {
        String account = payment.entries().getLast().account();
        Set<String> declined = new HashSet<>();
        for (Payment.Member member : payment.members()) {
            TaskRow task = tasks.get(member.task());
            // A held, recovered event that the shop has already is marked like a payment that select has declined. It
            // still counts.
            if (task != null
                    && task.payment().route().isDeclinedBySelect()
                    && !(task.payment().event().isRecovered()
                            && task.payment().route().forwardsOriginal())) {
                declined.add(member.scope());
            }
        }
        return payment.members().stream()
                .filter(member -> !declined.contains(member.scope()))
                .flatMap(member -> context
                        .booking()
                        .routeOf(member, payment.accountOf(member).orElse(account))
                        .filter(route -> routes.contains(route.name()))
                        .map(route -> new Receipt(member, route.sendsOriginal()))
                        .stream())
                .toList();
    }

    /**
     * A route that has had an effect must follow its corrections, by a delivery or by hand. A shop's plugin may also
     * learn of a refund from an event that carries no entry, such as Stripe's {@code charge.refunded}.
     */
    private static boolean isSelected(Payment payment, EffectKey effect, List<Receipt> receipts) {
        Set<String> scopes =
                payment.carriersOf(effect).stream().map(Payment.Carrier::scope).collect(Collectors.toSet());
        Announcement.Direction direction = Announcement.Direction.of(effect.sign());
        return receipts.stream()
                .anyMatch(receipt -> scopes.contains(receipt.member().scope())
                        || (receipt.isOriginal()
                                && payment.factOf(receipt.member().task().value())
                                        .filter(fact -> fact.reports(effect)
                                                || fact.announcement().direction() == direction)
                                        .isPresent()));
    }

    private static Optional<TaskId> delivery(Payment payment, Entry entry, List<Receipt> receipts) {
        return receipts.stream()
                .flatMap(receipt ->
                        payment.carrier(receipt.member().scope(), entry.key()).flatMap(Payment.Carrier::task).stream())
                .findFirst();
    }

    /** The provider's own id can stand in for an order, but the shop would not know it. */
    private boolean isProvisional() {
        List<OrderReference> claims = records.payments().stream()
                .flatMap(payment -> payment.facts().stream())
                .map(Fact::reference)
                .filter(claim -> claim.order().equals(records.order()))
                .toList();
        return !claims.isEmpty() && claims.stream().allMatch(OrderReference::isProvisional);
    }

    /** Whether an event shows that the shop may have money on the order from before the account's opening. */
    private boolean hasEarlierMoney() {
        boolean isCollected = records.payments().stream().anyMatch(LedgerSums::isCollected);
        return records.tasks().stream()
                        .anyMatch(task -> task.movesLiveMoney()
                                && (task.payment().ledger().isOpeningFact()
                                        || OpeningFacts.isOpeningFact(task.eventId()))
                                && records.payments().stream()
                                        .noneMatch(payment -> payment.taskIds().contains(task.id())))
                || records.payments().stream()
                        .anyMatch(payment -> ownPositions(payment)
                                        .anyMatch(position -> position.source().isOpening())
                                || !(isCollected(payment) || (isCollected && namesOnlyItsOrder(payment))));
    }

    private boolean lacksAmount(Payment payment) {
        return ownEntries(payment).anyMatch(Entry::isUnverified)
                || ownPositions(payment)
                        .anyMatch(position ->
                                position.lacksAmount() && !position.source().isOpening());
    }

    private Stream<Position> ownPositions(Payment payment) {
        return Balance.of(payment.facts()).positions().stream()
                .filter(position ->
                        position.effect().sign() != 0 && position.order().equals(records.order()));
    }

    /** A payment that was voided before its first entry is known too. */
    private static boolean isCollected(Payment payment) {
        return payment.entries().stream().anyMatch(entry -> entry.effect().collects())
                || payment.facts().stream()
                        .filter(Fact::isVoided)
                        .flatMap(fact -> fact.report().stream())
                        .anyMatch(report -> report.effect().collects());
    }

    /** Such a refund has a record of its own, beside that of its payment. */
    private static boolean namesOnlyItsOrder(Payment payment) {
        return FullRefunds.nameOnlyAnOrder(payment.facts())
                || payment.facts().stream().allMatch(Fact::isAdjustment);
    }
}
