package tallygate.callback.outbound;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/** The result of an HTTP call, classified by whether the server may have acted on it. */
public sealed interface CallResult {
    /**
     * A response arrived.
     *
     * @param body truncated to the limit; must not be modified
     * @param isCut whether the body exceeded the limit
     */
    record Answered(int status, List<Header> headers, byte[] body, boolean isCut) implements CallResult {
        private static final int TARGET_CHARS_MAX = 120;

        public Answered {
            headers = List.copyOf(headers);
        }

        public Optional<String> header(String name) {
            return headers.stream()
                    .filter(header -> header.isNamed(name))
                    .map(Header::value)
                    .findFirst();
        }

        /**
         * What to append to an error about a redirect, such as {@code ; Location: /login}; empty for other responses.
         * It omits the parts that may hold a secret: user information, path parameters, query and fragment.
         */
        public Sentence redirectNote() {
            String target = header("Location")
                    .filter(_ -> status / 100 == 3)
                    .orElse("")
                    .strip()
                    .replaceFirst("(?s)[?#].*", "")
                    .replaceFirst("^((?:[A-Za-z]+:)?[/\\\\]{2,}+)[^/]*@", "$1")
                    .replaceAll(";[^/]*", "")
                    .replaceAll("[^!-~]", "_");
            if (target.isEmpty()) {
                return Sentence.EMPTY;
            }
            return Sentence.of(
                    "outcome.redirect-target",
                    target.length() > TARGET_CHARS_MAX ? target.substring(0, TARGET_CHARS_MAX) + "..." : target);
        }
    }

    /**
     * No connection was established, so nothing was sent.
     *
     * @param isDeployFault an unknown host or rejected certificate, which affects every call
     */
    record NotSent(Sentence why, boolean isDeployFault) implements CallResult {}

    /** Bytes were sent but no valid response arrived, so the server may have acted. */
    record NoAnswer(Sentence why) implements CallResult {}
}
