package tallygate.gateway.task;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.task.routing.Sandboxes;

/**
 * What is stored with a task so that it can be linked to its payment and booked. Absent texts are empty.
 *
 * @param flags bits of {@link Flag}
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

    private static final List<PaymentFacts.Basis> BASES = List.of(PaymentFacts.Basis.values());

    /**
     * What only the ledger reads.
     *
     * @param effect the effect that the event reports, as {@code kind:reference}, whichever task carries it
     * @param orderRank see {@link PaymentFacts#orderRank}
     * @param sourceTask for a task that the ledger created, the task whose payload it delivers
     * @param sourceEvent that task's event id
     * @param assignedOrder an operator's choice
     * @param reportedMinor the event's own amount, if booking has replaced it with that of an entry
     * @param isOpeningFact the event only restates a movement from before the account's opening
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
            ByHand byHand) {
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
                    ByHand.NONE);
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
                    ByHand.NONE);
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
                    byHand);
        }

        Ledger with(ByHand other) {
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
                    other);
        }
    }

    /**
     * What a task has to do with a hand booking.
     *
     * @param isAsked it was held until an operator says whether its movement is booked already
     * @param order that of the hand booking which its movement has replaced
     * @param isOrderInDoubt only a person has said that the receivers have it on that order
     */
    public record ByHand(boolean isAsked, String order, boolean isOrderInDoubt) {
        public static final ByHand NONE = on("");
        public static final ByHand ASKED = new ByHand(true, "", false);

        public static ByHand on(String order) {
            return new ByHand(false, order, false);
        }
    }

    /**
     * The bits are stored in {@code async_task.payment_flags} and never change. Other classes read them through named
     * methods.
     */
    public enum Flag {
        /** Absent on a shop's own tasks and on events that were stored before payments were tracked. */
        TRACKED(1),
        /** The route does not select the event. */
        IGNORED(1 << 1),
        /** The task belongs to one of the endpoint's additional routes. */
        ADDITIONAL_ROUTE(1 << 2),
        /** The task's amount is final: it is what this effect alone adds or removes. */
        BOOKED(1 << 3),
        /** The event was delivered without its effect, which could not be booked then. */
        WITHHELD(1 << 4),
        /** Another task carries the effect. */
        SIBLING(1 << 5),
        EVERY_EVENT(1 << 6),
        ORIGINAL_FORMAT(1 << 7),
        RUNNING_TOTAL(1 << 8),
        LATEST_STATE(1 << 9),
        /** The task's amount was adjusted for the uncaptured part of the payment. */
        OFFSETS_UNCAPTURED(1 << 10),
        TEST(1 << 11),
        /**
         * The account's history decides. With {@link #TEST}, a test event on an endpoint that does not state its
         * environment. Without it, an event under the rule of {@link Sandboxes}, which sets that flag or clears this
         * one.
         */
        HOLD_IF_LIVE(1 << 12),
        /** The request is stored once for the batch instead of in the task's row. */
        SHARED_REQUEST(1 << 13),
        /** So is the content, which is the same for all events of the batch. */
        SHARED_CONTENT(1 << 14),
        /** The event was built from a statement or a status query. */
        RECONSTRUCTED(1 << 15),
        /** A real event of the provider's live environment. */
        LIVE(1 << 16),
        /** Each step of a dispute is news to the receiver, even if the money has already moved. */
        DISPUTE(1 << 17),
        WHOLE_PAYMENT(1 << 18),
        /** Another effect already booked this amount, so the task keeps its key and amount but has a delta of 0. */
        ALREADY_COUNTED(1 << 19),
        /** The ledger decides what the task delivers. Absent on the tasks of versions before 0.3.0. */
        LEDGER(1 << 20),
        /** The task must be booked before it may be delivered. One that ended while it was held keeps the flag. */
        AWAITS_BOOKING(1 << 21),
        /** The event may have moved money that it does not book. */
        ANNOUNCES(1 << 22),
        /** An operator has declared that the event does not count. */
        VOIDED(1 << 23),
        /** The ledger created the task to deliver an entry. It is no event of the provider. */
        FOLLOW_UP(1 << 24),
        CAPTURED_FUNDS(1 << 25),
        CORRECTS_PAYMENT(1 << 26),
        AFTER_TARGET(1 << 27),
        /**
         * With {@link #IGNORED}: the route's {@code select} does not match the payment. The task keeps its route's
         * scope.
         */
        NOT_SELECTED(1 << 28),
        /** An operator has undone the void of the event, and the ledger has yet to book that. */
        RESTORED(1 << 29),
        /** Booking has given the task the order of its payment, which its own event does not name. */
        ORDER_OF_PAYMENT(1 << 30);

        private final int bit;

        Flag(int bit) {
            this.bit = bit;
        }

        public int bit() {
            return bit;
        }

        /** This flag's bit if the condition holds, otherwise 0. */
        public int when(boolean condition) {
            return condition ? bit : 0;
        }
    }

    public PaymentInfo {
        ids = List.copyOf(ids);
        formerAccounts = List.copyOf(formerAccounts);
    }

    public boolean has(Flag flag) {
        return (flags & flag.bit) != 0;
    }

    public boolean isTracked() {
        return has(Flag.TRACKED);
    }

    /** Whether a version without the ledger stored the task, and the ledger has not taken it over. */
    public boolean isFromEarlierVersion() {
        return !has(Flag.LEDGER);
    }

    public boolean awaitsBooking() {
        return has(Flag.AWAITS_BOOKING);
    }

    public boolean isIgnored() {
        return has(Flag.IGNORED);
    }

    public boolean isDeclinedBySelect() {
        return has(Flag.NOT_SELECTED);
    }

    public boolean isOnAdditionalRoute() {
        return has(Flag.ADDITIONAL_ROUTE);
    }

    public boolean isFollowUp() {
        return has(Flag.FOLLOW_UP);
    }

    public boolean isSibling() {
        return has(Flag.SIBLING);
    }

    public boolean isRecovered() {
        return has(Flag.RECONSTRUCTED);
    }

    public boolean isVoided() {
        return has(Flag.VOIDED);
    }

    public boolean hasOrderOfPayment() {
        return has(Flag.ORDER_OF_PAYMENT);
    }

    public boolean isRestored() {
        return has(Flag.RESTORED);
    }

    public boolean isTest() {
        return has(Flag.TEST);
    }

    public boolean announcesMoney() {
        return has(Flag.ANNOUNCES);
    }

    public boolean deliversEveryEvent() {
        return has(Flag.EVERY_EVENT);
    }

    public boolean isHeldIfAccountIsLive() {
        return has(Flag.HOLD_IF_LIVE) && isTest();
    }

    public boolean isTestUnlessAccountIsLive() {
        return has(Flag.HOLD_IF_LIVE) && !isTest();
    }

    public boolean sharesRequest() {
        return has(Flag.SHARED_REQUEST);
    }

    public boolean sharesContent() {
        return has(Flag.SHARED_CONTENT);
    }

    public boolean forwardsOriginal() {
        return has(Flag.ORIGINAL_FORMAT);
    }

    /** Whether the task's amount is what its effect alone moves. */
    public boolean hasFinalAmount() {
        return has(Flag.BOOKED);
    }

    /** Whether the event goes out without its effect, which could not be booked. */
    public boolean withholdsEffect() {
        return has(Flag.WITHHELD) && !has(Flag.BOOKED);
    }

    public boolean isAlreadyCounted() {
        return has(Flag.ALREADY_COUNTED);
    }

    public boolean offsetsUncaptured() {
        return has(Flag.OFFSETS_UNCAPTURED);
    }

    public PaymentFacts.Mode mode() {
        return isTest() ? PaymentFacts.Mode.TEST : has(Flag.LIVE) ? PaymentFacts.Mode.LIVE : PaymentFacts.Mode.UNKNOWN;
    }

    public PaymentFacts.Basis basis() {
        for (PaymentFacts.Basis basis : BASES) {
            if ((flags & bitOf(basis)) != 0) {
                return basis;
            }
        }
        return PaymentFacts.Basis.INCREMENT;
    }

    public static int bitOf(PaymentFacts.Basis basis) {
        return switch (basis) {
            case INCREMENT -> 0;
            case RUNNING_TOTAL -> Flag.RUNNING_TOTAL.bit;
            case LATEST_STATE -> Flag.LATEST_STATE.bit;
            case WHOLE_PAYMENT -> Flag.WHOLE_PAYMENT.bit;
            case CAPTURED_FUNDS -> Flag.CAPTURED_FUNDS.bit;
            case CORRECTS_PAYMENT -> Flag.CORRECTS_PAYMENT.bit;
            case AFTER_TARGET -> Flag.AFTER_TARGET.bit;
        };
    }

    public PaymentInfo with(Flag flag, boolean isSet) {
        return isSet ? with(flag) : without(flag);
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
        return with(ledger.with(other));
    }

    private PaymentInfo with(Ledger other) {
        return new PaymentInfo(flags, ids, reverses, uncapturedMinor, batchId, formerAccounts, other);
    }

    public PaymentInfo with(Flag flag) {
        return has(flag) ? this : withFlags(flags | flag.bit);
    }

    public PaymentInfo without(Flag flag) {
        return has(flag) ? withFlags(flags & ~flag.bit) : this;
    }

    public PaymentInfo withFlags(int other) {
        return new PaymentInfo(other, ids, reverses, uncapturedMinor, batchId, formerAccounts, ledger);
    }

    /** Puts the task under the ledger's control, with the facts that the ledger has entered for it. */
    public PaymentInfo enteredAs(List<String> paymentIds, String effect, String target) {
        return new PaymentInfo(
                flags | Flag.TRACKED.bit | Flag.LEDGER.bit,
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

    /**
     * Whether a worker must leave the task to the ledger first: it is new or was held, or an earlier version stored it.
     *
     * @param hasEffect whether the row carries an effect or is linked to a carrier
     */
    public boolean needsBooking(boolean hasEffect) {
        return has(Flag.LEDGER) ? has(Flag.AWAITS_BOOKING) : hasEffect || !ids.isEmpty();
    }

    /** Untracked events were booked with whatever amount they named. */
    public boolean isBooked(OptionalLong amountMinor) {
        return has(Flag.BOOKED) || (!has(Flag.TRACKED) && amountMinor.isPresent());
    }

    /** The part of a task's amount that changes the ledger. */
    public long countedMinor(OptionalLong amountMinor) {
        return has(Flag.ALREADY_COUNTED) ? 0 : amountMinor.orElse(0);
    }

    public boolean deliversSiblings() {
        return has(Flag.EVERY_EVENT) || has(Flag.ORIGINAL_FORMAT) || has(Flag.DISPUTE);
    }

    public boolean isDeliveredSibling() {
        return has(Flag.SIBLING) && deliversSiblings();
    }

    /**
     * Whether the idempotency key is the effect key rather than the event's. An effect that follows its event in a
     * second delivery always uses the effect key, because the receiver has seen the event's key.
     */
    public boolean isKeyedByEffect() {
        return has(Flag.WITHHELD) ? has(Flag.BOOKED) : !has(Flag.EVERY_EVENT) && !isDeliveredSibling();
    }

    /** The account of a stored source; see {@link EffectKeys}. */
    public String account(String source) {
        return has(Flag.ADDITIONAL_ROUTE) ? EffectKeys.account(source) : source;
    }

    /** A stored effect key as receivers and operators see it; see {@link EffectKeys}. */
    public String publicKey(String effectKey) {
        return effectKey.isEmpty() || !(has(Flag.ADDITIONAL_ROUTE) || has(Flag.IGNORED))
                ? effectKey
                : EffectKeys.account(EffectKeys.scope(effectKey)) + ":" + EffectKeys.effect(effectKey);
    }
}
