package tallygate.gateway.task.admin;

import java.time.Instant;

/**
 * Recorded duplicate deliveries of an event. Lags by a few seconds and misses counts lost in a crash.
 *
 * @param copies at least 1
 * @param lastAddress where the last one came from; empty when it is not known, or was erased
 */
public record DuplicateCount(long copies, Instant firstSeen, Instant lastSeen, String lastAddress) {}
