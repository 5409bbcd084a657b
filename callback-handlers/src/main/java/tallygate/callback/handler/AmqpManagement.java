package tallygate.callback.handler;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.outbound.ServerAddress;
import tallygate.callback.provider.read.JsonReader;
import tallygate.signature.Header;

/**
 * Reads a queue's number of unacknowledged messages for the metrics. AMQP does not expose it, so it comes from
 * RabbitMQ's HTTP management API.
 */
final class AmqpManagement implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AmqpManagement.class);
    private static final int RESPONSE_BYTES_MAX = 256 * 1024;

    private final HttpCalls calls;
    private final HttpCall request;

    /**
     * @param api {@code http://user:password@host:15672}
     * @param server the AMQP address, for its virtual host
     */
    AmqpManagement(URI api, URI server, String queue, LongSupplier nanos) {
        Duration timeout = Duration.ofSeconds(2);
        this.calls = new HttpCalls(
                new HttpCalls.Limits(timeout, timeout, timeout, RESPONSE_BYTES_MAX), ClientOptions.DEFAULT, nanos);
        String apiWithoutLogin = api.toString().replaceFirst("//[^/@]*@", "//").replaceAll("/+$", "");
        URI url = URI.create(apiWithoutLogin + "/api/queues/" + encoded(virtualHost(server)) + "/" + encoded(queue));
        List<Header> headers = ServerAddress.of(api).basicCredentials().stream()
                .map(value -> new Header("Authorization", value))
                .toList();
        this.request = new HttpCall("GET", HttpTarget.of(url), headers, new byte[0]);
    }

    /** The path of an AMQP URL names the virtual host. Without one it is the default, which is named {@code /}. */
    private static String virtualHost(URI server) {
        String path = Objects.toString(server.getPath(), "");
        return path.length() > 1 ? path.substring(1) : "/";
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The gauge {@code unacknowledged}; no gauge if the API is unavailable. */
    Map<String, Double> unacknowledged() {
        try {
            return switch (calls.call(request)) {
                case CallResult.Answered response when response.status() == 200 -> read(response.body());
                case CallResult.Answered response ->
                    unavailable("HTTP " + response.status()
                            + response.redirectNote().english());
                case CallResult.NotSent(Sentence why, boolean _) -> unavailable(why.english());
                case CallResult.NoAnswer(Sentence why) -> unavailable(why.english());
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    private static Map<String, Double> read(byte[] body) {
        String count = JsonReader.readOrNothing(new String(body, StandardCharsets.UTF_8))
                .scalarAt("/messages_unacknowledged");
        return count.matches("[0-9]+")
                ? Map.of("unacknowledged", Double.parseDouble(count))
                : unavailable("the response has no messages_unacknowledged");
    }

    private static Map<String, Double> unavailable(String why) {
        log.debug("Could not read the unacknowledged message count: {}", why);
        return Map.of();
    }

    @Override
    public void close() {
        calls.close();
    }
}
