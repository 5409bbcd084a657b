package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import tallygate.signature.Header;
import tallygate.signature.Hmac;

/**
 * Signs outgoing requests as Standard Webhooks 1.0 specifies. The three headers are an id, the time in seconds, and an
 * HMAC-SHA256 over {@code id.time.body} for each secret.
 */
public final class WebhookSigner {
    private static final String PREFIX = "whsec_";
    private static final int KEY_BYTES_MIN = 16;
    private static final int KEY_BYTES_MAX = 128;

    private final List<Hmac> keys;

    public WebhookSigner(List<String> secrets) {
        this.keys = secrets.stream().map(WebhookSigner::key).toList();
    }

    /** @throws IllegalArgumentException when the secret is malformed; the message does not hold it */
    static Hmac key(String secret) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : secret);
        } catch (IllegalArgumentException _) {
            throw new IllegalArgumentException(
                    "a handler's secret is whsec_ followed by base64, this one is not base64");
        }
        if (bytes.length < KEY_BYTES_MIN || bytes.length > KEY_BYTES_MAX) {
            throw new IllegalArgumentException("a handler's secret holds " + KEY_BYTES_MIN + ".." + KEY_BYTES_MAX
                    + " bytes after whsec_, this one " + bytes.length);
        }
        return Hmac.Hash.SHA256.keyed(bytes);
    }

    public List<Header> headers(String id, long epochSecond, byte[] body) {
        var idAndTime =
                List.of(new Header("webhook-id", id), new Header("webhook-timestamp", Long.toString(epochSecond)));
        if (keys.isEmpty()) {
            return idAndTime;
        }
        byte[] prefix = (id + "." + epochSecond + ".").getBytes(StandardCharsets.UTF_8);
        var signatures = new StringJoiner(" ");
        for (Hmac key : keys) {
            signatures.add("v1," + Base64.getEncoder().encodeToString(key.of(prefix, body)));
        }
        return List.of(idAndTime.get(0), idAndTime.get(1), new Header("webhook-signature", signatures.toString()));
    }
}
