package tallygate.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * How {@code format: original} replaces the provider's signature.
 *
 * @param isEnabled false forwards every request with the signature that it arrived with
 * @param key a private key in a PEM file, for public-key schemes
 * @param keyId the id under which the receiver knows that key
 */
public record ResignConfig(boolean isEnabled, Optional<Path> key, String keyId) {
    private static final String DEFAULT_KEY_ID = "PUB_KEY_ID_TALLYGATE";

    public static final ResignConfig DEFAULT = new ResignConfig(true, Optional.empty(), DEFAULT_KEY_ID);

    static final Key<String> RESIGN =
            Key.of("http-handler.resign", Kinds.choice(List.of("auto", "off"))).or("auto");
    static final Key<Path> KEY = Key.optional("http-handler.signing-key", Kinds.pemFile("PRIVATE KEY"));
    static final Key<String> KEY_ID =
            Key.of("http-handler.signing-key-id", Kinds.line(128)).or(DEFAULT_KEY_ID);

    static ResignConfig from(Section section) {
        var config =
                new ResignConfig(section.value(RESIGN).equals("auto"), section.optional(KEY), section.value(KEY_ID));
        if (config.key().isPresent() && !config.isEnabled()) {
            section.warning("signing-key", "has no effect with resign: off");
        }
        return config;
    }
}
