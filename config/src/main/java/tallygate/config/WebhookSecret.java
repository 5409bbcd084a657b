package tallygate.config;

import java.util.Base64;
import java.util.List;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Key;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/** Validates a Standard Webhooks secret: base64, optionally prefixed with {@code whsec_}. */
final class WebhookSecret {
    private static final String PREFIX = "whsec_";
    private static final int BYTES_MIN = 16;
    private static final int BYTES_MAX = 128;

    private static final String NONE = "none";

    static final Kind<Secret> KIND = Kinds.secret(Kinds.text(
            text -> text.equals(NONE) ? new Secret(NONE) : parse(text),
            Secret::toString,
            BilingualText.of("webhook-secret.kind.format", BYTES_MIN, BYTES_MAX),
            "^.+$"));

    private WebhookSecret() {}

    /** Empty if the key is left out, or says that requests are unsigned. */
    static List<Secret> read(Section section, Key<List<Secret>> key) {
        return section.optional(key).orElse(List.of()).stream()
                .filter(secret -> !secret.reveal().equals(NONE))
                .toList();
    }

    static Secret parse(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text);
        } catch (IllegalArgumentException e) {
            throw new UnfitException("is not base64");
        }
        if (bytes.length < BYTES_MIN || bytes.length > BYTES_MAX) {
            throw new UnfitException("decodes to " + bytes.length + " bytes");
        }
        return new Secret(text);
    }
}
