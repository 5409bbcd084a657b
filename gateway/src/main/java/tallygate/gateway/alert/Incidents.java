package tallygate.gateway.alert;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.alert.ChannelNotifier.ActiveAlert;

/**
 * Tells causes from their symptoms, so that one outage is one incident. A symptom stays open and gets the fact
 * {@value #CAUSE}; channels and pages leave it out. A cause is never less severe than its symptoms, so no channel loses
 * both. Not thread-safe.
 */
public final class Incidents {
    /** The fact that marks a symptom. It names the kind of the alert that explains it. */
    public static final String CAUSE = "cause";

    /** How the routes begin whose tasks query a provider. */
    public static final String INQUIRY_ROUTES = "tallygate:confirm";

    /** Set by {@link #explainedBy}, and gone before anyone sees the alert. */
    private static final String POSSIBLE_CAUSE = "possible_cause";

    /** For how long a symptom may {@link AlertKind#outlastsItsCause outlast its cause}. */
    private static final Duration AFTERMATH = Duration.ofMinutes(15);

    /**
     * An open breaker usually precedes {@code route-failing}, which takes a minute and says more. It may also close
     * that much later.
     */
    private static final Duration BREAKER_WAIT = Duration.ofSeconds(75);

    private static final String ANY_SUBJECT = "";

    /** When each alert was last open. */
    private final Map<String, Long> lastOpenNanos = new HashMap<>();

    Incidents() {}

    public static boolean isSymptom(Map<String, String> facts) {
        return facts.containsKey(CAUSE);
    }

    /**
     * Makes the alert a symptom while an alert of the other kind is open, whatever its subject. This is for causes that
     * only the alert's source can tell. Example: a stale gap check may be a symptom of a failing provider, whereas
     * other stale jobs are not.
     */
    public static Alert explainedBy(AlertKind cause, Alert alert) {
        return alert.withFact(POSSIBLE_CAUSE, cause.code());
    }

    static boolean isWorthSending(ActiveAlert active, long nowNanos) {
        Alert alert = active.alert();
        return !isSymptom(alert.facts())
                && (!alert.kind().equals(AlertKind.RECEIVER_AWAY.code())
                        || nowNanos - active.sinceNanos() >= BREAKER_WAIT.toNanos());
    }

    /** Returns the open alerts with their symptoms marked. */
    Map<String, ActiveAlert> mark(Map<String, ActiveAlert> open, long nowNanos) {
        lastOpenNanos.values().removeIf(at -> nowNanos - at > AFTERMATH.toNanos());
        for (ActiveAlert active : open.values()) {
            lastOpenNanos.put(key(active.alert().kind(), active.alert().subject()), nowNanos);
            lastOpenNanos.put(key(active.alert().kind(), ANY_SUBJECT), nowNanos);
        }
        Map<String, ActiveAlert> marked = new LinkedHashMap<>();
        open.forEach((key, active) ->
                marked.put(key, new ActiveAlert(mark(active.alert(), nowNanos), active.sinceNanos())));
        return marked;
    }

    private Alert mark(Alert alert, long nowNanos) {
        Map<String, String> facts = new HashMap<>(alert.facts());
        Optional.ofNullable(facts.remove(POSSIBLE_CAUSE))
                .or(() -> Optional.of(AlertKind.PROVIDER_NOT_ASKED.code()).filter(_ -> delaysInquiries(alert)))
                .filter(cause -> lastOpenNanos.containsKey(key(cause, ANY_SUBJECT)))
                .or(() -> AlertKind.of(alert.kind()).flatMap(kind -> cause(kind, alert.subject(), nowNanos)))
                .ifPresent(cause -> facts.put(CAUSE, cause));
        return alert.withFacts(facts);
    }

    private static boolean delaysInquiries(Alert alert) {
        return alert.subject().startsWith(INQUIRY_ROUTES)
                && AlertKind.of(alert.kind())
                        .filter(kind -> kind == AlertKind.ROUTE_FAILING || kind == AlertKind.WORK_DELAY)
                        .isPresent();
    }

    private Optional<String> cause(AlertKind symptom, String subject, long nowNanos) {
        return symptom.causes().stream()
                .map(AlertKind::code)
                .filter(cause -> {
                    Long lastOpen = lastOpenNanos.get(key(cause, subject));
                    return lastOpen != null
                            && (symptom.outlastsItsCause() || nowNanos - lastOpen <= BREAKER_WAIT.toNanos());
                })
                .findFirst();
    }

    /** A database outage explains the symptoms of every subject. */
    private static String key(String kind, String subject) {
        return Alert.key(kind, kind.equals(AlertKind.DATABASE_DOWN.code()) ? ANY_SUBJECT : subject);
    }
}
