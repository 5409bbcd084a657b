package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.TimeoutText;

/** Publishes to a RabbitMQ work queue with publisher confirms, and consumes its result queue. */
public final class AmqpQueue implements AutoCloseable {
    private final AmqpConfig config;
    private final AmqpLinks links;

    /** The result of a publish. */
    public sealed interface Sent {
        /** It is in the queue, on disk. */
        record Confirmed() implements Sent {}

        /** Nothing was sent: the broker cannot be reached. */
        record Away(Sentence why) implements Sent {}

        /** Not sent, or returned: an exchange or queue is missing, or access is denied. */
        record Misconfigured(Sentence why) implements Sent {}

        /** Nothing was sent: the broker has a memory or disk alarm. */
        record Blocked(Sentence why) implements Sent {}

        /** The broker sent a nack. */
        record Refused() implements Sent {}

        /** No confirm arrived, so the message may be queued. */
        record Lost(Sentence why) implements Sent {}
    }

    /**
     * @param results handles a result message; returns false to have it redelivered
     * @param isPaused no result is read while it holds
     * @param nanos a monotonic clock
     */
    public AmqpQueue(AmqpConfig config, Predicate<byte[]> results, BooleanSupplier isPaused, LongSupplier nanos) {
        this(config, ResultSink.oneByOne(results, isPaused), nanos);
    }

    AmqpQueue(AmqpConfig config, ResultSink results, LongSupplier nanos) {
        this.config = config;
        this.links = new AmqpLinks(config, results, nanos);
    }

    /**
     * Sends one message and waits for the broker's confirmation. This takes at most {@link AmqpConfig#confirmWait()},
     * plus the time to connect.
     *
     * @throws InterruptedException when the node stops; the message may be in the queue
     */
    public Sent send(AMQP.BasicProperties properties, byte[] body) throws InterruptedException {
        return switch (links.open()) {
            case AmqpLinks.ConnectResult.Unreachable(Sentence why) -> new Sent.Away(why);
            case AmqpLinks.ConnectResult.Misconfigured(Sentence why) ->
                new Sent.Misconfigured(Sentence.of("outcome.broker-error", why));
            case AmqpLinks.ConnectResult.Open(AmqpLink link) -> publish(link, properties, body);
        };
    }

    private Sent publish(AmqpLink link, AMQP.BasicProperties properties, byte[] body) throws InterruptedException {
        Optional<Sentence> alarm = link.alarm();
        if (alarm.isPresent()) {
            return new Sent.Blocked(alarm.get());
        }
        try {
            Sent sent = link.publish(properties, body).get(config.confirmWait().toNanos(), TimeUnit.NANOSECONDS);
            if (sent instanceof Sent.Misconfigured) {
                links.redeclare(link);
            }
            return sent;
        } catch (TimeoutException _) {
            return new Sent.Lost(
                    link.alarm().orElse(Sentence.of("outcome.timed-out", TimeoutText.of(config.confirmWait()))));
        } catch (ExecutionException e) {
            throw new IllegalStateException("a publish must not complete exceptionally", e);
        }
    }

    /** The name of the queue that results come back in. */
    public String resultQueue() {
        return config.queues().resultQueue();
    }

    /** Says that the queue has no consumer, or the broker an alarm; empty if neither is known. */
    public Optional<Sentence> obstacle() {
        return links.obstacle();
    }

    /** Depths by name; empty without a link. */
    public Map<String, Double> depths() {
        return links.depths();
    }

    @Override
    public void close() {
        links.close();
    }
}
