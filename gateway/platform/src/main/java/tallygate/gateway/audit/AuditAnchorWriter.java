package tallygate.gateway.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;

/**
 * Appends the audit chain's latest digest to a file and to the log every hour, so that later tampering with the database
 * is detectable.
 */
public final class AuditAnchorWriter {
    private static final Logger log = LoggerFactory.getLogger(AuditAnchorWriter.class);
    private static final Duration EVERY = Duration.ofHours(1);

    private final AuditChainStore chain;
    private final Path file;
    private final Clock clock;
    private final Alerts alerts;
    private Instant last = Instant.EPOCH;
    private Instant lastLogged = Instant.EPOCH;

    public AuditAnchorWriter(AuditChainStore chain, Path file, Clock clock, Alerts alerts) {
        this.chain = chain;
        this.file = file;
        this.clock = clock;
        this.alerts = alerts;
    }

    /** Call periodically. A failed write is retried at the next call. */
    public void tick() {
        Instant now = clock.instant();
        if (now.isBefore(last.plus(EVERY))) {
            return;
        }
        Optional<AuditChainStore.Head> head = chain.head();
        if (head.isEmpty()) {
            return;
        }
        if (!now.isBefore(lastLogged.plus(EVERY))) {
            lastLogged = now;
            log.info(
                    "event=AUDIT_HEAD chainSeq={} rowHash={}",
                    head.get().chainSeq(),
                    head.get().rowHash());
        }
        try {
            append(line(now, head.get()));
            last = now;
            alerts.resolve(AlertKind.AUDIT_HEADS, "audit");
        } catch (IOException e) {
            log.error("file={} could not write the audit anchor; will retry: {}", file, e.toString());
            alerts.raise(new Alert(
                            AlertKind.AUDIT_HEADS,
                            "audit",
                            Alert.Severity.WARNING,
                            "The audit log's digest cannot be appended to " + file + ": make the folder writable",
                            Map.of("file", file.toString()))
                    .withError(Sentence.verbatim(e.getClass().getSimpleName())));
        }
    }

    private static String line(Instant now, AuditChainStore.Head head) {
        return "{\"at\":\"" + now + "\",\"chainSeq\":" + head.chainSeq() + ",\"rowHash\":\"" + head.rowHash() + "\"}\n";
    }

    private void append(String line) throws IOException {
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
    }
}
