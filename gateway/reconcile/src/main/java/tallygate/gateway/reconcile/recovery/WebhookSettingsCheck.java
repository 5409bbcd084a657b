package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.intake.WebhookHistory;

/**
 * Raises the alert {@code webhook-misconfigured} if the webhook that the provider has registered for an account is
 * missing, disabled or lacks event types that booking needs, or if the credentials may not list it. The alert is
 * critical if an account that has had live webhooks now gets none. Thread-safe.
 */
public final class WebhookSettingsCheck {
    public static final Duration WATCH_INTERVAL = Duration.ofMinutes(1);

    private static final String NOTHING_IS_SENT = "nothing-is-sent";

    private final GapCheck gaps;
    private final GapStore marks;
    private final WebhookTraffic traffic;
    private final Alerts alerts;

    /** The accounts whose alert is critical. */
    private final Set<String> critical = ConcurrentHashMap.newKeySet();

    public WebhookSettingsCheck(
            GapCheck gaps,
            GapStore marks,
            WebhookHistory history,
            Supplier<GatewayConfig> config,
            Alerts alerts,
            InstantSource clock) {
        this.gaps = gaps;
        this.marks = marks;
        this.traffic = new WebhookTraffic(history, config, clock);
        this.alerts = alerts;
    }

    /**
     * Returns the accounts whose webhook settings the caller should read again now: their webhooks have just stopped,
     * or have come back during a critical alert. Otherwise healthy settings are cached, since providers limit reads.
     */
    Set<String> watch(Map<String, Account.Target> accounts) {
        WebhookTraffic.Changes changes = traffic.look(accounts);
        return Stream.concat(
                        changes.stopped().stream(), changes.resumed().stream().filter(critical::contains))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Reads the webhooks that are registered at the provider, and raises or resolves the account's alert. The last two
     * arguments come from the <em>gap check</em>, which looks for lost webhooks in the provider's list of events.
     *
     * @param isGapCheckFailing the list of events cannot be read, which has an alert of its own
     * @param hasLostEvents the last gap check has found events whose webhooks never came
     */
    public void check(String account, Account.Target target, boolean isGapCheckFailing, boolean hasLostEvents)
            throws InterruptedException {
        Subscription found = gaps.subscription(account, target).orElse(null);
        if (found == null) {
            // The provider cannot be asked about this account.
            resolve(account);
        } else if (found.isListed()) {
            found.problem()
                    .ifPresentOrElse(
                            problem -> raise(account, target, found, problem, hasLostEvents), () -> resolve(account));
        } else if (!isGapCheckFailing) {
            // The webhooks could not be read, so the alert stays as it is, unless the provider has refused to list
            // them.
            found.problem().ifPresent(refusal -> raise(account, target, found, refusal, hasLostEvents));
        }
    }

    private void raise(
            String account, Account.Target target, Subscription found, String problem, boolean hasLostEvents) {
        // If the provider lists no webhook with our URL, one may still reach us through a proxy that changes the URL.
        // Only lost events together with silence show that none does.
        boolean isOurUrlListed = !found.own().isEmpty();
        boolean isDead = found.sendsNothing() && (isOurUrlListed || (hasLostEvents && traffic.isSilent(account)));
        boolean isCritical = isDead && marks.hasLiveWebhook(account);
        if (isCritical) {
            critical.add(account);
        }
        alerts.raise(new Alert(
                AlertKind.WEBHOOK_MISCONFIGURED,
                account,
                isCritical ? Alert.Severity.CRITICAL : Alert.Severity.WARNING,
                problem,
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
