package tallygate.config;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.StatusSet;

/**
 * Delivers tasks over HTTP.
 *
 * @param timeout for the whole response
 * @param secrets each adds a signature, for rotation; empty sends unsigned requests
 * @param alreadyDone statuses that mean the effect was already applied
 * @param permanent additional statuses that fail the task at once
 * @param retry additional statuses that are retried
 * @param hasProfileTimeout the timeout is not written, but implied by {@code format: original}
 */
public record HttpHandlerConfig(
        URI url,
        Duration timeout,
        Duration connectTimeout,
        List<Secret> secrets,
        Format format,
        SuccessConfig success,
        StatusSet alreadyDone,
        StatusSet permanent,
        StatusSet retry,
        HttpClientConfig client,
        ResignConfig resign,
        Optional<String> body,
        boolean hasProfileTimeout)
        implements HandlerConfig {
    /** The request format. */
    public enum Format {
        /** Our JSON envelope, signed. */
        ENVELOPE,
        /** The unchanged webhook, for an existing script. */
        ORIGINAL
    }

    private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private static final Key<String> KIND = Key.of("http-handler.kind", Kinds.choice(List.of("http")));
    private static final Key<URI> URL = Key.of("http-handler.url", Kinds.serviceUrl());
    private static final Key<Duration> TIMEOUT =
            Key.of("http-handler.timeout", Kinds.duration("100ms", "10m")).or("5s");
    private static final Key<Duration> CONNECT_TIMEOUT =
            Key.optional("http-handler.connect-timeout", Kinds.duration("50ms", "1m"));
    private static final Key<List<Secret>> SECRET =
            Key.optional("http-handler.secret", Kinds.oneOrMore(WebhookSecret.KIND, 5));
    private static final Key<Format> FORMAT =
            Key.of("http-handler.format", Kinds.choice(Format.class)).or("envelope");
    private static final Key<StatusSet> ALREADY_DONE =
            Key.of("http-handler.already-done", Kinds.statuses()).or("[]");
    private static final Key<StatusSet> PERMANENT =
            Key.of("http-handler.permanent", Kinds.statuses()).or("[]");
    private static final Key<StatusSet> RETRY =
            Key.of("http-handler.retry", Kinds.statuses()).or("[]");

    private static final Key<String> BODY = Key.optional("http-handler.body", Kinds.line(4000));

    static final Group GROUP = Group.of(
                    "http",
                    "http-handler.section",
                    KIND,
                    URL,
                    TIMEOUT,
                    CONNECT_TIMEOUT,
                    SECRET,
                    FORMAT,
                    BODY,
                    ResignConfig.RESIGN,
                    ResignConfig.KEY,
                    ResignConfig.KEY_ID,
                    ALREADY_DONE,
                    PERMANENT,
                    RETRY,
                    HttpClientConfig.HEADERS,
                    HttpClientConfig.PROXY)
            .with(Group.Branch.one("success-when", SuccessConfig.GROUP), HttpClientConfig.AUTH, HttpClientConfig.TLS);

    public HttpHandlerConfig {
        secrets = List.copyOf(secrets);
        new Rules()
                .atMost("connect-timeout", connectTimeout, "timeout", timeout)
                .must(
                        permanent.common(retry).isEmpty(),
                        "overlaps with retry in " + permanent.common(retry) + "; list each status only once",
                        "permanent",
                        "retry")
                .must(
                        alreadyDone.common(permanent).isEmpty()
                                && alreadyDone.common(retry).isEmpty(),
                        "overlaps with permanent or retry; list each status only once",
                        "already-done",
                        "permanent",
                        "retry")
                .must(
                        body.isEmpty() || format == Format.ENVELOPE,
                        "cannot be combined with format: original",
                        "body",
                        "format")
                .throwIfBroken();
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    @Override
    public Duration longestCall() {
        return timeout;
    }

    /** An implied timeout gives way to the route's {@code run-max}. */
    HttpHandlerConfig within(Duration runMax) {
        return hasProfileTimeout && runMax.compareTo(timeout) < 0 && runMax.compareTo(connectTimeout) >= 0
                ? new HttpHandlerConfig(
                        url,
                        runMax,
                        connectTimeout,
                        secrets,
                        format,
                        success,
                        alreadyDone,
                        permanent,
                        retry,
                        client,
                        resign,
                        body,
                        true)
                : this;
    }

    static Optional<HandlerConfig> from(Section section) {
        section.required(KIND);
        Optional<URI> url = section.required(URL);
        Format format = section.value(FORMAT);
        boolean hasProfileTimeout = format == Format.ORIGINAL && !section.isWritten("timeout");
        Duration timeout = hasProfileTimeout ? section.value(TIMEOUT, "30s") : section.value(TIMEOUT);
        Duration connectTimeout = section.optional(CONNECT_TIMEOUT, () -> shorter(DEFAULT_CONNECT_TIMEOUT, timeout));
        List<Secret> secrets = WebhookSecret.read(section, SECRET);
        SuccessConfig success = section.one("success-when", SuccessConfig::from);
        StatusSet alreadyDone = section.value(ALREADY_DONE);
        StatusSet permanent = section.value(PERMANENT);
        StatusSet retry = section.value(RETRY);
        HttpClientConfig client = HttpClientConfig.from(section, url);
        if (format == Format.ENVELOPE) {
            NetworkTrust.checkCalls(section, url, client);
        }
        ResignConfig resign = ResignConfig.from(section);
        Optional<String> body = section.optional(BODY);
        warn(section, format);
        return section.make(
                () -> url.map(u -> new HttpHandlerConfig(
                        u,
                        timeout,
                        connectTimeout,
                        secrets,
                        format,
                        success,
                        alreadyDone,
                        permanent,
                        retry,
                        client,
                        resign,
                        body,
                        hasProfileTimeout)),
                Optional::empty);
    }

    private static void warn(Section section, Format format) {
        if (format == Format.ENVELOPE && section.isWritten("signing-key")) {
            section.warning("signing-key", "has no effect without format: original; envelopes are signed with secret");
        }
        if (format == Format.ORIGINAL && section.isWritten("secret")) {
            section.warning("secret", "has no effect with format: original, which forwards the webhook unchanged");
        }
    }
}
