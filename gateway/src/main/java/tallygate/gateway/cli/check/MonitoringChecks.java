package tallygate.gateway.cli.check;

import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.Outbound;
import tallygate.config.GatewayConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.config.value.Secret;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertChannel;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertMessage;
import tallygate.gateway.alert.Heartbeat;
import tallygate.gateway.publicurl.UrlStatus;

/** The go-live checks of whether a person would hear of a broken proxy, a stopped gateway or a dead alert channel. */
final class MonitoringChecks {
    private MonitoringChecks() {}

    /** Only a URL that has passed before can fail the check, since some networks cannot reach themselves. */
    static Checkpoint publicUrls(List<UrlStatus> urls) {
        String key = "public-url";
        BilingualText point = Checkpoint.text("checklist.public-url.title");
        if (urls.isEmpty()) {
            return Checkpoint.advised(
                    key,
                    point,
                    Checkpoint.text("checklist.public-url.missing"),
                    Checkpoint.text("checklist.public-url.advice"));
        }
        BilingualText evidence =
                BilingualText.join(urls.stream().map(MonitoringChecks::describe).toList());
        BilingualText remedy = Checkpoint.text("checklist.public-url.remedy");
        boolean isUnreachable = urls.stream().anyMatch(UrlStatus::isUnreachable);
        return isUnreachable || urls.stream().allMatch(UrlStatus::isVerified)
                ? Checkpoint.evaluated(key, point, !isUnreachable, evidence, remedy)
                : Checkpoint.advised(key, point, evidence, remedy);
    }

    private static BilingualText describe(UrlStatus status) {
        String url = status.url().shown();
        if (status.failures() > 0) {
            return Checkpoint.text(
                    status.isFailing() ? "checklist.public-url.failing" : "checklist.public-url.not-verified",
                    url,
                    translated(status.error()));
        }
        return status.passedAt()
                .map(at -> Checkpoint.text("checklist.public-url.passed", url, at.truncatedTo(ChronoUnit.SECONDS)))
                .orElseGet(() -> Checkpoint.text("checklist.public-url.unchecked", url));
    }

    static Checkpoint heartbeat(GatewayConfig config) {
        String key = "heartbeat";
        BilingualText point = Checkpoint.text("checklist.heartbeat.title");
        return config.alerts().heartbeatUrl().isPresent()
                ? Checkpoint.evaluated(key, point, true, Checkpoint.text("checklist.heartbeat.set"), BilingualText.NONE)
                : Checkpoint.advised(
                        key,
                        point,
                        Checkpoint.text("checklist.heartbeat.missing"),
                        Checkpoint.text("checklist.heartbeat.advice"));
    }

    /** Calls the heartbeat, if there is one. */
    static Checkpoint testHeartbeat(GatewayConfig config, Outbound outbound, boolean lacksSecret)
            throws InterruptedException {
        Optional<Secret> url = config.alerts().heartbeatUrl();
        if (url.isEmpty()) {
            return heartbeat(config);
        }
        BilingualText point = Checkpoint.text("checklist.heartbeat.title");
        if (lacksSecret) {
            return Checkpoint.evaluated(
                    "heartbeat",
                    point,
                    false,
                    Checkpoint.text("checklist.heartbeat.no-secret"),
                    Checkpoint.text("checklist.test-alerts.no-secret-remedy"));
        }
        Optional<Sentence> failure =
                Heartbeat.call(outbound, URI.create(url.get().reveal()));
        return Checkpoint.evaluated(
                "heartbeat",
                point,
                failure.isEmpty(),
                failure.map(why -> Checkpoint.text("checklist.heartbeat.failed", translated(why)))
                        .orElseGet(() -> Checkpoint.text("checklist.heartbeat.called")),
                Checkpoint.text("checklist.heartbeat.remedy"));
    }

    /**
     * Sends a message to each channel, whatever its minimum severity.
     *
     * @param lacksSecrets whether a channel's URL or secret could not be read, so that nothing can be sent
     */
    static Checkpoint testAlerts(List<AlertChannel> channels, boolean lacksSecrets, Instant now)
            throws InterruptedException {
        String key = "test-alerts";
        BilingualText point = Checkpoint.text("checklist.test-alerts.title");
        if (channels.isEmpty() || lacksSecrets) {
            String problem = "checklist.test-alerts." + (lacksSecrets ? "no-secret" : "no-channel");
            return Checkpoint.evaluated(
                    key, point, false, Checkpoint.text(problem), Checkpoint.text(problem + "-remedy"));
        }
        List<BilingualText> results = new ArrayList<>();
        boolean isEachDelivered = true;
        for (AlertChannel channel : channels) {
            var test = new Alert(
                    AlertKind.TEST,
                    channel.name(),
                    Alert.Severity.NOTICE,
                    "This is a test. The channel works, and no action is needed.",
                    Map.of());
            if (channel.trySend(AlertMessage.of(List.of(test), List.of(), 0, now))
                    instanceof AlertChannel.SendResult.Failed(Sentence why)) {
                isEachDelivered = false;
                results.add(Checkpoint.text("checklist.test-alerts.failed", channel.name(), translated(why)));
            } else {
                results.add(Checkpoint.text("checklist.test-alerts.sent", channel.name()));
            }
        }
        return Checkpoint.evaluated(
                key,
                point,
                isEachDelivered,
                BilingualText.join(results),
                Checkpoint.text("checklist.test-alerts.remedy"));
    }

    private static BilingualText translated(Sentence error) {
        return new BilingualText(error.english(), error.in(Language.CHINESE));
    }
}
