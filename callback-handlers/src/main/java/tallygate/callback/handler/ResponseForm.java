package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.HtmlPage;
import tallygate.config.text.Decoding;

/**
 * What a response's body says about its result, without the messages, times, ids and data that differ from one response
 * to the next. <code>{"code":0,"msg":"order 17 paid"}</code> has the form {@code JSON code=0}, and {@code Order 17 not
 * found} has the form {@code text "Order # not found"}.
 *
 * <p>Forms are stored. A change to these rules makes every route whose form it changes open a discrepancy.
 *
 * <p>The ledger learns which form is a route's success, and reports a 2xx response of any other form.
 *
 * @param text at most {@link #LENGTH_MAX} characters
 */
public record ResponseForm(String text, Meaning meaning) {
    /** How a body reads to someone who does not know the receiver. */
    public enum Meaning {
        /** It says only {@code ok}, {@code success} or {@code true}. */
        SUCCESS,
        /** It states no result, or a code of 0 or 200, which a few frameworks use for a failure. */
        USUAL,
        /** Any other body. Unless a setting or the provider expects it, an operator must confirm it as a success. */
        UNKNOWN
    }

    public static final int LENGTH_MAX = 160;

    /** A whole page. A fragment has the same text, but is no login or maintenance page. */
    public static final ResponseForm PAGE = new ResponseForm("HTML", Meaning.UNKNOWN);

    public static final ResponseForm EMPTY = new ResponseForm("empty", Meaning.USUAL);
    private static final JsonFactory JSON = new JsonFactory();
    private static final int FIELDS_MAX = 8;
    private static final int SHORT_TEXT = 60;

    /** A text of this length is not short even without its numbers. */
    private static final int LONG_TEXT = 400;

    /** Field names are compared in lower case, and without hyphens and underscores. */
    private static final Set<String> CODE_FIELDS = codeFields();

    /** A number in one of these may be an id or a count. */
    private static final Set<String> RESULT_FIELDS =
            Set.of("result", "outcome", "success", "issuccess", "succeeded", "ok", "received", "accepted", "ack");

    /** These hold a message, so it only counts whether there is one. */
    private static final Set<String> ERROR_FIELDS = Set.of("error", "errors", "err", "exception");

    private static final Set<String> SUCCESS_WORDS = Set.of("ok", "success", "true");
    private static final Pattern CODE = Pattern.compile("-?[0-9]{1,10}|[A-Za-z][0-9]{1,5}|(?i:e|err)[-_]?[0-9]{1,6}");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]++(\\.[0-9]++)?");
    private static final Pattern WORD = Pattern.compile("[\\w@](?:[\\w@.:/+-]*[\\w@])?");
    private static final Pattern VARIABLE = Pattern.compile("[0-9@]");
    private static final Pattern DATE_WORD = Pattern.compile(
            "(Mon|Tues?|Wed(nes)?|Thu(rs)?|Fri|Sat(ur)?|Sun)(day)?|(Jan|Febr?)(uary)?|Mar(ch)?|Apr(il)?|May|June?|July?"
                    + "|Aug(ust)?|(Sep(tem)?|Octo?|Nov(em)?|Dec(em)?)(ber)?|(?i:[ap]m)|[A-Z]{1,3}[SDE]T");
    private static final Pattern PLACEHOLDERS = Pattern.compile("-?#(?:[ ,-]++#)*+");
    private static final Pattern SPACE = Pattern.compile("\\s++");
    private static final Pattern NO_LETTERS = Pattern.compile("\\P{L}++");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&\\S]");
    private static final Pattern HTML_FRAGMENT = Pattern.compile("(?i)<(br|p|b|div|span|font|pre|h[1-6])[\\s/>]");
    private static final Pattern XML_TAG =
            Pattern.compile("<(/?)([\\w:.-]++)([^<>]*+)>\\s*+(?:<!\\[CDATA\\[)?([^<\\]]*+)");

    private static Set<String> codeFields() {
        var names = new HashSet<>(List.of("errno", "ret", "rc"));
        for (String prefix : ",biz,err,error,res,resp,response,result,ret,return,rsp,rtn,status,sub".split(",", -1)) {
            names.addAll(List.of(prefix + "code", prefix + "status", prefix + "state"));
        }
        return Set.copyOf(names);
    }

    /** @param sent values of the request that the response may repeat, such as the order number */
    public static ResponseForm of(byte[] body, Collection<String> sent) {
        String text = new String(body, StandardCharsets.UTF_8);
        if (body.length <= LONG_TEXT && text.indexOf('\uFFFD') >= 0) {
            // Older Chinese shops write GBK, whatever their Content-Type says. Undecoded, their words for success and
            // failure would have one form. Learnt forms are stored, so this reading must not change.
            text = new String(body, Charset.forName("GB18030"));
        }
        return of(text, sent);
    }

    /** The same for a decoded body, which may be cut off. */
    public static ResponseForm of(String body, Collection<String> sent) {
        String text = Decoding.withoutMark(body).strip();
        if (text.isEmpty()) {
            return EMPTY;
        }
        if (text.startsWith("{")) {
            return withFields("JSON", jsonFields(text, sent));
        }
        if (ErrorBody.PHP_FAILURE.matcher(text).find()) {
            return new ResponseForm("PHP fatal error", Meaning.UNKNOWN);
        }
        if (text.startsWith("<")) {
            if (HtmlPage.matches(text)) {
                return PAGE;
            }
            return HTML_FRAGMENT.matcher(text).lookingAt()
                    ? new ResponseForm(PAGE.text(), Meaning.USUAL)
                    : withFields("XML", xmlFields(text, sent));
        }
        return isJsonArray(text) ? new ResponseForm("JSON array", Meaning.USUAL) : ofText(text, sent);
    }

    /** Whether a body of this form may state a result that the form does not show, such as in a nested field. */
    public static boolean hidesResult(String form) {
        return Set.of("JSON", "JSON array", "XML", "HTML", "long text", "binary")
                .contains(form);
    }

    private static ResponseForm ofText(String text, Collection<String> sent) {
        if (text.indexOf('\uFFFD') >= 0 || CONTROL.matcher(text).find()) {
            return new ResponseForm("binary", Meaning.USUAL);
        }
        boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        String words = words(isQuoted ? text.substring(1, text.length() - 1) : text, sent);
        if (words.equals("…")) {
            return new ResponseForm("long text", Meaning.USUAL);
        }
        Meaning unlessSuccess = words.isEmpty() || words.equals("null") ? Meaning.USUAL : Meaning.UNKNOWN;
        return new ResponseForm("text \"" + words + "\"", isSuccessWord(words) ? Meaning.SUCCESS : unlessSuccess);
    }

    private static ResponseForm withFields(String kind, SortedMap<String, String> fields) {
        var text = new StringBuilder(kind);
        boolean saysSuccess = !fields.isEmpty();
        boolean isUsual = true;
        for (var field : fields.entrySet()) {
            text.append(' ').append(field.getKey()).append('=').append(field.getValue());
            saysSuccess &= isSuccessWord(field.getValue());
            isUsual &= isSuccessWord(field.getValue()) || isSuccessCode(key(field.getKey()), field.getValue());
        }
        int characters = Math.min(LENGTH_MAX, text.codePointCount(0, text.length()));
        return new ResponseForm(
                text.substring(0, text.offsetByCodePoints(0, characters)),
                saysSuccess ? Meaning.SUCCESS : isUsual ? Meaning.USUAL : Meaning.UNKNOWN);
    }

    /** A {@code status} of 0 is a failure in many PHP shops. */
    private static boolean isSuccessCode(String key, String value) {
        return CODE_FIELDS.contains(key)
                && (value.equals("200")
                        || value.matches("(?i)no.?errors?")
                        || (value.equals("0") && !key.contains("stat")));
    }

    public boolean saysSuccess() {
        return meaning == Meaning.SUCCESS;
    }

    private static boolean isSuccessWord(String words) {
        return SUCCESS_WORDS.contains(words)
                || SUCCESS_WORDS.contains(
                        NO_LETTERS.matcher(words).replaceAll("").toLowerCase(Locale.ROOT));
    }

    /** Adyen's {@code [accepted]} is a text. */
    private static boolean isJsonArray(String text) {
        if (!text.startsWith("[")) {
            return false;
        }
        try (JsonParser json = JSON.createParser(text)) {
            return json.nextToken() == JsonToken.START_ARRAY && json.nextToken() != null;
        } catch (IOException _) {
            return false;
        }
    }

    private static SortedMap<String, String> jsonFields(String text, Collection<String> sent) {
        SortedMap<String, String> fields = new TreeMap<>();
        try (JsonParser json = JSON.createParser(text)) {
            json.nextToken();
            while (fields.size() < FIELDS_MAX && json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value.isScalarValue()) {
                    add(fields, name, json.getText(), sent);
                } else if (ERROR_FIELDS.contains(key(name)) && ErrorBody.holdsError(json)) {
                    fields.put(name, "…");
                }
                while (!json.getParsingContext().getParent().inRoot()) {
                    json.nextToken();
                }
            }
            return fields;
        } catch (IOException _) {
            // The body is cut off or malformed from here on.
            return fields;
        }
    }

    /** Reads the children of the root element. It is no parser, so that it can read a document that is cut off. */
    private static SortedMap<String, String> xmlFields(String text, Collection<String> sent) {
        SortedMap<String, String> fields = new TreeMap<>();
        Matcher tag = XML_TAG.matcher(text);
        int depth = 0;
        while (fields.size() < FIELDS_MAX && tag.find()) {
            if (!tag.group(1).isEmpty()) {
                depth--;
            } else if (!tag.group(3).endsWith("/") && ++depth == 2) {
                add(fields, tag.group(2), tag.group(4).strip(), sent);
            }
        }
        return fields;
    }

    private static void add(SortedMap<String, String> fields, String name, String value, Collection<String> sent) {
        if (value.isEmpty() || value.equals("null")) {
            return;
        }
        String key = key(name);
        if (CODE_FIELDS.contains(key)) {
            // A short order number may equal a code by chance.
            boolean isCode = CODE.matcher(value).matches() && (value.length() < 7 || !sent.contains(value));
            fields.put(name, isCode ? value : words(value, sent));
        } else if (RESULT_FIELDS.contains(key)) {
            fields.put(name, words(value, sent));
        } else if (ERROR_FIELDS.contains(key)
                && !ErrorBody.NO_ERROR.matcher(value).matches()) {
            fields.put(name, "…");
        }
    }

    private static String key(String name) {
        return name.length() > 20
                ? ""
                : name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }

    /**
     * Replaces numbers, ids, dates and addresses by {@code #}, and a long text by an ellipsis. A lone number may be an
     * id or a result, so zero and the sign are kept.
     */
    private static String words(String text, Collection<String> sent) {
        if (SUCCESS_WORDS.contains(text)) {
            return text;
        }
        if (text.length() > LONG_TEXT) {
            return "…";
        }
        if (NUMBER.matcher(text).matches()) {
            return text.equals("0") ? text : text.startsWith("-") ? "-#" : "#";
        }
        boolean mayHaveDate = VARIABLE.matcher(text).find();
        String words = WORD.matcher(SPACE.matcher(text).replaceAll(" ")).replaceAll(match -> {
            String word = match.group();
            boolean varies = VARIABLE.matcher(word).find()
                    || sent.stream().anyMatch(word::equalsIgnoreCase)
                    || (mayHaveDate && DATE_WORD.matcher(word).matches());
            return varies ? "#" : word;
        });
        words = PLACEHOLDERS.matcher(words).replaceAll("#");
        return words.length() > SHORT_TEXT ? "…" : words;
    }
}
