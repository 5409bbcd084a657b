package tallygate.callback.provider.catalog;

import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ForwardingStateQuery;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.VerificationResult;

/** Applies an endpoint's {@code order-field} and {@code environment} to events, whether they were sent or queried. */
record EventSettings(List<OrderField> orderFields, EndpointOptions.Environment environment) {
    /** @param isSample the webhook was generated, so its events are tests whatever they say */
    VerificationResult apply(VerificationResult judgement, boolean isSample) {
        if (!(judgement instanceof VerificationResult.Genuine genuine)
                || (orderFields.isEmpty() && !environment.holdsTestEvents() && !isSample)) {
            return judgement;
        }
        List<PaymentEvent> events = isSample
                ? genuine.events().stream()
                        .map(event -> event.withFacts(event.facts().withMode(PaymentFacts.Mode.TEST)))
                        .toList()
                : genuine.events();
        return new VerificationResult.Genuine(
                apply(events), genuine.decrypted(), genuine.keyId(), genuine.success(), genuine.probes());
    }

    StateQuery apply(StateQuery query) {
        var queried = new EventSettings(
                orderFields.stream()
                        .flatMap(
                                field -> Stream.concat(Stream.of(field), field.below(query.objectInWebhook()).stream()))
                        .toList(),
                environment);
        return new ForwardingStateQuery(query) {
            @Override
            protected Found around(Lookup lookup, QueryTools tools) throws InterruptedException {
                Found found = lookup.run(tools);
                return found instanceof Found.Known known
                        ? new Found.Known(known.standing(), queried.apply(known.events()))
                        : found;
            }
        };
    }

    List<PaymentEvent> apply(List<PaymentEvent> events) {
        return events.stream().map(this::apply).toList();
    }

    private PaymentEvent apply(PaymentEvent event) {
        boolean isHeldTest = event.hold().isEmpty()
                && environment.holdsTestEvents()
                && event.facts().mode() == PaymentFacts.Mode.TEST;
        String order = orderFields.isEmpty() ? event.bizId() : OrderField.find(orderFields, event);
        // The order field outranks every other source of an order, unless it is absent from an event whose order is
        // only a stand-in, such as the provider's own id.
        boolean isRankUnchanged = orderFields.isEmpty()
                || (order.isEmpty() && event.facts().orderRank() == PaymentFacts.PROVISIONAL_RANK);
        return event.withSettings(
                order,
                isHeldTest ? "test" : event.hold(),
                isRankUnchanged ? event.facts() : event.facts().withOrderRank(PaymentFacts.ORDER_FIELD_RANK));
    }
}
