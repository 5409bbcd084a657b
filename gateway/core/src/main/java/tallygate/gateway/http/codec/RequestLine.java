package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.regex.Pattern;

/** The three words of a request line, as they were sent. */
record RequestLine(String method, String target, String version) {
    private static final Pattern ANY_VERSION = Pattern.compile("HTTP/\\d\\.\\d");

    boolean isHttp11() {
        return version.equals("HTTP/1.1");
    }

    /** Whether the line at {@code start} has single blanks between its words. Netty accepts any white space there. */
    boolean isSpelledAt(ByteBuf bytes, int start) {
        int methodEnd = start + method.length();
        int targetEnd = methodEnd + 1 + target.length();
        int versionEnd = targetEnd + 1 + version.length();
        return bytes.getByte(methodEnd) == Ascii.SP
                && bytes.getByte(targetEnd) == Ascii.SP
                && bytes.getByte(versionEnd + 1) == Ascii.LF;
    }

    Optional<HttpRejection> check() {
        if (!Ascii.isToken(method)) {
            return Optional.of(HttpRejection.REQUEST_LINE);
        }
        if (!isHttp11() && !version.equals("HTTP/1.0")) {
            return Optional.of(
                    ANY_VERSION.matcher(version).matches() ? HttpRejection.VERSION : HttpRejection.REQUEST_LINE);
        }
        if (method.equals("CONNECT") || method.equals("TRACE")) {
            return Optional.of(HttpRejection.METHOD);
        }
        return isTargetAPath() ? Optional.empty() : Optional.of(HttpRejection.TARGET);
    }

    private boolean isTargetAPath() {
        for (int i = 0; i < target.length(); i++) {
            if (!Ascii.isVisible(target.charAt(i)) || target.charAt(i) == '#') {
                return false;
            }
        }
        return target.startsWith("/");
    }
}
