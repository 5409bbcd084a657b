package tallygate.gateway.task.routing;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When the gateway took over an account. The shop has booked earlier movements by other means. Unless the configuration
 * states it, that is the switch: when the provider lists the gateway's URL, or its first live webhook arrives.
 *
 * @param at the present, while the account awaits the switch
 * @param firstStart when the gateway first had the account; equal to {@code at} if that is stated
 * @param directUntil until when a payment's webhook may have gone to the shop; not before {@code at}
 */
public record Opening(Basis basis, Instant at, Instant firstStart, Instant directUntil) {
    /** For how long after the switch an order with the shop's old notify URL may still be paid. */
    public static final Duration OLD_ORDERS = Duration.ofHours(2);

    /** Between a movement and the webhook that first announces it. */
    private static final Duration PROMPT = Duration.ofMinutes(1);

    public enum Basis {
        STATED,
        AWAITS_SWITCH,
        SWITCHED
    }

    public static Opening stated(Instant at) {
        return new Opening(Basis.STATED, at, at, at);
    }

    public boolean isStated() {
        return basis == Basis.STATED;
    }

    public boolean awaitsSwitch() {
        return basis == Basis.AWAITS_SWITCH;
    }

    /**
     * Whether the shop may have a payment of which the gateway has had no event, so that it must not be recovered.
     *
     * @param isOrderOpen the shop says that it still waits for the money, which counts only if no opening is stated
     */
    public boolean leavesToShop(Instant paidAt, boolean isOrderOpen) {
        return paidAt.isBefore(directUntil) && (isStated() || !isOrderOpen);
    }

    /**
     * The opening for the history that a query fetches after a webhook: older movements are not booked unless the
     * webhook is about them. Unless stated, it is no later than the webhook's arrival, because this webhook may be the
     * switch, which is stored only later. For a test it is the first start: test webhooks switch nothing, and their
     * money cannot be had twice.
     */
    public Instant forWebhook(Instant arrivedAt, boolean isTest) {
        return isTest ? firstStart : isStated() || at.isBefore(arrivedAt) ? at : arrivedAt;
    }

    /**
     * Whether a webhook that only repeats a movement, as an update does, is about one from before the opening, and so
     * must not book it. A test, or an event within a minute of its movement, is compared with the first start instead.
     * Example: Square's first report of a capture has the form of an update. If that webhook is the switch, the capture
     * is a moment older than the opening, and must still be booked.
     *
     * @param eventTime some providers give the movement's time here too
     */
    public boolean precedesRestated(Instant madeAt, Optional<Instant> eventTime, boolean isTest) {
        boolean isFirstReport = eventTime.filter(madeAt::isBefore).orElse(at).isBefore(madeAt.plus(PROMPT));
        return madeAt.isBefore(isTest || isFirstReport ? firstStart : at);
    }
}
