package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.ingest.endpoint.Silence;
import tallygate.gateway.operations.WaitingMoney;
import tallygate.gateway.task.intake.MissedWebhookStore;
import tallygate.gateway.task.intake.MissedWebhookStore.Counted;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.store.BackoffStore.Amount;
import tallygate.gateway.text.ErrorText;

/**
 * Warns of each account that loses some of its webhooks: three events were recovered, or rejected although genuine,
 * within 30 minutes. The warning is {@code webhooks-rejected} if at least half of them were rejected, and otherwise
 * {@code gap-found}. It counts them all, and ends 30 minutes after the last, or once the rejected ones are stored.
 */
final class MissedWebhookAlerts {
    private static final Duration WINDOW = Duration.ofMinutes(30);
    private static final int EVENTS_TO_WARN = 3;
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    /** Time to download a new certificate, and for the provider's first retries. */
    private static final Duration RETRY_GRACE = Duration.ofMinutes(1);

    private static final String SOME_LOST = "some-lost";

    private final MissedWebhookStore store;
    private List<Alert> warnings = List.of();
    private Instant readAt = Instant.EPOCH;
    private long additionsRead;
    private boolean hadEvents = true;

    MissedWebhookAlerts(MissedWebhookStore store) {
        this.store = store;
    }

    /** Tells this class's {@code gap-found} from the critical one, which the next webhook ends. */
    static boolean isWarning(Alert gap) {
        return SOME_LOST.equals(gap.facts().get(AlertWording.REASON));
    }

    /**
     * Returns the warnings that are open now.
     *
     * @param open the warnings that any node has open; they stay open even with fewer than three recent events
     */
    List<Alert> update(Collection<Alert> open, GatewayConfig config, Instant now) {
        long additions = store.additions();
        // The node that adds an event counts those of all nodes, so the others need not look.
        boolean mayHaveAny = hadEvents || additions != additionsRead || !open.isEmpty();
        if (mayHaveAny && Duration.between(readAt, now).abs().compareTo(INTERVAL) >= 0) {
            Set<String> warned = open.stream()
                    .flatMap(alert -> Silence.accountOf(config, alert.subject()).stream())
                    .collect(Collectors.toSet());
            Set<String> accounts = store.accounts(WINDOW);
            warnings = accounts.stream()
                    .flatMap(account -> warning(account, warned.contains(account), config).stream())
                    .toList();
            readAt = now;
            additionsRead = additions;
            hadEvents = !accounts.isEmpty();
        }
        return warnings;
    }

    /** The closing text for a {@code webhooks-rejected} with events that are still missing; otherwise empty. */
    Optional<Alert> endWithLoss(Alert ended) {
        String account = ended.facts().getOrDefault("account", "");
        Instant since = ended.since(Instant.MAX);
        List<Counted> missing = store.latest(account).stream()
                .filter(event -> !event.isRecovered() && !event.occurredAt().isBefore(since))
                .toList();
        Map<String, String> facts = facts(account, ended.subject(), missing);
        facts.put(AlertWording.REASON, "still-missing");
        return Optional.of(AlertWording.alert(AlertKind.WEBHOOKS_REJECTED, ended.subject(), ended.severity(), facts))
                .filter(_ -> !missing.isEmpty());
    }

    private Optional<Alert> warning(String account, boolean isOpen, GatewayConfig config) {
        List<Counted> events = currentRun(store.latest(account).stream()
                .filter(event -> !event.isOfOutage()
                        && (event.isRecovered() || event.age().compareTo(RETRY_GRACE) >= 0)
                        && Silence.accountOf(config, event.endpoint()).isPresent())
                .toList());
        long recent = events.stream()
                .filter(event -> event.age().compareTo(WINDOW) < 0)
                .count();
        if (events.isEmpty() || (recent < EVENTS_TO_WARN && !isOpen)) {
            return Optional.empty();
        }
        List<Counted> rejected =
                events.stream().filter(event -> !event.rejection().isEmpty()).toList();
        boolean isRejecting = rejected.size() * 2 >= events.size();
        String endpoint = (isRejecting ? rejected : events)
                .stream().map(Counted::endpoint).min(String::compareTo).orElseThrow();
        Map<String, String> facts = facts(account, endpoint, events);
        facts.put(AlertWording.REASON, isRejecting ? rejected.getFirst().rejection() : SOME_LOST);
        putCount(facts, "rejected", rejected.size());
        putCount(
                facts, "recovered", events.stream().filter(Counted::isRecovered).count());
        return Optional.of(AlertWording.alert(
                isRejecting ? AlertKind.WEBHOOKS_REJECTED : AlertKind.GAP_FOUND,
                endpoint,
                Alert.Severity.WARNING,
                facts));
    }

    /** The events since the last 30 minutes without any, so that the count does not fall while the fault lasts. */
    private static List<Counted> currentRun(List<Counted> lastSeenFirst) {
        List<Counted> run = new ArrayList<>();
        long reachSeconds = WINDOW.toSeconds();
        for (Counted event : lastSeenFirst) {
            if (event.quietFor().toSeconds() >= reachSeconds) {
                break;
            }
            run.add(event);
            reachSeconds = Math.max(reachSeconds, event.age().plus(WINDOW).toSeconds());
        }
        return run;
    }

    private static void putCount(Map<String, String> facts, String name, long count) {
        if (count > 0) {
            facts.put(name, Long.toString(count));
        }
    }

    /** An alert's facts about these events: their time span, orders and money. The caller may add to the result. */
    static Map<String, String> facts(String account, String endpoint, List<Counted> events) {
        Map<String, String> facts = new HashMap<>(Map.of("account", account, "endpoint", endpoint));
        List<Counted> byTime = events.stream()
                .sorted(Comparator.comparing(Counted::occurredAt))
                .toList();
        if (byTime.isEmpty()) {
            return facts;
        }
        facts.put("lost_since", time(byTime.getFirst()));
        facts.put("last_lost", time(byTime.getLast()));
        List<String> orders = byTime.stream()
                .map(Counted::order)
                .filter(order -> !order.isEmpty())
                .toList();
        if (!orders.isEmpty()) {
            facts.put("biz_id", ErrorText.of(orders.getLast(), 128));
        }
        // An event with neither an order nor money usually accompanies one that has them.
        long affected = Set.copyOf(orders).size()
                + events.stream()
                        .filter(event -> event.order().isEmpty() && event.deltaMinor() != 0)
                        .count();
        facts.put(AlertWording.ORDERS, Long.toString(affected > 0 ? affected : events.size()));
        String amount = amount(events);
        if (!amount.isEmpty()) {
            facts.put(
                    "amount", events.size() < MissedWebhookStore.LATEST_MAX ? amount : AlertWording.AT_LEAST + amount);
        }
        return facts;
    }

    private static String time(Counted event) {
        return event.occurredAt().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Incoming and outgoing money apart. */
    private static String amount(List<Counted> events) {
        Map<String, Amount> sums = new TreeMap<>();
        events.forEach(event -> sums.put(
                event.currency(),
                sums.getOrDefault(event.currency(), new Amount(event.currency(), 0, 0))
                        .plus(event.deltaMinor())));
        return WaitingMoney.text(new BackoffStore.Waiting(List.copyOf(sums.values()), false));
    }
}
