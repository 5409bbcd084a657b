package tallygate.gateway.ingest.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.ThinEvents;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.intake.Insertion;

/**
 * The columns of a stored task that tell whether an incoming event is new, a duplicate or a conflict.
 *
 * @param effectOf the carrier of its effect, if that is another task
 * @param isCopy the event was recovered, as from a statement or a query, and did not come as a webhook
 */
record StoredRow(
        TaskId id,
        Key key,
        byte[] digest,
        int status,
        int epoch,
        long owner,
        Optional<TaskId> effectOf,
        boolean isHeld,
        PaymentInfo payment,
        boolean isCopy) {

    /** The dedup key as the columns hold it. */
    record Key(byte[] source, byte[] eventId) {
        static Key of(NewTask task) {
            return new Key(
                    IdColumns.column(task.source()),
                    IdColumns.column(task.event().eventId()));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && Arrays.equals(source, key.source) && Arrays.equals(eventId, key.eventId);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(source) + Arrays.hashCode(eventId);
        }

        @Override
        public String toString() {
            return new String(source, StandardCharsets.UTF_8) + "/" + new String(eventId, StandardCharsets.UTF_8);
        }
    }

    static StoredRow read(Row row) throws SQLException {
        return new StoredRow(
                new TaskId(row.getLong("id")),
                new Key(row.getBytes("source"), row.getBytes("event_id")),
                row.getBytes("content_digest"),
                row.getInt("status"),
                row.getInt("lease_epoch"),
                row.getLong("lease_owner"),
                row.optionalId("effect_of", TaskId::new),
                row.getInt("status") == TaskStatus.PENDING.code()
                        && row.getInt("wait_reason") == WaitReason.HELD.code(),
                PaymentInfo.NONE.withFlags(row.getInt("payment_flags")),
                row.getBoolean("is_copy"));
    }

    /**
     * Whether this recovered copy gives the route less than the webhook would. If so, the webhook is stored as a task
     * of its own instead of counting as a duplicate. Example: a copy built from a statement has no request that a route
     * with {@code format: original} could forward. A copy that an operator has resolved was booked by hand.
     */
    boolean fallsShortOf(NewTask webhook) {
        if (payment.route().isIgnored()) {
            // A copy that was booked unsent has the flags of one that select has declined.
            return !payment.route().isDeclinedBySelect()
                    || (payment.event().isRecovered() && payment.route().forwardsOriginal());
        }
        if (webhook.payment().route().forwardsOriginal()) {
            return payment.event().isRecovered()
                    || isHeld
                    || status == TaskStatus.FAILED.code()
                    || !hasContentOf(webhook);
        }
        return payment.event().isRecovered()
                && payment.booking().isSibling()
                && webhook.payment().route().deliversSiblings();
    }

    /** The result if an earlier call stored this row under the same id. */
    Insertion resultOfRetry(InsertRow sent, long caller) {
        boolean isAsStored = status == sent.status().code() && epoch == sent.epoch() && (epoch == 0 || owner == caller);
        return isAsStored ? sent.inserted() : earlier();
    }

    /** The result for a row stored by an earlier call that must not be handed over. */
    Insertion earlier() {
        return effectOf.<Insertion>map(first -> new Insertion.EffectTaken(id, first))
                .orElseGet(() -> new Insertion.Earlier(id));
    }

    /**
     * False means a conflict. A row that a shop inserted has no digest, and an event that was fetched from the
     * provider's API cannot be compared with a webhook, so both count as equal.
     */
    boolean hasContentOf(NewTask task) {
        return digest.length == 0
                || ThinEvents.isOfFetchedEvent(digest)
                || ThinEvents.isOfFetchedEvent(task.event().digest())
                || Arrays.equals(digest, task.event().digest());
    }
}
