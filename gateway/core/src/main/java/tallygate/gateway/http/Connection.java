package tallygate.gateway.http;

import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import tallygate.config.ConnectionLimits;
import tallygate.gateway.http.proxy.Peer;

/** The phase and deadline of one connection. Shared by its pipeline handlers, on its event loop. */
final class Connection {
    /** Grace period before the minimum transfer rate applies. */
    private static final Duration RATE_GRACE = Duration.ofSeconds(2);

    enum Phase {
        /** Between two requests. */
        IDLE,
        HEAD,
        BODY,
        /** The handler has the request; pipelined requests wait. */
        ANSWER,
        /** The final response is written; further input is discarded. */
        LINGER
    }

    private final ListenerState listener;
    private final LoopState loop;
    private final SocketChannel channel;
    private final long openedAt;
    private Peer peer;
    private volatile List<String> clientNames = List.of();
    private Phase phase = Phase.HEAD;
    private long deadline;
    private long phaseStartedAt;
    private long bodyBytes;
    private int requests;
    private int writes;
    private long writingSince;
    private boolean reading;
    private boolean closesWhenWritten;
    private int slot;

    Connection(ListenerState listener, LoopState loop, SocketChannel channel) {
        this.listener = listener;
        this.loop = loop;
        this.channel = channel;
        this.openedAt = loop.now();
        this.peer = Peer.of(
                channel.remoteAddress().getAddress(), false, listener.config().proxies());
        begin(Phase.HEAD);
    }

    ListenerState listener() {
        return listener;
    }

    ListenerConfig config() {
        return listener.config();
    }

    LoopState loop() {
        return loop;
    }

    Channel channel() {
        return channel;
    }

    Peer peer() {
        return peer;
    }

    /** A PROXY header named the real client, or TLS is up. */
    void peer(InetAddress address, boolean secure) {
        peer = Peer.of(address, secure, config().proxies());
    }

    /** Names in the client's certificate; none without one. */
    List<String> clientNames() {
        return clientNames;
    }

    void clientNames(List<String> names) {
        clientNames = names;
    }

    Phase phase() {
        return phase;
    }

    boolean is(Phase other) {
        return phase == other;
    }

    void begin(Phase next) {
        Deadlines deadlines = config().deadlines();
        Duration limit = switch (next) {
            case IDLE -> deadlines.idle();
            case HEAD -> deadlines.head();
            case BODY -> deadlines.body();
            case ANSWER -> deadlines.answer();
            case LINGER -> deadlines.linger();
        };
        phase = next;
        phaseStartedAt = next == Phase.ANSWER ? loop.turnStartedAt() : loop.now();
        deadline = phaseStartedAt + limit.toNanos();
        bodyBytes = 0;
    }

    /** True if no complete request head has arrived since the last response and no response is pending. */
    boolean isEvictable() {
        return writes == 0 && channel.isActive() && (phase == Phase.IDLE || phase == Phase.HEAD);
    }

    /** Whether the request has spent half of its time waiting for the event loop. It then gets 503 unhandled. */
    boolean isLate() {
        return loop.now() - phaseStartedAt > (deadline - phaseStartedAt) / 2;
    }

    long phaseStartedAt() {
        return phaseStartedAt;
    }

    long deadline() {
        return deadline;
    }

    void received(int count) {
        bodyBytes += count;
    }

    /** Counts a request, and returns whether the connection must close after its response. */
    boolean isLastRequest() {
        requests++;
        ConnectionLimits limits = config().connections();
        return listener.isClosing()
                || requests >= limits.requestsPerConnectionMax()
                || loop.now() - openedAt >= limits.connectionAgeMax().toNanos();
    }

    /** True during a read; responses written meanwhile are flushed together. */
    boolean isReading() {
        return reading;
    }

    void reading(boolean now) {
        reading = now;
    }

    void writeStarted() {
        if (writes++ == 0) {
            writingSince = loop.now();
        }
    }

    void writeEnded() {
        writes--;
        writingSince = loop.now();
        if (writes == 0 && closesWhenWritten) {
            channel.close();
        }
    }

    /** Half-closes the connection and discards input until the client closes too. */
    void shutOutput() {
        channel.shutdownOutput();
    }

    void closeWhenWritten() {
        closesWhenWritten = true;
        if (writes == 0) {
            channel.close();
        }
    }

    /** Checks the deadlines. One that has passed is fired as an {@link Expired} event, on which the pipeline acts. */
    void tick(long now) {
        if (writes > 0 && now - writingSince >= config().deadlines().write().toNanos()) {
            expire(Expired.WRITE);
        } else if (now - deadline >= 0) {
            expire(
                    switch (phase) {
                        case IDLE -> Expired.IDLE;
                        case HEAD -> Expired.HEAD;
                        case BODY -> Expired.BODY;
                        case ANSWER -> Expired.ANSWER;
                        case LINGER -> Expired.LINGER;
                    });
        } else if (phase == Phase.BODY && isTooSlow(now)) {
            expire(Expired.BODY_TOO_SLOW);
        }
    }

    private boolean isTooSlow(long now) {
        long elapsed = now - phaseStartedAt;
        long due = (long) config().deadlines().bodyBytesPerSecond() * (elapsed / 1_000_000) / 1_000;
        return elapsed >= RATE_GRACE.toNanos() && bodyBytes < due;
    }

    private void expire(Expired what) {
        listener.metrics().expired(what);
        channel.pipeline().fireUserEventTriggered(what);
    }

    /** The connection's index in its {@link LoopState}'s list. */
    int slot() {
        return slot;
    }

    void slot(int index) {
        slot = index;
    }
}
