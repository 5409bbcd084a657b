package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.WireText;

/** The encoding of a configured secret. It cannot be guessed: a secret that looks like hex may be used as text. */
enum SecretDecoding {
    /** The text itself, prefixes included. */
    UTF8,
    HEX,
    BASE64,
    /** Standard Webhooks: without {@code whsec_}, then base64. */
    WHSEC,
    /** The SHA-1 of the text (Braintree). */
    SHA1;

    private static final String WHSEC_PREFIX = "whsec_";

    Optional<byte[]> decode(String secret) {
        return switch (this) {
            case UTF8 -> Optional.of(secret.getBytes(StandardCharsets.UTF_8));
            case HEX -> WireText.HEX.decode(secret);
            case BASE64 -> base64(secret);
            case WHSEC -> base64(secret.startsWith(WHSEC_PREFIX) ? secret.substring(WHSEC_PREFIX.length()) : secret);
            case SHA1 -> Optional.of(HashAlgorithm.SHA1.of(secret.getBytes(StandardCharsets.UTF_8)));
        };
    }

    /** Secrets are often issued without padding. */
    private static Optional<byte[]> base64(String text) {
        return WireText.BASE64.decode(text + "=".repeat(Math.floorMod(-text.length(), 4)));
    }

    /** Describes the expected format, for error messages. */
    String form() {
        return switch (this) {
            case UTF8, SHA1 -> "text";
            case HEX -> "hexadecimal digits";
            case BASE64 -> "base64";
            case WHSEC -> WHSEC_PREFIX + " and base64";
        };
    }

    /** A wrong secret in the same encoding, derived deterministically from the real one. */
    String other(String secret) {
        byte[] hash = HashAlgorithm.SHA256.of("another key than " + secret);
        return switch (this) {
            case UTF8, SHA1, HEX -> HexFormat.of().formatHex(hash);
            case BASE64 -> WireText.BASE64.encode(hash);
            case WHSEC -> WHSEC_PREFIX + WireText.BASE64.encode(hash);
        };
    }
}
