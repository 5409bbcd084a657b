package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One broker connection with a publishing and a result-consuming channel. It is never recovered: on failure,
 * unconfirmed publishes are notified and a new link is opened.
 */
final class AmqpLink implements AutoCloseable {
    /** The broker's response to a publish. */
    sealed interface Published {
        /** It is in a queue, on disk where the queue is durable. */
        record Confirmed() implements Published {}

        /** The message was unroutable. */
        record Returned(String why) implements Published {}

        /** The broker refused it. */
        record Refused() implements Published {}

        /** The connection closed before the confirm, so the message may be queued. */
        record Lost(String why) implements Published {}
    }

    private record Outstanding(String publication, CompletableFuture<Published> answer) {}

    /** Correlates a returned message with its publish. */
    private static final String PUBLICATION = "tallygate-publication";

    private final Connection connection;
    private final Channel channel;
    private final AmqpConfig.Queues queues;
    private final ReentrantLock publishing = new ReentrantLock();
    private final NavigableMap<Long, Outstanding> outstanding = new ConcurrentSkipListMap<>();
    private final Map<String, String> returned = new ConcurrentHashMap<>();
    private volatile boolean isInvalid;

    /** Takes ownership of the connection. The topology must already be declared. */
    AmqpLink(Connection connection, AmqpConfig.Queues queues) throws IOException {
        this.connection = connection;
        this.queues = queues;
        this.channel = AmqpTopology.channel(connection);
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
                String why = returned.remove(message.publication());
                message.answer()
                        .complete(
                                why != null
                                        ? new Published.Returned(why)
                                        : isAcked ? new Published.Confirmed() : new Published.Refused());
            }
        });
    }

    private void failPending(ShutdownSignalException cause) {
        String why = AmqpTopology.reason(cause);
        outstanding.forEach((tag, message) -> {
            if (outstanding.remove(tag, message)) {
                message.answer().complete(new Published.Lost(why));
            }
        });
    }

    boolean isOpen() {
        return !isInvalid && channel.isOpen();
    }

    /** Marks this link for replacement. */
    void invalidate() {
        isInvalid = true;
    }

    /** Publishes a persistent, mandatory message. */
    CompletableFuture<Published> publish(AMQP.BasicProperties properties, byte[] body) {
        var answer = new CompletableFuture<Published>();
        publishing.lock();
        try {
            long tag = channel.getNextPublishSeqNo();
            String publication = Long.toString(tag);
            Map<String, Object> headers = new HashMap<>(properties.getHeaders());
            headers.put(PUBLICATION, publication);
            outstanding.put(tag, new Outstanding(publication, answer));
            channel.basicPublish(
                    queues.exchange(),
                    queues.queue(),
                    true,
                    properties.builder().headers(headers).build(),
                    body);
        } catch (IOException | ShutdownSignalException e) {
            answer.complete(new Published.Lost(AmqpTopology.reason(e)));
        } finally {
            publishing.unlock();
        }
        if (!channel.isOpen()) {
            // The channel closed after the shutdown listener had failed the pending publishes.
            answer.complete(new Published.Lost("the channel closed while the message was sent"));
        }
        return answer;
    }

    Connection connection() {
        return connection;
    }

    @Override
    public void close() {
        connection.abort(2_000);
    }
}
