package tallygate.gateway.admin.console.view;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.ingest.endpoint.KeyUse;

/**
 * What an endpoint's page shows.
 *
 * @param last its tasks among the most recent ones
 * @param tried the test that was sent just now
 * @param ifLost what happens if one of its webhooks is lost
 */
public record EndpointView(
        EndpointService.EndpointUse use,
        EndpointStatus state,
        List<TaskView> last,
        Optional<EndpointService.Tried.Answered> tried,
        List<Sentence> ifLost) {

    /** A row of the key table. The share is negative before the first webhook. */
    public record Key(
            String id, String slot, String sign, String state, String age, String end, int share, String last) {}

    public String name() {
        return use.endpoint().name();
    }

    /** What to register with the provider: the {@code public-url} if there is one, or else the paths. */
    public List<String> paths() {
        return use.endpoint()
                .bound()
                .publicUrl()
                .map(List::of)
                .orElseGet(() -> Stream.concat(Stream.of("/callbacks/" + name()), use.endpoint().aliases().stream())
                        .toList());
    }

    public List<Key> keys(PageContext context) {
        return use.keys().stream().map(key -> key(context, key)).toList();
    }

    private Key key(PageContext context, KeyUse key) {
        boolean isEarly = key.key().notBefore().filter(context.now()::isBefore).isPresent();
        boolean isOver = key.key().notAfter().filter(context.now()::isAfter).isPresent();
        boolean isSoon = key.key()
                .notAfter()
                .filter(context.now().plus(EndpointStatus.KEY_ENDS_SOON)::isAfter)
                .isPresent();
        String state = isOver
                ? context.text("endpoint.expired")
                : isEarly
                        ? context.text("endpoint.not-yet-valid")
                        : isSoon ? context.text("endpoint.expires-soon") : context.text("endpoint.active");
        return new Key(
                context.shortened(key.key().id()),
                key.key().slot(),
                isOver ? "failed" : isEarly ? "planned" : isSoon ? "warn" : "success",
                state,
                key.key()
                        .notBefore()
                        .filter(context.now()::isAfter)
                        .map(from -> context.span(Duration.between(from, context.now())))
                        .orElse("–"),
                key.key().notAfter().map(context::ago).orElse(context.text("endpoint.never-expires")),
                use.signed() == 0 ? -1 : (int) Math.round(100.0 * key.signed() / use.signed()),
                key.last().map(context::ago).orElse("–"));
    }

    public String answerText() {
        return tried.map(answered -> new String(answered.answer().body(), StandardCharsets.UTF_8))
                .orElse("");
    }
}
