package tallygate.gateway.cli.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.config.key.BilingualText;
import tallygate.gateway.database.check.Restored;
import tallygate.gateway.task.EffectKeys;

/**
 * What an account lacks after a restore: everything that came after its last event in the backup.
 *
 * @param lastEventId empty when the backup has none of the account
 * @param since when that one was stored; empty likewise
 * @param forwardingRoutes the account's routes with {@code format: original}, whose shops get later webhooks again
 */
record RestoreGap(
        String account,
        String lastEventId,
        Optional<Instant> since,
        RecoveryMethod method,
        List<String> forwardingRoutes) {
    /** How the events since then are fetched. */
    enum RecoveryMethod {
        /** The gap check reads the provider's event list from the backup's checkpoint. */
        EVENT_LIST("event-list"),
        /** The event list is too short; earlier days need statements. */
        EVENT_LIST_TOO_SHORT("event-list-too-short"),
        STATEMENT("statement"),
        /** Only the provider's dashboard or its own retries can resend them. */
        BY_HAND("by-hand"),
        /** The shop must resubmit its tasks from its own records. */
        OWN_TASKS("own-tasks");

        private final String code;

        RecoveryMethod(String code) {
            this.code = code;
        }

        String code() {
            return code;
        }
    }

    boolean recoversAutomatically() {
        return method == RecoveryMethod.EVENT_LIST && since.isPresent();
    }

    /** @param eventRetention how long an account's provider keeps its list of events */
    static List<RestoreGap> of(
            GatewayConfig config, Function<String, Optional<Duration>> eventRetention, Restored restored) {
        Map<String, Optional<Restored.End>> lastEvents = new TreeMap<>();
        config.endpoints().forEach(endpoint -> lastEvents.put(endpoint.account(), Optional.empty()));
        // The tasks of additional routes come back with their account's events.
        restored.ends().stream()
                .filter(last -> lastEvents.containsKey(last.source())
                        || !lastEvents.containsKey(EffectKeys.account(last.source())))
                .forEach(last -> lastEvents.put(last.source(), Optional.of(last)));
        List<RestoreGap> gaps = new ArrayList<>();
        lastEvents.forEach((account, last) -> {
            boolean isKnown =
                    config.endpoints().stream().map(EndpointConfig::account).anyMatch(account::equals);
            Optional<Instant> since = last.map(Restored.End::storedAt);
            RecoveryMethod method = isKnown
                    ? method(
                            eventRetention.apply(account),
                            config.statements().containsKey(account),
                            since,
                            restored.now())
                    : RecoveryMethod.OWN_TASKS;
            gaps.add(new RestoreGap(
                    account,
                    last.map(Restored.End::eventId).orElse(""),
                    since,
                    method,
                    forwardingRoutes(config, account)));
        });
        return gaps;
    }

    private static RecoveryMethod method(
            Optional<Duration> eventRetention, boolean hasStatements, Optional<Instant> since, Instant now) {
        if (eventRetention.isPresent()) {
            boolean reaches = since.isEmpty() || since.get().isAfter(now.minus(eventRetention.get()));
            return reaches ? RecoveryMethod.EVENT_LIST : RecoveryMethod.EVENT_LIST_TOO_SHORT;
        }
        return hasStatements ? RecoveryMethod.STATEMENT : RecoveryMethod.BY_HAND;
    }

    private static List<String> forwardingRoutes(GatewayConfig config, String account) {
        return config.routes().values().stream()
                .filter(RouteConfig::sendsOriginal)
                .map(RouteConfig::name)
                .filter(route -> config.endpoints().stream()
                        .anyMatch(endpoint -> endpoint.account().equals(account) && endpoint.feeds(route)))
                .toList();
    }

    BilingualText remedy() {
        return switch (method) {
            case EVENT_LIST ->
                since.isPresent()
                        ? Checkpoint.text(forwardingRoutes.isEmpty() ? "restore.automatic" : "restore.automatic-again")
                        : Checkpoint.text("restore.backfill", account);
            case EVENT_LIST_TOO_SHORT -> Checkpoint.text("restore.list-too-short", account);
            case STATEMENT -> Checkpoint.text("restore.statements", account);
            case BY_HAND -> Checkpoint.text("restore.manual");
            case OWN_TASKS -> Checkpoint.text("restore.own-tasks");
        };
    }
}
