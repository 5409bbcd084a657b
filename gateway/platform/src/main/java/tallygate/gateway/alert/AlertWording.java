package tallygate.gateway.alert;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.config.value.DurationText;
import tallygate.gateway.text.AmountText;
import tallygate.gateway.text.ErrorText;

/** Words an alert for people, alike for channels and the console. The log and the API keep its English summary. */
public record AlertWording(Language language) {
    /** The fact that holds the amounts which a route has not delivered. */
    public static final String WAITING = "waiting";

    /** The fact that holds the host which a route delivers to. */
    public static final String RECEIVER = "receiver";

    /** The fact that holds a code for the cause. A kind may have a text of its own for each code. */
    public static final String REASON = "reason";

    /** The fact that holds the id of an API token. */
    public static final String TOKEN = "token";

    public static final String EVENT_TYPE = "event_type";

    /** The fact that holds a line for the route's configuration. */
    public static final String SETTING = "setting";

    /** The fact that is present if the event type moves money. */
    public static final String MOVES_MONEY = "moves_money";

    /** The fact that is present if an alert is resolved although nothing was repaired. */
    static final String UNREPAIRED = "unrepaired";

    /** The fact that holds the time at which the fault began. */
    static final String BEGAN = "began";

    /** The fact that holds an error of the fault. */
    public static final String ERROR = "error";

    /** The fact that holds an order that the alert is about. */
    public static final String ORDER = "biz_id";

    /** The fact that holds the newest of its {@link #ORDERS}, if that may be another than {@link #ORDER}. */
    public static final String NEWEST_ORDER = "newest_order";

    /** The fact that holds the id of that order's task, by which the orders of several routes are compared. */
    public static final String NEWEST_TASK = "newest_task";

    /** The fact that holds the money of its {@link #ORDERS}, unless that is {@link #WAITING}. */
    public static final String AMOUNT = "amount";

    /** The fact that holds the time of the latest webhook that was lost. */
    public static final String LAST_LOST = "last_lost";

    /** The fact that lists the routes on which a failing receiver still succeeds. */
    public static final String SUCCEEDING = "succeeding";

    public static final String DISCREPANCY_KIND = "discrepancy_kind";

    /** The fact that holds the number of affected orders. */
    public static final String ORDERS = "orders";

    /** The fact that holds the routes whose alerts a message leaves out, because they have the same receiver. */
    static final String OTHER_ROUTES = "other_routes";

    /** Precedes a count or an amount of which only a part was added up. */
    public static final String AT_LEAST = "≥ ";

    /** The reason of an alert about what only one node sees. */
    public static final String ONE_NODE = "one-node";

    /** The reason of an alert about URLs that also pass checks. */
    public static final String SOME_FAIL = "some-fail";

    /** Facts that programs get as ISO 8601 durations. */
    private static final Set<String> DURATIONS = Set.of("due_for", "p99", "ceiling");

    private static final Set<String> UNLISTED = Set.of(
            WAITING,
            RECEIVER,
            SETTING,
            MOVES_MONEY,
            UNREPAIRED,
            BEGAN,
            NEWEST_ORDER,
            NEWEST_TASK,
            Incidents.POSSIBLE_CAUSE,
            ORDERS);

    /** Facts that quote a stored error. */
    private static final Set<String> OUTCOMES = Set.of("error", "why");

    private static final Logger log = LoggerFactory.getLogger(AlertWording.class);

    /** An alert whose summary is the English text of its kind and reason. */
    public static Alert alert(AlertKind kind, String subject, Alert.Severity severity, Map<String, String> facts) {
        return new Alert(
                kind,
                subject,
                severity,
                new AlertWording(Language.ENGLISH).description(kind.code(), subject, "", facts),
                facts);
    }

    private Messages messages() {
        return Messages.of("alerts", language);
    }

    /** What alerts of this kind mean; the kind itself if it has no text. */
    public String title(String kind) {
        return messages().has("kind." + kind) ? messages().get("kind." + kind) : kind;
    }

    /**
     * What has happened, and the money that waits. A wording quotes the summary where that is a diagnosis, and a newer
     * node's kind has only that.
     */
    public String describe(String kind, String subject, String summary, Map<String, String> facts) {
        return orPlain(kind, () -> description(kind, subject, summary, facts), summary);
    }

    /** A fault in one text must hide neither its own alert nor the others on the page or in the message. */
    private static String orPlain(String name, Supplier<String> worded, String plain) {
        try {
            return worded.get();
        } catch (RuntimeException e) {
            log.error("text={} an alert's text could not be rendered", name, e);
            return plain;
        }
    }

    private String description(String kind, String subject, String summary, Map<String, String> facts) {
        Messages messages = messages();
        // An inquiry's route has no receiver to blame.
        boolean isOfInquiries = subject.startsWith(Incidents.INQUIRY_ROUTES) && messages.has("inquiry." + kind);
        String key = (isOfInquiries ? "inquiry." : "incident.") + kind;
        String keyOfReason = key + "." + facts.getOrDefault(REASON, "");
        key = messages.has(keyOfReason) ? keyOfReason : key;
        String text = messages.has(key) ? messages.get(key, subject, summary) : summary;
        text = facts.getOrDefault(textFact("description", language), text);
        String setting = facts.get(SETTING);
        text = setting == null
                ? text
                : messages.get(facts.containsKey(MOVES_MONEY) ? "leave-out.money" : "leave-out", text, setting);
        String receiver = facts.getOrDefault(RECEIVER, "");
        text = receiver.isEmpty() ? text : messages.get("receiver", receiver, text);
        String waiting = facts.getOrDefault(WAITING, "");
        String orders = facts.getOrDefault(ORDERS, "0");
        text = orders.equals("0") ? text : messages.get("orders", text, orders);
        text = waiting.isEmpty() ? text : messages.get("waiting", text, AmountText.ofPlain(waiting));
        boolean isRetried = List.of(AlertKind.DELIVERY_FAILING.code(), AlertKind.ROUTE_FAILING.code())
                .contains(kind);
        return isRetried && facts.containsKey(ORDERS) && !isOfInquiries
                ? messages.get("retry-all", text, retryCommands(subject, facts))
                : text;
    }

    /** The name of the fact that {@link Alert#withText} sets. */
    static String textFact(String name, Language language) {
        return "text." + name + "." + language.locale().getLanguage();
    }

    /** The name of the fact that {@link Alert#withError} sets beside the English one. */
    public static String sentenceFact(String name) {
        return "text." + name + ".sentence";
    }

    public static Sentence error(Map<String, String> facts, String name) {
        String english = facts.getOrDefault(name, "");
        return english.isEmpty() ? Sentence.EMPTY : ErrorText.read(english, facts.getOrDefault(sentenceFact(name), ""));
    }

    public static boolean isText(String fact) {
        return fact.startsWith("text.");
    }

    private static String retryCommands(String route, Map<String, String> facts) {
        return Stream.concat(
                        Stream.of(route),
                        Stream.of(facts.getOrDefault(OTHER_ROUTES, "").split(Incidents.SEPARATOR)))
                .filter(name -> !name.isEmpty())
                .map(name -> "tallygate routes retry-now " + name)
                .collect(Collectors.joining("; "));
    }

    /** The facts that {@link #describe} leaves out, with their names in words. */
    public List<String> facts(Map<String, String> facts) {
        return new TreeMap<>(facts)
                .entrySet().stream()
                        .filter(fact -> !fact.getValue().isEmpty()
                                && !isText(fact.getKey())
                                && !UNLISTED.contains(fact.getKey()))
                        .map(fact -> orPlain(fact.getKey(), () -> fact(fact.getKey(), facts), fact.toString()))
                        .toList();
    }

    private String fact(String name, Map<String, String> facts) {
        String key = "fact." + name.replace(' ', '_');
        return messages().get("fact", messages().has(key) ? messages().get(key) : name, readable(name, facts));
    }

    private String readable(String name, Map<String, String> facts) {
        String value = facts.getOrDefault(name, "");
        if (name.equals(AMOUNT)) {
            return AmountText.ofPlain(value);
        }
        if (OUTCOMES.contains(name)) {
            return error(facts, name).in(language);
        }
        try {
            return DURATIONS.contains(name) ? DurationText.format(Duration.parse(value)) : value;
        } catch (DateTimeParseException _) {
            return value;
        }
    }
}
