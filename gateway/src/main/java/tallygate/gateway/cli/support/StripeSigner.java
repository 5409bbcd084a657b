package tallygate.gateway.cli.support;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import tallygate.signature.Hmac;

/** Signs the Stripe webhooks that a command invents for a gateway of its own. Thread-safe. */
public final class StripeSigner {
    public static final String HEADER = "Stripe-Signature";

    private final Hmac key;

    public StripeSigner(String secret) {
        this.key = Hmac.Hash.SHA256.keyed(secret.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the value of {@link #HEADER}. */
    public String sign(long epochSecond, byte[] body) {
        byte[] mac = key.of((epochSecond + ".").getBytes(StandardCharsets.UTF_8), body);
        return "t=" + epochSecond + ",v1=" + HexFormat.of().formatHex(mac);
    }
}
