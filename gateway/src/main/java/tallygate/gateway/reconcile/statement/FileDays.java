package tallygate.gateway.reconcile.statement;

import java.util.Optional;

/**
 * The days that an upload shows.
 *
 * @param stated the period that it names itself, if any
 * @param rows from its earliest to its latest row, or to the day of its payout; empty if it has no rows
 */
public record FileDays(Optional<Period> stated, Optional<Period> rows) {}
