package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.gateway.ingest.endpoint.Silence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.intake.WebhookHistory;

/**
 * Notices when an account's webhooks stop arriving, and when they arrive again. It keeps this in memory, so it knows
 * only of webhooks since shortly before this node's start. Thread-safe.
 */
final class WebhookTraffic {
    /** An account counts as silent once it has had no webhook for this long. */
    private static final Duration SILENCE = Duration.ofMinutes(6);

    /** The accounts that have fallen silent since the last look, and those whose silence has ended. */
    record Changes(Set<String> stopped, Set<String> resumed) {}

    private final WebhookHistory history;
    private final Supplier<GatewayConfig> config;
    private final InstantSource clock;

    /** When the last webhook arrived, for each account that is not silent. */
    private final Map<String, Instant> lastWebhooks = new ConcurrentHashMap<>();

    private volatile Instant lastLook;

    WebhookTraffic(WebhookHistory history, Supplier<GatewayConfig> config, InstantSource clock) {
        this.history = history;
        this.config = config;
        this.clock = clock;
        this.lastLook = clock.instant().minus(SILENCE);
    }

    Changes look(Map<String, Account.Target> accounts) {
        var changes = new Changes(new HashSet<>(), new HashSet<>());
        if (accounts.isEmpty()) {
            return changes;
        }
        Instant now = clock.instant();
        Map<String, WebhookHistory.Arrivals> arrivals = history.arrivals(lastLook, Instant.MAX);
        lastLook = now;
        accounts.forEach((account, target) -> {
            boolean wasSilent = isSilent(account);
            Silence.endpointsOfSameAccount(config.get(), target.endpoint()).stream()
                    .flatMap(endpoint -> Stream.ofNullable(arrivals.get(endpoint)))
                    .map(WebhookHistory.Arrivals::last)
                    .max(Instant::compareTo)
                    .ifPresent(latest -> lastWebhooks.put(account, latest));
            Instant last = lastWebhooks.get(account);
            if (last == null) {
                return;
            }
            if (!now.isBefore(last.plus(SILENCE))) {
                lastWebhooks.remove(account);
                changes.stopped().add(account);
            } else if (wasSilent) {
                changes.resumed().add(account);
            }
        });
        return changes;
    }

    boolean isSilent(String account) {
        return !lastWebhooks.containsKey(account);
    }
}
