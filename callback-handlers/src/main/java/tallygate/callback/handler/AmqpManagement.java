package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.outbound.Called;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.outbound.ServerAddress;
import tallygate.signature.Header;

/** Reads the number of unacknowledged messages, which AMQP does not expose, from RabbitMQ's {@code GET /api/queues/VHOST/NAME}. */
final class AmqpManagement implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AmqpManagement.class);
    private static final JsonFactory JSON = new JsonFactory();
    private static final String FIELD = "messages_unacknowledged";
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
        String path = server.getPath() == null || server.getPath().length() < 2
                ? "/"
                : server.getPath().substring(1);
        String base = api.toString().replaceFirst("//[^/@]*@", "//").replaceAll("/+$", "");
        URI url = URI.create(base + "/api/queues/" + encoded(path) + "/" + encoded(queue));
        List<Header> headers = ServerAddress.of(api).basicCredentials().stream()
                .map(value -> new Header("Authorization", value))
                .toList();
        this.request = new HttpCall("GET", HttpTarget.of(url), headers, new byte[0]);
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Empty if the API is unavailable. */
    Map<String, Double> unacknowledged() {
        try {
            return switch (calls.call(request)) {
                case Called.Answered response when response.status() == 200 -> read(response.body());
                case Called.Answered response -> unavailable("HTTP " + response.status());
                case Called.NotSent(String why, boolean _) -> unavailable(why);
                case Called.NoAnswer(String why) -> unavailable(why);
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    private static Map<String, Double> read(byte[] body) {
        OptionalLong found = field(body);
        return found.isPresent() ? Map.of("unacknowledged", (double) found.getAsLong()) : unavailable("no " + FIELD);
    }

    private static OptionalLong field(byte[] body) {
        try (JsonParser json = JSON.createParser(body)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (FIELD.equals(name) && value == JsonToken.VALUE_NUMBER_INT) {
                    return OptionalLong.of(json.getLongValue());
                }
                json.skipChildren();
            }
        } catch (IOException e) {
            log.debug(
                    "Could not parse the management API response: {}",
                    e.getClass().getSimpleName());
        }
        return OptionalLong.empty();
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
