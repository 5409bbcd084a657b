package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.ServerAddress;

/** Keeps one {@link AmqpLink} open. It connects on demand, and also in the background if the route consumes results. */
final class AmqpLinks implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AmqpLinks.class);
    private static final int CONNECT_MILLIS_MAX = (int) AmqpConfig.CONNECT_MAX.toMillis();

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final AmqpConfig config;
    private final ResultSink results;
    private final LongSupplier nanos;
    private final ConnectionFactory factory;
    private final ReentrantLock opening = new ReentrantLock();
    private final Thread reconnectThread;
    private volatile @Nullable AmqpLink link;
    private volatile boolean isClosed;
    private long failedNanos;
    private ConnectResult lastFailure = new ConnectResult.Unreachable(Sentence.of("outcome.not-tried"));

    /** A link, or why there is none. */
    sealed interface ConnectResult {
        record Open(AmqpLink link) implements ConnectResult {}

        /** The broker cannot be reached. */
        record Unreachable(Sentence why) implements ConnectResult {}

        /** The broker rejects our settings: wrong password, missing exchange or conflicting queue declaration. */
        record Misconfigured(Sentence why) implements ConnectResult {}
    }

    AmqpLinks(AmqpConfig config, ResultSink results, LongSupplier nanos) {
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

    static ConnectionFactory factory(AmqpConfig config) {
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
        factory.setChannelRpcTimeout(2 * CONNECT_MILLIS_MAX);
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
                return new ConnectResult.Unreachable(Sentence.of("outcome.handler-closed"));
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
        List<Connection> connections = new ArrayList<>();
        try {
            String name = "tallygate " + config.queues().queue();
            connections.add(factory.newConnection(name));
            prepare(connections.getFirst());
            connections.add(factory.newConnection(name + " publisher"));
            var opened = new AmqpLink(connections.getFirst(), connections.getLast(), config.queues());
            if (needsResults()) {
                AmqpResults.consume(opened, config.queues().resultQueue(), results);
            }
            link = opened;
            if (isClosed) {
                opened.close();
            }
            log.info("queue={} connected to the broker", config.queues().queue());
            return new ConnectResult.Open(opened);
        } catch (IOException | TimeoutException | RuntimeException e) {
            connections.forEach(connection -> connection.abort(1_000));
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
            return new ConnectResult.Misconfigured(Sentence.of("outcome.broker-login"));
        }
        if (e instanceof UnknownHostException) {
            return new ConnectResult.Misconfigured(Sentence.of("outcome.broker-host"));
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

    /** Why the queue's messages cannot be answered now; empty if they can, or if that is not known. */
    Optional<Sentence> obstacle() {
        AmqpLink current = link;
        if (current == null || !current.isOpen()) {
            return Optional.empty();
        }
        String name = config.queues().queue();
        // A consumer that polls with basic.get is not counted, but empties the queue.
        return current.alarm()
                .or(() -> inspect(current, name)
                        .filter(queue -> queue.getConsumerCount() == 0 && queue.getMessageCount() > 0)
                        .map(_ -> Sentence.of("saga-error.no-consumer", name)));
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
