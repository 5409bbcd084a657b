package tallygate.gateway.confirm;

import java.time.Duration;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.provider.ProviderClient;

/**
 * The schedule of a follow-up: a task that asks the provider again about a notified id which its API did not know. The
 * task asks after about half a minute, and after 2, 8, 33 and 58 minutes. It is parked in between, and ends as done if
 * the id stays unknown.
 */
final class FollowUps {
    private static final String REASON = "the provider did not know this id";

    private static final Duration PAUSE_MIN = Duration.ofSeconds(30);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(25);

    /** From this age on, "unknown" is final. The last query comes later, however early the worker's jitter makes it. */
    private static final Duration FINAL_AFTER = Duration.ofMinutes(50);

    /** Ends the wait for a last answer, during an outage or a flood of invented ids. */
    private static final Duration AGE_MAX = Duration.ofHours(6);

    private FollowUps() {}

    /** False on the task's first run, which comes right after the query that created it and is too early to ask. */
    static boolean isDue(Duration age) {
        return age.compareTo(ProviderClient.UNKNOWN_PAUSE) >= 0;
    }

    static Outcome stillUnknown(Duration age) {
        return waitUntil(FINAL_AFTER, age);
    }

    static Outcome withoutAnswer(Duration age) {
        return waitUntil(AGE_MAX, age);
    }

    private static Outcome waitUntil(Duration end, Duration age) {
        if (age.compareTo(end) >= 0) {
            return new Outcome.Done(REASON);
        }
        long seconds = Math.clamp(3 * age.toSeconds(), PAUSE_MIN.toSeconds(), PAUSE_MAX.toSeconds());
        return new Outcome.Park(
                Sentence.of("outcome.query-again", Sentence.of("outcome.unknown-id")), Duration.ofSeconds(seconds));
    }
}
