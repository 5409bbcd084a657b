package tallygate.callback;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.signature.RawRequest;

/**
 * A handler's input: one attempt at one task.
 *
 * @param source the provider account
 * @param effectKey empty when the event has no effect key
 * @param attempt attempt number, from 1
 * @param handOut the lease epoch; increases with every lease, even one that made no call
 * @param idempotencyKey the same on every attempt and node: the effect key, else the event identity; visible ASCII, at
 *     most 128
 * @param statusUrl where to poll for the result of an accepted attempt; empty for none
 * @param request the callback exactly as received; empty body and method for a task that a shop created itself
 * @param content the readable (decrypted) content as UTF-8
 * @param effect what to book; present only on the task that carries the effect
 * @param relatedEffectKey the effect that this event reports but does not carry; otherwise empty
 * @param isTest whether the provider marks the event as a test
 * @param isAutoRetry whether an attempt has failed since the task began, or since an operator last retried it
 * @param keySuffix tells a later idempotency key of the task from its first, for which it is empty
 */
public record Delivery(
        long taskId,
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
        int attempt,
        int handOut,
        Instant receivedAt,
        String idempotencyKey,
        String statusUrl,
        RawRequest request,
        byte[] content,
        Optional<LedgerEffect> effect,
        String relatedEffectKey,
        boolean isTest,
        boolean isAutoRetry,
        String keySuffix) {

    /** An attempt under the task's first key that is no automatic retry. */
    public Delivery(
            long taskId,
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
            int attempt,
            int handOut,
            Instant receivedAt,
            String idempotencyKey,
            String statusUrl,
            RawRequest request,
            byte[] content,
            Optional<LedgerEffect> effect,
            String relatedEffectKey,
            boolean isTest) {
        this(
                taskId,
                source,
                endpoint,
                provider,
                route,
                bizType,
                bizId,
                eventId,
                eventType,
                effectKey,
                amountMinor,
                currency,
                attempt,
                handOut,
                receivedAt,
                idempotencyKey,
                statusUrl,
                request,
                content,
                effect,
                relatedEffectKey,
                isTest,
                false,
                "");
    }

    public Delivery withRequest(RawRequest other) {
        return new Delivery(
                taskId,
                source,
                endpoint,
                provider,
                route,
                bizType,
                bizId,
                eventId,
                eventType,
                effectKey,
                amountMinor,
                currency,
                attempt,
                handOut,
                receivedAt,
                idempotencyKey,
                statusUrl,
                other,
                content,
                effect,
                relatedEffectKey,
                isTest,
                isAutoRetry,
                keySuffix);
    }
}
