package tallygate.gateway.admin.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Secrets;
import tallygate.signature.AesGcm;

/** Keeps a searched e-mail address out of URLs, which proxies log. Links carry it encrypted for the session. */
final class SearchLinks {
    private static final Pattern ENCRYPTED =
            Pattern.compile("private\\.([\\w-]{16})\\.((?:[\\w-]{4})+(?:[\\w-]{2,3})?)");

    private SearchLinks() {}

    /** The text as links may carry it. */
    static String hide(AdminRequest call, String text) {
        if (!text.contains("@") || call.cookie().isEmpty()) {
            return text;
        }
        String nonce = Secrets.derive(call.cookie(), "search for " + text).substring(0, 16);
        byte[] encrypted = cipher(call).encrypt(decode(nonce), new byte[0], text.getBytes(UTF_8));
        return "private." + nonce + "."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(encrypted);
    }

    /** @throws ProblemException if it was hidden for another session */
    static String reveal(AdminRequest call, String link) {
        Matcher parts = ENCRYPTED.matcher(link);
        if (!parts.matches() || call.cookie().isEmpty()) {
            return link;
        }
        return cipher(call)
                .decrypt(decode(parts.group(1)), new byte[0], decode(parts.group(2)))
                .map(text -> new String(text, UTF_8))
                .orElseThrow(() -> ProblemException.notFound("payments.search-again"));
    }

    private static AesGcm cipher(AdminRequest call) {
        return new AesGcm(decode(Secrets.derive(call.cookie(), "search")));
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }
}
