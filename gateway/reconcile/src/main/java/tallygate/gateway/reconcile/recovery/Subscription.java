package tallygate.gateway.reconcile.recovery;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.Webhooks;

/**
 * The event types that the provider sends to an account's endpoints. Recovery restores these, and only books the
 * others.
 *
 * @param types a trailing {@code *} matches any ending
 * @param own the account's webhooks that lead here, as far as the provider says
 * @param problem what an operator must correct at the provider; empty if nothing, or if the provider does not say
 * @param isListed whether the provider has listed its webhooks, so that an empty problem means that there is none
 */
public record Subscription(Set<String> types, List<Webhooks.Webhook> own, Optional<String> problem, boolean isListed) {

    private static final String LIST_REFUSED =
            "The API credentials may not list the account's webhooks, so some lost events cannot be"
                    + " forwarded. Allow them to read webhook endpoints.";

    /**
     * What the account's webhooks should look like.
     *
     * @param addresses the paths and public URLs of its endpoints
     * @param bookingTypes the event types that booking needs
     */
    public record Expected(Set<String> addresses, List<String> bookingTypes) {
        /** A proxy may put a prefix before the path. */
        boolean isOwn(Webhooks.Webhook webhook) {
            String path = webhook.url().replaceFirst("[?#].*", "").replaceFirst("/+$", "");
            return addresses.stream()
                    .map(address -> address.replaceFirst("[?#].*", "").replaceFirst("/+$", ""))
                    .anyMatch(address -> address.isEmpty() ? path.matches("https?://[^/]+") : path.endsWith(address));
        }
    }

    /**
     * Takes the types from the provider's list of webhooks, or else from those that have arrived.
     *
     * @param assumed types that count as subscribed in either case
     */
    static Subscription of(Webhooks webhooks, Expected expected, Set<String> assumed, Supplier<Set<String>> received) {
        List<Webhooks.Webhook> own = webhooks instanceof Webhooks.Listed(var all)
                ? all.stream().filter(expected::isOwn).toList()
                : List.of();
        List<Webhooks.Webhook> enabled =
                own.stream().filter(Webhooks.Webhook::isEnabled).toList();
        Set<String> types = new HashSet<>();
        // What a disabled webhook has missed must still reach the shop.
        (enabled.isEmpty() ? own : enabled).forEach(webhook -> types.addAll(webhook.types()));
        List<String> missing = expected.bookingTypes().stream()
                .filter(type -> !Webhooks.matches(types, type))
                .toList();
        if (own.isEmpty()) {
            types.addAll(received.get());
        }
        if (types.isEmpty()) {
            types.addAll(expected.bookingTypes());
        }
        types.addAll(assumed);
        return new Subscription(
                types,
                own,
                switch (webhooks) {
                    case Webhooks.Listed _ -> problem(own, enabled, missing);
                    case Webhooks.Unknown(Sentence _, boolean isRefused) ->
                        Optional.of(LIST_REFUSED).filter(_ -> isRefused);
                },
                webhooks instanceof Webhooks.Listed);
    }

    private static Optional<String> problem(
            List<Webhooks.Webhook> own, List<Webhooks.Webhook> enabled, List<String> missing) {
        if (own.isEmpty()) {
            return Optional.of("The provider has no webhook for this endpoint. Point the shop's webhook to it, or set"
                + " public-url if a proxy rewrites its URL. Until the first live webhook, events are recovered only if"
                + " the endpoint sets opened. A shop that still gets them directly then has them twice.");
        }
        if (enabled.isEmpty()) {
            return Optional.of("The provider's webhook for this endpoint is disabled. Enable it.");
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("The provider's webhook lacks events that booking needs. Subscribe it to "
                        + String.join(", ", missing) + ".");
    }

    /**
     * Whether the webhook is known to have the listed event's API version. Some SDKs refuse another, and others miss
     * its fields.
     */
    boolean sendsVersionOf(EventList.ListedEvent event) {
        return event.version().isEmpty()
                || own.stream()
                        .anyMatch(webhook ->
                                webhook.version().isEmpty() || webhook.version().equals(event.version()));
    }

    /** Whether the provider says that no enabled webhook leads here. */
    public boolean sendsNothing() {
        return isListed && own.stream().noneMatch(Webhooks.Webhook::isEnabled);
    }

    boolean sendsHere(String type) {
        return isListed
                ? own.stream().anyMatch(webhook -> webhook.isEnabled() && Webhooks.matches(webhook.types(), type))
                : has(type);
    }

    boolean has(String type) {
        return Webhooks.matches(types, type);
    }
}
