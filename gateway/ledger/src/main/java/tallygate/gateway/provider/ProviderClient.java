package tallygate.gateway.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.Sentence;
import tallygate.callback.provider.ForwardingStateQuery;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.runtime.TokenBucket;

/**
 * Queries providers for the state of payments, by the same rules for every caller: at most ten queries per second and
 * endpoint, one alert while the credentials are rejected, and a second try for an id that the provider does not know
 * yet. Thread-safe.
 */
public final class ProviderClient {
    /** A notification can arrive before the provider's API knows the object. */
    public static final Duration UNKNOWN_PAUSE = Duration.ofSeconds(10);

    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final int BURST = 21;
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

    /** One call of a {@link StateQuery}. */
    @FunctionalInterface
    public interface Call {
        Found run(QueryTools tools) throws InterruptedException;
    }

    /** The result of a query for a task. */
    public sealed interface Reply {
        record Answered(Found found) implements Reply {}

        /** Nothing has failed, but the query must be repeated after a pause. */
        record Wait(Sentence why, Duration pause) implements Reply {}
    }

    private final QueryTools tools;
    private final Alerts alerts;
    private final Map<String, TokenBucket> buckets = new ConcurrentHashMap<>();

    public ProviderClient(QueryTools tools, Alerts alerts) {
        this.tools = tools;
        this.alerts = alerts;
    }

    public QueryTools tools() {
        return tools;
    }

    /**
     * Queries for a task, which can be parked. It raises no alert: see {@link #reporting}.
     *
     * @param isFirstTry whether "no such id" is not final yet
     */
    public Reply ask(String endpoint, boolean isFirstTry, Call call) throws InterruptedException {
        return ask(takePermit(endpoint, 0), isFirstTry, call);
    }

    /** As {@link #ask}, for a query that can wait. It leaves half of the endpoint's burst unused, and so delays none. */
    public Reply askIfSpare(String endpoint, boolean isFirstTry, Call call) throws InterruptedException {
        return ask(takePermit(endpoint, BURST / 2), isFirstTry, call);
    }

    private Reply ask(Duration delay, boolean isFirstTry, Call call) throws InterruptedException {
        if (delay.isPositive()) {
            return new Reply.Wait(
                    Sentence.of("outcome.inquiry-limit"), delay.compareTo(PAUSE_MIN) < 0 ? PAUSE_MIN : delay);
        }
        Found found = call.run(tools);
        return isFirstTry && found instanceof Found.NoSuch(Sentence detail)
                ? new Reply.Wait(Sentence.of("outcome.query-again", detail), UNKNOWN_PAUSE)
                : new Reply.Answered(found);
    }

    /** The query for a background job, which waits for the rate limit and has its own schedule for unknown ids. */
    public StateQuery forJob(String endpoint, StateQuery query) {
        return new ForwardingStateQuery(query) {
            @Override
            protected Found around(Lookup lookup, QueryTools given) throws InterruptedException {
                return paced(endpoint, lookup::run, given);
            }
        };
    }

    /** A job queries one at a time, so one period is always enough. */
    private Found paced(String endpoint, Call call, QueryTools given) throws InterruptedException {
        if (takePermit(endpoint, 0).isPositive()) {
            Thread.sleep(PERIOD);
        }
        return reporting(endpoint, "reconciliation", call).run(given);
    }

    /** Zero if a permit was taken, otherwise the time until the next one. */
    private Duration takePermit(String endpoint, int reserved) {
        long now = Duration.between(Instant.EPOCH, tools.clock().instant()).toNanos();
        return Duration.ofNanos(buckets.computeIfAbsent(endpoint, _ -> new TokenBucket(BURST, PERIOD, now))
                .tryTake(now, reserved));
    }

    /**
     * Adds the alert to a call. A key may have only some permissions, so only an answer to the same kind of query ends
     * it.
     *
     * @param kind one of a few names, such as {@code order}
     */
    public Call reporting(String endpoint, String kind, Call call) {
        Alerts ofKind = alerts.forCause(kind);
        return given -> {
            Found found = call.run(given);
            switch (found) {
                case Found.Known _, Found.NoSuch _ -> ofKind.resolve(AlertKind.PROVIDER_NOT_ASKED, endpoint);
                case Found.Failed failed
                when failed.isOurs() ->
                    ofKind.raise(new Alert(
                                    AlertKind.PROVIDER_NOT_ASKED,
                                    endpoint,
                                    Alert.Severity.CRITICAL,
                                    "The provider cannot be queried, so some events are not confirmed or booked. The"
                                            + " queries will be retried.",
                                    Map.of())
                            .withError(failed.why()));
                case Found.Failed _, Found.NotAskable _ -> {}
            }
            return found;
        };
    }
}
