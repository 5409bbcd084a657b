package tallygate.callback.handler;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.outbound.TimeoutText;

/**
 * Settings of handler kind {@code http}, which posts tasks to a receiver.
 *
 * @param url absolute http or https URL; never followed elsewhere
 * @param format what is sent, and how the response is read
 * @param timeouts for each call
 * @param secrets {@code whsec_} + base64: the envelope is signed with each of them; empty: unsigned
 * @param answers overrides of the default meaning of status codes
 * @param body replaces the envelope
 */
public record HttpConfig(
        URI url,
        Format format,
        Timeouts timeouts,
        List<String> secrets,
        Answers answers,
        ClientOptions client,
        Optional<BodyExpression> body)
        implements HandlerConfig {
    public HttpConfig {
        secrets = List.copyOf(secrets);
        HttpTarget.of(url);
        secrets.forEach(WebhookSigner::key);
    }

    /** Envelope format with a 5 s timeout. */
    public static HttpConfig of(URI url) {
        return new HttpConfig(
                url,
                new Format.Envelope(),
                Timeouts.of(Duration.ofSeconds(5)),
                List.of(),
                Answers.DEFAULT,
                ClientOptions.DEFAULT,
                Optional.empty());
    }

    /** What the receiver gets. */
    public sealed interface Format {
        SuccessWhen success();

        /** Our JSON envelope, with Standard Webhooks headers. */
        record Envelope(SuccessWhen success) implements Format {

            /** Any 2xx response means done, unless its body reports an error. */
            public Envelope() {
                this(new SuccessWhen(
                        IntStream.range(200, 300).boxed().collect(Collectors.toSet()), Optional.empty(), false, true));
            }
        }

        /**
         * Forwards method, query, headers and body unchanged, for a callback script that cannot be modified.
         *
         * @param success the script's success response; anything else is retried
         */
        record Original(SuccessWhen success) implements Format {}
    }

    /**
     * The response that counts as success.
     *
     * @param statuses any of these statuses
     * @param body the expected body, ignoring surrounding whitespace and a byte order mark; absent matches any
     * @param retriesHtmlPage whether an HTML page is a failure where no other rule reads the body
     * @param retriesErrorBody likewise for an {@link ErrorBody}
     */
    public record SuccessWhen(
            Set<Integer> statuses, Optional<String> body, boolean retriesHtmlPage, boolean retriesErrorBody) {
        public SuccessWhen {
            statuses = Set.copyOf(statuses);
            if (statuses.isEmpty()) {
                throw new IllegalArgumentException("success-when names no status, so nothing could ever succeed");
            }
        }
    }

    /**
     * The time limits of a delivery.
     *
     * @param total from connecting to the last response byte
     * @param connect for the connection, and again for the TLS handshake
     * @param silence the read timeout
     */
    public record Timeouts(Duration total, Duration connect, Duration silence) {
        private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);
        private static final Duration CONNECT_DEFAULT = Duration.ofSeconds(2);

        public Timeouts {
            requireInBounds("timeout", total);
            requireInBounds("connect timeout", connect);
            requireInBounds("silence timeout", silence);
        }

        /** The connect timeout is 2 s, or the total when that is shorter. */
        public static Timeouts of(Duration total) {
            return new Timeouts(total, total.compareTo(CONNECT_DEFAULT) < 0 ? total : CONNECT_DEFAULT, total);
        }

        private static void requireInBounds(String name, Duration timeout) {
            if (timeout.toMillis() < 1 || timeout.compareTo(TIMEOUT_MAX) > 0) {
                throw new IllegalArgumentException(
                        name + " must be 1 ms to " + TimeoutText.of(TIMEOUT_MAX) + ", was " + TimeoutText.of(timeout));
            }
        }
    }

    /**
     * Overrides the default meaning of status codes.
     *
     * @param alreadyDone treated as success, such as 409 for a known key
     * @param retry retried although permanent by default
     * @param permanent not retried although retried by default
     */
    public record Answers(Set<Integer> alreadyDone, Set<Integer> retry, Set<Integer> permanent) {
        public static final Answers DEFAULT = new Answers(Set.of(), Set.of(), Set.of());

        public Answers {
            alreadyDone = Set.copyOf(alreadyDone);
            retry = Set.copyOf(retry);
            permanent = Set.copyOf(permanent);
            for (int status : alreadyDone) {
                if (retry.contains(status) || permanent.contains(status)) {
                    throw new IllegalArgumentException("status " + status + " is given two meanings");
                }
            }
            for (int status : retry) {
                if (permanent.contains(status)) {
                    throw new IllegalArgumentException("status " + status + " is given two meanings");
                }
            }
        }
    }
}
