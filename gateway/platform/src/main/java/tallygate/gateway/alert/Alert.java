package tallygate.gateway.alert;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.text.ErrorText;

/**
 * A condition that needs an operator's attention, identified by its kind and subject.
 *
 * @param kind the code of an {@link AlertKind}; a stored alert may have one that only a newer node knows
 * @param subject what it is about: an endpoint, a route, a task, a saga
 * @param summary one sentence without secrets, card numbers or payload
 * @param facts what the reader needs to act, such as {@code biz_id}, {@code event_id}, {@code error}; no secrets
 */
public record Alert(String kind, String subject, Severity severity, String summary, Map<String, String> facts) {
    static final String EVERY_PLACE = "*";

    /** The database keeps only the start of a long subject. */
    private static final int SUBJECT_COMPARED = 240;

    /** How urgently an operator must respond. */
    public enum Severity {
        /** In working hours. */
        NOTICE,
        /** Today. */
        WARNING,
        /** Now: money may be stuck. */
        CRITICAL
    }

    public Alert {
        if (kind.isBlank() || subject.isBlank()) {
            throw new IllegalArgumentException(
                    "an alert needs a kind and a subject, has '" + kind + "', '" + subject + "'");
        }
        facts = Map.copyOf(facts);
    }

    public Alert(AlertKind kind, String subject, Severity severity, String summary, Map<String, String> facts) {
        this(kind.code(), subject, severity, summary, facts);
    }

    /** The facts for programs, sorted by name. */
    public Map<String, String> publicFacts() {
        Map<String, String> shown = new TreeMap<>(facts);
        shown.keySet().removeIf(name -> AlertWording.isText(name) || name.equals(Incidents.POSSIBLE_CAUSE));
        return shown;
    }

    public Alert withFact(String name, String value) {
        Map<String, String> more = new HashMap<>(facts);
        more.put(name, value);
        return withFacts(more);
    }

    /** Adds the fact {@code error} in English, and its causes and message in a fact that programs do not get. */
    public Alert withError(Sentence error) {
        return withError(AlertWording.ERROR, error);
    }

    /** Adds an error like {@link #withError(Sentence)}, as a fact with this name. */
    public Alert withError(String name, Sentence error) {
        return withFact(name, error.english()).withFact(AlertWording.sentenceFact(name), ErrorText.json(error));
    }

    /** Empty if it has no such fact. */
    Sentence error(String name) {
        return AlertWording.error(facts, name);
    }

    /** Notes when the fault began, if that is known. An alert opens only once its fault has lasted. */
    public Alert began(Optional<Instant> time) {
        return time.map(at -> withFact(
                        AlertWording.BEGAN, at.truncatedTo(ChronoUnit.SECONDS).toString()))
                .orElse(this);
    }

    /** When its fault began, or else when it opened. */
    public Instant since(Instant openedAt) {
        return Optional.ofNullable(facts.getOrDefault(AlertWording.BEGAN, facts.get("lost_since")))
                .map(Instant::parse)
                .filter(openedAt::isAfter)
                .orElse(openedAt);
    }

    Alert withoutFacts(String... names) {
        Map<String, String> rest = new HashMap<>(facts);
        rest.keySet().removeAll(Set.of(names));
        return withFacts(rest);
    }

    /** Empty if it has no such fact. */
    String fact(String name) {
        return facts.getOrDefault(name, "");
    }

    boolean is(AlertKind other) {
        return kind.equals(other.code());
    }

    boolean is(Predicate<AlertKind> test) {
        return knownKind().filter(test).isPresent();
    }

    Optional<AlertKind> knownKind() {
        return AlertKind.of(kind);
    }

    /** Orders the alerts of an incident: the likelier cause has the lower rank. */
    int rank() {
        return knownKind().map(AlertKind::ordinal).orElse(Integer.MAX_VALUE);
    }

    /** When the latest webhook that it counts was lost. */
    Optional<Instant> lastLost() {
        return Optional.ofNullable(facts.get(AlertWording.LAST_LOST)).map(Instant::parse);
    }

    /** Whether the alert counts what has happened lately, and so stays open for a while after the repair. */
    boolean isOfThePast() {
        return is(AlertKind.WORK_DELAY) || (is(AlertKind.GAP_FOUND) && severity != Severity.CRITICAL);
    }

    /** Whether its URLs fail only some checks. They share a fault but join one by one, so none is a new cause. */
    boolean isPartial() {
        return fact(AlertWording.REASON).equals(AlertWording.SOME_FAIL);
    }

    /** The routes, endpoints and accounts that it is about. */
    List<String> places() {
        if (is(AlertKind.PROXY_NOT_TRUSTED) || is(AlertKind.DATA_RESTORED)) {
            return List.of(EVERY_PLACE);
        }
        List<String> named = Stream.of("route", "endpoint", Incidents.ENDPOINTS, "account")
                .flatMap(name -> Stream.of(fact(name).split(Incidents.SEPARATOR)))
                .filter(place -> !place.isEmpty())
                .toList();
        return named.isEmpty() ? List.of(subject) : named;
    }

    /** Adds a text in each language, for a module whose bundles this package does not know. */
    public Alert withText(String name, Function<Language, String> text) {
        Alert alert = this;
        for (Language language : Language.values()) {
            alert = alert.withFact(AlertWording.textFact(name, language), text.apply(language));
        }
        return alert;
    }

    Alert withFacts(Map<String, String> others) {
        return new Alert(kind, subject, severity, summary, others);
    }

    public Alert withSeverity(Severity other) {
        return new Alert(kind, subject, other, summary, facts);
    }

    String key() {
        return key(kind, subject);
    }

    /** Identifies an alert across updates and nodes. */
    static String key(String kind, String subject) {
        return kind + '\n' + subject.substring(0, Math.min(subject.length(), SUBJECT_COMPARED));
    }
}
