package tallygate.callback.provider;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An endpoint's settings other than its keys.
 *
 * @param endpoint its name in the URL
 * @param publicUrl the URL registered with the provider, if a proxy rewrites it
 * @param merchantId the first accepted merchant, for API calls and test callbacks
 * @param appId the first accepted application, for API calls and test callbacks
 * @param tolerance overrides the provider's maximum timestamp age
 * @param environment the provider environment that calls this endpoint
 * @param appIds the accepted applications, if the payload names one; empty accepts any
 * @param merchantIds the same for merchants
 */
public record EndpointOptions(
        String endpoint,
        Optional<String> publicUrl,
        Optional<String> merchantId,
        Optional<String> appId,
        Optional<Duration> tolerance,
        Environment environment,
        List<String> appIds,
        List<String> merchantIds) {
    /** Less would not cover clock skew and latency; more than the maximum would not prevent replays. */
    public static final Duration TOLERANCE_MIN = Duration.ofSeconds(1);

    public static final Duration TOLERANCE_MAX = Duration.ofDays(7);

    /** The provider environment that calls an endpoint. */
    public enum Environment {
        ANY,
        LIVE,
        TEST;

        /** Whether test events are always held. */
        public boolean holdsTestEvents() {
            return this == LIVE;
        }
    }

    public EndpointOptions {
        tolerance.ifPresent(EndpointOptions::checkTolerance);
        appIds = List.copyOf(appIds);
        merchantIds = List.copyOf(merchantIds);
    }

    private static void checkTolerance(Duration tolerance) {
        if (tolerance.compareTo(TOLERANCE_MIN) < 0 || tolerance.compareTo(TOLERANCE_MAX) > 0) {
            throw new IllegalArgumentException("tolerance must be 1s..7d, was " + tolerance.toSeconds() + "s");
        }
    }

    /** Default options. */
    public static EndpointOptions named(String endpoint) {
        return new EndpointOptions(
                endpoint,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Environment.ANY,
                List.of(),
                List.of());
    }
}
