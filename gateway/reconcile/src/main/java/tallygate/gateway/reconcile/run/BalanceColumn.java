package tallygate.gateway.reconcile.run;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Finds a day's opening and closing balances in a statement's column "balance after this row". The rows may come in any
 * order, and several may share an instant.
 *
 * <p>Example: the day's first instant has a row of -5.00 that leaves 125.00, and one of +30.00 that leaves 130.00. They
 * start from 130.00 and 100.00. No row of that instant leaves 100.00, so that is the opening balance.
 */
final class BalanceColumn {
    /** How many of a day's first and last instants are kept. */
    private static final int EDGE = 64;

    /**
     * By currency and instant: -1 for each balance that a row starts from, and 1 for each that a row leaves. Those
     * between two rows of one instant cancel out, and all do if the rows lead back to where they started.
     */
    private final Map<String, NavigableMap<Instant, Map<Long, Integer>>> first = new HashMap<>();

    private final Map<String, NavigableMap<Instant, Map<Long, Integer>>> last = new HashMap<>();

    void add(StatementRow row) {
        Settlement settlement = row.settlement();
        if (settlement.balanceMinor().isPresent() && settlement.net().isPresent()) {
            add(
                    settlement.currency(),
                    row.occurredAt(),
                    Amounts.minor(settlement.net().get(), settlement.currency()),
                    settlement.balanceMinor().getAsLong());
        }
    }

    void add(String currency, Instant time, long netMinor, long balanceMinor) {
        for (var edge : List.of(
                first.computeIfAbsent(currency, _ -> new TreeMap<>()),
                last.computeIfAbsent(currency, _ -> new TreeMap<>(Comparator.reverseOrder())))) {
            Map<Long, Integer> balances = edge.computeIfAbsent(time, _ -> new LinkedHashMap<>());
            balances.merge(balanceMinor - netMinor, -1, Integer::sum);
            balances.merge(balanceMinor, 1, Integer::sum);
            if (edge.size() > EDGE) {
                edge.pollLastEntry();
            }
        }
    }

    List<StatedBalance> of(LocalDate day) {
        List<StatedBalance> balances = new ArrayList<>();
        for (boolean isClosing : List.of(false, true)) {
            (isClosing ? last : first)
                    .forEach((currency, edge) -> edge.values().stream()
                            .flatMap(instant -> instant.entrySet().stream())
                            .filter(balance -> isClosing ? balance.getValue() > 0 : balance.getValue() < 0)
                            .map(Map.Entry::getKey)
                            .findFirst()
                            // Money that is converted at once leads from an empty balance back to it.
                            .or(() -> Optional.of(0L).filter(edge.firstEntry().getValue()::containsKey))
                            .ifPresent(balance -> balances.add(new StatedBalance(
                                    day, isClosing, StatedBalance.Origin.COLUMN, currency, balance))));
        }
        return balances;
    }
}
