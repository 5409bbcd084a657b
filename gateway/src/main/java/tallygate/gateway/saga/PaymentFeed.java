package tallygate.gateway.saga;

import java.util.List;

/**
 * Where the payments for one saga definition come from.
 *
 * @param routes those whose handler names the definition
 * @param confirmationRoutes the internal routes that confirm their endpoints' unsigned notifications
 * @param hasLiveEndpoint one of their endpoints has {@code environment: live}
 * @param undeclaredAccounts those of their endpoints without an {@code environment}, which are live from their first live event
 */
public record PaymentFeed(
        List<String> routes,
        List<String> confirmationRoutes,
        boolean hasLiveEndpoint,
        List<String> undeclaredAccounts) {}
