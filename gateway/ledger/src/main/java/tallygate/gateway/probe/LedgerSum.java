package tallygate.gateway.probe;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.TaskId;

/** What the ledger has of one order for some routes. */
sealed interface LedgerSum {
    /** An entry that counts, with the task that has delivered it, if one has. */
    record Part(Entry entry, Optional<TaskId> delivery) {}

    /**
     * @param parts not empty
     * @param lastEnd when the newest of the order's deliveries ended
     * @param isSettled false while the shop may still lack a part; see {@link BalanceResult#UNSETTLED}
     * @param mayHaveEarlierPeriods it belongs to a subscription whose start no webhook has reported
     */
    record Known(
            ExpectedBalance expected,
            List<Part> parts,
            Instant lastEnd,
            boolean isSettled,
            boolean mayHaveEarlierPeriods)
            implements LedgerSum {
        Money total() {
            return expected.total();
        }

        Set<String> accounts() {
            return parts.stream().map(part -> part.entry().account()).collect(Collectors.toSet());
        }
    }

    /** There is no sum to compare. */
    record Unknown(BalanceResult why) implements LedgerSum {}

    /** The routes have had no money for it. */
    record NoMoney() implements LedgerSum {}
}
