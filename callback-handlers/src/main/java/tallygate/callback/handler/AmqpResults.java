package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads consumers' results from a RabbitMQ queue until its {@link AmqpLink} fails, passes them to a {@link ResultSink}
 * in batches, and acknowledges those that the sink takes. A batch is whatever arrived during the previous one.
 */
final class AmqpResults extends DefaultConsumer {
    private static final Logger log = LoggerFactory.getLogger(AmqpResults.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** @param isAccepted a waiting attempt has already taken the result, so the message only has to be acknowledged */
    private record Message(long tag, byte[] body, boolean isAccepted) {}

    private final AmqpLink link;
    private final String queue;
    private final ResultSink results;
    /** Bounded by the channel's prefetch count. */
    private final BlockingQueue<Message> arrived = new LinkedBlockingQueue<>();

    private AmqpResults(Channel channel, AmqpLink link, String queue, ResultSink results) {
        super(channel);
        this.link = link;
        this.queue = queue;
        this.results = results;
    }

    static void consume(AmqpLink link, String queue, ResultSink results) throws IOException {
        Channel channel = AmqpTopology.channel(link.connection());
        var consumer = new AmqpResults(channel, link, queue, results);
        channel.basicQos(ResultSink.BATCH_MAX);
        boolean isPaused = results.isPaused();
        if (!isPaused) {
            channel.basicConsume(queue, false, consumer);
        }
        Thread.ofPlatform().daemon().name("amqp-results").start(() -> consumer.run(isPaused));
    }

    /** The broker cancels a consumer when its queue is deleted or the queue's node fails. */
    @Override
    public void handleCancel(String tag) {
        log.warn("queue={} the broker cancelled the result consumer; reconnecting", queue);
        link.invalidate();
    }

    /** This channel can close alone, for example after the broker's acknowledgement timeout. */
    @Override
    public void handleShutdownSignal(String tag, ShutdownSignalException cause) {
        link.invalidate();
    }

    @Override
    public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
        // This node's own results free their slots at once, also while a batch of another node's is being stored.
        arrived.add(new Message(envelope.getDeliveryTag(), body, results.acceptIfAwaited(body)));
    }

    private void run(boolean wasPaused) {
        try {
            if (wasPaused) {
                while (getChannel().isOpen() && results.isPaused()) {
                    Thread.sleep(PAUSE);
                }
                getChannel().basicConsume(queue, false, this);
            }
            List<Message> batch = new ArrayList<>();
            while (getChannel().isOpen()) {
                if (batch.isEmpty()) {
                    Optional.ofNullable(arrived.poll(PAUSE.toMillis(), TimeUnit.MILLISECONDS))
                            .ifPresent(batch::add);
                } else {
                    Thread.sleep(PAUSE);
                }
                arrived.drainTo(batch);
                if (!batch.isEmpty()) {
                    batch = new ArrayList<>(settle(batch));
                }
            }
        } catch (IOException | ShutdownSignalException | InterruptedException e) {
            log.debug("queue={} results will be redelivered: {}", queue, AmqpTopology.reason(e));
        } catch (RuntimeException e) {
            log.error("queue={} could not apply results; reconnecting", queue, e);
        } finally {
            link.invalidate();
        }
    }

    /**
     * @return the messages to offer to the sink again. They are not requeued, since a quorum queue drops a message that
     *     is requeued too often
     */
    private List<Message> settle(List<Message> batch) throws IOException {
        List<Message> open =
                batch.stream().filter(message -> !message.isAccepted()).toList();
        List<Message> again = results.acceptAll(open.stream().map(Message::body).toList()).stream()
                .mapToObj(open::get)
                .toList();
        if (again.isEmpty()) {
            getChannel().basicAck(batch.getLast().tag(), true);
            return again;
        }
        for (Message message : batch) {
            if (!again.contains(message)) {
                getChannel().basicAck(message.tag(), false);
            }
        }
        return again;
    }
}
