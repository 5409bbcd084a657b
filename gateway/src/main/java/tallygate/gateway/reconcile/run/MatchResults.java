package tallygate.gateway.reconcile.run;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.task.TaskId;

/** Accessors across the {@link MatchResult} types. */
final class MatchResults {
    /** The discrepancy kinds that a run opens and may therefore resolve. */
    static final Set<String> CODES = Stream.of(DiscrepancyKind.values())
            .filter(DiscrepancyKind::isOfRow)
            .map(DiscrepancyKind::code)
            .collect(Collectors.toUnmodifiableSet());

    private MatchResults() {}

    static Optional<TaskId> task(MatchResult match) {
        return switch (match) {
            case MatchResult.OfTask result -> Optional.of(result.task());
            case MatchResult.OfOrder result -> result.task();
            default -> Optional.empty();
        };
    }

    /** The task's amount, for results about amounts. */
    static OptionalLong localMinor(MatchResult result) {
        return switch (result) {
            case MatchResult.AmountShort differs -> OptionalLong.of(differs.localMinor());
            case MatchResult.AmountOver differs -> OptionalLong.of(differs.localMinor());
            case MatchResult.CurrencyOrUnit differs -> differs.localMinor();
            default -> OptionalLong.empty();
        };
    }
}
