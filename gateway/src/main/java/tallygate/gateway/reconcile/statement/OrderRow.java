package tallygate.gateway.reconcile.statement;

import java.time.Instant;
import java.util.Optional;

/**
 * A row of the shop's order list.
 *
 * @param status open, paid, closed or failed
 * @param totalMinor 0 if not stated
 */
public record OrderRow(String order, String status, long totalMinor, String currency, Optional<Instant> time) {}
