package tallygate.gateway.payment;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.read.BusinessDigest;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.signature.RawRequest;

/**
 * A task that the ledger creates for an entry that no event's own task can deliver, such as the reversal after a void.
 * Its row copies no payload: the source's payload is read when the task is delivered.
 *
 * @param route the new task as a member of its payment, which names its route
 * @param model another task of the payment, which supplies the endpoint and provider
 * @param source the task whose event and payload are delivered with the entry; empty for a correction
 */
public record FollowUp(
        TaskId id,
        Purpose purpose,
        Entry entry,
        Payment.Member route,
        PaymentTask model,
        Optional<PaymentTask> source) {
    public static final String CORRECTION_TYPE = "tallygate.correction";
    public static final String EVENT_ID_PREFIX = "ledger:";

    public static final String REPEAT_SUFFIX = ":repeated";
    public static final String UNDELIVERED_SUFFIX = ":undelivered";

    public enum Purpose {
        DELIVER,
        /**
         * The receiver may have applied a cancelled task. It gets the task again, under the same key, and then the
         * reversal.
         */
        REPEAT,
        /** Records that the entry ended undelivered, and keeps its effect key taken in case of a rollback. */
        UNDELIVERED,
        /** The route's {@code select} has declined the payment. The task ends like its others, and is reopened with them. */
        DECLINED
    }

    public NewTask task() {
        PaymentTask.Event event = source.orElse(model).event();
        boolean isAdditional = !route.scope().equals(Payment.MAIN);
        boolean isKeyedByEvent = purpose == Purpose.REPEAT
                && !source.orElseThrow().info().booking().isKeyedByEffect();
        var ledger = PaymentInfo.Ledger.followUp(
                entry.effect().toString(),
                source.map(PaymentTask::id),
                source.map(task -> task.event().id()).orElse(""));
        List<String> ids = entry.paymentId().isEmpty() ? List.of() : List.of(entry.paymentId());
        var info = PaymentInfo.ofFollowUp(
                ledger, ids, model.info().formerAccounts(), isAdditional, isKeyedByEvent, entry.isTest());
        String eventId = EVENT_ID_PREFIX
                + entry.key()
                + switch (purpose) {
                    case DELIVER, DECLINED -> "";
                    case REPEAT -> REPEAT_SUFFIX;
                    case UNDELIVERED -> UNDELIVERED_SUFFIX;
                };
        byte[] content = content();
        var stored = new PaymentEvent(
                eventId,
                source.isPresent() ? event.type() : CORRECTION_TYPE,
                event.bizType(),
                entry.order(),
                source.isPresent() ? event.transactionId() : "",
                "",
                OptionalLong.of(Math.abs(entry.amount().minor())),
                entry.amount().currency(),
                "",
                Optional.of(entry.time()),
                Optional.empty(),
                new BusinessDigest().add("event", eventId).bytes(),
                content);
        String scope = entry.account() + route.scope();
        return new NewTask(
                id,
                scope,
                event.endpoint(),
                event.provider(),
                route.route(),
                stored,
                scope + ":" + entry.key(),
                new RawRequest("", "", "", "", List.of(), content, ""),
                new NewTask.Start.Due(),
                purpose == Purpose.DECLINED ? info.route().asDeclined() : info);
    }

    private byte[] content() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("effectKey", entry.publicKey())
                .put("corrects", entry.account() + ":" + entry.effect());
        if (entry.isReversal()) {
            json.put("reverses", entry.account() + ":" + entry.reverses());
        }
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
