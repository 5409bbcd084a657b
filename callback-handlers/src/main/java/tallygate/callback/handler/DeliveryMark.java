package tallygate.callback.handler;

import java.net.URI;
import tallygate.callback.outbound.HttpTarget;
import tallygate.signature.HashAlgorithm;

/**
 * Marks forwarded webhooks with {@code Via} (RFC 9110, 7.6.3), so that a gateway recognises its own. The mark is
 * derived from the route's URL: all nodes share it, and another gateway further down the line has a different one.
 */
public final class DeliveryMark {
    public static final String HEADER = "Via";

    /** Loop Detected: the gateway's response to its own delivery. */
    public static final int LOOP_STATUS = 508;

    private static final int DIGITS = 12;

    private DeliveryMark() {}

    public static String of(URI url) {
        return of(HttpTarget.of(url));
    }

    static String of(HttpTarget target) {
        return "1.1 tallygate-" + HashAlgorithm.SHA256.hex(target.shown()).substring(0, DIGITS);
    }
}
