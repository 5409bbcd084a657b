package tallygate.gateway.task;

/** How a task's route delivers it, by the route's settings when the task was stored. */
public record RouteFacts(PaymentInfo info) {
    public boolean isOnAdditionalRoute() {
        return info.has(PaymentFlag.ADDITIONAL_ROUTE);
    }

    /** The route does not take the event, by its {@code events} or its {@code select}. */
    public boolean isIgnored() {
        return info.has(PaymentFlag.IGNORED);
    }

    /** It is ignored only until a later event or configuration makes {@code select} match. */
    public boolean isDeclinedBySelect() {
        return info.has(PaymentFlag.NOT_SELECTED);
    }

    public boolean deliversEveryEvent() {
        return info.has(PaymentFlag.EVERY_EVENT);
    }

    public boolean forwardsOriginal() {
        return info.has(PaymentFlag.ORIGINAL_FORMAT);
    }

    /** Whether the route gets an event although another task carries its effect. Each step of a dispute is news. */
    public boolean deliversSiblings() {
        return deliversEveryEvent() || forwardsOriginal() || info.event().isDispute();
    }

    public PaymentInfo asIgnored() {
        return info.with(PaymentFlag.IGNORED, true);
    }

    public PaymentInfo asDeclined() {
        return asIgnored().with(PaymentFlag.NOT_SELECTED, true);
    }

    /** So that no change of {@code select} brings the task back. */
    public PaymentInfo withoutDecline() {
        return isDeclinedBySelect()
                ? info.with(PaymentFlag.NOT_SELECTED, false).with(PaymentFlag.IGNORED, false)
                : info;
    }
}
