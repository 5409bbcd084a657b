package tallygate.gateway.task;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.signature.HashAlgorithm;

/**
 * What is stored with a task so that it can be linked to its payment and booked. Absent texts are empty.
 *
 * @param flags bits of {@link PaymentFlag}; read them through {@link #event}, {@link #route} and {@link #booking}
 * @param ids all known ids of the payment, the provider's payment id first
 * @param reverses for a reversal, the effect it undoes, as {@code kind:reference}, or {@code kind:*} for any of its
 *     payment; the kind {@code collected} matches both {@code paid} and {@code captured}
 * @param uncapturedMinor the released part of an authorisation that the provider also reports as a refund
 * @param batchId identifies the request if it held several events
 * @param formerAccounts earlier names of the account, whose events and effects count as its own
 */
public record PaymentInfo(
        int flags,
        List<String> ids,
        String reverses,
        long uncapturedMinor,
        String batchId,
        List<String> formerAccounts,
        Ledger ledger) {
    public static final PaymentInfo NONE = new PaymentInfo(0, List.of(), "", 0, "", List.of(), Ledger.NONE);

    /**
     * What only the ledger reads.
     *
     * @param effect the movement that the event reports, as {@code kind:reference}, whichever task carries it
     * @param orderRank which field gave the event's order number; a payment takes the order of lowest rank
     * @param sourceTask for a task that the ledger created, the task whose payload it delivers
     * @param sourceEvent that task's event id
     * @param assignedOrder the order to which an operator has assigned the payment
     * @param reportedMinor the event's own amount, if booking has replaced it with that of an entry
     * @param announcement what the event says about money that it does not book itself
     * @param isOpeningFact the event only restates a movement from before the account's opening
     * @param firstKey the digest of the idempotency key under which the task went out, once that key has changed
     */
    public record Ledger(
            String effect,
            int orderRank,
            Optional<TaskId> sourceTask,
            String sourceEvent,
            String assignedOrder,
            long assignedAtMillis,
            OptionalLong reportedMinor,
            Announcement announcement,
            boolean isOpeningFact,
            ByHand byHand,
            String firstKey) {
        public static final Ledger NONE = of("", PaymentFacts.FIRST_RANK, Announcement.NOTHING);

        public static Ledger of(String effect, int orderRank, Announcement announcement) {
            return new Ledger(
                    effect,
                    orderRank,
                    Optional.empty(),
                    "",
                    "",
                    0,
                    OptionalLong.empty(),
                    announcement,
                    false,
                    ByHand.NONE,
                    "");
        }

        public static Ledger followUp(String effect, Optional<TaskId> sourceTask, String sourceEvent) {
            return new Ledger(
                    effect,
                    PaymentFacts.FIRST_RANK,
                    sourceTask,
                    sourceEvent,
                    "",
                    0,
                    OptionalLong.empty(),
                    Announcement.NOTHING,
                    false,
                    ByHand.NONE,
                    "");
        }

        Ledger withEffect(String other) {
            return copy(other, assignedOrder, assignedAtMillis, reportedMinor, isOpeningFact);
        }

        public Ledger asOpeningFact(boolean isOne) {
            return copy(effect, assignedOrder, assignedAtMillis, reportedMinor, isOne);
        }

        private Ledger copy(
                String effect,
                String assignedOrder,
                long assignedAtMillis,
                OptionalLong reportedMinor,
                boolean isOpeningFact) {
            return new Ledger(
                    effect,
                    orderRank,
                    sourceTask,
                    sourceEvent,
                    assignedOrder,
                    assignedAtMillis,
                    reportedMinor,
                    announcement,
                    isOpeningFact,
                    byHand,
                    firstKey);
        }

        Ledger with(ByHand other, String firstKey) {
            return new Ledger(
                    effect,
                    orderRank,
                    sourceTask,
                    sourceEvent,
                    assignedOrder,
                    assignedAtMillis,
                    reportedMinor,
                    announcement,
                    isOpeningFact,
                    other,
                    firstKey);
        }
    }

    /**
     * What a task has to do with a hand booking.
     *
     * @param isAsked the task was held until an operator says whether its movement is booked already
     * @param order the order of the hand booking that the task's movement has replaced
     * @param isOrderInDoubt only a person has said that the receivers have the money on that order, so a reversal is
     *     left to an operator
     */
    public record ByHand(boolean isAsked, String order, boolean isOrderInDoubt) {
        public static final ByHand NONE = on("");
        public static final ByHand ASKED = new ByHand(true, "", false);

        public static ByHand on(String order) {
            return new ByHand(false, order, false);
        }
    }

    public PaymentInfo {
        ids = List.copyOf(ids);
        formerAccounts = List.copyOf(formerAccounts);
    }

    /** For a task that the ledger creates to deliver an entry. */
    public static PaymentInfo ofFollowUp(
            Ledger ledger,
            List<String> ids,
            List<String> formerAccounts,
            boolean isOnAdditionalRoute,
            boolean isKeyedByEvent,
            boolean isTest) {
        int flags = PaymentFlag.TRACKED.bit()
                | PaymentFlag.LEDGER.bit()
                | PaymentFlag.FOLLOW_UP.bit()
                | PaymentFlag.BOOKED.bit()
                | PaymentFlag.ADDITIONAL_ROUTE.when(isOnAdditionalRoute)
                | PaymentFlag.EVERY_EVENT.when(isKeyedByEvent)
                | PaymentFlag.TEST.when(isTest);
        return new PaymentInfo(flags, ids, "", 0, "", formerAccounts, ledger);
    }

    /** What the event says. */
    public EventFacts event() {
        return new EventFacts(this);
    }

    /** How the route delivers it. */
    public RouteFacts route() {
        return new RouteFacts(this);
    }

    /** What booking and operators have decided about it. */
    public BookingFacts booking() {
        return new BookingFacts(this);
    }

    boolean has(PaymentFlag flag) {
        return (flags & flag.bit()) != 0;
    }

    PaymentInfo with(PaymentFlag flag, boolean isSet) {
        return has(flag) == isSet ? this : withFlags(flags ^ flag.bit());
    }

    public PaymentInfo withFlags(int other) {
        return new PaymentInfo(other, ids, reverses, uncapturedMinor, batchId, formerAccounts, ledger);
    }

    public PaymentInfo withAssignment(String order, long atMillis) {
        return with(ledger.copy(ledger.effect, order, atMillis, ledger.reportedMinor, ledger.isOpeningFact));
    }

    public PaymentInfo withReportedAmount(long minor) {
        return with(ledger.copy(
                ledger.effect,
                ledger.assignedOrder,
                ledger.assignedAtMillis,
                OptionalLong.of(minor),
                ledger.isOpeningFact));
    }

    PaymentInfo asOpeningFact() {
        return with(ledger.asOpeningFact(true));
    }

    public PaymentInfo with(ByHand other) {
        return with(ledger.with(other, ledger.firstKey));
    }

    /** For a task that has gone out under another idempotency key. Only the first is kept. */
    public PaymentInfo withFirstKey(String digest) {
        return ledger.firstKey.isEmpty() ? with(ledger.with(ledger.byHand, digest)) : this;
    }

    /** Tells a task's idempotency keys apart. */
    public String keyDigest(String effectKey) {
        return HashAlgorithm.SHA256
                .hex(booking().isKeyedByEffect() ? publicKey(effectKey) : "")
                .substring(0, 12);
    }

    /** What to append to the task's message id once its idempotency key has changed; empty under its first key. */
    public String keySuffix(String effectKey) {
        return ledger.firstKey.isEmpty() || ledger.firstKey.equals(keyDigest(effectKey))
                ? ""
                : "_" + keyDigest(effectKey);
    }

    private PaymentInfo with(Ledger other) {
        return new PaymentInfo(flags, ids, reverses, uncapturedMinor, batchId, formerAccounts, other);
    }

    /** Puts the task under the ledger's control, with the facts that the ledger has entered for it. */
    public PaymentInfo enteredAs(List<String> paymentIds, String effect, String target) {
        return new PaymentInfo(
                flags | PaymentFlag.TRACKED.bit() | PaymentFlag.LEDGER.bit(),
                paymentIds,
                target,
                uncapturedMinor,
                batchId,
                formerAccounts,
                ledger.withEffect(effect));
    }

    /** What a scope was called under the account's earlier names. */
    public List<String> formerScopes(String scope) {
        String suffix = scope.substring(EffectKeys.account(scope).length());
        return formerAccounts.stream().map(account -> account + suffix).toList();
    }

    public String paymentId() {
        return ids.isEmpty() ? "" : ids.getFirst();
    }

    /** The account of a stored source; see {@link EffectKeys}. */
    public String account(String source) {
        return has(PaymentFlag.ADDITIONAL_ROUTE) || has(PaymentFlag.LEDGER) ? EffectKeys.account(source) : source;
    }

    /** For a task of a payment that began at another account, whose main route may be another one. */
    public PaymentInfo onAdditionalRoute(boolean isAdditional) {
        return with(PaymentFlag.ADDITIONAL_ROUTE, isAdditional);
    }

    /** A stored effect key as receivers and operators see it; see {@link EffectKeys}. */
    public String publicKey(String effectKey) {
        return effectKey.isEmpty() || !(has(PaymentFlag.ADDITIONAL_ROUTE) || has(PaymentFlag.IGNORED))
                ? effectKey
                : EffectKeys.account(EffectKeys.scope(effectKey)) + ":" + EffectKeys.effect(effectKey);
    }
}
