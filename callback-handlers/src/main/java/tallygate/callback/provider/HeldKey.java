package tallygate.callback.provider;

import java.time.Instant;
import java.util.Optional;

/**
 * Metadata of an endpoint's verification key, without the key material.
 *
 * @param id as in {@link Judgement.Genuine#keyId()}: the provider's own id, or {@code key:} and a short digest of the key
 * @param slot where it is configured, for example {@code secrets[0]}
 * @param notBefore the start of its validity; empty if unlimited
 * @param notAfter the end of its validity, from the certificate or the configuration
 */
public record HeldKey(String id, String slot, Optional<Instant> notBefore, Optional<Instant> notAfter) {}
