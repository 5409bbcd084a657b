package tallygate.gateway.admin.api;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.callback.provider.CallbackMaker;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.ingest.endpoint.KeyUse;

/** Endpoint activity and test webhooks. */
public final class EndpointsApi {
    /**
     * An endpoint and its traffic on this node since startup.
     *
     * @param paths never empty
     * @param signed verified webhooks
     * @param refused rejected requests
     * @param lastAt the time of the last verified webhook
     * @param canTest a test callback can be signed for it
     */
    public record EndpointView(
            String name,
            String provider,
            String account,
            String route,
            List<String> paths,
            long signed,
            long refused,
            Optional<Instant> lastAt,
            boolean canTest,
            List<KeyView> keys) {
        static EndpointView of(EndpointService.EndpointUse use) {
            return new EndpointView(
                    use.endpoint().name(),
                    use.endpoint().provider(),
                    use.endpoint().account(),
                    use.endpoint().route(),
                    Stream.concat(Stream.of("/callbacks/" + use.endpoint().name()), use.endpoint().aliases().stream())
                            .toList(),
                    use.signed(),
                    use.refused(),
                    use.last(),
                    use.canTest(),
                    use.keys().stream()
                            .map(key -> KeyView.of(key, use.signed()))
                            .toList());
        }
    }

    /**
     * A key by its id, never its material.
     *
     * @param share of the endpoint's verified webhooks on this node, 0..1; absent before the first
     */
    public record KeyView(
            String id,
            String slot,
            Optional<Instant> notBefore,
            Optional<Instant> notAfter,
            long signed,
            Optional<Double> share,
            Optional<Instant> lastAt) {
        static KeyView of(KeyUse use, long all) {
            return new KeyView(
                    use.key().id(),
                    use.key().slot(),
                    use.key().notBefore(),
                    use.key().notAfter(),
                    use.signed(),
                    all == 0 ? Optional.empty() : Optional.of((double) use.signed() / all),
                    use.last());
        }
    }

    /**
     * A test webhook to send.
     *
     * @param type the provider's event type; absent: a finished payment
     * @param spoil body, key, time or replay; absent for a valid webhook
     * @param deliver whether the handler gets it, marked only by its ids; by default its task is cancelled
     */
    public record Test(Optional<String> type, Optional<String> spoil, Optional<Boolean> deliver) {}

    /**
     * The response that a provider would have received.
     *
     * @param order marks the test: its order and event begin with {@code tallygate-test-}
     */
    public record Tested(
            int status, String contentType, String body, String order, long tookMillis, List<TaskView> tasks) {
        static Tested of(EndpointService.Tried.Answered answered) {
            return new Tested(
                    answered.answer().status(),
                    answered.answer().contentType(),
                    new String(answered.answer().body(), StandardCharsets.UTF_8),
                    answered.order(),
                    answered.took().toMillis(),
                    answered.tasks().stream().map(TaskView::of).toList());
        }
    }

    private final EndpointService endpointService;

    public EndpointsApi(EndpointService endpointService) {
        this.endpointService = endpointService;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/endpoints", Permission.READ, "endpoints.list", _ -> list())
                        .lists(EndpointView.class),
                AdminRoute.get("/api/v1/endpoints/{endpoint}", Permission.READ, "endpoints.get", this::show)
                        .responseType(EndpointView.class),
                AdminRoute.post("/api/v1/endpoints/{endpoint}/test", Permission.CONFIGURE, "endpoints.test", this::test)
                        .body(Test.class)
                        .responseType(Tested.class)
                        .requiringConfirmation());
    }

    private AdminResponse list() {
        return AdminResponse.list(
                endpointService.endpoints().stream().map(EndpointView::of).toList());
    }

    private AdminResponse show(AdminRequest call) {
        return AdminResponse.ok(EndpointView.of(find(call.path("endpoint"))));
    }

    /** @throws ProblemException 404 */
    public EndpointService.EndpointUse find(String name) {
        return endpointService.endpoint(name).orElseThrow(() -> missing(name));
    }

    private static ProblemException missing(String name) {
        return ProblemException.notFound("error.no-endpoint", name);
    }

    private AdminResponse test(AdminRequest call) {
        return AdminResponse.ok(Tested.of(test(call.path("endpoint"), call.body(Test.class), call.actor())));
    }

    /** @throws ProblemException if the endpoint is unknown, cannot sign or did not respond */
    public EndpointService.Tried.Answered test(String endpoint, Test wanted, Actor actor) {
        Optional<CallbackMaker.Spoil> spoil = wanted.spoil().map(EndpointsApi::spoil);
        EndpointService.Trial trial = new EndpointService.Trial(
                wanted.type().orElse(""), spoil, wanted.deliver().orElse(false));
        try {
            return switch (endpointService.send(endpoint, trial, actor)) {
                case EndpointService.Tried.Answered answered -> answered;
                case EndpointService.Tried.NoEndpoint() -> throw missing(endpoint);
                case EndpointService.Tried.CannotSign() ->
                    throw new ProblemException(422, "cannot-sign", Sentence.of("error.cannot-sign", endpoint));
                case EndpointService.Tried.CannotSpoil() ->
                    throw ProblemException.badRequest("spoil", "error.undetectable-tampering");
                case EndpointService.Tried.NoAnswer() ->
                    throw new ProblemException(504, "no-answer", Sentence.of("error.no-answer"));
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(503, "stopping", Sentence.of("error.stopping"));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("type", "error.unknown-event-type", String.valueOf(e.getMessage()));
        }
    }

    private static CallbackMaker.Spoil spoil(String word) {
        return Stream.of(CallbackMaker.Spoil.values())
                .filter(spoil -> spoil.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() -> ProblemException.badRequest(
                        "spoil",
                        "error.one-of",
                        Stream.of(CallbackMaker.Spoil.values())
                                .map(spoil -> spoil.name().toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining(", "))));
    }
}
