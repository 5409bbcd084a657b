package tallygate.callback.provider.recipe;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;

/** Checks that a definition can read the request that its own sample describes. No key is needed. */
final class SampleCheck {
    private static final SampleEvent EVENT = new SampleEvent("", "1001", 1, "1002", "1003", OptionalLong.of(1000), "");
    private static final Instant TIME = Instant.parse("2026-01-01T12:00:00Z");
    private static final Signer NO_KEY = new Signer("", (_, _) -> new byte[32]);

    private SampleCheck() {}

    /** Why the sample cannot be read; empty if it can. */
    static Optional<String> problem(Recipe recipe, Sample sample) {
        Mode mode = recipe.modes().stream()
                .filter(own -> own.name().equals(sample.mode()))
                .findFirst()
                .orElseThrow();
        Map<String, String> settings = new HashMap<>(Map.of("merchant-id", "1", "app-id", "1"));
        recipe.keys().forEach(key -> settings.put(key.name(), "1"));
        var endpoint = new Endpoint(EndpointOptions.named("sample"), settings);
        try {
            RawRequest request = new RecipeCallbackGenerator(sample, mode, endpoint, new Signers(NO_KEY, NO_KEY, "1"))
                    .genuine(EVENT, "https://localhost/callbacks/sample", TIME);
            return new EventReader(recipe.events())
                            .read(new Scope(request, endpoint), false)
                            .isEmpty()
                    ? Optional.of("the sample of " + mode.name() + " holds no event")
                    : Optional.empty();
        } catch (UnreadableException e) {
            return Optional.of("events cannot read the sample of " + mode.name() + ": " + e.getMessage()
                    + "; check events.body and events.inner");
        } catch (IllegalStateException | IllegalArgumentException | NoSuchElementException e) {
            return Optional.of("the sample of " + mode.name() + " cannot be built: " + e.getMessage());
        }
    }
}
