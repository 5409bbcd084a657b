package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.endpoint.Silence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.intake.WebhookHistory;

/**
 * Raises the alert {@code webhook-misconfigured} if the webhook that the provider has registered for an account is
 * missing, disabled or lacks event types that booking needs, or if the credentials may not list it. The alert is
 * critical if an account that has had live webhooks now gets none. Thread-safe.
 */
public final class WebhookSettingsCheck {
    public static final Duration WATCH_INTERVAL = Duration.ofMinutes(1);

    private static final Duration SILENCE = Duration.ofMinutes(6);
    private static final String NOTHING_IS_SENT = "nothing-is-sent";

    private final GapCheck gaps;
    private final GapStore marks;
    private final WebhookHistory history;
    private final Supplier<GatewayConfig> config;
    private final Alerts alerts;
    private final InstantSource clock;

    /** By account, when its last webhook arrived. An account leaves once it is silent. */
    private final Map<String, Instant> lastWebhooks = new ConcurrentHashMap<>();

    private final Set<String> critical = ConcurrentHashMap.newKeySet();
    private volatile Instant watchedUntil;

    public WebhookSettingsCheck(
            GapCheck gaps,
            GapStore marks,
            WebhookHistory history,
            Supplier<GatewayConfig> config,
            Alerts alerts,
            InstantSource clock) {
        this.gaps = gaps;
        this.marks = marks;
        this.history = history;
        this.config = config;
        this.alerts = alerts;
        this.clock = clock;
        this.watchedUntil = clock.instant().minus(SILENCE);
    }

    /**
     * Returns the accounts whose webhook settings the caller should read again now: their webhooks have just stopped,
     * or have come back during a critical alert. Otherwise healthy settings are cached, since providers limit reads.
     */
    Set<String> watch(Map<String, Account.Target> accounts) {
        if (accounts.isEmpty()) {
            return Set.of();
        }
        Instant now = clock.instant();
        Map<String, WebhookHistory.Arrivals> arrivals = history.arrivals(watchedUntil, Instant.MAX);
        watchedUntil = now;
        Set<String> inDoubt = new HashSet<>();
        accounts.forEach((account, target) -> {
            Optional<Instant> arrived = Silence.endpointsOfSameAccount(config.get(), target.endpoint()).stream()
                    .flatMap(endpoint -> Stream.ofNullable(arrivals.get(endpoint)))
                    .map(WebhookHistory.Arrivals::last)
                    .max(Instant::compareTo);
            boolean isBack = arrived.isPresent() && lastWebhooks.put(account, arrived.get()) == null;
            Instant last = lastWebhooks.get(account);
            if (last != null && !now.isBefore(last.plus(SILENCE))) {
                lastWebhooks.remove(account);
                inDoubt.add(account);
            } else if (isBack && critical.contains(account)) {
                inDoubt.add(account);
            }
        });
        return Set.copyOf(inDoubt);
    }

    /**
     * Raises or resolves the account's alert. Two lists of the provider matter: its <em>event list</em>, in which the
     * gap check looks for lost events, and its <em>webhook list</em>, which has the registered URLs and their event
     * types. {@link GapCheck} reads both, because recovery must know which types the provider sends here. It returns
     * what it has learned about the webhooks as a {@link Subscription}, or nothing if the account has no event list.
     *
     * @param isRefused the provider's event list cannot be read, which is reported already
     * @param hasLostEvents the last gap check has recovered some events
     */
    public void check(String account, Account.Target target, boolean isRefused, boolean hasLostEvents)
            throws InterruptedException {
        Optional<Subscription> subscription = gaps.subscription(account, target);
        // isListed() is false if the provider has no webhook list, or if reading it has failed. The only possible
        // problem is then that the credentials may not read it, which is not reported if the event list fails too.
        if (subscription
                .filter(found -> !found.isListed() && (found.problem().isEmpty() || isRefused))
                .isPresent()) {
            // An unread webhook list says nothing about the webhook, so the alert stays as it is.
            return;
        }
        Optional<String> problem = subscription.flatMap(Subscription::problem);
        if (problem.isEmpty()) {
            resolve(account);
            return;
        }
        Subscription found = subscription.orElseThrow();
        // own() has the registered webhooks whose URLs lead to this account's endpoints. If all of them are disabled,
        // the webhook is dead. If there is none, it may only have another URL, behind a proxy. It then counts as dead
        // only if events were lost and no webhook has arrived lately.
        boolean isDead = found.sendsNothing()
                && (!found.own().isEmpty() || (hasLostEvents && !lastWebhooks.containsKey(account)));
        boolean isCritical = isDead && marks.hasLiveWebhook(account);
        if (isCritical) {
            critical.add(account);
        }
        alerts.raise(new Alert(
                AlertKind.WEBHOOK_MISCONFIGURED,
                account,
                isCritical ? Alert.Severity.CRITICAL : Alert.Severity.WARNING,
                problem.get(),
                found.sendsNothing()
                        ? Map.of("account", account, "endpoint", target.endpoint(), "reason", NOTHING_IS_SENT)
                        : Map.of("account", account, "endpoint", target.endpoint())));
    }

    void resolve(String account) {
        critical.remove(account);
        alerts.resolve(AlertKind.WEBHOOK_MISCONFIGURED, account);
    }

    /** Whether a {@code webhook-misconfigured} alert explains why the endpoint gets no webhook at all. */
    public static boolean saysThatNothingIsSent(Alert alert, String endpoint) {
        return endpoint.equals(alert.facts().get("endpoint"))
                && NOTHING_IS_SENT.equals(alert.facts().get("reason"));
    }
}
