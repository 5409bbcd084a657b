package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import tallygate.callback.Explained;
import tallygate.callback.ExplainedIOException;
import tallygate.callback.Sentence;
import tallygate.callback.handler.AmqpConfig.Queues;

/**
 * A route's exchanges and queues. A rejected message is dead-lettered through {@code EXCHANGE.retry} to {@code
 * QUEUE.retry} and returns after the retry delay. The broker counts retries in {@code x-death}; at its limit the
 * consumer moves the message to {@code QUEUE.manual}.
 */
final class AmqpTopology {
    private AmqpTopology() {}

    /** Declares what is missing; everything is durable. */
    static void declare(Connection connection, Queues queues) throws IOException {
        try (Channel channel = channel(connection)) {
            channel.exchangeDeclare(queues.exchange(), BuiltinExchangeType.DIRECT, true);
            channel.exchangeDeclare(queues.retryExchange(), BuiltinExchangeType.DIRECT, true);
            declareQueue(
                    channel,
                    queues.type(),
                    queues.queue(),
                    Map.of(
                            "x-dead-letter-exchange",
                            queues.retryExchange(),
                            "x-dead-letter-routing-key",
                            queues.queue()));
            declareQueue(
                    channel,
                    queues.type(),
                    queues.retryQueue(),
                    Map.of(
                            "x-message-ttl",
                            queues.retryDelay().toMillis(),
                            "x-dead-letter-exchange",
                            queues.exchange(),
                            "x-dead-letter-routing-key",
                            queues.queue()));
            declareQueue(channel, queues.type(), queues.manualQueue(), Map.of());
            declareQueue(channel, queues.type(), queues.resultQueue(), Map.of());
            channel.queueBind(queues.queue(), queues.exchange(), queues.queue());
            channel.queueBind(queues.retryQueue(), queues.retryExchange(), queues.queue());
        } catch (TimeoutException e) {
            throw new ExplainedIOException(Sentence.of("outcome.channel-stuck"), e);
        }
    }

    private static void declareQueue(Channel channel, Optional<String> type, String name, Map<String, Object> arguments)
            throws IOException {
        Map<String, Object> all = new HashMap<>(arguments);
        type.ifPresent(value -> all.put("x-queue-type", value));
        channel.queueDeclare(name, true, false, false, all);
    }

    /** Fails when the exchange, or the result queue where one is needed, is not there. */
    static void check(Connection connection, Queues queues, boolean needsResults) throws IOException {
        try (Channel channel = channel(connection)) {
            channel.exchangeDeclarePassive(queues.exchange());
            if (needsResults) {
                channel.queueDeclarePassive(queues.resultQueue());
            }
        } catch (TimeoutException e) {
            throw new ExplainedIOException(Sentence.of("outcome.channel-stuck"), e);
        }
    }

    static Channel channel(Connection connection) throws IOException {
        return connection
                .openChannel()
                .orElseThrow(() -> new ExplainedIOException(Sentence.of("outcome.channel-limit")));
    }

    /** Whether the broker reports a missing resource, a conflicting declaration or denied access. */
    static boolean isMisconfiguration(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ShutdownSignalException signal) {
                int code = code(signal);
                return code == AMQP.NOT_FOUND
                        || code == AMQP.PRECONDITION_FAILED
                        || code == AMQP.ACCESS_REFUSED
                        || code == AMQP.NOT_ALLOWED
                        || code == AMQP.RESOURCE_LOCKED;
            }
        }
        return false;
    }

    private static int code(ShutdownSignalException signal) {
        return switch (signal.getReason()) {
            case AMQP.Channel.Close close -> close.getReplyCode();
            case AMQP.Connection.Close close -> close.getReplyCode();
            case null, default -> 0;
        };
    }

    /** The broker's reply text, if any. It names exchanges and queues, never message contents. */
    static Sentence reason(Throwable e) {
        return e instanceof Explained explained ? explained.sentence() : Sentence.verbatim(brokersWords(e));
    }

    private static String brokersWords(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ShutdownSignalException signal) {
                switch (signal.getReason()) {
                    case AMQP.Channel.Close close -> {
                        return close.getReplyText();
                    }
                    case AMQP.Connection.Close close -> {
                        return close.getReplyText();
                    }
                    case null, default -> {}
                }
            }
        }
        String message = e.getMessage();
        return message == null ? e.getClass().getSimpleName() : message;
    }
}
