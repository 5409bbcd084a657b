package tallygate.gateway.reconcile;

import java.time.Instant;
import java.time.LocalDate;

/**
 * A stored certificate.
 *
 * @param digest SHA-256 of the JSON body in hex
 * @param confirmedAt when a run last came to this result
 */
public record StoredCertificate(
        String endpoint,
        String source,
        LocalDate day,
        boolean isComplete,
        String body,
        String digest,
        Instant madeAt,
        Instant confirmedAt) {}
