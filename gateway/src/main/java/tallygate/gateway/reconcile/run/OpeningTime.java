package tallygate.gateway.reconcile.run;

import java.time.Instant;
import tallygate.gateway.reconcile.MatchResult;

/** Keeps a run from raising or delivering what the shop booked before the gateway took the account over. */
record OpeningTime(Instant openedAt) {

    /** Replaces the result of an older row that the ledger does not know. */
    BatchMatcher.Match apply(BatchMatcher.Match match) {

        boolean isUnknown = match.row().kind().sign() != 0
                && match.result().action() != MatchResult.Action.NOTE
                && match.listed().isEmpty()
                && MatchResults.task(match.result()).isEmpty()
                && match.known().voided(match.row()).isEmpty();
        return isUnknown && precedes(match.row().occurredAt())
                ? new BatchMatcher.Match(
                        match.stored(), new MatchResult.BeforeOpening(), match.known(), match.isCorrected())
                : match;
    }

    boolean precedes(Instant time) {
        return time.isBefore(openedAt);
    }
}
