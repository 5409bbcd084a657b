package tallygate.gateway.alert;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.Outbound;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundRequest;

/**
 * Calls {@code alerts.heartbeat-url} about once a minute for the whole cluster. The service behind it reports when the
 * calls stop, which covers what the gateway cannot report: that it is down, or that its alerts reach nobody.
 */
public final class Heartbeat {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    /** A node whose own interval has just passed must find the call due. */
    private static final Duration SPACING = INTERVAL.minusSeconds(5);

    /** A short interruption, such as an alert on its way, must not cost a whole interval. */
    private static final Duration WHILE_UNHEALTHY = Duration.ofSeconds(5);

    /** With status 200, from Healthchecks.io and from older versions of Uptime Kuma. */
    private static final Pattern UNKNOWN_CHECK = Pattern.compile("OK \\(not found\\)|\\{\\s*\"ok\"\\s*:\\s*false");

    private static final Logger log = LoggerFactory.getLogger(Heartbeat.class);

    private final AlertLedger ledger;
    private final Outbound outbound;
    private final BooleanSupplier isHealthy;
    private long withheldRuns;

    /** @param isHealthy whether this node is ready, and alerts reach their channels */
    public Heartbeat(AlertLedger ledger, Outbound outbound, BooleanSupplier isHealthy) {
        this.ledger = ledger;
        this.outbound = outbound;
        this.isHealthy = isHealthy;
    }

    /** Returns the time until the next run. The claim is a write, so a node that cannot write makes no call. */
    public Duration run(URI url) throws InterruptedException {
        if (!isHealthy.getAsBoolean()) {
            if (++withheldRuns == INTERVAL.dividedBy(WHILE_UNHEALTHY)) {
                log.warn("alerts.heartbeat-url is not called while this node is not ready or an alert reaches no"
                        + " channel");
            }
            return WHILE_UNHEALTHY;
        }
        withheldRuns = 0;
        if (ledger.claimHeartbeat(SPACING)) {
            call(outbound, url).ifPresent(why -> {
                log.warn("the call of alerts.heartbeat-url failed: {}", why);
                // Another node may be able to reach it.
                ledger.releaseHeartbeat();
            });
        }
        return INTERVAL;
    }

    /** Returns why it failed, without the URL's path, which is a secret. */
    public static Optional<Sentence> call(Outbound outbound, URI url) throws InterruptedException {
        return switch (outbound.send(OutboundRequest.get(new Destination.Configured(url)))) {
            case OutboundAnswer.Answered response
            when !response.isSuccess() -> Optional.of(Sentence.http(response.status()));
            case OutboundAnswer.Answered response ->
                UNKNOWN_CHECK
                                .matcher(new String(response.body(), StandardCharsets.UTF_8).strip())
                                .lookingAt()
                        ? Optional.of(Sentence.of("outcome.heartbeat.unknown"))
                        : Optional.empty();
            case OutboundAnswer.NotSent(Sentence why, boolean _) -> Optional.of(why);
            case OutboundAnswer.Unknown(Sentence why, boolean _) -> Optional.of(why);
        };
    }
}
