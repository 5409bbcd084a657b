package tallygate.config;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * Alert thresholds and channels.
 *
 * @param failedPercent the threshold for the task failure rate over ten minutes
 * @param backlogAge the threshold for how long a due task has waited
 * @param delay the threshold for mean delivery latency over ten minutes
 * @param heartbeatUrl secret, because whoever knows it can hide an outage
 */
public record AlertsConfig(
        List<AlertChannelConfig> channels,
        Optional<URI> consoleUrl,
        Language language,
        Duration remind,
        int failedPercent,
        Duration backlogAge,
        Duration delay,
        Optional<Secret> heartbeatUrl) {
    /** The language of titles and labels. */
    public enum Language {
        EN,
        ZH
    }

    private static final Key<URI> CONSOLE_URL = Key.optional("alerts.console-url", Kinds.serviceUrl());
    private static final Key<Language> LANGUAGE =
            Key.of("alerts.language", Kinds.choice(Language.class)).or("en");
    private static final Key<Duration> REMIND =
            Key.of("alerts.remind", Kinds.duration("5m", "7d")).or("4h");
    private static final Key<Integer> FAILED_PERCENT =
            Key.of("alerts.failed-percent", Kinds.integer(1, 100)).or("1");
    private static final Key<Duration> BACKLOG_AGE =
            Key.of("alerts.backlog-age", Kinds.duration("10s", "1d")).or("5m");
    private static final Key<Duration> DELAY =
            Key.of("alerts.delay", Kinds.duration("1s", "7d")).or("1m");

    private static final Key<Secret> HEARTBEAT_URL =
            Key.optional("alerts.heartbeat-url", BrokerUrl.kind(List.of("https", "http")));

    static final Group GROUP = Group.of(
                    "alerts",
                    "alerts.section",
                    HEARTBEAT_URL,
                    CONSOLE_URL,
                    LANGUAGE,
                    REMIND,
                    FAILED_PERCENT,
                    BACKLOG_AGE,
                    DELAY)
            .with(Group.Branch.list("channels", AlertChannelConfig.GROUP));

    public AlertsConfig {
        channels = List.copyOf(channels);
    }

    static AlertsConfig from(Section section) {
        Optional<Secret> heartbeatUrl = section.optional(HEARTBEAT_URL);
        if (heartbeatUrl
                .filter(url -> url.reveal().matches("\\w+://[^/?]*@.*|.*#.*"))
                .isPresent()) {
            section.problem("heartbeat-url", "must have neither a user nor a #fragment");
        } else if (heartbeatUrl
                .filter(url -> URI.create(url.reveal().replace('_', 'x')).getPort() > 65_535)
                .isPresent()) {
            section.problem("heartbeat-url", "has a port above 65535");
        }
        Optional<URI> consoleUrl = section.optional(CONSOLE_URL);
        if (consoleUrl.map(URI::getRawPath).filter(path -> path.length() > 1).isPresent()) {
            section.warning("console-url", "has a path, but the console works only at the root of a host name or port");
        }
        return new AlertsConfig(
                section.list("channels", AlertChannelConfig::from),
                consoleUrl,
                section.value(LANGUAGE),
                section.value(REMIND),
                section.value(FAILED_PERCENT),
                section.value(BACKLOG_AGE),
                section.value(DELAY),
                heartbeatUrl);
    }
}
