package tallygate.config;

import java.net.URI;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * OpenTelemetry export.
 *
 * @param endpoint the collector's OTLP/HTTP URL
 * @param authorization the Authorization header, if any
 * @param sampleOneIn samples one task in this many
 */
public record TracingConfig(URI endpoint, Optional<Secret> authorization, int sampleOneIn) {
    private static final Key<URI> ENDPOINT =
            Key.of("tracing.endpoint", Kinds.httpUrl()).atRestart();
    private static final Key<Secret> AUTHORIZATION =
            Key.optional("tracing.authorization", Kinds.secret()).atRestart();
    private static final Key<Integer> SAMPLE_ONE_IN = Key.of("tracing.sample-one-in", Kinds.integer(1, 1_000_000))
            .or("100")
            .atRestart();

    static final Group GROUP = Group.of("tracing", "tracing.section", ENDPOINT, AUTHORIZATION, SAMPLE_ONE_IN);

    static Optional<TracingConfig> from(Section section) {
        Optional<URI> endpoint = section.required(ENDPOINT);
        Optional<Secret> authorization = section.optional(AUTHORIZATION);
        int sampleOneIn = section.value(SAMPLE_ONE_IN);
        return endpoint.map(url -> new TracingConfig(url, authorization, sampleOneIn));
    }
}
