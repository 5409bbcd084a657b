package tallygate.gateway.payment.plan;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.Conflict;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.OpenGap;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/**
 * Builds the discrepancies that booking and the ledger's check open, each with its text, amounts and reference. The
 * callers decide when. A discrepancy is identified by account, kind and reference, so the choice of the reference
 * decides which cases share one, and whether a case that an operator has resolved is reported again.
 */
public final class LedgerFindings {
    /** All events of one endpoint and type share one discrepancy until it is resolved. */
    public static final String UNBOOKED = DiscrepancyKind.UNBOOKED_EVENT.code();

    public static final String BOOKING_FAILED = DiscrepancyKind.BOOKING_FAILED.code();
    public static final String DIFFERS = DiscrepancyKind.LEDGER_DIFFERS.code();
    public static final String UNDELIVERED = DiscrepancyKind.CORRECTION_UNDELIVERED.code();

    public static final String BOOKED_BY_HAND = DiscrepancyKind.BOOKED_BY_HAND.code();

    public static final String FOUND_BY = "ledger";
    /**
     * Marks the discrepancies about gaps: money that an event mentions and no entry explains. The ledger resolves them
     * once their gaps have closed.
     */
    public static final String FOUND_BY_GAP = "announcement";

    private static final String UNKNOWN_TYPE_TEXT = "ledger.unknown-type";
    private static final String UNKNOWN_TO_PLUGIN_TEXT = "ledger.unknown-to-plugin";
    private static final int NAMED_MAX = 3;

    private LedgerFindings() {}

    static DiscrepancyFinding of(Conflict conflict, PaymentTask task) {
        Fact chosen = conflict.chosen();
        Fact rival = conflict.rival();
        if (chosen.reference().tier() == OrderReference.Tier.OPERATOR) {
            String order = chosen.reference().order();
            return about(
                            task,
                            DiscrepancyKind.ORDER_CONFLICT.code(),
                            conflict.reference(),
                            order,
                            OptionalLong.empty(),
                            "",
                            Sentence.of(
                                    "ledger.carried-order",
                                    conflict.reference(),
                                    order,
                                    rival.eventId(),
                                    rival.reference().order()))
                    .alsoAbout(Stream.of(rival.reference().order()));
        }
        boolean isOrder = conflict.subject() == Conflict.Subject.ORDER;
        Sentence detail = isOrder
                ? Sentence.of(
                        "ledger.order-conflict",
                        chosen.eventId(),
                        chosen.reference().order(),
                        rival.eventId(),
                        rival.reference().order())
                : Sentence.of(
                        rival.announcement().isDenial() ? "ledger.denied" : "ledger.amount-conflict",
                        chosen.eventId(),
                        rival.eventId());
        return DiscrepancyFinding.of(
                        isOrder ? DiscrepancyKind.ORDER_CONFLICT.code() : DiscrepancyKind.AMOUNT_CONFLICT.code(),
                        chosen.account(),
                        conflict.reference(),
                        FOUND_BY,
                        detail)
                .about(task.id().value(), chosen.reference().order())
                .withAmounts(
                        isOrder ? OptionalLong.empty() : minor(chosen),
                        isOrder ? OptionalLong.empty() : minor(rival),
                        isOrder ? "" : amount(chosen).map(Money::currency).orElse(""))
                .alsoAbout(Stream.of(rival.reference().order()));
    }

    private static Optional<Money> amount(Fact fact) {
        return fact.report().flatMap(Report::amount);
    }

    private static OptionalLong minor(Fact fact) {
        return amount(fact).map(money -> OptionalLong.of(money.minor())).orElse(OptionalLong.empty());
    }

    /** @param source the account, with the route if that is an additional one */
    public static DiscrepancyFinding amountUnknown(String source, EffectKey effect) {
        return DiscrepancyFinding.of(
                DiscrepancyKind.AMOUNT_UNKNOWN.code(),
                source,
                effect.toString(),
                "delivery",
                Sentence.of("outcome.detail.amount-unknown"));
    }

    static DiscrepancyFinding unbooked(PaymentTask task, String order) {
        PaymentTask.Event event = task.event();
        return about(
                task,
                UNBOOKED,
                event.endpoint() + " " + event.type(),
                order,
                Sentence.of(
                        "outcome.detail.unbooked",
                        event.endpoint(),
                        event.type(),
                        Sentence.of("outcome.detail.no-amount"),
                        order.isEmpty()
                                ? Sentence.verbatim(event.id())
                                : Sentence.of("outcome.detail.for-order.quote", event.id(), order)));
    }

    /** @param reference the gap's group, numbered if earlier ones are taken */
    public static DiscrepancyFinding of(OpenGap gap, String reference) {
        Sentence event = gap.order().isEmpty()
                ? Sentence.verbatim(gap.eventId())
                : Sentence.of("ledger.event-of-order", gap.eventId(), gap.order());
        String key = switch (gap.cause()) {
            case UNKNOWN_TYPE -> UNKNOWN_TYPE_TEXT;
            case THIN_EVENT -> "ledger.thin-events";
            case MONEY_IN -> "ledger.announced-in";
            case MONEY_OUT -> "ledger.announced-out";
            case EXCESS_REFUND -> "ledger.excess-refund";
            case VOIDED_REFUND -> "ledger.voided-refund";
            case LOWERED_TOTAL -> "ledger.lowered-total";
            case FIRST_TOTAL -> "ledger.first-total";
            case SHORT_OF_TOTAL -> "ledger.short-of-total";
        };
        Sentence detail = Sentence.of(key, gap.endpoint(), gap.type(), event);
        return DiscrepancyFinding.of(UNBOOKED, gap.account(), reference, FOUND_BY_GAP, detail)
                .about(gap.task().value(), gap.order())
                .withTheirs(gap.amountMinor(), gap.currency());
    }

    /** Whether an operator can mark the type of such a finding as harmless. */
    public static boolean isOfUnknownType(DiscrepancyFinding finding) {
        return finding.sentence().key().equals(UNKNOWN_TYPE_TEXT);
    }

    static DiscrepancyFinding withdrawn(PaymentTask voided, String order, List<String> siblings) {
        return about(
                voided,
                UNBOOKED,
                "voided " + voided.event().id(),
                order,
                Sentence.of(
                        "outcome.detail.voided.quote",
                        voided.event().id(),
                        String.join(", ", siblings.subList(0, Math.min(siblings.size(), NAMED_MAX)))));
    }

    static DiscrepancyFinding reportedAfterVoid(PaymentTask task, String order, String voidedEvent) {
        return about(
                task,
                UNBOOKED,
                "voided " + voidedEvent,
                order,
                task.booking().amountMinor(),
                task.booking().currency(),
                Sentence.of("ledger.reported-after-void", task.event().id(), voidedEvent, task.id()));
    }

    static DiscrepancyFinding refundOfVoided(PaymentTask refund, String order, String voidedEvent, TaskId voidedTask) {
        return about(
                refund,
                UNBOOKED,
                "refunded " + voidedEvent,
                order,
                refund.booking().amountMinor(),
                refund.booking().currency(),
                Sentence.of("ledger.refund-of-voided", refund.event().id(), voidedEvent, voidedTask, refund.id()));
    }

    static DiscrepancyFinding voidedWithProvider(PaymentTask adjustment, String event) {
        PaymentTask.Booking row = adjustment.booking();
        return about(
                adjustment,
                UNBOOKED,
                "voided " + adjustment.event().id(),
                row.order(),
                row.amountMinor(),
                row.currency(),
                Sentence.of("by-hand.voided-with-provider", adjustment.id(), event));
    }

    /** Names the entries that a route could not take. */
    static DiscrepancyFinding undelivered(PaymentTask task, RouteTasks route, List<Entry> entries) {
        String name = route.settings.name();
        boolean isBookedByHand = route.drafts.stream()
                .anyMatch(draft -> draft.fact.reports(entries.getFirst().effect())
                        && !draft.handOrder().isEmpty());
        if (isBookedByHand) {
            return undelivered(task, name, entries, Sentence.of("by-hand.corrected", name, steps(entries)));
        }

        String cause = route.isRemoved
                ? "ledger.route-removed"
                : route.settings.isSaga() ? "ledger.route-is-saga" : "ledger.route-does-not-select";
        Sentence advice = Sentence.of("ledger.correction-undelivered", Sentence.of(cause, name), steps(entries));
        return undelivered(
                task,
                name,
                entries,
                route.awaitsSelection() ? advice.then(Sentence.of("ledger.select-undecided", name)) : advice);
    }

    /** The receiver of a removed route may lack an entry whose reversal it gets. */
    static DiscrepancyFinding stopped(PaymentTask task, String route, Entry entry) {
        List<Entry> entries = List.of(entry);
        return undelivered(task, route, entries, Sentence.of("ledger.entry-stopped", route, steps(entries)));
    }

    /**
     * Reports an ended event that the shop gets anyway, because another task forwards the request that contains it.
     * Each attempt has its own reference, because an operator may have compared the shop before the request arrived.
     */
    public static DiscrepancyFinding forwardedWithBatch(TaskRow ended, Lease sender) {
        return DiscrepancyFinding.of(
                        UNDELIVERED,
                        EffectKeys.account(ended.source()),
                        ended.route() + " batch:" + ended.id() + ":" + sender.id() + ":" + sender.epoch(),
                        FOUND_BY,
                        Sentence.of("ledger.forwarded-with-batch", ended.eventId(), ended.route(), sender.id()))
                .about(ended.id().value(), ended.bizId())
                .withTheirs(ended.amountMinor(), ended.currency());
    }

    /** No webhook reports an adjustment, so a plugin lacks it unless the operator has said that it is booked there. */
    public static boolean isUnknownToPlugin(PaymentTask task, HandBooking adjustment) {
        return task.info().route().forwardsOriginal() && !task.info().route().isIgnored() && !adjustment.isInShop();
    }

    /** Asks an operator to compare the shop of the task's route with the order's page. */
    public static DiscrepancyFinding unknownToPlugin(PaymentTask task, HandBooking adjustment) {
        Money amount = adjustment
                .amount()
                .withMinor(adjustment.effect().sign() * adjustment.amount().minor());
        String route = task.event().route();
        Sentence step = Sentence.of(
                "ledger.entry", amount.text(), adjustment.order(), adjustment.account() + ":" + adjustment.effect());
        return about(
                task,
                UNDELIVERED,
                route + " adjustment:" + task.id(),
                adjustment.order(),
                OptionalLong.of(amount.minor()),
                amount.currency(),
                Sentence.of(UNKNOWN_TO_PLUGIN_TEXT, route, step));
    }

    private static Sentence steps(List<Entry> entries) {
        return Sentence.clauses(entries.stream().map(LedgerFindings::describe).toList());
    }

    public static Sentence describe(Entry entry) {
        return Sentence.of("ledger.entry", entry.amount().text(), entry.order(), entry.publicKey());
    }

    /** Its amount is the sum of the entries, if they share a currency. */
    private static DiscrepancyFinding undelivered(
            PaymentTask task, String route, List<Entry> entries, Sentence detail) {
        Entry first = entries.getFirst();
        String currency = first.amount().currency();
        boolean hasOneCurrency =
                entries.stream().allMatch(entry -> entry.amount().currency().equals(currency));
        return about(
                        task,
                        UNDELIVERED,
                        route + " " + first.key(),
                        first.order(),
                        hasOneCurrency
                                ? OptionalLong.of(entries.stream()
                                        .mapToLong(entry -> entry.amount().minor())
                                        .sum())
                                : OptionalLong.empty(),
                        hasOneCurrency ? currency : "",
                        detail)
                .alsoAbout(entries.stream().map(Entry::order));
    }

    /** The name that the route had when an {@link #UNDELIVERED} discrepancy was opened. */
    public static String undeliveredRoute(String reference) {
        return reference.substring(0, Math.max(0, reference.indexOf(' ')));
    }

    public static DiscrepancyFinding differs(String payment, String order, List<Sentence> details) {
        Sentence detail = Sentence.of(
                "check.differs", payment, Sentence.clauses(details.subList(0, Math.min(details.size(), NAMED_MAX))));
        return DiscrepancyFinding.of(DIFFERS, accountOf(payment), payment, FOUND_BY, detail)
                .aboutOrder(order);
    }

    /** The account of a payment's key. A damaged key stands for itself. */
    public static String accountOf(String payment) {
        String account = EffectKeys.scope(payment);
        return account.isEmpty() ? payment : account;
    }

    /** The finding as the given group of its kind, for use after the earlier groups were resolved. */
    public static DiscrepancyFinding numbered(DiscrepancyFinding finding, int group) {
        return DiscrepancyFinding.of(
                        finding.kind(),
                        finding.source(),
                        finding.reference() + " #" + group,
                        finding.statement(),
                        finding.sentence())
                .about(finding.task(), finding.bizId())
                .withAmounts(finding.oursMinor(), finding.theirsMinor(), finding.currency());
    }

    static DiscrepancyFinding lateOrder(PaymentTask task, String order) {
        return about(
                task,
                DiscrepancyKind.ORDER_LATE.code(),
                task.id().toString(),
                order,
                task.booking().amountMinor(),
                task.booking().currency(),
                Sentence.of("ledger.order-late", order));
    }

    /** The task stays in the booking lane and is tried again. */
    public static DiscrepancyFinding bookingFailed(String account, long task, String cause) {
        return DiscrepancyFinding.of(
                        BOOKING_FAILED,
                        account,
                        Long.toString(task),
                        FOUND_BY,
                        Sentence.of("ledger.booking-failed", cause))
                .about(task, "");
    }

    private static DiscrepancyFinding about(
            PaymentTask task, String kind, String reference, String order, Sentence detail) {
        PaymentTask.Booking booking = task.booking();
        return about(task, kind, reference, order, booking.amountMinor(), booking.currency(), detail);
    }

    private static DiscrepancyFinding about(
            PaymentTask task,
            String kind,
            String reference,
            String order,
            OptionalLong minor,
            String currency,
            Sentence detail) {
        return DiscrepancyFinding.of(kind, task.event().account(), reference, FOUND_BY, detail)
                .about(task.id().value(), order)
                .withTheirs(minor, currency);
    }
}
