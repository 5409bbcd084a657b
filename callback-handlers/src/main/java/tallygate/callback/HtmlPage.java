package tallygate.callback;

import java.util.regex.Pattern;

/**
 * Recognises a maintenance or login page by its body. The content type is no guide: WooCommerce accepts with an empty
 * {@code text/html}.
 */
public final class HtmlPage {
    /** The start of a page, after any comments and XML declaration. A comment may run past the size limit. */
    private static final Pattern START = Pattern.compile(
            "(?is)(?:\\s|\uFEFF|<!--.*?-->|<\\?xml.*?>)*+<(?:!--|!doctype\\s+html|(?:html|head|body|title|meta|script|h1)[\\s/>])");

    private HtmlPage() {}

    public static boolean matches(String body) {
        return START.matcher(body).lookingAt();
    }
}
