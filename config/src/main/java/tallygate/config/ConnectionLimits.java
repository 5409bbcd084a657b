package tallygate.config;

import java.time.Duration;
import java.util.List;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.DurationText;

/**
 * Limits on the number and lifetime of connections.
 *
 * @param connectionsPerAddressMax per client address (IPv6: per /64); trusted proxies are exempt
 * @param handshakesMax concurrent TLS handshakes
 */
public record ConnectionLimits(
        int connectionsMax,
        int connectionsPerAddressMax,
        int handshakesMax,
        int requestsPerConnectionMax,
        Duration connectionAgeMax) {
    private static final Key<Integer> CONNECTIONS = Key.of(
                    "connection-limits.connections-max", Kinds.integer(1, 1_000_000))
            .or("10000");
    private static final Key<Integer> CONNECTIONS_PER_ADDRESS = Key.of(
                    "connection-limits.connections-per-address-max", Kinds.integer(1, 1_000_000))
            .or("2000");
    private static final Key<Integer> HANDSHAKES = Key.of(
                    "connection-limits.handshakes-max", Kinds.integer(1, 1_000_000))
            .or("512");
    private static final Key<Integer> REQUESTS_PER_CONNECTION = Key.of(
                    "connection-limits.requests-per-connection-max", Kinds.integer(1, 1_000_000_000))
            .or("1000");
    private static final Key<Duration> CONNECTION_AGE = Key.of(
                    "connection-limits.connection-age-max", Kinds.duration("1s", "1d"))
            .or("5m");

    static final List<Key<?>> KEYS =
            List.of(CONNECTIONS, CONNECTIONS_PER_ADDRESS, HANDSHAKES, REQUESTS_PER_CONNECTION, CONNECTION_AGE);

    public ConnectionLimits {
        if (connectionsMax < 1 || connectionsPerAddressMax < 1 || handshakesMax < 1 || requestsPerConnectionMax < 1) {
            throw new IllegalArgumentException("connection limits must be positive");
        }
        if (!connectionAgeMax.isPositive()) {
            throw new IllegalArgumentException(
                    "connection-age-max must be positive, got " + DurationText.format(connectionAgeMax));
        }
    }

    static ConnectionLimits from(Section section) {
        return new ConnectionLimits(
                section.value(CONNECTIONS),
                section.value(CONNECTIONS_PER_ADDRESS),
                section.value(HANDSHAKES),
                section.value(REQUESTS_PER_CONNECTION),
                section.value(CONNECTION_AGE));
    }
}
