package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.outbound.ServerAddress;

/** Keeps one {@link AmqpLink} open. It connects on demand, and also in the background if the route consumes results. */
final class AmqpLinks implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AmqpLinks.class);
    private static final int CONNECT_MILLIS_MAX = (int) AmqpConfig.CONNECT_MAX.toMillis();
    private static final int RESULT_BATCH_SIZE = 64;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final AmqpConfig config;
    private final Predicate<byte[]> results;
    private final LongSupplier nanos;
    private final ConnectionFactory factory;
    private final ReentrantLock opening = new ReentrantLock();
    private final Thread reconnectThread;
    private volatile @Nullable AmqpLink link;
    private volatile boolean isClosed;
    private long failedNanos;
    private ConnectResult lastFailure = new ConnectResult.Unreachable("not tried yet");

    /** A link, or why there is none. */
    sealed interface ConnectResult {
        record Open(AmqpLink link) implements ConnectResult {}

        /** The broker cannot be reached. */
        record Unreachable(String why) implements ConnectResult {}

        /** The broker rejects our settings: wrong password, missing exchange or conflicting queue declaration. */
        record Misconfigured(String why) implements ConnectResult {}
    }

    /** @param results handles a result message; returns false to have it redelivered */
    AmqpLinks(AmqpConfig config, Predicate<byte[]> results, LongSupplier nanos) {
        this.config = config;
        this.results = results;
        this.nanos = nanos;
        this.factory = factory(config);
        this.failedNanos = nanos.getAsLong() - PAUSE.toNanos();
        this.reconnectThread = Thread.ofVirtual().name("amqp-keeper").unstarted(this::keepConnected);
        if (needsResults()) {
            reconnectThread.start();
        }
    }

    private boolean needsResults() {
        return config.doneWhen() instanceof DoneWhen.Result;
    }

    private static ConnectionFactory factory(AmqpConfig config) {
        var factory = new ConnectionFactory();
        try {
            ServerAddress server = ServerAddress.of(config.server());
            factory.setUri(server.parsed());
            factory.setHost(server.host());
            if ("amqps".equals(config.server().getScheme())) {
                // setUri alone would trust every certificate.
                factory.useSslProtocol(SSLContext.getDefault());
                factory.enableHostnameVerification();
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "the broker's address cannot be used: " + e.getClass().getSimpleName(), e);
        }
        factory.setRequestedHeartbeat(AmqpConfig.HEARTBEAT_SECONDS);
        factory.setConnectionTimeout(CONNECT_MILLIS_MAX);
        factory.setHandshakeTimeout(CONNECT_MILLIS_MAX);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setTopologyRecoveryEnabled(false);
        factory.setSharedExecutor(Executors.newVirtualThreadPerTaskExecutor());
        return factory;
    }

    private void keepConnected() {
        while (!isClosed) {
            open();
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    /** Returns the open link, reconnecting at most once a second. */
    ConnectResult open() {
        AmqpLink current = link;
        if (current != null && current.isOpen()) {
            return new ConnectResult.Open(current);
        }
        opening.lock();
        try {
            current = link;
            if (current != null && current.isOpen()) {
                return new ConnectResult.Open(current);
            }
            if (isClosed) {
                return new ConnectResult.Unreachable("the handler is closed");
            }
            if (nanos.getAsLong() - failedNanos < PAUSE.toNanos()) {
                return lastFailure;
            }
            return connect(current);
        } finally {
            opening.unlock();
        }
    }

    private ConnectResult connect(@Nullable AmqpLink broken) {
        if (broken != null) {
            broken.close();
        }
        Connection connection = null;
        try {
            connection = factory.newConnection("tallygate " + config.queues().queue());
            prepare(connection);
            var opened = new AmqpLink(connection, config.queues());
            consumeResults(opened);
            link = opened;
            if (isClosed) {
                opened.close();
            }
            log.info("queue={} connected to the broker", config.queues().queue());
            return new ConnectResult.Open(opened);
        } catch (IOException | TimeoutException | RuntimeException e) {
            if (connection != null) {
                connection.abort(1_000);
            }
            failedNanos = nanos.getAsLong();
            ConnectResult failure = failure(e);
            if (!failure.equals(lastFailure)) {
                log.warn(
                        "queue={} cannot connect to the broker; retrying every second: {}",
                        config.queues().queue(),
                        failure);
            }
            lastFailure = failure;
            return failure;
        }
    }

    private static ConnectResult failure(Exception e) {
        if (e instanceof AuthenticationFailureException) {
            return new ConnectResult.Misconfigured("the broker rejected the user name or password");
        }
        if (e instanceof UnknownHostException) {
            return new ConnectResult.Misconfigured("the broker's host name is not known");
        }
        return AmqpTopology.isMisconfiguration(e)
                ? new ConnectResult.Misconfigured(AmqpTopology.reason(e))
                : new ConnectResult.Unreachable(AmqpTopology.reason(e));
    }

    private void prepare(Connection connection) throws IOException {
        if (config.queues().isDeclared()) {
            AmqpTopology.declare(connection, config.queues());
        } else {
            AmqpTopology.check(connection, config.queues(), needsResults());
        }
    }

    /** Restores a queue or binding that was deleted while the link was open, if the gateway declares them. */
    void redeclare(AmqpLink open) {
        try {
            prepare(open.connection());
        } catch (IOException | ShutdownSignalException e) {
            log.warn("queue={} could not be declared again: {}", config.queues().queue(), AmqpTopology.reason(e));
        }
    }

    private void consumeResults(AmqpLink owner) throws IOException {
        if (needsResults()) {
            Channel channel = AmqpTopology.channel(owner.connection());
            channel.basicQos(RESULT_BATCH_SIZE);
            channel.basicConsume(config.queues().resultQueue(), false, new ResultConsumer(channel, owner));
        }
    }

    private final class ResultConsumer extends DefaultConsumer {
        private final AmqpLink owner;

        private ResultConsumer(Channel channel, AmqpLink owner) {
            super(channel);
            this.owner = owner;
        }

        /** The broker cancels a consumer when its queue is deleted or the queue's node fails. */
        @Override
        public void handleCancel(String tag) {
            log.warn(
                    "queue={} the broker cancelled the result consumer; reconnecting",
                    config.queues().resultQueue());
            owner.invalidate();
        }

        /** This channel can close alone, for example after the broker's acknowledgement timeout. */
        @Override
        public void handleShutdownSignal(String tag, ShutdownSignalException cause) {
            owner.invalidate();
        }

        @Override
        public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body)
                throws IOException {
            if (results.test(body)) {
                getChannel().basicAck(envelope.getDeliveryTag(), false);
                return;
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            getChannel().basicNack(envelope.getDeliveryTag(), false, true);
        }
    }

    /** The gauges {@code ready}, {@code consumers}, {@code retrying} and {@code manual}; none without a connection. */
    Map<String, Double> depths() {
        AmqpLink current = link;
        var depths = new HashMap<String, Double>();
        if (current == null || !current.isOpen()) {
            return depths;
        }
        AmqpConfig.Queues queues = config.queues();
        inspect(current, queues.queue()).ifPresent(queue -> {
            depths.put("ready", (double) queue.getMessageCount());
            depths.put("consumers", (double) queue.getConsumerCount());
        });
        inspect(current, queues.retryQueue())
                .ifPresent(queue -> depths.put("retrying", (double) queue.getMessageCount()));
        inspect(current, queues.manualQueue())
                .ifPresent(queue -> depths.put("manual", (double) queue.getMessageCount()));
        return depths;
    }

    /** Querying a missing queue closes the channel, so each query gets its own. */
    private static Optional<AMQP.Queue.DeclareOk> inspect(AmqpLink link, String queue) {
        try (Channel channel = AmqpTopology.channel(link.connection())) {
            return Optional.of(channel.queueDeclarePassive(queue));
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            log.debug("queue={} could not read the queue depth: {}", queue, AmqpTopology.reason(e));
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        reconnectThread.interrupt();
        AmqpLink current = link;
        if (current != null) {
            current.close();
        }
    }
}
