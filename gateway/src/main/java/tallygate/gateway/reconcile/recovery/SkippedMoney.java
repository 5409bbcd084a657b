package tallygate.gateway.reconcile.recovery;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.recovery.SkippedStore.Interval;
import tallygate.gateway.reconcile.recovery.SkippedStore.Movement;

/**
 * An account's one discrepancy about the money that its moving opening has passed. Either the shop had those webhooks itself or they
 * were lost, and only an operator can tell.
 */
public final class SkippedMoney {
    private static final String KIND = DiscrepancyKind.BEFORE_SWITCH.code();
    private static final String REFERENCE = "opening";
    private static final int NAMED_MAX = 5;

    private final SkippedStore store;
    private final DiscrepancyStore discrepancies;
    private final String source;

    public SkippedMoney(SkippedStore store, DiscrepancyStore discrepancies, String source) {
        this.store = store;
        this.discrepancies = discrepancies;
        this.source = source;
    }

    /** Whether an operator has said that the shop has this money. */
    public boolean isAccepted() {
        return find().filter(DiscrepancyRow::isAccepted).isPresent();
    }

    public boolean isOpen() {
        return find().filter(row -> row.resolvedAt().isEmpty()).isPresent();
    }

    private Optional<DiscrepancyRow> find() {
        return discrepancies
                .list(new DiscrepancyQuery(Set.of(), Optional.of(source), Optional.of(KIND), Long.MAX_VALUE, 1))
                .stream()
                .findFirst();
    }

    /** Resolves the discrepancy if nothing is left, and otherwise passes its present state to {@code open}. */
    public void report(Optional<Interval> interval, Consumer<DiscrepancyFinding> open) {
        List<Movement> movements = interval.map(this::movements).orElse(List.of());
        if (movements.isEmpty()) {
            if (isOpen()) {
                discrepancies.explain(
                        source, REFERENCE, KIND, "no unknown movement is left between the first start and the opening");
            }
            return;
        }
        Optional<DiscrepancyRow> accepted = find().filter(DiscrepancyRow::isAccepted);
        if (accepted.isPresent()) {
            // Until the switch there is more with every sale, so an operator who has answered is asked again only after
            // it.
            if (interval.orElseThrow().awaitsSwitch()
                    || movements.size() <= count(accepted.get().finding())) {
                return;
            }
            discrepancies.move(
                    accepted.get().id(),
                    accepted.get().version(),
                    new DiscrepancyMove.Reopen("more movements were found since it was accepted"),
                    DiscrepancyStore.RECONCILE);
        }
        open.accept(finding(interval.orElseThrow(), movements));
    }

    /** Oldest first. A statement may have a listed movement under another id, so equal amounts count once too. */
    private List<Movement> movements(Interval interval) {
        Map<String, Movement> listed = new LinkedHashMap<>();
        store.listed(source, interval).forEach(movement -> listed.put(movement.effect(), movement));
        List<Movement> all = new ArrayList<>(store.rows(source, interval));
        Map<Optional<Money>, Integer> unpaired = new HashMap<>();
        for (Movement row : all) {
            if (listed.remove(row.effect()) == null) {
                unpaired.merge(row.amount(), 1, Integer::sum);
            }
        }
        for (Movement movement : listed.values()) {
            if (unpaired.merge(movement.amount(), -1, Integer::sum) < 0) {
                all.add(movement);
            }
        }
        all.sort(Comparator.comparing(Movement::time).thenComparing(Movement::effect));
        return all;
    }

    /** The number of movements, with which {@link #finding} starts the origin. */
    private static int count(DiscrepancyFinding finding) {
        return Integer.parseInt(
                finding.statement().substring(0, finding.statement().indexOf(' ')));
    }

    private DiscrepancyFinding finding(Interval interval, List<Movement> movements) {
        List<Money> amounts = movements.stream()
                .flatMap(movement -> movement.amount().stream())
                .toList();
        int unknown = movements.size() - amounts.size();
        boolean hasSum =
                unknown == 0 && amounts.stream().map(Money::currency).distinct().count() == 1;
        String first = movements.stream()
                .map(movement -> movement.order().isEmpty() ? movement.effect() : movement.order())
                .distinct()
                .limit(NAMED_MAX)
                .collect(Collectors.joining(", "));
        Sentence sentence = Sentence.of(
                "opening.skipped",
                interval.since(),
                interval.until().truncatedTo(ChronoUnit.SECONDS),
                movements.size(),
                unknown == 0
                        ? Sentence.verbatim(Money.sums(amounts))
                        : Sentence.of("opening.partial-sum", Money.sums(amounts), unknown),
                first);
        return new DiscrepancyFinding(
                KIND,
                source,
                REFERENCE,
                movements.size() + " in the event list and statements",
                OptionalLong.empty(),
                "",
                OptionalLong.empty(),
                hasSum
                        ? OptionalLong.of(
                                amounts.stream().mapToLong(Money::minor).sum())
                        : OptionalLong.empty(),
                hasSum ? amounts.getFirst().currency() : "",
                sentence.english(),
                Optional.of(movements.getFirst().day()),
                sentence,
                DiscrepancyFinding.Delivery.UNAVAILABLE);
    }
}
