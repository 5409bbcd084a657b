package tallygate.gateway.forwarding;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Delivery;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.offline.SampleLifecycle;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/**
 * Builds a webhook with which the gateway tests how a plugin responds to a good or a wrong signature. The webhook
 * changes nothing in the shop: it has a type that nobody handles where the provider's format has one, and is otherwise
 * the smallest payment for an order that does not exist.
 */
public final class HarmlessWebhook {
    private static final String BIZ_TYPE = "check";

    private final String endpoint;
    private final String provider;
    private final String route;
    private final Optional<CallbackMaker> maker;
    private final SampleEvent event;
    private final Instant now;

    public HarmlessWebhook(String endpoint, String provider, BoundProvider bound, String route, Instant now) {
        this.endpoint = endpoint;
        this.provider = provider;
        this.route = route;
        this.maker = bound.maker();
        this.now = now;
        // Digits, because some providers write ids as JSON numbers.
        String id = "99" + now.toEpochMilli();
        boolean isLive = bound.environment() != EndpointOptions.Environment.TEST;
        String content = Optional.ofNullable(SampleLifecycle.all().get(provider))
                .map(samples -> samples.harmless(EventRouting.TRIAL_PREFIX + id, isLive, now))
                .orElse("");
        this.event = new SampleEvent("", id, 1, id, id, OptionalLong.of(1), "", content);
    }

    /** Empty if only the provider can sign. */
    public Optional<Delivery> signed() {
        return maker.map(signer -> delivery("signed", signer.genuine(event, "http://localhost" + target(), now)));
    }

    /** Signed with an unknown key, or an empty request if only the provider can sign. */
    public Delivery forged() {
        return delivery(
                "forged",
                maker.map(signer -> signer.forged(event, "http://localhost" + target(), now))
                        .orElseGet(() ->
                                new RawRequest("POST", "http", "localhost", target(), List.of(), new byte[0], "")));
    }

    private String target() {
        return "/callbacks/" + endpoint;
    }

    private Delivery delivery(String kind, RawRequest request) {
        String id = event.eventId();
        return new Delivery(
                now.toEpochMilli(),
                endpoint,
                endpoint,
                provider,
                route,
                BIZ_TYPE,
                "",
                id,
                "",
                "",
                OptionalLong.empty(),
                "",
                1,
                1,
                now,
                id + "-" + kind,
                "",
                request,
                request.body(),
                Optional.empty(),
                "",
                false);
    }
}
