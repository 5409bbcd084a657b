package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/** Reads whichever of {@code schedule}, {@code fixed} and {@code exponential} is set. */
final class BackoffReader {
    private static final List<String> FORMS = List.of("schedule", "fixed", "exponential");

    private static final Kind<Duration> DELAY_KIND = Kinds.duration("10ms", "30d");

    private static final Key<Integer> RETRIES =
            Key.of("backoff-reader.retries", Kinds.integer(0, Backoff.RETRIES_BOUND));

    /** The key for sections that have no default schedule. */
    static final Key<List<Duration>> SCHEDULE =
            Key.optional("backoff-reader.schedule", new ScheduleKind(Kinds.list(DELAY_KIND, 0, Backoff.RETRIES_BOUND)));

    private static final Key<Duration> FIXED_DELAY = Key.of("backoff-reader.delay", DELAY_KIND);

    private static final Key<Duration> FIRST = Key.of("backoff-reader.first", DELAY_KIND);

    private static final Key<Integer> FACTOR =
            Key.of("backoff-reader.factor", Kinds.integer(1, 10)).or("2");

    private static final Key<Duration> CAP = Key.of("backoff-reader.cap", DELAY_KIND);

    private static final Group FIXED = Group.of("fixed", "backoff-reader.fixed.section", FIXED_DELAY, RETRIES)
            .hint("attempts", "use retries, the number of attempts after the first")
            .hint("jitter", "move jitter up one level, next to fixed");

    private static final Group EXPONENTIAL = Group.of(
                    "exponential", "backoff-reader.exponential.section", FIRST, FACTOR, CAP, RETRIES)
            .hint("attempts", "use retries, the number of attempts after the first")
            .hint("jitter", "move jitter up one level, next to exponential");

    static final List<Group.Branch> BRANCHES =
            List.of(Group.Branch.one("fixed", FIXED), Group.Branch.one("exponential", EXPONENTIAL));

    /** The backoff for one outcome, without jitter or deadline. */
    static final Group OUTCOME_GROUP = Group.of("retry.on-*", "backoff-reader.outcome-group.section", SCHEDULE)
            .with(BRANCHES)
            .hint("jitter", "move jitter up one level, next to on-refused and on-unknown");

    private BackoffReader() {}

    /** Returns the configured backoff, or the default schedule. */
    static Backoff from(Section section, Key<List<Duration>> scheduleKey, List<Duration> standard) {
        if (FORMS.stream().noneMatch(section::isWritten)) {
            return new Backoff.Schedule(section.optional(scheduleKey, () -> standard));
        }
        return written(section, scheduleKey).orElseGet(() -> new Backoff.Schedule(standard));
    }

    /** Reports a problem and returns empty if the backoff is missing or invalid. */
    static Optional<Backoff> required(Section section) {
        if (FORMS.stream().noneMatch(section::isWritten)) {
            section.problem(SCHEDULE.name(), "is missing; write one of " + String.join(", ", FORMS));
        }
        return written(section, SCHEDULE);
    }

    private static Optional<Backoff> written(Section section, Key<List<Duration>> scheduleKey) {
        List<String> forms = FORMS.stream().filter(section::isWritten).toList();
        if (forms.size() > 1) {
            section.problem(
                    forms.get(1),
                    "conflicts with " + forms.getFirst() + "; write only one of " + String.join(", ", FORMS));
        }
        Optional<Backoff> schedule = section.optional(scheduleKey).map(Backoff.Schedule::new);
        Optional<Backoff> fixed = section.optional("fixed", BackoffReader::fixed);
        Optional<Backoff> exponential = section.optional("exponential", BackoffReader::exponential);
        return schedule.or(() -> fixed).or(() -> exponential);
    }

    private static Optional<Backoff> fixed(Section section) {
        Optional<Duration> delay = section.required(FIXED_DELAY);
        Optional<Integer> retries = section.required(RETRIES);
        return delay.flatMap(d -> retries.map(r -> new Backoff.Fixed(d, r)));
    }

    private static Optional<Backoff> exponential(Section section) {
        Optional<Duration> first = section.required(FIRST);
        int factor = section.value(FACTOR);
        Optional<Duration> cap = section.required(CAP);
        Optional<Integer> retries = section.required(RETRIES);
        if (first.isEmpty() || cap.isEmpty() || retries.isEmpty()) {
            return Optional.empty();
        }
        return section.make(
                () -> Optional.of(new Backoff.Exponential(first.get(), factor, cap.get(), retries.get())),
                Optional::empty);
    }
}
