package tallygate.config;

import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.StatusSet;

/**
 * The response that counts as success.
 *
 * @param body the required body, ignoring surrounding whitespace; absent accepts any
 * @param htmlPage absent retries a page, unless the route has learnt a page as its success
 * @param isExplicit whether the status or the body is written, so that the route alone says what success is
 */
public record SuccessConfig(StatusSet status, Optional<String> body, Optional<HtmlPage> htmlPage, boolean isExplicit) {
    /** What becomes of a response whose body is an HTML page. */
    public enum HtmlPage {
        ACCEPT,
        RETRY
    }

    private static final Key<StatusSet> STATUS =
            Key.of("success.status", Kinds.statuses()).or("[2xx]");
    private static final Key<String> BODY = Key.optional("success.body", Kinds.lineOrEmpty(1000));
    private static final Key<HtmlPage> HTML_PAGE = Key.of("success.html-page", Kinds.choice(HtmlPage.class))
            .orAbsent(BilingualText.of("success.html-page.default"));

    static final Group GROUP = Group.of("success-when", "success.section", STATUS, BODY, HTML_PAGE);

    public boolean acceptsPages() {
        return htmlPage.equals(Optional.of(HtmlPage.ACCEPT));
    }

    static SuccessConfig from(Section section) {
        StatusSet status = section.value(STATUS);
        if (status.isEmpty()) {
            section.problem("status", "must list at least one status");
        }
        return new SuccessConfig(
                status,
                section.optional(BODY),
                section.optional(HTML_PAGE),
                section.isWritten("status") || section.isWritten("body"));
    }
}
