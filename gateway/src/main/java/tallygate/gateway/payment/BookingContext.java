package tallygate.gateway.payment;

import java.time.Duration;
import java.util.List;
import tallygate.callback.PaymentEvent;
import tallygate.signature.RawRequest;

/** What booking needs from the running configuration. */
public interface BookingContext {
    /** Routes with default settings, and no provider keys. */
    BookingContext NONE = new BookingContext() {
        @Override
        public Route route(String name) {
            return Route.DEFAULT;
        }

        @Override
        public List<PaymentEvent> read(String endpoint, RawRequest request) {
            return List.of();
        }
    };

    /**
     * @param orderWait how long an effect without an order waits for one
     * @param siblingWait the same for a payment whose order usually comes with another event
     */
    record Route(Duration orderWait, Duration siblingWait, boolean isSaga, boolean sendsOriginal) {
        public static final Route DEFAULT = new Route(Duration.ZERO, Duration.ZERO, false, false);
    }

    Route route(String name);

    /** The events of a stored webhook; none if it no longer verifies. */
    List<PaymentEvent> read(String endpoint, RawRequest request);
}
