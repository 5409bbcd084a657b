package tallygate.gateway.admin.web;

import gg.jte.html.escape.Escape;
import gg.jte.output.StringOutput;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.signature.RawRequest;

/**
 * The input of a refused form, which {@link #refill} writes into the page that explains the refusal. It works on the
 * rendered page, so no template needs code for it. It relies on what the templates guarantee: attributes have double
 * quotes, and data never contains a literal {@code <}.
 *
 * <p>Passwords and files are not kept. Hidden fields keep the new page's values, such as the current version.
 */
record RefusedForm(String method, String path, Map<String, List<String>> fields) {
    /** The CSRF token and the password fields. */
    private static final Set<String> SECRETS = Set.of("form", "password", "old", "fresh", "again");

    /** Hidden fields that may differ between two renderings of the same form. */
    private static final Set<String> CHANGING = Set.of("form", "once", "back", "version");

    private static final Pattern FORM = element("form", ".*?</form>");
    private static final Pattern INPUT = element("input", "");
    private static final Pattern SELECT = element("select", ".*?</select>");
    private static final Pattern OPTION = element("option", "");
    private static final Pattern TEXTAREA = element("textarea", ".*?</textarea>");
    private static final Pattern DETAILS = element("details", "");

    static RefusedForm of(AdminRequest call) {
        RawRequest request = call.request();
        Map<String, List<String>> fields = FormFields.read(
                request.method().equals("GET") ? request.query() : new String(request.body(), StandardCharsets.UTF_8));
        call.upload().fields().forEach((name, value) -> fields.put(name, List.of(value)));
        fields.keySet().removeAll(SECRETS);
        return new RefusedForm(request.method(), request.path(), fields);
    }

    AdminResponse refill(HttpReply page) {
        byte[] body = refill(new String(page.body(), StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
        return new AdminResponse.Whole(new HttpReply(page.status(), page.headers(), page.contentType(), body));
    }

    /** Forms that share an action, such as a delivery's buttons, are told apart by their hidden fields. */
    String refill(String page) {
        return FORM.matcher(page)
                .results()
                .filter(this::wasSubmitted)
                .max(Comparator.comparingLong(form -> identifyingFields(form).count()))
                .map(form -> refill(page, form))
                .orElse(page);
    }

    private boolean wasSubmitted(MatchResult form) {
        Tag tag = new Tag(form);
        return tag.get("method").equalsIgnoreCase(method)
                && tag.get("action").split("\\?", 2)[0].equals(escape(path))
                && identifyingFields(form).allMatch(field -> submitted(field).contains(field.get("value")));
    }

    private static Stream<Tag> identifyingFields(MatchResult form) {
        return INPUT.matcher(form.group())
                .results()
                .map(Tag::new)
                .filter(input -> input.get("type").equals("hidden") && !CHANGING.contains(input.get("name")));
    }

    private String refill(String page, MatchResult form) {
        String inside = replace(INPUT, form.group(), this::input);
        inside = replace(SELECT, inside, this::select);
        // A browser drops the first line break of a text area.
        inside = replace(TEXTAREA, inside, area -> new Tag(area) + "\n" + first(new Tag(area)) + "</textarea>");
        inside = replace(DETAILS, inside, RefusedForm::unfold);

        String before = page.substring(0, form.start());
        int lastClosed = before.lastIndexOf("</details>");
        before = replace(DETAILS, before, part -> part.start() > lastClosed ? unfold(part) : part.group());

        // The checkboxes of a table stand outside their form, and name it.
        String id = new Tag(form).get("id");
        return replace(
                INPUT,
                before + inside + page.substring(form.end()),
                input -> !id.isEmpty() && new Tag(input).get("form").equals(id) ? input(input) : input.group());
    }

    private String input(MatchResult input) {
        Tag tag = new Tag(input);
        return switch (tag.get("type")) {
            case "hidden", "password", "file" -> input.group();
            case "checkbox", "radio" -> tag.withFlag("checked", submitted(tag).contains(tag.get("value")));
            default -> tag.with("value", first(tag));
        };
    }

    private String select(MatchResult select) {
        List<String> chosen = submitted(new Tag(select));
        return replace(OPTION, select.group(), option -> {
            Tag tag = new Tag(option);
            return tag.withFlag("selected", chosen.contains(tag.get("value")));
        });
    }

    private static String unfold(MatchResult details) {
        return new Tag(details).withFlag("open", true);
    }

    private String first(Tag control) {
        return submitted(control).stream().findFirst().orElse("");
    }

    /** The only way from the input into the page, so it escapes. */
    private List<String> submitted(Tag control) {
        return fields.getOrDefault(control.get("name"), List.of()).stream()
                .map(RefusedForm::escape)
                .toList();
    }

    private static String escape(String text) {
        var escaped = new StringOutput(text.length());
        Escape.htmlAttribute(text, escaped);
        return escaped.toString();
    }

    private static Pattern element(String name, String rest) {
        return Pattern.compile("<(" + name + ")\\b((?:[^>\"]++|\"[^\"]*+\")*+)>" + rest, Pattern.DOTALL);
    }

    private static String replace(Pattern element, String html, Function<MatchResult, String> replacement) {
        return element.matcher(html).replaceAll(replacement.andThen(Matcher::quoteReplacement));
    }

    /** A start tag. Its attributes' values are escaped. */
    private record Tag(String name, String attributes) {
        private static final Pattern ATTRIBUTE = Pattern.compile("\\s+([\\w-]+)(?:=\"([^\"]*)\")?");

        Tag(MatchResult element) {
            this(element.group(1), element.group(2));
        }

        String get(String attribute) {
            return ATTRIBUTE
                    .matcher(attributes)
                    .results()
                    .filter(found -> found.group(1).equals(attribute))
                    .findFirst()
                    .map(found -> found.group(2))
                    .orElse("");
        }

        String with(String attribute, String value) {
            return replacing(attribute, " " + attribute + "=\"" + value + "\"");
        }

        String withFlag(String attribute, boolean isSet) {
            return replacing(attribute, isSet ? " " + attribute : "");
        }

        private String replacing(String attribute, String added) {
            String others =
                    replace(ATTRIBUTE, attributes, found -> found.group(1).equals(attribute) ? "" : found.group());
            return new Tag(name, others + added).toString();
        }

        @Override
        public String toString() {
            return "<" + name + attributes + ">";
        }
    }
}
