package tallygate.gateway.privacy;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import tallygate.callback.PaymentEvent;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * Removes card verification values, which must not be stored after authorisation, even encrypted (PCI DSS 3.3.1). Three
 * or four digits in a field named like CVV, CVC or CID are overwritten at equal length in JSON, forms and XML, also
 * when nested. A redacted request carries {@link #MARK}, since its signature no longer matches.
 *
 * <p>The scan starts from name-value separators rather than names. Few values match, so a clean body costs one pass and
 * no allocation.
 */
@SuppressWarnings("ReferenceEquality") // the same instance means that nothing was redacted
public final class CvvRedactor {
    /** The header that a changed request gets. */
    public static final String MARK = "Tallygate-Dropped";

    private static final String MARKED = "card verification values";
    private static final int DIGITS_MIN = 3;
    private static final int DIGITS_MAX = 4;
    /** The maximum of quotes and spaces on either side of a separator. */
    private static final int GAP_MAX = 32;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGHS = 0x8080808080808080L;
    /** Subtracting a byte below '?' from 0xbe leaves the high bit set. */
    private static final long BELOW_QUESTION_MARK = 0xbebebebebebebebeL;

    private static final byte[] CARD = ascii("card");
    private static final byte[] CDATA = ascii("<![CDATA[");

    private CvvRedactor() {}

    /** @return the same request if it has no CVV */
    public static RawRequest redacted(RawRequest request) {
        byte[] body = redacted(request.body());
        String target = request.target().indexOf('?') < 0 ? request.target() : redacted(request.target());
        if (body == request.body() && target.equals(request.target())) {
            return request;
        }
        List<Header> headers = new ArrayList<>(request.headers());
        headers.add(new Header(MARK, MARKED));
        return new RawRequest(
                request.method(),
                request.scheme(),
                request.authority(),
                target,
                List.copyOf(headers),
                body,
                request.remoteAddress());
    }

    /** @param kept the event's redacted request; a payload that is its body is not scanned again */
    public static PaymentEvent redacted(PaymentEvent event, RawRequest kept) {
        if (event.content() == kept.body()) {
            return event;
        }
        byte[] content = redacted(event.content());
        return content == event.content() ? event : event.withContent(content);
    }

    /** @return whether the request was redacted, so that its signature can no longer be verified */
    public static boolean isMarked(RawRequest request) {
        return request.headerValues(MARK).contains(MARKED);
    }

    private static String redacted(String target) {
        byte[] before = target.getBytes(StandardCharsets.UTF_8);
        byte[] after = redacted(before);
        return after == before ? target : new String(after, StandardCharsets.UTF_8);
    }

    /** @return the same array if it has no CVV */
    public static byte[] redacted(byte[] content) {
        byte[] kept = content;
        int eights = content.length - content.length % Long.BYTES;
        for (int i = 0; i < eights; i += Long.BYTES) {
            for (long separators = separators((long) LONGS.get(content, i));
                    separators != 0;
                    separators &= separators - 1) {
                kept = redactAfter(content, i + Long.numberOfTrailingZeros(separators) / Byte.SIZE, kept);
            }
        }
        for (int i = eights; i < content.length; i++) {
            kept = redactAfter(content, i, kept);
        }
        return kept;
    }

    /** Tests eight bytes at once, setting the high bit of each that may be {@code : ; < = >} or {@code %}. */
    private static long separators(long eight) {
        long low = eight & ~HIGHS;
        long between = BELOW_QUESTION_MARK - low & ~eight & low + ONES * (0x7f - '9');
        long percent = eight ^ ONES * '%';
        return (between | percent - ONES & ~percent) & HIGHS;
    }

    /** @return the content, with the value after this separator redacted if it is a CVV */
    private static byte[] redactAfter(byte[] content, int separator, byte[] before) {
        byte unit = content[separator];
        if (unit != ':' && unit != '=' && unit != '>' && unit != '%') {
            return before;
        }
        int value = value(content, separator);
        if (value < 0 || !isNamed(content, separator - 1)) {
            return before;
        }
        byte[] kept = before == content ? content.clone() : before;
        byte fill = isNumber(content, separator, value) ? (byte) '9' : (byte) '*';
        for (int at = value; at < content.length && isDigit(content[at]); at++) {
            kept[at] = fill;
        }
        return kept;
    }

    /** @return the start of the value after this separator if it is three or four digits; otherwise -1 */
    private static int value(byte[] content, int separator) {
        int at = separator + 1;
        if (content[separator] == '%') {
            if (!isEncoded(content, separator, 'A')
                    && !isEncoded(content, separator, 'D')
                    && !isEncoded(content, separator, 'E')) {
                return -1;
            }
            at = separator + 3;
        }
        int begin = afterGap(content, at);
        int end = begin;
        while (end < content.length && end - begin <= DIGITS_MAX && isDigit(content[end])) {
            end++;
        }
        int digits = end - begin;
        boolean isAll = end == content.length || !isWord(content[end]) && content[end] != '.';
        return digits >= DIGITS_MIN && digits <= DIGITS_MAX && isAll ? begin : -1;
    }

    /** A percent-encoded separator: {@code %3A}, {@code %3D} or {@code %3E}. */
    private static boolean isEncoded(byte[] content, int at, char last) {
        return at + 2 < content.length && content[at + 1] == '3' && lower(content[at + 2]) == lower((byte) last);
    }

    private static int afterGap(byte[] content, int from) {
        int at = from;
        while (at < content.length && at - from < GAP_MAX) {
            if (isGap(content[at]) || content[at] == '+') {
                at++;
            } else if (at + 2 < content.length && isEncodedGap(content, at)) {
                at += 3;
            } else if (content[at] == '<' && startsWith(content, at, CDATA)) {
                at += CDATA.length;
            } else {
                return at;
            }
        }
        return at;
    }

    private static boolean isNamed(byte[] content, int last) {
        int at = last;
        while (at >= 0 && last - at < GAP_MAX) {
            if (isGap(content[at]) || content[at] == ']') {
                at--;
            } else if (at >= 2 && isEncodedGap(content, at - 2)) {
                at -= 3;
            } else {
                break;
            }
        }
        return at >= 0 && isName(content, at);
    }

    /** Checks the last letter first, which rules out most names. */
    private static boolean isName(byte[] content, int end) {
        return switch (lower(content[end])) {
            case 'v' -> ends("cvv", content, end);
            case 'n' -> ends("cvn", content, end);
            case '2' ->
                ends("cvv2", content, end)
                        || ends("cvc2", content, end)
                        || ends("cvn2", content, end)
                        || ends("cav2", content, end);
            case 'c' -> ends("cvc", content, end) || isOfCard("csc", content, end);
            case 'd' -> isOfCard("cid", content, end);
            case 'e' ->
                ends("securitycode", content, end)
                        || ends("cvvcode", content, end)
                        || ends("cvccode", content, end)
                        || ends("verificationvalue", content, end)
                        || ends("cardverificationcode", content, end);
            case 'r' -> ends("cardverificationnumber", content, end);
            default -> false;
        };
    }

    private static boolean ends(String name, byte[] content, int end) {
        return begin(name, content, end) >= 0;
    }

    /** An ambiguous name counts only alone or after {@code card}, and only if the content mentions a card. */
    private static boolean isOfCard(String name, byte[] content, int end) {
        int begin = begin(name, content, end);
        if (begin < 0) {
            return false;
        }
        boolean isAlone = begin == 0 || !isWord(content[begin - 1]);
        return isAlone && mentionsCard(content) || begin("card" + name, content, end) >= 0;
    }

    /**
     * @param name lower case, without hyphens or underscores; matched as a suffix
     * @return the start of the match, or -1
     */
    private static int begin(String name, byte[] content, int end) {
        int at = end;
        for (int i = name.length() - 1; i >= 0; i--) {
            while (i < name.length() - 1 && at >= 0 && (content[at] == '_' || content[at] == '-')) {
                at--;
            }
            if (at < 0 || lower(content[at]) != name.charAt(i)) {
                return -1;
            }
            at--;
        }
        return at + 1;
    }

    private static boolean mentionsCard(byte[] content) {
        for (int i = 0; i + CARD.length <= content.length; i++) {
            if (startsWith(content, i, CARD)) {
                return true;
            }
        }
        return false;
    }

    /** An unquoted JSON number must remain a number. */
    private static boolean isNumber(byte[] content, int separator, int value) {
        boolean isJson = content[separator] == ':' || content[separator] == '%' && lower(content[separator + 2]) == 'a';
        byte before = content[value - 1];
        boolean isQuoted = before == '"' || before == '\'' || value >= 3 && content[value - 3] == '%' && before == '2';
        return isJson && !isQuoted;
    }

    private static boolean startsWith(byte[] content, int at, byte[] word) {
        if (at + word.length > content.length) {
            return false;
        }
        for (int i = 0; i < word.length; i++) {
            if (lower(content[at + i]) != lower(word[i])) {
                return false;
            }
        }
        return true;
    }

    private static boolean isGap(byte unit) {
        return unit == ' '
                || unit == '"'
                || unit == '\\'
                || unit == '\''
                || unit == '\t'
                || unit == '\r'
                || unit == '\n';
    }

    /** A percent-encoded quote, space, apostrophe, backslash or bracket. */
    private static boolean isEncodedGap(byte[] content, int at) {
        if (content[at] != '%') {
            return false;
        }
        int second = lower(content[at + 2]);
        return content[at + 1] == '2' && (second == '2' || second == '0' || second == '7')
                || content[at + 1] == '5' && (second == 'c' || second == 'd');
    }

    private static boolean isDigit(byte unit) {
        return unit >= '0' && unit <= '9';
    }

    private static boolean isWord(byte unit) {
        int letter = lower(unit);
        return isDigit(unit) || letter >= 'a' && letter <= 'z' || unit == '_' || unit == '-';
    }

    private static int lower(byte unit) {
        return unit >= 'A' && unit <= 'Z' ? unit + 32 : unit;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
