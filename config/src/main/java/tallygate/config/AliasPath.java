package tallygate.config;

import java.util.regex.Pattern;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.value.UnfitException;

/** Validates an endpoint's additional path: it must be canonical and outside {@code /callbacks}. */
final class AliasPath {
    private static final Pattern LEGAL =
            Pattern.compile("(/[A-Za-z0-9_~!$&'()*+,=:@-][A-Za-z0-9._~!$&'()*+,=:@-]*)+/?");
    private static final int LENGTH_MAX = 255;

    static final Kind<String> KIND =
            Kinds.text(AliasPath::checked, path -> path, BilingualText.of("alias-path.kind.format"), "^/");

    private AliasPath() {}

    private static String checked(String text) {
        if (text.matches("https?://.*")) {
            throw new UnfitException("is a URL; give only its path", text.replaceAll("^https?://[^/]*|[?].*", ""));
        }
        if (text.indexOf('?') >= 0) {
            throw new UnfitException(
                    "has a query; remove it, since any query is accepted", text.replaceAll("[?].*", ""));
        }
        if (text.equals("/callbacks") || text.startsWith("/callbacks/")) {
            throw new UnfitException("is under /callbacks, which is reserved");
        }
        if (!text.startsWith("/")) {
            throw new UnfitException("does not begin with '/'", "/" + text);
        }
        if (text.length() > LENGTH_MAX || !LEGAL.matcher(text).matches()) {
            throw new UnfitException("is not a valid endpoint path");
        }
        return text;
    }
}
