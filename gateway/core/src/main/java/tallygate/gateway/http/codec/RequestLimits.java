package tallygate.gateway.http.codec;

/**
 * Size limits per request and across all requests.
 *
 * @param lineBytes of the request line
 * @param headBytes of the request line and all headers (also of the trailers of a chunked body)
 * @param headers header lines of one request
 * @param bodyBytes of one body
 * @param bodyBytesInFlight of all bodies that are being received or worked on
 * @param inFlight requests that wait for their handler's answer
 */
public record RequestLimits(
        int lineBytes, int headBytes, int headers, int bodyBytes, long bodyBytesInFlight, int inFlight) {
    static final int HEAD_BYTES_MAX = 1 << 20;

    public RequestLimits {
        SettingChecks.require("lineBytes", lineBytes, 64, HEAD_BYTES_MAX);
        SettingChecks.require("headBytes", headBytes, lineBytes, HEAD_BYTES_MAX);
        SettingChecks.require("headers", headers, 1, 1_000);
        SettingChecks.require("bodyBytes", bodyBytes, 0, 1 << 30);
        SettingChecks.require("bodyBytesInFlight", bodyBytesInFlight, bodyBytes, 1L << 40);
        SettingChecks.require("inFlight", inFlight, 1, 1_000_000);
    }

    /** Lowers the body limit, if it exceeds the given one. */
    public RequestLimits withBodyBytesAtMost(int max) {
        return max >= bodyBytes
                ? this
                : new RequestLimits(lineBytes, headBytes, headers, max, bodyBytesInFlight, inFlight);
    }

    public static RequestLimits defaults() {
        return new RequestLimits(4 << 10, 8 << 10, 64, 256 << 10, 64L << 20, 4_096);
    }
}
