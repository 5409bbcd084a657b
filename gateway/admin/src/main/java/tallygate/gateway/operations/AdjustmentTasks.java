package tallygate.gateway.operations;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.read.BusinessDigest;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** Turns an adjustment into an event, with a task for each route that an event of its endpoint would have now. */
public final class AdjustmentTasks {
    public static final String EVENT_TYPE = "tallygate.adjustment";

    /** For a process that has no endpoints. */
    public static final AdjustmentTasks NONE = new AdjustmentTasks(_ -> Optional.empty(), () -> {
        throw new IllegalStateException("there is no endpoint");
    });

    /** What an adjustment needs of its endpoint. */
    public record Target(String account, String provider, EventRouting routing, boolean isTest) {}

    private final Function<String, Optional<Target>> endpoints;
    private final Supplier<TaskId> newIds;

    public AdjustmentTasks(Function<String, Optional<Target>> endpoints, Supplier<TaskId> newIds) {
        this.endpoints = endpoints;
        this.newIds = newIds;
    }

    public Function<String, Optional<Target>> endpoints() {
        return endpoints;
    }

    /**
     * Makes the adjustment's tasks, with that of the endpoint's main route first.
     *
     * @param restores whether it undoes the void of the movement that it reports
     */
    public List<NewTask> of(OperatorAction.Adjust adjustment, Target endpoint, boolean restores) {
        PaymentEvent event = event(adjustment, Fact.ADJUSTMENT_PREFIX + newIds.get());
        // A route that selects by event type would get the provider's event if that still came. So if the shop has the
        // money, such a route gets a task too, which records that it has the movement.
        EventRouting routing = adjustment.isInShop() ? endpoint.routing().withAnyType() : endpoint.routing();
        return routing.route(endpoint.account(), event, EventRouting.Origin.SINGLE).stream()
                .map(routed -> new NewTask(
                        newIds.get(),
                        routed.source(),
                        adjustment.endpoint(),
                        endpoint.provider(),
                        routed.route(),
                        routed.event(),
                        routed.effectKey(),
                        new RawRequest("", "", "", "", List.of(), event.content(), ""),
                        new NewTask.Start.Due(),
                        info(routed.payment(), restores)))
                .toList();
    }

    private static PaymentInfo info(PaymentInfo routed, boolean restores) {
        PaymentInfo separate = routed.event().asSeparateAmount();
        return restores ? separate.booking().asRestored() : separate;
    }

    private static PaymentEvent event(OperatorAction.Adjust adjustment, String id) {
        String reference = adjustment.reference().isEmpty() ? id : adjustment.reference();
        byte[] content = JsonNodeFactory.instance
                .objectNode()
                .put("adjustment", id)
                .put("reference", adjustment.reference())
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        return new PaymentEvent(
                id,
                EVENT_TYPE,
                bizType(adjustment.kind()),
                adjustment.order(),
                reference,
                "",
                OptionalLong.of(adjustment.amountMinor()),
                adjustment.currency(),
                "",
                Optional.of(adjustment.time()),
                Optional.of(new PaymentEvent.Effect(adjustment.kind().code(), reference)),
                new BusinessDigest().add("event", id).bytes(),
                content,
                "",
                PaymentFacts.ofPayment(adjustment.paymentId()));
    }

    private static String bizType(EffectKind kind) {
        return switch (kind) {
            case AUTHORISED, PAID, CAPTURED, PAYMENT_REVERSED -> "payment";
            case REFUNDED, REFUND_REVERSED -> "refund";
            case CHARGED_BACK, CHARGEBACK_REVERSED -> "dispute";
        };
    }
}
