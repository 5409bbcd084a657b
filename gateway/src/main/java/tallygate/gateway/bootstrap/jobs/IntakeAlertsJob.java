package tallygate.gateway.bootstrap.jobs;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.http.HttpListener;
import tallygate.gateway.ingest.endpoint.NoTrafficAlerts;
import tallygate.gateway.ingest.endpoint.RejectionMonitors;
import tallygate.gateway.ingest.endpoint.Silence;
import tallygate.gateway.reconcile.recovery.WebhookSettingsCheck;
import tallygate.gateway.task.intake.MissedWebhookStore;
import tallygate.gateway.task.intake.WebhookHistory;

/**
 * Raises and resolves the alerts about webhooks that are rejected, missing, lost from the database, or blocked by an
 * untrusted proxy. Each run judges the open alerts anew by what the database holds. Every node takes over those that
 * have been sent, so they outlast the node that raised them. While nothing is wrong, the job only counts the latest
 * webhooks, once a minute.
 */
public final class IntakeAlertsJob {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String PROXY_SUBJECT = "callbacks";
    private static final String ADDRESS = "address";
    private static final int ADDRESSES_MAX = 8;

    /** Time for a webhook to show that another way in works. */
    private static final Duration PROXY_GRACE = Duration.ofMinutes(1);

    /** Once a webhook has got in, the proxy alert waits this long, so that it does not return between two webhooks. */
    private static final Duration PROXY_REST = Duration.ofMinutes(30);

    private final AlertManager alerts;
    private final Supplier<List<AlertLedger.Aged>> stored;
    private final WebhookHistory history;
    private final MissedWebhookStore missed;
    private final MissedWebhookAlerts partialLosses;
    private final RejectionMonitors rejections;
    private final HttpListener listener;
    private final Supplier<GatewayConfig> config;
    private final InstantSource clock;

    /** When each untrusted proxy first sent a header that no webhook has followed. */
    private final Map<InetAddress, Instant> proxies = new HashMap<>();

    private final NoTrafficAlerts noTraffic;
    private final LostWebhookAlerts lost;
    private final Instant startedAt;
    private boolean hasRun;
    private Instant proxyRestsUntil = Instant.MIN;

    /** @param stored reads the open alerts of all nodes, also of stopped ones */
    public IntakeAlertsJob(
            AlertManager alerts,
            Supplier<List<AlertLedger.Aged>> stored,
            WebhookHistory history,
            MissedWebhookStore missed,
            RejectionMonitors rejections,
            LostWebhookAlerts lost,
            HttpListener listener,
            Supplier<GatewayConfig> config,
            InstantSource clock) {
        this.alerts = alerts;
        this.stored = stored;
        this.history = history;
        this.missed = missed;
        this.partialLosses = new MissedWebhookAlerts(missed);
        this.rejections = rejections;
        this.listener = listener;
        this.config = config;
        this.clock = clock;
        this.startedAt = clock.instant();
        this.lost = lost;
        this.noTraffic = new NoTrafficAlerts(history, startedAt);
    }

    public void run() {
        Instant now = clock.instant();
        rejections.resume(this::unresolved, startedAt, now);
        rejections.review(history, now);
        rejections.recordGenuine(missed);
        updateMissed(now);
        keepProxies();
        raiseProxies(now);
        alerts.replace(AlertKind.WEBHOOKS_LOST, lost.update(losses(), now));
        alerts.replace(
                AlertKind.NO_TRAFFIC,
                noTraffic.update(unresolved(AlertKind.NO_TRAFFIC), config.get(), this::isSentNothing, now));
        hasRun = true;
    }

    /**
     * The alerts of a kind that are open here, or that another node has sent, or that were open at this node's start.
     * The record of a sent alert has no facts, so they are read from the database.
     */
    private Collection<Alert> unresolved(AlertKind kind) {
        Collection<Alert> known = alerts.unresolved(kind);
        if (hasRun && known.stream().noneMatch(alert -> alert.facts().isEmpty())) {
            return known;
        }
        Map<String, Alert> bySubject = new HashMap<>();
        Stream.concat(known.stream(), stored.get().stream().map(AlertLedger.Aged::alert))
                .filter(alert ->
                        alert.kind().equals(kind.code()) && !alert.facts().isEmpty())
                .forEach(alert -> bySubject.putIfAbsent(alert.subject(), withoutCause(kind, alert)));
        return bySubject.values();
    }

    /** The open {@code webhooks-lost} alerts with all nodes' copies, since one node may know of a further loss. */
    private List<Alert> losses() {
        List<Alert> losses = new ArrayList<>(unresolved(AlertKind.WEBHOOKS_LOST));
        if (!losses.isEmpty()) {
            stored.get().stream()
                    .map(AlertLedger.Aged::alert)
                    .filter(alert -> alert.kind().equals(AlertKind.WEBHOOKS_LOST.code())
                            && !alert.facts().isEmpty())
                    .forEach(alert -> losses.add(withoutCause(AlertKind.WEBHOOKS_LOST, alert)));
        }
        return losses;
    }

    private static Alert withoutCause(AlertKind kind, Alert alert) {
        Map<String, String> facts = new HashMap<>(alert.facts());
        facts.remove(Incidents.CAUSE);
        return new Alert(kind, alert.subject(), alert.severity(), alert.summary(), facts);
    }

    /** Updates {@code webhooks-rejected} and {@code gap-found}, both its warning and its critical form. */
    private void updateMissed(Instant now) {
        List<Alert> warned = Stream.concat(
                        unresolved(AlertKind.WEBHOOKS_REJECTED).stream(),
                        unresolved(AlertKind.GAP_FOUND).stream().filter(MissedWebhookAlerts::isWarning))
                .toList();
        Map<Boolean, List<Alert>> warnings = partialLosses.update(warned, config.get(), now).stream()
                .collect(Collectors.partitioningBy(MissedWebhookAlerts::isWarning));
        List<Alert> rejecting = warnings.getOrDefault(false, List.of());
        warned.stream()
                .filter(before -> !MissedWebhookAlerts.isWarning(before)
                        && rejecting.stream().map(Alert::subject).noneMatch(before.subject()::equals))
                .flatMap(ended -> partialLosses.endWithLoss(ended).stream())
                .forEach(alerts::explainEnd);
        alerts.replace(AlertKind.WEBHOOKS_REJECTED, rejecting);
        Map<String, Alert> gaps = new HashMap<>();
        // An outage replaces the endpoint's warning.
        Stream.concat(
                        warnings.getOrDefault(true, List.of()).stream(),
                        unresolved(AlertKind.GAP_FOUND).stream().filter(this::isLastingOutage))
                .filter(gap -> !isSentNothing(gap.subject()))
                .forEach(gap -> gaps.put(gap.subject(), gap));
        alerts.replace(AlertKind.GAP_FOUND, List.copyOf(gaps.values()));
    }

    private boolean isLastingOutage(Alert gap) {
        List<String> endpoints = Silence.endpointsOfSameAccount(config.get(), gap.subject());
        return !MissedWebhookAlerts.isWarning(gap)
                && !endpoints.isEmpty()
                && !Silence.hasEnded(gap, history, endpoints);
    }

    /** Whether another alert says that the provider is set up to send nothing, which explains the silence. */
    private boolean isSentNothing(String endpoint) {
        return unresolved(AlertKind.WEBHOOK_MISCONFIGURED).stream()
                .anyMatch(other -> WebhookSettingsCheck.saysThatNothingIsSent(other, endpoint));
    }

    /** Keeps a proxy alert open while one of its addresses is still untrusted and no webhook has arrived. */
    private void keepProxies() {
        List<Alert> open = new ArrayList<>();
        for (Alert alert : unresolved(AlertKind.PROXY_NOT_TRUSTED)) {
            if (Stream.of(alert.facts().getOrDefault(ADDRESS, "").split(", "))
                            .filter(address -> !address.isEmpty())
                            .map(InetAddress::ofLiteral)
                            .anyMatch(listener::refusesProxy)
                    && !Silence.hasEnded(alert, history, List.of(WebhookHistory.ANY_ENDPOINT))) {
                open.add(alert);
            }
        }
        alerts.replace(AlertKind.PROXY_NOT_TRUSTED, open);
    }

    /** Alerts if an untrusted address has sent a PROXY header, and no webhook has arrived in the minute since. */
    private void raiseProxies(Instant now) {
        listener.takeUntrustedProxies().stream()
                .filter(_ -> proxies.size() < ADDRESSES_MAX)
                .forEach(address -> proxies.putIfAbsent(address, now));
        proxies.keySet().removeIf(address -> !listener.refusesProxy(address));
        Optional<Instant> first = proxies.values().stream().min(Instant::compareTo);
        if (first.isEmpty() || now.isBefore(first.get().plus(PROXY_GRACE)) || now.isBefore(proxyRestsUntil)) {
            return;
        }
        Optional<Instant> last = history.lastWebhook(WebhookHistory.ANY_ENDPOINT, Instant.EPOCH);
        if (last.filter(at -> !at.isBefore(first.get())).isPresent()) {
            proxyRestsUntil = now.plus(PROXY_REST);
        } else {
            alerts.raise(Silence.since(last, proxyAlert(proxies.keySet())));
        }
        proxies.clear();
    }

    private static Alert proxyAlert(Collection<InetAddress> addresses) {
        return new Alert(
                AlertKind.PROXY_NOT_TRUSTED,
                PROXY_SUBJECT,
                Alert.Severity.CRITICAL,
                "A load balancer sends the PROXY header from an address that is not in"
                        + " server.callbacks.trusted-proxies, and no webhook is accepted. Add the address and reload.",
                Map.of(
                        ADDRESS,
                        addresses.stream()
                                // The scope of a link-local address names an interface of this node only.
                                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                                .sorted()
                                .collect(Collectors.joining(", "))));
    }
}
