package tallygate.gateway.saga;

import java.util.Collection;
import java.util.List;

/**
 * Where the payments for one saga definition come from.
 *
 * @param routes the saga routes through which a payment for it may come
 * @param confirmationRoutes the internal routes that confirm their endpoints' unsigned notifications
 * @param hasLiveEndpoint one of their endpoints has {@code environment: live}
 * @param undeclaredAccounts those of their endpoints without an {@code environment}, which are live from their first
 *     live event
 * @param accountsWithoutRefunds those whose refunds and disputes no route takes to the shop
 */
public record PaymentFeed(
        List<String> routes,
        List<String> confirmationRoutes,
        boolean hasLiveEndpoint,
        List<String> undeclaredAccounts,
        List<String> accountsWithoutRefunds) {
    /** Whether one of these routes feeds the definition, so that a payment or a refund may be missing. */
    public boolean isPausedBy(Collection<String> pausedRoutes) {
        return pausedRoutes.stream().anyMatch(routes::contains);
    }
}
