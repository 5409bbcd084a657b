package tallygate.callback.provider.read;

import java.nio.charset.StandardCharsets;
import tallygate.signature.WireText;

/**
 * A JWS in compact form (RFC 7515), parsed but not verified.
 *
 * @param signingInput the bytes that the signature covers
 */
public record CompactJws(JsonValue header, JsonValue payload, byte[] signingInput, byte[] signature) {
    public static CompactJws parse(String text) throws UnreadableException {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 3) {
            throw UnreadableException.refused("a JWS must have three parts");
        }
        return new CompactJws(
                JsonReader.read(decode(parts[0])),
                JsonReader.read(decode(parts[1])),
                (parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII),
                decode(parts[2]));
    }

    private static byte[] decode(String part) throws UnreadableException {
        return WireText.BASE64URL
                .decode(part)
                .orElseThrow(() -> UnreadableException.refused("a part of the JWS is not base64url"));
    }

    /** The text to sign. A dot and the {@link #encode encoded} signature complete it. */
    public static String unsigned(String header, String payload) {
        return encode(header.getBytes(StandardCharsets.UTF_8)) + "." + encode(payload.getBytes(StandardCharsets.UTF_8));
    }

    public static String encode(byte[] part) {
        return WireText.BASE64URL.encode(part).replace("=", "");
    }
}
