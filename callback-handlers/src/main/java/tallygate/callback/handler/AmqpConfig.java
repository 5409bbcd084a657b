package tallygate.callback.handler;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import tallygate.callback.outbound.TimeoutText;

/**
 * Settings of handler kind {@code amqp}, which publishes tasks to RabbitMQ.
 *
 * @param server {@code amqp://user:password@host:port/vhost}, or {@code amqps}
 * @param queues the exchange and queue to publish to
 * @param doneWhen what ends a task
 * @param management {@code http://user:password@host:15672} of the management API, for the count of
 *     unacknowledged messages
 * @param confirmWait how long the broker may take to confirm a message
 */
public record AmqpConfig(URI server, Optional<URI> management, Queues queues, DoneWhen doneWhen, Duration confirmWait)
        implements HandlerConfig {
    /** A dead peer is detected after two missed heartbeats. */
    public static final int HEARTBEAT_SECONDS = 30;

    public static final Duration CONNECT_MAX = Duration.ofSeconds(5);

    public AmqpConfig {
        if (!"amqp".equals(server.getScheme()) && !"amqps".equals(server.getScheme())) {
            throw new IllegalArgumentException("the server's address must begin with amqp:// or amqps://");
        }
    }

    /**
     * The work queue and its companions: {@code NAME.retry} delays rejected messages, {@code NAME.manual} holds
     * abandoned ones and {@code NAME.results} carries results.
     *
     * @param exchange a direct exchange, with the queue name as routing key; {@code EXCHANGE.retry} receives rejected
     *     messages
     * @param retryDelay the delay before a rejected message is redelivered
     * @param isDeclared whether to create what is missing; otherwise that is a configuration error
     * @param type the {@code x-queue-type} of declared queues; empty for the virtual host's default
     */
    public record Queues(
            String exchange, String queue, Duration retryDelay, boolean isDeclared, Optional<String> type) {
        static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(10);

        public Queues {
            if (exchange.isBlank() || queue.isBlank()) {
                throw new IllegalArgumentException("an exchange and a queue need names");
            }
            if (retryDelay.toMillis() < 1 || retryDelay.compareTo(RETRY_DELAY_MAX) > 0) {
                throw new IllegalArgumentException("the retry delay must be 1 ms to " + TimeoutText.of(RETRY_DELAY_MAX)
                        + ", was " + TimeoutText.of(retryDelay) + "; use the route's retry policy for longer delays");
            }
        }

        String retryExchange() {
            return exchange + ".retry";
        }

        String retryQueue() {
            return queue + ".retry";
        }

        String manualQueue() {
            return queue + ".manual";
        }

        String resultQueue() {
            return queue + ".results";
        }
    }
}
