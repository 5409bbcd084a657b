package tallygate.gateway.ingest.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.task.intake.WebhookHistory;
import tallygate.gateway.task.intake.WebhookHistory.Arrivals;

/**
 * Finds accounts whose steady traffic has stopped. Example: the last webhook came at 10:00, and it is now 10:30. The
 * account counts as stopped if 10:00 to 10:30 had over twenty payments both yesterday and a week ago. Each run reads
 * only the time since the last run. Not thread-safe.
 */
final class StoppedTraffic {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final int USUAL_MIN = 21;
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);

    /** An account that has been silent for longer counts as out of use. */
    private static final Duration WATCHED = Duration.ofDays(4);

    /** The payments of the silent time on an earlier day, as far as they are counted. */
    private record Tally(Instant until, long payments) {
        boolean isEnough() {
            return payments >= USUAL_MIN;
        }
    }

    private record Span(Instant lastWebhook, Tally yesterday, Tally weekAgo) {
        static Span since(Instant lastWebhook) {
            return new Span(lastWebhook, new Tally(lastWebhook, 0), new Tally(lastWebhook, 0));
        }
    }

    private final BiFunction<Instant, Instant, Map<String, Arrivals>> history;
    private final Map<String, Span> spans = new HashMap<>();

    /** What this run has read, by the start of the time. Accounts that stay silent share their queries. */
    private final Map<Instant, Map<String, Arrivals>> read = new HashMap<>();

    private @Nullable Instant lastRun;

    /** @param history see {@link WebhookHistory#arrivals} */
    public StoppedTraffic(BiFunction<Instant, Instant, Map<String, Arrivals>> history) {
        this.history = history;
    }

    /** Returns the stopped accounts, each with the time of its last webhook. */
    public Map<String, Instant> find(Map<String, List<String>> endpointsByAccount, Instant now) {
        Instant oldest = now.minus(WATCHED);
        Map<String, Arrivals> latest =
                history.apply(lastRun == null || lastRun.isAfter(now) ? oldest : lastRun, Instant.MAX);
        read.clear();
        Map<String, Instant> stopped = new HashMap<>();
        endpointsByAccount.forEach((account, endpoints) -> {
            of(endpoints, latest)
                    .map(Arrivals::last)
                    .max(Instant::compareTo)
                    .ifPresent(last -> spans.put(account, Span.since(last)));
            Span span = spans.get(account);
            if (span == null
                    || span.lastWebhook().isBefore(oldest)
                    || span.lastWebhook().plus(INTERVAL).isAfter(now)) {
                return;
            }
            Tally yesterday = count(span.yesterday(), DAY, endpoints, now);
            Tally weekAgo = yesterday.isEnough() ? count(span.weekAgo(), WEEK, endpoints, now) : span.weekAgo();
            spans.put(account, new Span(span.lastWebhook(), yesterday, weekAgo));
            if (weekAgo.isEnough()) {
                stopped.put(account, span.lastWebhook());
            }
        });
        lastRun = now;
        return stopped;
    }

    private Tally count(Tally before, Duration ago, List<String> endpoints, Instant now) {
        if (before.isEnough()) {
            return before;
        }
        Map<String, Arrivals> more =
                read.computeIfAbsent(before.until().minus(ago), from -> history.apply(from, now.minus(ago)));
        return new Tally(
                now,
                before.payments()
                        + of(endpoints, more).mapToLong(Arrivals::payments).sum());
    }

    private static Stream<Arrivals> of(List<String> endpoints, Map<String, Arrivals> all) {
        return endpoints.stream().flatMap(endpoint -> Stream.ofNullable(all.get(endpoint)));
    }
}
