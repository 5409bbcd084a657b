package tallygate.gateway.payment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Customer;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.task.routing.EventSelector;
import tallygate.signature.RawRequest;

/** What booking needs from the running configuration. */
public interface BookingContext {
    /** Routes with default settings, and no provider keys. */
    BookingContext NONE = new BookingContext() {
        @Override
        public Optional<Route> route(PaymentTask.Event event, String name, boolean isMain) {
            return Optional.of(Route.plain(name));
        }

        @Override
        public List<PaymentEvent> read(String endpoint, RawRequest request) {
            return List.of();
        }
    };

    /**
     * @param events as configured; see {@link EventSelector}
     * @param orderWait how long an effect without an order waits for one
     * @param siblingWait the same for a payment whose order usually comes with another event
     */
    record Route(
            String name,
            List<String> events,
            Duration orderWait,
            Duration siblingWait,
            boolean isSaga,
            boolean sendsOriginal,
            boolean hasSelect) {
        public static Route plain(String name) {
            return new Route(name, List.of(), Duration.ZERO, Duration.ZERO, false, false, false);
        }

        /** Whether {@code events} selects the entry as an event of the ledger's own. */
        public boolean selectsCorrection(Entry entry) {
            var selector = new EventSelector(events);
            return selector.selectsType(FollowUp.CORRECTION_TYPE)
                    || selector.selectsKind(entry.key().kindCode());
        }
    }

    /**
     * The present settings of a route that had a task of a payment. If the account no longer feeds that route and it
     * was the main one, the endpoint's present main route takes its place. Empty if the route was removed.
     *
     * @param event any event of the payment
     */
    Optional<Route> route(PaymentTask.Event event, String name, boolean isMain);

    /**
     * Like {@link #route}, for a task that retention may have deleted. Empty too if no route has selected its event.
     */
    default Optional<Route> routeOf(Payment.Member member, String account) {
        var event = new PaymentTask.Event(
                account, "", "", member.route(), "", member.eventId(), "", "", Instant.EPOCH, Customer.NONE);
        return member.scope().equals(Payment.IGNORED)
                ? Optional.empty()
                : route(event, member.route(), member.scope().equals(Payment.MAIN));
    }

    /**
     * The other accounts of the event's provider, if an id of a payment means the same payment at all of them.
     *
     * @param ofSameMerchant leaves out those that are configured for other merchants
     */
    default List<String> otherAccounts(PaymentTask.Event event, boolean ofSameMerchant) {
        return List.of();
    }

    /** Whether the two routes bring a payment to the same place. */
    default boolean haveSameReceiver(String route, String other) {
        return route.equals(other);
    }

    /** How long after a movement the route's probe asks for the order's balance; empty if it cannot. */
    default Optional<Duration> balanceDelay(String route) {
        return Optional.empty();
    }

    /** The events of a stored webhook; none if it no longer verifies. */
    List<PaymentEvent> read(String endpoint, RawRequest request);
}
