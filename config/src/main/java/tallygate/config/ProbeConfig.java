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
 * Outcome probes, which later ask the receiver whether tasks took effect.
 *
 * @param after the delay after a successful delivery
 * @param batch the maximum tasks per query
 * @param queriesMax the maximum unanswered queries per task
 */
public record ProbeConfig(
        URI url,
        Duration after,
        Duration timeout,
        List<Secret> secrets,
        int batch,
        int queriesMax,
        WhenMissing whenMissing,
        HttpClientConfig client) {
    /** What to do if a successful task had no effect. */
    public enum WhenMissing {
        /** Redelivers once with the same idempotency key, then opens a discrepancy. */
        REOPEN,
        DISCREPANCY
    }

    private static final Key<URI> URL = Key.optional("probe.url", Kinds.serviceUrl());
    static final Key<Duration> AFTER =
            Key.of("probe.after", Kinds.duration("1s", "30d")).or("10m");
    static final Key<Duration> TIMEOUT =
            Key.of("probe.timeout", Kinds.duration("100ms", "20s")).or("5s");
    private static final Key<List<Secret>> SECRET =
            Key.optional("probe.secret", Kinds.oneOrMore(WebhookSecret.KIND, 5));
    static final Key<Integer> BATCH =
            Key.of("probe.batch", Kinds.integer(1, 256)).or("100");
    private static final Key<Integer> QUERIES_MAX =
            Key.of("probe.queries-max", Kinds.integer(1, 100)).or("10");
    static final Key<WhenMissing> WHEN_MISSING =
            Key.of("probe.when-missing", Kinds.choice(WhenMissing.class)).or("reopen");

    static final Group GROUP = Group.of(
                    "probe",
                    "probe.section",
                    URL,
                    DatabaseProbeConfig.SQL,
                    DatabaseProbeConfig.BALANCE_SQL,
                    AFTER,
                    TIMEOUT,
                    SECRET,
                    BATCH,
                    QUERIES_MAX,
                    WHEN_MISSING,
                    HttpClientConfig.HEADERS,
                    HttpClientConfig.PROXY)
            .with(DatabaseProbeConfig.DATABASE, HttpClientConfig.AUTH, HttpClientConfig.TLS);

    public ProbeConfig {
        secrets = List.copyOf(secrets);
    }

    static Optional<ProbeConfig> from(Section section) {
        Optional<URI> url = section.required(URL);
        Duration after = section.value(AFTER);
        Duration timeout = section.value(TIMEOUT);
        List<Secret> secrets = WebhookSecret.read(section, SECRET);
        int batch = section.value(BATCH);
        int queriesMax = section.value(QUERIES_MAX);
        WhenMissing whenMissing = section.value(WHEN_MISSING);
        HttpClientConfig client = HttpClientConfig.from(section, url);
        NetworkTrust.checkCalls(section, url, client);
        return url.map(to -> new ProbeConfig(to, after, timeout, secrets, batch, queriesMax, whenMissing, client));
    }
}
