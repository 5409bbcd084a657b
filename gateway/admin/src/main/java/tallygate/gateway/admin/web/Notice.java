package tallygate.gateway.admin.web;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.text.SentenceJson;

/**
 * What a form has done, for the page that follows it. It travels in that page's URL, so any node can show it. It is
 * signed with the session, so a link from someone else shows nothing.
 */
public record Notice(boolean isDone, Sentence text) {
    private static final Pattern PARAMETER = Pattern.compile("[?&]notice=(([01])([\\w-]+))\\.([\\w-]+)$");

    /** Keeps the URL within what proxies and the listener accept. */
    private static final int JSON_CHARS_MAX = 700;

    private static final int SHORTENED_CHARS = 400;

    public static Notice done(String key, Object... arguments) {
        return new Notice(true, Sentence.of(key, arguments));
    }

    public static Notice notDone(String key, Object... arguments) {
        return new Notice(false, Sentence.of(key, arguments));
    }

    /** Returns to the form's page, or to the given one if the request names none. */
    public AdminResponse showOnFormPage(AdminRequest call, String otherwise) {
        return showOn(call, call.formPage().orElse(otherwise));
    }

    /** A request that comes from no page, such as a script's, gets the plain redirect. */
    public AdminResponse showOn(AdminRequest call, String page) {
        if (call.formPage().isEmpty() || call.cookie().isEmpty()) {
            return AdminResponse.seeOther(page);
        }
        return redirectTo(page, call.cookie());
    }

    AdminResponse redirectTo(String page, String cookie) {
        return AdminResponse.seeOther(page + (page.contains("?") ? "&" : "?") + "notice=" + parameter(cookie));
    }

    String parameter(String cookie) {
        String content = (isDone ? "1" : "0")
                + Base64.getUrlEncoder().withoutPadding().encodeToString(json().getBytes(StandardCharsets.UTF_8));
        return content + "." + signature(cookie, content);
    }

    static Optional<String> parameterOf(String target) {
        return PARAMETER.matcher(target).results().findFirst().map(found -> found.group(1) + "." + found.group(4));
    }

    private String json() {
        String json = SentenceJson.write(text).toString();
        if (json.length() <= JSON_CHARS_MAX) {
            return json;
        }
        String plain = text.english();
        return SentenceJson.write(Sentence.verbatim(
                        plain.length() > SHORTENED_CHARS ? plain.substring(0, SHORTENED_CHARS) + "…" : plain))
                .toString();
    }

    /** The notice in a page's path and query, if it was made for this session. */
    public static Optional<Notice> read(String target, String cookie) {
        Matcher found = PARAMETER.matcher(target);
        if (!found.find() || !Secrets.same(found.group(4), signature(cookie, found.group(1)))) {
            return Optional.empty();
        }
        try {
            String json = new String(Base64.getUrlDecoder().decode(found.group(3)), StandardCharsets.UTF_8);
            return Optional.of(new Notice(found.group(2).equals("1"), SentenceJson.read(json, "")));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public static String removeFrom(String target) {
        return PARAMETER.matcher(target).replaceFirst("");
    }

    private static String signature(String cookie, String content) {
        return Secrets.derive(cookie, "notice " + content);
    }
}
