package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import tallygate.callback.Sentence;
import tallygate.callback.handler.AmqpQueue.Sent;

/**
 * Two connections to a broker. One only publishes, because during a memory or disk alarm the broker stops reading from
 * a connection that does. A link is never recovered: when it fails, unconfirmed publishes complete as lost and
 * {@link AmqpLinks} opens a new one.
 */
final class AmqpLink implements AutoCloseable {

    private record Outstanding(String publication, CompletableFuture<Sent> result) {}

    /** Correlates a returned message with its publish. */
    private static final String PUBLICATION = "tallygate-publication";

    private final Connection connection;
    private final Connection publisher;
    private final Channel channel;
    private final AmqpConfig.Queues queues;
    private final ReentrantLock publishing = new ReentrantLock();
    private final NavigableMap<Long, Outstanding> outstanding = new ConcurrentSkipListMap<>();
    private final Map<String, String> returned = new ConcurrentHashMap<>();
    private volatile boolean isInvalid;
    private volatile Optional<Sentence> alarm = Optional.empty();

    /** Takes ownership of the connections. The topology must already be declared. */
    AmqpLink(Connection connection, Connection publisher, AmqpConfig.Queues queues) throws IOException {
        this.connection = connection;
        this.queues = queues;
        this.publisher = publisher;
        this.channel = AmqpTopology.channel(publisher);
        publisher.addBlockedListener(
                reason -> alarm = Optional.of(Sentence.of("outcome.broker-alarm", reason)),
                () -> alarm = Optional.empty());
        channel.confirmSelect();
        channel.addReturnListener(message -> returned.put(
                String.valueOf(message.getProperties().getHeaders().get(PUBLICATION)),
                message.getReplyCode() + " " + message.getReplyText()));
        channel.addConfirmListener(
                (tag, multiple) -> onConfirm(tag, multiple, true), (tag, multiple) -> onConfirm(tag, multiple, false));
        channel.addShutdownListener(this::failPending);
    }

    private void onConfirm(long tag, boolean isMultiple, boolean isAcked) {
        NavigableMap<Long, Outstanding> confirmed =
                isMultiple ? outstanding.headMap(tag, true) : outstanding.subMap(tag, true, tag, true);
        confirmed.forEach((each, message) -> {
            if (outstanding.remove(each, message)) {
                // The broker sends a return before the confirmation of the same message.
                String returnReason = returned.remove(message.publication());
                Sent confirmation = isAcked ? new Sent.Confirmed() : new Sent.Refused();
                message.result().complete(returnReason == null ? confirmation : unroutable(returnReason));
            }
        });
    }

    private Sent unroutable(String why) {
        return new Sent.Misconfigured(Sentence.of("outcome.unbound", queues.exchange(), queues.queue(), why));
    }

    private void failPending(ShutdownSignalException cause) {
        Sentence why = AmqpTopology.reason(cause);
        outstanding.forEach((tag, message) -> {
            if (outstanding.remove(tag, message)) {
                message.result().complete(new Sent.Lost(why));
            }
        });
    }

    boolean isOpen() {
        return !isInvalid && channel.isOpen() && connection.isOpen();
    }

    /** The broker announces an alarm in response to the first message that it blocks. */
    Optional<Sentence> alarm() {
        return alarm;
    }

    /** Marks this link for replacement. */
    void invalidate() {
        isInvalid = true;
    }

    /** Publishes a mandatory message. It completes as misconfigured if the broker returns it as unroutable. */
    CompletableFuture<Sent> publish(AMQP.BasicProperties properties, byte[] body) {
        var result = new CompletableFuture<Sent>();
        publishing.lock();
        try {
            long tag = channel.getNextPublishSeqNo();
            String publication = Long.toString(tag);
            Map<String, Object> headers = new HashMap<>(properties.getHeaders());
            headers.put(PUBLICATION, publication);
            outstanding.put(tag, new Outstanding(publication, result));
            channel.basicPublish(
                    queues.exchange(),
                    queues.queue(),
                    true,
                    properties.builder().headers(headers).build(),
                    body);
        } catch (IOException | ShutdownSignalException e) {
            result.complete(new Sent.Lost(AmqpTopology.reason(e)));
        } finally {
            publishing.unlock();
        }
        if (!channel.isOpen()) {
            // The channel closed after the shutdown listener had failed the pending publishes.
            result.complete(new Sent.Lost(Sentence.of("outcome.channel-closed")));
        }
        return result;
    }

    /** For everything but publishing. */
    Connection connection() {
        return connection;
    }

    @Override
    public void close() {
        connection.abort(2_000);
        publisher.abort(2_000);
    }
}
