package tallygate.gateway.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.http.Connection.Phase;

/**
 * Ranks one event loop's idle connections for eviction: first those with an incomplete head, since real clients send it
 * at once, then keep-alive ones, oldest first. The list is rebuilt at most once per tick, so a connection flood does
 * not cause a scan per connection. Confined to the loop.
 */
final class UnusedConnections {
    /** Connections used more recently are never evicted. */
    static final Duration UNUSED_MIN = Duration.ofSeconds(1);

    private final Deque<Candidate> candidates = new ArrayDeque<>();
    private long scannedAt;

    /** @param since time of last use; if it has changed, the connection is no longer a candidate */
    private record Candidate(Connection connection, boolean hasIncompleteHead, long since) {
        static Candidate of(Connection connection) {
            return new Candidate(connection, connection.is(Phase.HEAD), connection.phaseStartedAt());
        }

        boolean isUnusedStill() {
            return connection.isEvictable() && connection.phaseStartedAt() == since;
        }
    }

    UnusedConnections(long now) {
        scannedAt = now - LoopState.TICK.toNanos();
    }

    /** @param all the loop's connections at present */
    Optional<Connection> longest(List<Connection> all, long now) {
        Optional<Connection> known = longestKnown();
        if (known.isPresent() || now - scannedAt < LoopState.TICK.toNanos()) {
            return known;
        }
        scannedAt = now;
        all.stream()
                .filter(connection ->
                        connection.isEvictable() && now - connection.phaseStartedAt() >= UNUSED_MIN.toNanos())
                .map(Candidate::of)
                .sorted(Comparator.comparing(Candidate::hasIncompleteHead, Comparator.reverseOrder())
                        .thenComparingLong(unused -> unused.since() - now))
                .forEach(candidates::add);
        return longestKnown();
    }

    private Optional<Connection> longestKnown() {
        while (!candidates.isEmpty()) {
            Candidate next = candidates.remove();
            if (next.isUnusedStill()) {
                return Optional.of(next.connection());
            }
        }
        return Optional.empty();
    }
}
