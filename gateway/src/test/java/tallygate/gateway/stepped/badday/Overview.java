package tallygate.gateway.stepped.badday;

import java.util.List;
import java.util.regex.Pattern;

/** What a person reads on the console's first page. */
record Overview(String html) {
    static final String ACCEPTED = "Webhooks are accepted";

    private static final Pattern GREEN = Pattern.compile("<li class=\"good\">\\s*<h2>(.*?)</h2>", Pattern.DOTALL);
    private static final Pattern ATTENTION = Pattern.compile("id=\"attention\".*?>(.*?)</section>", Pattern.DOTALL);

    /** The titles of the verdicts that are green. */
    List<String> green() {
        return GREEN.matcher(html).results().map(found -> text(found.group(1))).toList();
    }

    String needsAttention() {
        return ATTENTION
                .matcher(html)
                .results()
                .map(found -> text(found.group(1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("this is not the overview: " + text(html)));
    }

    private static String text(String markup) {
        return markup.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ").strip();
    }
}
