package tallygate.gateway.http.codec;

import io.netty.handler.codec.http.HttpMessage;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.http.codec.RequestHead.Coding;
import tallygate.gateway.http.codec.RequestHead.Expects;
import tallygate.gateway.http.codec.RequestHead.Framing;
import tallygate.signature.Header;

/** Checks the headers that Netty has decoded, and refuses those that two servers could read differently. */
final class HeadFields {
    /** More digits than any body we take, few enough for a long. */
    private static final int LENGTH_DIGITS_MAX = 18;

    private static final Set<String> CONTROL_HEADERS =
            Set.of("content-length", "content-encoding", "content-type", "transfer-encoding", "x-real-ip");

    private final boolean isHttp11;
    private String host = "";
    private int hosts;
    private int lengths;
    private boolean lengthIsNumber;
    private long length;
    private int transferCodings;
    private boolean chunked;
    private boolean close;
    private boolean keepAlive;
    private Expects expects = Expects.NOTHING;
    private Coding coding = Coding.PLAIN;

    private HeadFields(boolean isHttp11) {
        this.isHttp11 = isHttp11;
    }

    /** @param headerLines the number of headers that were sent */
    static Head check(RequestLine line, HttpMessage message, int headerLines) {
        boolean failed = message.decoderResult().isFailure();
        if (message.headers().size() != headerLines) {
            // Netty stops at an invalid header, and may merge the repeated lengths of an HTTP/1.0 request.
            return failed ? HttpRejection.HEADER : HttpRejection.LENGTH;
        }
        var fields = new HeadFields(line.isHttp11());
        List<Header> headers = new ArrayList<>(headerLines);
        for (var entries = message.headers().iteratorCharSequence(); entries.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> entry = entries.next();
            var header = new Header(entry.getKey().toString(), entry.getValue().toString());
            if (imitatesControlHeader(header.name())) {
                return HttpRejection.HEADER_NAME;
            }
            headers.add(header);
            fields.accept(header);
        }
        // Where Netty has refused the framing, these checks name the cause.
        Head head = fields.head(line.method(), line.target(), headers);
        if (failed && head instanceof RequestHead) {
            return fields.length == Long.MAX_VALUE ? HttpRejection.BODY_TOO_LARGE : HttpRejection.HEADER;
        }
        return head;
    }

    /**
     * Underscores are legal (RFC 9110 5.6.2), and PayPal sends {@code cal_poolstack}. But some servers treat them as
     * hyphens, so a name that would then frame the request or name its client is refused.
     */
    private static boolean imitatesControlHeader(String name) {
        if (name.indexOf('_') < 0) {
            return false;
        }
        String hyphenated = Ascii.lower(name).replace('_', '-');
        return CONTROL_HEADERS.contains(hyphenated) || hyphenated.startsWith("x-forwarded-");
    }

    private void accept(Header header) {
        switch (header.name().length()) {
            case 4 -> host(header);
            case 6 -> expect(header);
            case 10 -> connection(header);
            case 12 -> contentType(header);
            case 14 -> contentLength(header);
            case 16 -> contentEncoding(header);
            case 17 -> transferEncoding(header);
            default -> {}
        }
    }

    private Head head(String method, String target, List<Header> headers) {
        if (hosts > 1 || (isHttp11 && hosts == 0) || (hosts == 1 && !Authority.isValid(host))) {
            return HttpRejection.HOST;
        }
        if (transferCodings > 0 && (!isHttp11 || transferCodings > 1 || !chunked)) {
            return HttpRejection.TRANSFER_CODING;
        }
        if (lengths > 1 || (lengths == 1 && (transferCodings > 0 || !lengthIsNumber))) {
            return HttpRejection.LENGTH;
        }
        Framing framing = chunked ? Framing.CHUNKED : length == 0 ? Framing.NO_BODY : new Framing(false, length);
        // A proxy may see another end of a chunked body, so nothing after it is read as a request.
        boolean staysOpen = !close && !chunked && (isHttp11 || keepAlive);
        return new RequestHead(method, target, isHttp11, headers, host, framing, staysOpen, expects, coding);
    }

    private void host(Header header) {
        if (header.isNamed("host")) {
            hosts++;
            host = header.value();
        }
    }

    /** HTTP/1.0 has no interim responses, so Expect is ignored there. */
    private void expect(Header header) {
        if (isHttp11 && header.isNamed("expect")) {
            boolean known = header.value().equalsIgnoreCase("100-continue") && expects != Expects.OTHER;
            expects = known ? Expects.CONTINUE : Expects.OTHER;
        }
    }

    private void connection(Header header) {
        if (header.isNamed("connection")) {
            for (String option : Ascii.lower(header.value()).split(",", -1)) {
                close |= option.strip().equals("close");
                keepAlive |= option.strip().equals("keep-alive");
            }
        }
    }

    private void contentType(Header header) {
        if (header.isNamed("content-type") && header.value().regionMatches(true, 0, "multipart/", 0, 10)) {
            coding = Coding.MULTIPART;
        }
    }

    /** A sign, a list, a blank, a leading zero or a second line could be read in two ways. */
    private void contentLength(Header header) {
        if (!header.isNamed("content-length")) {
            return;
        }
        lengths++;
        String value = header.value();
        boolean digits = isDigits(value);
        lengthIsNumber = digits && (value.equals("0") || value.charAt(0) != '0');
        if (lengthIsNumber) {
            length = value.length() > LENGTH_DIGITS_MAX ? Long.MAX_VALUE : Long.parseLong(value);
        }
    }

    private static boolean isDigits(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) < '0' || value.charAt(i) > '9') {
                return false;
            }
        }
        return !value.isEmpty();
    }

    /** Some senders put the body's charset here. The body is then not compressed, and its signature still decides. */
    private void contentEncoding(Header header) {
        if (header.isNamed("content-encoding")
                && !header.value().isEmpty()
                && !header.value().equalsIgnoreCase("identity")
                && !Charsets.NAMES.contains(Ascii.lower(header.value()))) {
            coding = Coding.CODED;
        }
    }

    /** Listed on first use. {@link Charset#isSupported} would search the class path for every unknown name. */
    private static final class Charsets {
        static final Set<String> NAMES = Charset.availableCharsets().values().stream()
                .flatMap(charset -> Stream.concat(Stream.of(charset.name()), charset.aliases().stream()))
                .map(Ascii::lower)
                .collect(Collectors.toUnmodifiableSet());
    }

    private void transferEncoding(Header header) {
        if (header.isNamed("transfer-encoding")) {
            transferCodings++;
            chunked = header.value().equalsIgnoreCase("chunked");
        }
    }
}
