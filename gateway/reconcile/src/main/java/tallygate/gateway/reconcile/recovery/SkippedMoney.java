package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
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
import java.util.stream.IntStream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.recovery.SkippedStore.Interval;
import tallygate.gateway.reconcile.recovery.SkippedStore.Movement;
import tallygate.gateway.task.routing.EventRouting;

/**
 * Reports the payments and refunds between the gateway's first start and an account's opening, as one
 * {@code before-switch} discrepancy. Example: the gateway starts on 1 May, and the shop switches its webhook URL on 4
 * May. The shop has either had a payment of 2 May directly or lost it, and only an operator can tell which.
 *
 * <p>Resolving the discrepancy accepts the movements that it counted. If that was three, and a statement later shows a
 * fourth, it reopens.
 */
public final class SkippedMoney {
    private static final String KIND = DiscrepancyKind.BEFORE_SWITCH.code();
    private static final String REFERENCE = "opening";
    private static final String MESSAGE = "opening.skipped";
    private static final int COUNT_ARGUMENT = 2;
    private static final int NAMED_MAX = 5;
    private static final int ORDERS_MAX = 10_000;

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
            resolve();
            return;
        }
        Optional<DiscrepancyRow> accepted = find().filter(DiscrepancyRow::isAccepted);
        if (accepted.isEmpty() || asksAgain(accepted.get(), interval.orElseThrow(), movements)) {
            accepted.ifPresent(this::reopen);
            open.accept(finding(interval.orElseThrow(), movements));
        }
    }

    /** Reports the skipped movements among these events, which a query has returned and which are not delivered. */
    public void add(EventRouting routing, List<PaymentEvent> events) {
        store.interval(source, routing).ifPresent(interval -> {
            List<Movement> skipped = events.stream()
                    .filter(event ->
                            event.occurredAt().filter(interval::contains).isPresent())
                    .flatMap(event -> movement(event, interval).stream())
                    .toList();
            if (!skipped.isEmpty()) {
                store.addListed(source, skipped, interval.listedUntil());
                report(Optional.of(interval), discrepancies::open);
            }
        });
    }

    static Optional<Movement> movement(PaymentEvent event, Interval interval) {
        PaymentFacts facts = event.facts();
        int sign = event.effect()
                .map(effect -> EffectKey.parse(effect.key()).sign())
                .orElse(0);
        if (sign == 0 || facts.mode() == PaymentFacts.Mode.TEST || facts.restatesMovementBefore(interval.since())) {
            return Optional.empty();
        }
        // What a reversal moves depends on its target.
        Optional<Money> amount = event.amountMinor().stream()
                .filter(_ -> facts.reverses().isEmpty())
                .mapToObj(minor -> new Money(sign * minor, event.currency()))
                .findAny();
        Instant time = event.occurredAt().filter(interval::contains).orElse(interval.since());
        return Optional.of(new Movement(
                event.effect().orElseThrow().key(),
                event.bizId(),
                amount,
                time,
                LocalDate.ofInstant(time, ZoneOffset.UTC)));
    }

    private void resolve() {
        if (isOpen()) {
            discrepancies.explain(source, REFERENCE, KIND, Sentence.of("outcome.note.none-left"));
        }
    }

    /** Every sale adds a movement until the webhook URL is switched, so the operator is asked again only after that. */
    private static boolean asksAgain(DiscrepancyRow accepted, Interval interval, List<Movement> movements) {
        return !interval.awaitsSwitch() && reportedFewerThan(movements.size(), accepted.finding());
    }

    private void reopen(DiscrepancyRow accepted) {
        var move = new DiscrepancyMove.Reopen("more movements were found since it was accepted");
        discrepancies.move(accepted.id(), accepted.version(), move, DiscrepancyStore.RECONCILE);
    }

    /** Those of the statements and of the provider's event list, each once, oldest first. */
    private List<Movement> movements(Interval interval) {
        List<Movement> listed = store.listed(source, interval);
        List<Movement> all = new ArrayList<>(store.rows(source, interval));
        all.addAll(onlyInEventList(listed, all));
        all.sort(Comparator.comparing(Movement::time).thenComparing(Movement::effect));
        return all;
    }

    /**
     * A statement row stands for the listed movement with its effect key. A statement may use another id, so each row that
     * is left stands for one listed movement of the same amount.
     */
    private static List<Movement> onlyInEventList(List<Movement> listed, List<Movement> statementRows) {
        Map<String, Movement> unpaired = new LinkedHashMap<>();
        listed.forEach(movement -> unpaired.put(movement.effect(), movement));
        List<Optional<Money>> spareAmounts = new ArrayList<>();
        for (Movement row : statementRows) {
            if (unpaired.remove(row.effect()) == null) {
                spareAmounts.add(row.amount());
            }
        }
        Map<Optional<Money>, Long> spare = spareAmounts.stream()
                .collect(Collectors.groupingBy(amount -> amount, HashMap::new, Collectors.counting()));
        List<Movement> only = new ArrayList<>();
        for (Movement movement : unpaired.values()) {
            if (spare.merge(movement.amount(), -1L, Long::sum) < 0) {
                only.add(movement);
            }
        }
        return only;
    }

    /** The count that an operator has accepted is stored only in the discrepancy's own text. */
    private static boolean reportedFewerThan(int count, DiscrepancyFinding finding) {
        Sentence sentence = finding.sentence();
        if (sentence.key().equals(MESSAGE)) {
            return Integer.parseInt(sentence.arguments().get(COUNT_ARGUMENT).text()) < count;
        }
        // A detail of over 1,000 characters, or in another version's wording, is read without its arguments.
        return IntStream.range(1, count).mapToObj(SkippedMoney::foundIn).anyMatch(finding.statement()::equals);
    }

    /** Compared with stored rows, so the wording must stay. */
    private static String foundIn(int count) {
        return count + " in the event list and statements";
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
                MESSAGE,
                interval.since(),
                interval.directUntil().truncatedTo(ChronoUnit.SECONDS),
                movements.size(),
                unknown == 0
                        ? Sentence.verbatim(Money.sums(amounts))
                        : Sentence.of("opening.partial-sum", Money.sums(amounts), unknown),
                first);
        return DiscrepancyFinding.of(KIND, source, REFERENCE, foundIn(movements.size()), sentence)
                .withTheirs(
                        hasSum
                                ? OptionalLong.of(
                                        amounts.stream().mapToLong(Money::minor).sum())
                                : OptionalLong.empty(),
                        hasSum ? amounts.getFirst().currency() : "")
                .onDay(movements.getFirst().day())
                .alsoAbout(movements.reversed().stream().limit(ORDERS_MAX).map(Movement::order));
    }
}
