package tallygate.gateway.ingest.endpoint;

import java.time.Instant;
import java.util.Optional;
import tallygate.callback.provider.HeldKey;

/**
 * Usage of one verification key.
 *
 * @param signed callbacks verified on this node since startup
 * @param last arrival time of the latest
 */
public record KeyUse(HeldKey key, long signed, Optional<Instant> last) {}
