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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.FullRefunds;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Adds up the entries of an order that some routes select. Those routes feed the same books, so an entry that two of
 * them have had counts once. Has no side effects.
 */
final class LedgerSums {
    private final Set<String> routes;
    private final BookingContext context;
    private final OrderRecords records;
    private final Map<TaskId, TaskRow> tasks = new HashMap<>();

    private LedgerSums(Set<String> routes, BookingContext context, OrderRecords records) {
        this.routes = routes;
        this.context = context;
        this.records = records;
        records.tasks().forEach(task -> tasks.put(task.id(), task));
    }

    static LedgerSum of(Set<String> routes, BookingContext context, OrderRecords records) {
        return new LedgerSums(routes, context, records).sum();
    }

    private LedgerSum sum() {
        Set<String> names = new HashSet<>(routes);
        List<LedgerSum.Part> parts = new ArrayList<>();
        for (Payment payment : records.payments()) {
            List<Receipt> receipts = receipts(payment);
            receipts.forEach(receipt -> names.add(receipt.member().route()));
            ownEntries(payment)
                    .filter(entry -> isSelected(payment, entry.effect(), receipts))
                    .forEach(entry -> parts.add(new LedgerSum.Part(entry, delivery(payment, entry, receipts))));
        }
        List<TaskRow> deliveries = records.tasks().stream()
                .filter(task -> names.contains(task.route()) && task.movesLiveMoney())
                .toList();
        if (records.awaitsCorrection()
                || deliveries.stream()
                        .anyMatch(task ->
                                task.status() != TaskStatus.SUCCESS && task.status() != TaskStatus.COMPENSATED)) {
            return LedgerSum.Unknown.UNSETTLED;
        }
        if (records.isWhole() && (parts.isEmpty() || isProvisional())) {
            return LedgerSum.Unknown.NO_MONEY;
        }
        if (!records.isWhole()
                || hasUnknownMoney()
                || parts.stream()
                                .map(part -> part.entry().amount().currency())
                                .distinct()
                                .count()
                        > 1) {
            return LedgerSum.Unknown.INCOMPARABLE;
        }
        parts.sort(Comparator.comparing(part -> part.entry().time()));
        return new LedgerSum.Known(
                parts,
                deliveries.stream()
                        .map(LedgerSums::end)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH));
    }

    /** A task that booking has ended while it was held keeps its due time, which lies far ahead. */
    private static Instant end(TaskRow task) {
        return Collections.min(List.of(task.nextRetryTime(), task.updatedAt()));
    }

    private Stream<Entry> ownEntries(Payment payment) {
        return payment.entries().stream()
                .filter(entry -> entry.order().equals(records.order())
                        && !entry.isTest()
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
            // A held copy that the shop has already is marked like a payment that select has declined.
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

    /** Whether the shop may have money on the order that is in no entry, mostly from before the account's opening. */
    private boolean hasUnknownMoney() {
        boolean isCollected = records.payments().stream().anyMatch(LedgerSums::isCollected);
        return records.tasks().stream()
                        .anyMatch(task -> task.movesLiveMoney()
                                && (task.payment().ledger().isOpeningFact()
                                        || OpeningFacts.isOpeningFact(task.eventId()))
                                && records.payments().stream()
                                        .noneMatch(payment -> payment.taskIds().contains(task.id())))
                || records.payments().stream()
                        .anyMatch(payment -> isIncomplete(payment)
                                || !(isCollected(payment) || (isCollected && namesOnlyItsOrder(payment))));
    }

    private boolean isIncomplete(Payment payment) {
        return Subscriptions.beganEarlier(payment.facts())
                || ownEntries(payment).anyMatch(Entry::isUnverified)
                || Balance.of(payment.facts()).positions().stream()
                        .anyMatch(position -> position.effect().sign() != 0
                                && position.order().equals(records.order())
                                && (position.source().isOpening() || position.lacksAmount()));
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
