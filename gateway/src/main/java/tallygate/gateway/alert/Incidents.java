package tallygate.gateway.alert;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.alert.ChannelNotifier.ActiveAlert;

/**
 * Tells causes from their symptoms, so that one outage is one incident. A symptom stays open and gets the fact {@value #CAUSE};
 * channels and pages leave it out. A cause is never less severe than its symptoms, so no channel loses both. Not thread-safe.
 */
public final class Incidents {
    /** The fact that marks a symptom. It names the kind of the alert that explains it. */
    public static final String CAUSE = "cause";

    private static final String RECEIVER_AWAY = "receiver-away";

    /** These outlast their cause: the backlog has to drain, and delays are averaged over ten minutes. */
    private static final Set<String> LATE_SYMPTOMS = Set.of("backlog-age", "work-delay");

    private static final Duration AFTERMATH = Duration.ofMinutes(15);

    /** An open breaker usually precedes {@code route-failing}, which takes a minute and says more. It may also close that much later. */
    private static final Duration BREAKER_WAIT = Duration.ofSeconds(75);

    /** @param isGlobal explains the symptoms of every subject, not only its own */
    private record Rule(String cause, boolean isGlobal, Set<String> symptoms) {}

    /** The first that applies names the cause. */
    private static final List<Rule> RULES = List.of(
            new Rule(Alerts.DATABASE_DOWN, true, LATE_SYMPTOMS),
            new Rule("consumers-gone", false, Set.of("route-failing", "backlog-age", "work-delay")),
            new Rule("route-failing", false, Set.of(RECEIVER_AWAY, "failed-task-ratio", "backlog-age", "work-delay")),
            new Rule("lane-paused", false, LATE_SYMPTOMS),
            new Rule(RECEIVER_AWAY, false, Set.of("work-delay")));

    /** When each cause was last open. */
    private final Map<String, Long> lastOpenNanos = new HashMap<>();

    Incidents() {}

    public static boolean isSymptom(Map<String, String> facts) {
        return facts.containsKey(CAUSE);
    }

    static boolean isWorthSending(ActiveAlert active, long nowNanos) {
        Alert alert = active.alert();
        return !isSymptom(alert.facts())
                && (!alert.kind().equals(RECEIVER_AWAY) || nowNanos - active.sinceNanos() >= BREAKER_WAIT.toNanos());
    }

    /** Returns the open alerts with their symptoms marked. */
    Map<String, ActiveAlert> mark(Map<String, ActiveAlert> open, long nowNanos) {
        lastOpenNanos.values().removeIf(at -> nowNanos - at > AFTERMATH.toNanos());
        for (ActiveAlert active : open.values()) {
            RULES.stream()
                    .filter(rule -> rule.cause().equals(active.alert().kind()))
                    .forEach(rule -> lastOpenNanos.put(key(rule, active.alert()), nowNanos));
        }
        Map<String, ActiveAlert> marked = new LinkedHashMap<>();
        open.forEach((key, active) -> marked.put(
                key,
                RULES.stream()
                        .filter(rule -> explains(rule, active.alert(), nowNanos))
                        .findFirst()
                        .map(rule -> new ActiveAlert(active.alert().withFact(CAUSE, rule.cause()), active.sinceNanos()))
                        .orElse(active)));
        return marked;
    }

    private boolean explains(Rule rule, Alert alert, long nowNanos) {
        Long lastOpen = lastOpenNanos.get(key(rule, alert));
        return rule.symptoms().contains(alert.kind())
                && lastOpen != null
                && (LATE_SYMPTOMS.contains(alert.kind()) || nowNanos - lastOpen <= BREAKER_WAIT.toNanos());
    }

    private static String key(Rule rule, Alert alert) {
        return Alert.key(rule.cause(), rule.isGlobal() ? "" : alert.subject());
    }
}
