package tallygate.callback.outbound;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/** The result of an outbound request. Its messages name hosts and causes, never paths, headers or bodies. */
public sealed interface OutboundAnswer {
    /**
     * A response with any status.
     *
     * @param body complete; must not be modified
     */
    record Answered(int status, List<Header> headers, byte[] body) implements OutboundAnswer {
        public Answered {
            headers = List.copyOf(headers);
        }

        /** The first value of a header. */
        public Optional<String> header(String name) {
            return headers.stream()
                    .filter(header -> header.isNamed(name))
                    .map(Header::value)
                    .findFirst();
        }

        /** See {@link CallResult.Answered#redirectNote}. */
        public Sentence redirectNote() {
            return new CallResult.Answered(status, headers, body, false).redirectNote();
        }

        public boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        /** Omits the body, which may contain personal or card data. */
        @Override
        public String toString() {
            return "Answered[status=" + status + ", bytes=" + body.length + "]";
        }
    }

    /**
     * Nothing was sent.
     *
     * @param isForbidden whether the SSRF guard rejected the URL, in which case retrying cannot help
     */
    record NotSent(Sentence why, boolean isForbidden) implements OutboundAnswer {}

    /**
     * Bytes were sent but no valid response arrived, so the server may have acted.
     *
     * @param isTooLarge the response exceeded the request's size limit
     */
    record Unknown(Sentence why, boolean isTooLarge) implements OutboundAnswer {
        public Unknown(Sentence why) {
            this(why, false);
        }
    }
}
