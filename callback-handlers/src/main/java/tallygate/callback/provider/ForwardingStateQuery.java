package tallygate.callback.provider;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.signature.RawRequest;

/**
 * The base class of decorators for a {@link StateQuery}; it has nothing to do with forwarding webhooks. It delegates
 * every method, and passes those that call the provider through {@link #around}, where a subclass can change the
 * result.
 */
public abstract class ForwardingStateQuery implements StateQuery {
    /** One call of the wrapped query. */
    @FunctionalInterface
    protected interface Lookup {
        Found run(QueryTools tools) throws InterruptedException;
    }

    private final StateQuery query;

    protected ForwardingStateQuery(StateQuery query) {
        this.query = query;
    }

    protected abstract Found around(Lookup lookup, QueryTools tools) throws InterruptedException;

    @Override
    public final Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        return around(given -> query.ask(subject, given), tools);
    }

    @Override
    public final Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        return around(given -> query.queryRefund(subject, refundNumber, given), tools);
    }

    @Override
    public final Found queryOrderReferences(String paymentId, QueryTools tools) throws InterruptedException {
        return around(given -> query.queryOrderReferences(paymentId, given), tools);
    }

    @Override
    public final String objectInWebhook() {
        return query.objectInWebhook();
    }

    @Override
    public final Set<String> openTypes() {
        return query.openTypes();
    }

    @Override
    public final boolean reportsFailure(String eventType, byte[] content) {
        return query.reportsFailure(eventType, content);
    }

    @Override
    public final boolean completes(PaymentEvent signed) {
        return query.completes(signed);
    }

    @Override
    public final boolean fetchesFullEvent(PaymentEvent signed) {
        return query.fetchesFullEvent(signed);
    }

    @Override
    public final Optional<PaymentEvent> unsignedClaim(RawRequest request) {
        return query.unsignedClaim(request);
    }

    @Override
    public final boolean hidesFullRefund(PaymentEvent queried) {
        return query.hidesFullRefund(queried);
    }

    @Override
    public final boolean findsByOrder() {
        return query.findsByOrder();
    }

    @Override
    public final int requestsPerOrder() {
        return query.requestsPerOrder();
    }

    @Override
    public final List<Found.Known> subOrders(Found.Known found) {
        return query.subOrders(found);
    }

    @Override
    public final Optional<PaidOrder> paidOrder(byte[] content) {
        return query.paidOrder(content);
    }

    @Override
    public final Optional<Instant> dueAt(PaymentEvent queried) {
        return query.dueAt(queried);
    }
}
