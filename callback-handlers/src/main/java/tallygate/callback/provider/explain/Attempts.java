package tallygate.callback.provider.explain;

import tallygate.signature.RawRequest;

/**
 * Bounds a diagnosis. Each variant of the headers or the URL verifies the whole request again, and the sender decides
 * how many variants there are.
 */
final class Attempts {
    private static final int BYTES_MAX = 1 << 20;
    private static final int COUNT_MIN = 8;
    private static final int COUNT_MAX = 256;

    private Attempts() {}

    /** How many variants of one kind are tried. */
    static int allowedFor(RawRequest request) {
        long bytes = request.body().length
                + request.url().length()
                + request.headers().stream()
                        .mapToLong(header -> header.value().length())
                        .sum();
        return Math.clamp(BYTES_MAX / bytes, COUNT_MIN, COUNT_MAX);
    }
}
