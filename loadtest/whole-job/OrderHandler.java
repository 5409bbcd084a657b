import tallygate.baselines.OrderBooking;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;

/** Runs the same transaction as the Spring service. */
public final class OrderHandler implements CallbackHandler {
    @Override
    public boolean handle(Envelope event, HandlerContext context) throws Exception {
        OrderBooking.book(context.transaction(), event.bizId(), event.deltaMinor());
        return true;
    }
}
