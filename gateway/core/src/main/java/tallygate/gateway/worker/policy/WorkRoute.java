package tallygate.gateway.worker.policy;

import java.time.Duration;
import tallygate.callback.handler.Handler;
import tallygate.config.value.DurationText;

/**
 * A route's handler, retry policy and limits.
 *
 * @param name as stored in the task rows
 * @param version distinguishes this handler from those of other nodes; at most 64 characters, may be empty
 */
public record WorkRoute(
        String name, String version, Handler handler, RetryPolicy policy, Limits limits, RouteRules rules) {
    private static final int VERSION_CHARS_MAX = 64;

    /** With {@link RouteRules#DEFAULT}. */
    public WorkRoute(String name, Handler handler, RetryPolicy policy, Limits limits) {
        this(name, "", handler, policy, limits, RouteRules.DEFAULT);
    }

    public WorkRoute {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a route needs a name");
        }
        if (version.length() > VERSION_CHARS_MAX) {
            throw new IllegalArgumentException("a version has at most 64 characters, has " + version.length());
        }
    }

    public WorkRoute withHandler(Handler other) {
        return new WorkRoute(name, version, other, policy, limits, rules);
    }

    /**
     * A route's capacity on one node. It is not shared, so a hung receiver blocks only its own route.
     *
     * @param concurrency calls at the same time, 1..10,000
     * @param waiting leased tasks that may queue for a slot, 0..10,000; allows larger claims
     * @param runMax after this a call is interrupted and its slot reused, in case the handler's own timeouts fail
     * @param rate calls that may start in any one second; 0 for no limit
     */
    public record Limits(int concurrency, int waiting, Duration runMax, int rate) {
        public static final Limits DEFAULT = new Limits(64, 192, Duration.ofMinutes(1));

        private static final int BOUND = 10_000;

        public Limits(int concurrency, int waiting, Duration runMax) {
            this(concurrency, waiting, runMax, 0);
        }

        public Limits {
            if (concurrency < 1 || concurrency > BOUND) {
                throw new IllegalArgumentException("concurrency must be 1.." + BOUND + ", was " + concurrency);
            }
            if (waiting < 0 || waiting > BOUND) {
                throw new IllegalArgumentException("waiting must be 0.." + BOUND + ", was " + waiting);
            }
            if (runMax.isNegative() || runMax.isZero()) {
                throw new IllegalArgumentException("runMax must be above 0, was " + DurationText.format(runMax));
            }
        }
    }
}
