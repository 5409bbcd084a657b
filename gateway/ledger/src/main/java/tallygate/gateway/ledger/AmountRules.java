package tallygate.gateway.ledger;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Report.Basis;

/**
 * Turns the amounts that a provider reports into what each effect alone moves, for {@link Balance}. An <em>effect</em>
 * is one movement of money, such as a capture or a refund. The constructor applies all rules in turn, each to the
 * reports of one {@link Basis}, and {@link #amountOf} gives the result.
 *
 * <p>Example: a provider reports refunded totals of 30.00 and then 50.00. The first refund moves 30.00 and the second
 * 20.00. Such effects, whose amounts depend on each other, share a <em>pool</em>.
 */
final class AmountRules {
    /**
     * @param isOpening the movement is older than the account's opening, so it is known but gets no entry
     * @param isSeparate it is an operator's adjustment, which counts in full beside the provider's amounts
     */
    private record Item(Report report, Instant time, String payment, boolean isOpening, boolean isSeparate) {
        EffectKey effect() {
            return report.effect();
        }

        boolean has(Basis basis) {
            return report.basis() == basis;
        }
    }

    /**
     * The order in which running totals are added up. Totals that an earlier version has delivered ({@code isFinal})
     * come first, because that version replaced each with its increase.
     */
    private static final Comparator<Item> RUNNING_ORDER = Comparator.comparing(
                    (Item item) -> !(item.report().isFinal() && item.has(Basis.RUNNING_TOTAL)))
            .thenComparing(Item::time)
            .thenComparing(item -> item.has(Basis.RUNNING_TOTAL))
            .thenComparingLong(item -> item.report().minor());

    /** A release is made by the request that captures, so a refund that comes later is a real one. */
    private static final Duration RELEASE_WINDOW = Duration.ofMinutes(1);

    private final List<Item> items = new ArrayList<>();
    /** Without sign. */
    private final Map<EffectKey, Money> amounts = new HashMap<>();

    private final Map<EffectKey, String> pools = new HashMap<>();

    /** The payments whose captures have replaced their authorised amount. */
    private final Set<String> corrected = new HashSet<>();

    /**
     * @param sources one fact per effect
     * @param facts all facts, since any of them may name the uncaptured amount
     */
    AmountRules(List<Fact> sources, List<Fact> facts, Payments payments) {
        for (Fact fact : sources) {
            items.add(new Item(
                    fact.report().orElseThrow(), fact.time(), payments.of(fact), fact.isOpening(), fact.isSeparate()));
        }
        items.sort(Comparator.comparing(Item::time)
                .thenComparing(item -> item.effect().toString()));
        Map<String, List<Item>> byPayment = new LinkedHashMap<>();
        for (Item item : items) {
            Report report = item.report();
            if (item.effect().sign() == 0) {
                amounts.put(item.effect(), new Money(0, report.currency()));
            } else if (report.isFinal() || report.reverses().isEmpty()) {
                report.amount().ifPresent(amount -> amounts.put(item.effect(), amount));
                byPayment
                        .computeIfAbsent(item.payment(), _ -> new ArrayList<>())
                        .add(item);
            }
        }
        byPayment.forEach((payment, all) -> {
            List<Item> own = matching(all, item -> !item.isSeparate());
            long uncaptured = uncaptured(facts, fact -> payments.of(fact).equals(payment));
            runningTotals(own, uncaptured);
            if (uncaptured != 0) {
                release(
                        own,
                        uncaptured,
                        capturedAt(facts, fact -> payments.of(fact).equals(payment)));
            }
            wholePayment(own);
            correctedPayment(own);
            latestState(all);
        });
        reversals();
    }

    /** The signed amount; empty if it is unknown, or if the effect is a reversal whose target is not known. */
    Optional<Money> amountOf(EffectKey effect) {
        return Optional.ofNullable(amounts.get(effect)).map(amount -> effect.sign() < 0 ? amount.negated() : amount);
    }

    String poolOf(EffectKey effect) {
        return pools.getOrDefault(effect, effect.toString());
    }

    private static long uncaptured(List<Fact> facts, Predicate<Fact> isOwn) {
        long highest = 0;
        for (Fact fact : facts) {
            long named = fact.report().map(Report::uncapturedMinor).orElse(0L);
            if (named != 0 && isOwn.test(fact)) {
                if (named == Report.RELEASE_ALREADY_OFFSET) {
                    return 0;
                }
                highest = Math.max(highest, named);
            }
        }
        return highest;
    }

    /** The time of the latest event that names an uncaptured amount. */
    private static Instant capturedAt(List<Fact> facts, Predicate<Fact> isOwn) {
        return facts.stream()
                .filter(fact -> fact.report().map(Report::uncapturedMinor).orElse(0L) > 0 && isOwn.test(fact))
                .map(Fact::time)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** A running total covers the increments up to its time. Each effect moves what it adds to the highest total. */
    private void runningTotals(List<Item> own, long uncaptured) {
        Map<String, Long> reached = new HashMap<>();
        for (Item item : own.stream().sorted(RUNNING_ORDER).toList()) {
            List<Item> sameKind = matching(
                    own, other -> other.effect().kindCode().equals(item.effect().kindCode()));
            if (item.report().amount().isEmpty()
                    || sameKind.stream().noneMatch(other -> other.has(Basis.RUNNING_TOTAL))) {
                continue;
            }
            String pool = item.payment() + " " + item.effect().kindCode();
            String series = pool + " " + item.report().currency();
            long before = reached.getOrDefault(series, 0L);
            long increase = isRestatedTotal(item, sameKind) ? 0 : item.report().minor();
            if (item.has(Basis.RUNNING_TOTAL) && !item.report().isFinal()) {
                if (sameKind.stream().anyMatch(other -> other.has(Basis.UNKNOWN))) {
                    amounts.remove(item.effect());
                    continue;
                }
                increase = Math.max(0, increase - (item.effect().is(EffectKind.REFUNDED) ? uncaptured : 0) - before);
            }
            set(item, increase, item.report().currency(), pool);
            reached.put(series, Math.addExact(before, increase));
        }
    }

    /**
     * True if a total from before the opening only repeats a newly reported one under another key, and so moves
     * nothing.
     */
    private static boolean isRestatedTotal(Item item, List<Item> sameKind) {
        return item.isOpening()
                && item.has(Basis.RUNNING_TOTAL)
                && sameKind.stream()
                        .anyMatch(other -> !other.isOpening()
                                && other.has(Basis.RUNNING_TOTAL)
                                && other.report().minor() == item.report().minor());
    }

    /**
     * Where the provider reports the released rest of an authorisation as a refund, one refund of that amount moves
     * nothing.
     */
    private void release(List<Item> own, long uncaptured, Instant capturedAt) {
        List<Item> refunds = matching(own, item -> item.effect().is(EffectKind.REFUNDED));
        if (refunds.stream().anyMatch(item -> item.has(Basis.RUNNING_TOTAL))) {
            return;
        }
        long moved = 0;
        for (Item item : refunds) {
            if (!item.report().isFinal()
                    && !item.has(Basis.CAPTURED_FUNDS)
                    && !item.time().isAfter(capturedAt.plus(RELEASE_WINDOW))
                    && item.report().minor() == uncaptured) {
                set(item, moved, item.report().currency(), item.payment() + " release");
                moved = uncaptured;
            }
        }
    }

    /**
     * A payment that was assumed to be captured automatically counts only what its captures add up to, if it has any.
     */
    private void correctedPayment(List<Item> own) {
        List<Item> captures = matching(
                own, item -> item.has(Basis.CORRECTS_PAYMENT) && item.effect().collects());
        List<Item> payments = matching(
                own,
                item -> item.effect().is(EffectKind.PAID)
                        && item.report().amount().isPresent());
        if (captures.isEmpty() || payments.isEmpty()) {
            return;
        }
        Item paid = payments.getFirst();
        long captured =
                captures.stream().mapToLong(item -> item.report().minor()).sum();
        captures.forEach(item -> set(item, 0, paid.report().currency(), item.payment() + " capture"));
        // A capture that arrives after an upgrade also corrects what the earlier version delivered.
        if (!paid.report().isFinal()
                || captures.stream().noneMatch(item -> item.report().isFinal())) {
            set(paid, Math.min(captured, paid.report().minor()), paid.report().currency(), poolOf(paid.effect()));
            corrected.add(paid.payment());
        }
    }

    /** A payment that is reported whole at several stages counts once. */
    private void wholePayment(List<Item> own) {
        List<Item> stages = matching(own, item -> item.effect().collects());
        boolean isCounted = stages.stream()
                .anyMatch(item -> (item.report().isFinal() || !item.has(Basis.WHOLE_PAYMENT))
                        && item.report().minor() > 0);
        for (Item item : stages) {
            if (item.has(Basis.WHOLE_PAYMENT)
                    && !item.report().isFinal()
                    && item.report().amount().isPresent()) {
                set(item, isCounted ? 0 : item.report().minor(), item.report().currency(), item.payment() + " whole");
                isCounted = true;
            }
        }
    }

    /**
     * A direct debit can alternate between collected and failed. Each event moves the difference to the state before
     * it.
     */
    private void latestState(List<Item> own) {
        List<Item> states =
                matching(own, item -> item.effect().collects() || item.effect().is(EffectKind.PAYMENT_REVERSED));
        Predicate<Item> isOpen =
                item -> item.has(Basis.LATEST_STATE) && !item.report().isFinal();
        Optional<Money> anyPrice = states.stream()
                .flatMap(item -> item.report().amount().stream())
                .filter(amount -> amount.minor() > 0)
                .findFirst();
        long collected = 0;
        Instant knownUntil = Instant.MIN;
        for (Item item : matching(states, isOpen.negate())) {
            collected += amountOf(item.effect()).map(Money::minor).orElse(0L);
            knownUntil = item.has(Basis.LATEST_STATE) ? item.time() : knownUntil;
        }
        for (Item item : matching(states, isOpen)) {
            Optional<Money> price = item.report().minor() > 0 ? item.report().amount() : anyPrice;
            if (price.isEmpty() && item.effect().collects()) {
                amounts.remove(item.effect());
                continue;
            }
            long change = item.effect().collects() ? price.orElseThrow().minor() - collected : collected;
            change = item.time().isBefore(knownUntil) ? 0 : Math.max(0, change);
            set(item, change, price.map(Money::currency).orElse(""), item.payment() + " state");
            collected += item.effect().sign() * change;
        }
    }

    /**
     * A reversal gives back at most what is left of its targets. A target can be a reversal itself, so those come last.
     */
    private void reversals() {
        Map<EffectKey, Long> reversed = new HashMap<>();
        List<Item> waiting = new ArrayList<>(items.stream()
                .filter(item -> item.report().reverses().isPresent())
                .sorted(Comparator.comparing(item -> !item.report().isFinal()))
                .toList());
        boolean hasProgressed = !waiting.isEmpty();
        while (hasProgressed) {
            int before = waiting.size();
            for (Item item : List.copyOf(waiting)) {
                if (reverse(item, reversed)) {
                    waiting.remove(item);
                }
            }
            hasProgressed = waiting.size() < before;
        }
    }

    /** Gives the reversal its amount. Returns false if none of its targets has an amount yet. */
    private boolean reverse(Item item, Map<EffectKey, Long> reversed) {
        EffectKey named = item.report().reverses().orElseThrow();
        List<Item> targets = matching(items, other -> amounts.containsKey(other.effect()) && names(item, named, other));
        if (targets.isEmpty()) {
            return false;
        }
        String currency = amountOf(targets.getFirst().effect()).orElseThrow().currency();
        long wanted = item.report()
                .amount()
                .filter(amount -> amount.currency().equals(currency))
                .map(Money::minor)
                .orElse(Long.MAX_VALUE);
        if (item.has(Basis.CORRECTS_PAYMENT) && corrected.contains(item.payment())) {
            wanted = 0;
        }
        long returned = 0;
        for (Item target : targets) {
            Money amount = amounts.get(target.effect());
            if (amount != null && amount.currency().equals(currency)) {
                long part = Math.min(wanted - returned, amount.minor() - reversed.getOrDefault(target.effect(), 0L));
                reversed.merge(target.effect(), part, Long::sum);
                returned += part;
            }
        }
        if (!item.report().isFinal()) {
            set(item, returned, currency, item.payment() + " reverses " + named);
        }
        return true;
    }

    private static boolean names(Item reversal, EffectKey named, Item other) {
        boolean isKind = named.kindCode().equals(Report.COLLECTED)
                ? other.effect().collects()
                : named.kindCode().equals(other.effect().kindCode());
        boolean isDated = reversal.has(Basis.AFTER_TARGET)
                || reversal.report().isDisputeStep()
                || other.report().isDisputeStep();
        return isKind
                && !(isDated && reversal.time().isBefore(other.time()))
                && (named.reference().equals("*")
                        ? other.payment().equals(reversal.payment())
                        : named.reference()
                                .equals(DisputeRounds.firstRound(other.effect()).reference()));
    }

    private void set(Item item, long minor, String currency, String pool) {
        amounts.put(item.effect(), new Money(minor, currency));
        pools.put(item.effect(), pool);
    }

    private static List<Item> matching(List<Item> all, Predicate<Item> condition) {
        List<Item> found = new ArrayList<>();
        for (Item item : all) {
            if (condition.test(item)) {
                found.add(item);
            }
        }
        return found;
    }
}
