package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import tallygate.callback.provider.HeldKey;
import tallygate.signature.HashAlgorithm;

/**
 * A secret that the merchant shares with the provider. Never printed.
 *
 * @param id identifies it in metrics and messages
 */
record Secret(String id, String text) {
    static Secret of(String text) {
        return new Secret(HeldKey.idOf(text), text);
    }

    byte[] bytes() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** A different secret of the same length, for test callbacks that must be rejected. */
    Secret forged() {
        String digest = HashAlgorithm.SHA512.hex("not " + text);
        return of(digest.repeat(text.length() / digest.length() + 1).substring(0, text.length()));
    }

    @Override
    public String toString() {
        return "Secret[" + id + "]";
    }
}
