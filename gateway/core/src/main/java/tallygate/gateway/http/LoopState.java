package tallygate.gateway.http;

import io.netty.channel.EventLoop;
import io.netty.util.AsciiString;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.value.DurationText;

/**
 * State shared by the connections of one event loop. Confined to that loop, except for {@link #lag}.
 *
 * <p>A single periodic tick checks all deadlines, which avoids a timer per request.
 */
final class LoopState {
    static final Duration TICK = Duration.ofMillis(100);

    private static final DateTimeFormatter HTTP_DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private static final Logger log = LoggerFactory.getLogger(LoopState.class);

    private final EventLoop loop;
    private final Clock clock;
    private final LongSupplier nanos;
    private final ResponseQueue responses;
    private final List<Connection> connections = new ArrayList<>();
    private final Deque<Orphan> orphans = new ArrayDeque<>();
    private final UnusedConnections unused;
    private boolean isInTurn;
    private long dateSecond = Long.MIN_VALUE;
    private AsciiString date = AsciiString.EMPTY_STRING;
    private long turnStartedAt;
    private volatile long tickedAt;
    private volatile long lagNanos;

    /** A request whose client disconnected. It counts as in flight until its handler finishes. */
    private record Orphan(Exchange exchange, long until, Runnable release) {}

    LoopState(EventLoop loop, Clock clock, LongSupplier nanos) {
        this.loop = loop;
        this.clock = clock;
        this.nanos = nanos;
        this.responses = new ResponseQueue(loop);
        this.tickedAt = nanos.getAsLong();
        this.unused = new UnusedConnections(tickedAt);
    }

    void start() {
        loop.scheduleWithFixedDelay(this::tickSafely, TICK.toNanos(), TICK.toNanos(), TimeUnit.NANOSECONDS);
    }

    EventLoop loop() {
        return loop;
    }

    ResponseQueue responses() {
        return responses;
    }

    long now() {
        return nanos.getAsLong();
    }

    /**
     * When the loop took the first of the requests that it is working through. All of them had arrived by then. The loop
     * runs its tasks only after them, so a task ends the turn.
     */
    long turnStartedAt() {
        if (!isInTurn) {
            isInTurn = true;
            turnStartedAt = now();
            loop.execute(() -> isInTurn = false);
        }
        return turnStartedAt;
    }

    void add(Connection connection) {
        connection.slot(connections.size());
        connections.add(connection);
    }

    /** Swaps in the last element, which a tick iterating backwards has already visited. */
    void remove(Connection connection) {
        Connection last = connections.removeLast();
        if (last != connection) {
            connections.set(connection.slot(), last);
            last.slot(connection.slot());
        }
    }

    /** The best candidate for eviction, if any connection is idle. */
    Optional<Connection> longestUnused() {
        return unused.longest(connections, now());
    }

    void orphan(Exchange exchange, long until, Runnable release) {
        orphans.add(new Orphan(exchange, until, release));
    }

    /** The Date header's value. */
    AsciiString date() {
        Instant now = clock.instant();
        if (now.getEpochSecond() != dateSecond) {
            dateSecond = now.getEpochSecond();
            date = new AsciiString(HTTP_DATE.format(now));
        }
        return date;
    }

    /** The larger of the last tick's delay and the time by which the next is overdue. */
    Duration lag() {
        long overdue = nanos.getAsLong() - tickedAt - TICK.toNanos();
        return Duration.ofNanos(Math.max(0, Math.max(lagNanos, overdue)));
    }

    /** An exception would cancel the periodic tick, and with it every deadline on this loop. */
    private void tickSafely() {
        try {
            tick();
        } catch (RuntimeException e) {
            log.error("loop={} deadline check failed; retrying in {}", loop, DurationText.format(TICK), e);
        }
    }

    private void tick() {
        long now = nanos.getAsLong();
        lagNanos = now - tickedAt - TICK.toNanos();
        tickedAt = now;
        for (int i = connections.size() - 1; i >= 0; i--) {
            if (i < connections.size()) {
                connections.get(i).tick(now);
            }
        }
        while (!orphans.isEmpty() && orphans.peek().until() - now <= 0) {
            Orphan orphan = orphans.remove();
            if (orphan.exchange().expire()) {
                orphan.release().run();
            }
        }
    }

    /** A copy of the connection list. */
    List<Connection> connections() {
        return List.copyOf(connections);
    }
}
