package tallygate.gateway.task;

import tallygate.callback.PaymentFacts;

/**
 * The stored form of {@link EventFacts}, {@link RouteFacts} and {@link BookingFacts}: the bits of
 * {@code async_task.payment_flags}, which never change. Only this package and SQL name them.
 */
public enum PaymentFlag {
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

    PaymentFlag(int bit) {
        this.bit = bit;
    }

    public int bit() {
        return bit;
    }

    /** This flag's bit if the condition holds, otherwise 0. */
    public int when(boolean condition) {
        return condition ? bit : 0;
    }

    public static int bitOf(PaymentFacts.Basis basis) {
        return switch (basis) {
            case INCREMENT -> 0;
            case RUNNING_TOTAL -> RUNNING_TOTAL.bit;
            case LATEST_STATE -> LATEST_STATE.bit;
            case WHOLE_PAYMENT -> WHOLE_PAYMENT.bit;
            case CAPTURED_FUNDS -> CAPTURED_FUNDS.bit;
            case CORRECTS_PAYMENT -> CORRECTS_PAYMENT.bit;
            case AFTER_TARGET -> AFTER_TARGET.bit;
        };
    }
}
