package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.init.StarterConfig.text;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.GuardedOutbound;
import tallygate.callback.outbound.InsideHosts;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.Webhooks;
import tallygate.gateway.privacy.DisplayText;

/**
 * For {@code init --format original}: finds the webhook URL that the shop has registered with its provider, through the
 * provider's API, and compares its subscribed event types with those that booking needs.
 *
 * @param report what to tell the user
 * @param addedTypes the event types that booking needs and the shop has never received; its route will withhold them
 */
record ExistingEndpoint(List<String> report, List<String> addedTypes) {
    static ExistingEndpoint read(EndpointKeys keys, URI shop, String gatewayUrl) throws InterruptedException {
        List<String> needed = keys.notes().eventsToSubscribe();
        Optional<EventList> api = keys.bound().flatMap(BoundProvider::eventList);
        if (api.isEmpty()) {
            return unknown(needed, List.of());
        }
        var tools = new QueryTools(
                GuardedOutbound.of(InsideHosts.NONE, ClientOptions.DEFAULT, System::nanoTime),
                Clock.systemUTC(),
                new SecureRandom());
        return switch (api.get().webhooks(tools)) {
            case Webhooks.Unknown(Sentence why, boolean _) ->
                unknown(needed, List.of(text("init.adopt.unreadable", why.english())));
            case Webhooks.Listed(List<Webhooks.Webhook> all) ->
                find(all, shop, gatewayUrl)
                        .map(found -> of(found, needed))
                        .orElseGet(() -> unknown(
                                needed,
                                List.of(text(
                                        "init.adopt.not-found",
                                        all.isEmpty()
                                                ? "–"
                                                : all.stream()
                                                        .map(one -> DisplayText.text(one.url()))
                                                        .collect(Collectors.joining(", "))))));
        };
    }

    private static ExistingEndpoint of(Webhooks.Webhook found, List<String> needed) {
        List<String> missing = found.missing(needed);
        List<String> report = new ArrayList<>(List.of(text("init.adopt.found", DisplayText.text(found.url()))));
        if (!found.isEnabled()) {
            report.add(text("init.adopt.disabled"));
        }
        report.add(
                missing.isEmpty()
                        ? text("init.adopt.complete")
                        : text("init.adopt.missing", String.join(", ", missing)));
        return new ExistingEndpoint(report, missing);
    }

    private static ExistingEndpoint unknown(List<String> needed, List<String> why) {
        List<String> report = new ArrayList<>(why);
        if (!needed.isEmpty()) {
            report.add(text("init.adopt.events", String.join(", ", needed)));
        }
        return new ExistingEndpoint(report, List.of());
    }

    /**
     * The shop is often reached under a local address, so an endpoint with its path and query will do if there is only
     * one.
     */
    private static Optional<Webhooks.Webhook> find(List<Webhooks.Webhook> all, URI shop, String gatewayUrl) {
        List<Predicate<Webhooks.Webhook>> rules = List.of(
                one -> one.url().equals(shop.toString()),
                one -> one.url().equals(gatewayUrl),
                one -> resource(one.url()).equals(resource(shop.toString())));
        for (Predicate<Webhooks.Webhook> rule : rules) {
            List<Webhooks.Webhook> matching = all.stream().filter(rule).toList();
            List<Webhooks.Webhook> enabled =
                    matching.stream().filter(Webhooks.Webhook::isEnabled).toList();
            List<Webhooks.Webhook> best = enabled.isEmpty() ? matching : enabled;
            if (best.size() == 1) {
                return Optional.of(best.getFirst());
            }
        }
        return Optional.empty();
    }

    private static String resource(String url) {
        return url.replaceFirst("^[A-Za-z]+://[^/?]*/?", "").replaceFirst("/(?=\\?|$)", "");
    }
}
