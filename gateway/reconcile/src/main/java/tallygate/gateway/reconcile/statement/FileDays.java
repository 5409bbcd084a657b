package tallygate.gateway.reconcile.statement;

import java.util.Optional;
import java.util.Set;

/**
 * The days that an upload shows.
 *
 * @param stated the period that it names itself, if any
 * @param rows from its earliest to its latest row; empty if it has no rows
 * @param contents the kinds of report that it holds
 */
public record FileDays(Optional<Period> stated, Optional<Period> rows, Set<Contents> contents) {}
