package tallygate.gateway.text;

import java.util.List;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/** Errors for the database and log lines: one line, printable, at most 512 characters. */
public final class ErrorText {
    /** Of {@link #json}. Only a sentence with hundreds of parts is longer. */
    public static final int JSON_CHARS_MAX = 4_000;

    static final int CHARS_MAX = 512;

    private static final int QUOTED_CAUSES_MAX = 20;

    private ErrorText() {}

    public static String of(String text) {
        return of(text, CHARS_MAX);
    }

    /**
     * The same for a sentence. Its own words stay, and its arguments share the rest of the length. E-mail addresses
     * are masked, since a shop may quote one as its reason.
     */
    public static Sentence of(Sentence error) {
        int[] left = {CHARS_MAX - error.mapTexts(_ -> "").english().length()};
        return error.mapTexts(text -> {
            String kept = left[0] < 2 ? "" : of(EmailAddresses.masked(text), left[0]);
            left[0] -= kept.length();
            return kept;
        });
    }

    /** What is stored beside an error's English text. */
    public static String json(Sentence error) {
        String json = SentenceJson.write(of(error)).toString();
        if (json.length() <= JSON_CHARS_MAX) {
            return json;
        }
        List<Cause> quoted = error.causes().distinct().limit(QUOTED_CAUSES_MAX).toList();
        return SentenceJson.write(SentenceJson.plain(of(error.english()), error.cause(), quoted))
                .toString();
    }

    /** @param json empty if only the text was stored */
    public static Sentence read(String english, String json) {
        return json.isEmpty() ? FormerErrors.read(english) : SentenceJson.read(json, english);
    }

    /** Sanitises untrusted text: no line breaks, control characters or lone surrogates. */
    public static String of(String text, int charsMax) {
        var line = new StringBuilder(Math.min(text.length(), charsMax));
        for (int at = 0; at < text.length(); ) {
            int point = text.codePointAt(at);
            at += Character.charCount(point);
            int printable = isPrintable(point) ? point : ' ';
            if (line.length() + Character.charCount(printable) > charsMax) {
                line.setLength(line.offsetByCodePoints(line.length(), -1));
                line.append('…');
                break;
            }
            line.appendCodePoint(printable);
        }
        return line.toString();
    }

    private static boolean isPrintable(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
