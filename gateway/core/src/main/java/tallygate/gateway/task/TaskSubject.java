package tallygate.gateway.task;

import java.util.OptionalLong;
import tallygate.callback.PaymentEvent;

/**
 * What a task is about: the event, where it came from, the route it takes and the money it moves.
 *
 * @param source the provider account
 * @param effectKey see {@link EffectKeys}; empty for none
 */
public record TaskSubject(
        String source,
        String endpoint,
        String provider,
        String route,
        String bizType,
        String bizId,
        String eventId,
        String eventType,
        String effectKey,
        OptionalLong amountMinor,
        String currency,
        PaymentInfo payment) {

    public static TaskSubject of(NewTask task) {
        PaymentEvent event = task.event();
        return new TaskSubject(
                task.payment().account(task.source()),
                task.endpoint(),
                task.provider(),
                task.route(),
                event.bizType(),
                event.bizId(),
                event.eventId(),
                event.eventType(),
                task.payment().publicKey(task.effectKey()),
                event.amountMinor(),
                event.currency(),
                task.payment());
    }

    TaskSubject booked(String order, String key, OptionalLong amount, String unit, PaymentInfo info) {
        return new TaskSubject(
                source, endpoint, provider, route, bizType, order, eventId, eventType, key, amount, unit, info);
    }
}
