package tallygate.gateway.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;

/**
 * Works out the ledger entries that a payment lacks: its {@link Balance} less what is already entered. An
 * <em>effect</em> is one movement of money, and has at most one <em>standing</em> entry, which is one that has not been
 * reversed. To change it, that entry is reversed in full and the effect is entered again. Example: moving 50.00 from
 * order A to order B adds -50.00 on A and +50.00 on B.
 */
public final class EntryRules {
    private static final Pattern CORRECTION = Pattern.compile("(.*):([^:]+)-correction-(\\d{1,9})", Pattern.DOTALL);

    private final Balance balance;
    private final List<Entry> entries;
    private final Map<EffectKey, Entry> standing;

    private EntryRules(Balance balance, List<Entry> entries) {
        this.balance = balance;
        this.entries = entries;
        this.standing = standing(entries);
    }

    /** Returns the existing entries, with empty orders filled, followed by the new ones. */
    public static List<Entry> enter(Balance balance, List<Entry> existing) {
        Map<EffectKey, Position> positions = new HashMap<>();
        balance.counted().forEach(position -> positions.put(position.effect(), position));
        List<Entry> entries = new ArrayList<>(existing.size() + 1);
        for (Entry entry : existing) {
            Position position = positions.get(entry.effect());
            entries.add(entry.order().isEmpty() && position != null ? entry.withOrder(position.order()) : entry);
        }
        var rules = new EntryRules(balance, entries);
        for (Entry entry : List.copyOf(rules.standing.values())) {
            Position position = positions.get(entry.effect());
            if (position == null || !fits(entry, position)) {
                rules.reverse(entry);
            }
        }
        Map<List<String>, List<Position>> pools = new LinkedHashMap<>();
        for (Position position : balance.counted()) {
            position.amount()
                    .ifPresent(amount -> pools.computeIfAbsent(
                                    List.of(position.pool(), position.order(), amount.currency()),
                                    _ -> new ArrayList<>())
                            .add(position));
        }
        pools.values().forEach(rules::settle);
        return entries;
    }

    /** The entry of each effect that has not been reversed, oldest first. */
    public static Map<EffectKey, Entry> standing(List<Entry> entries) {
        Map<EffectKey, Entry> standing = new LinkedHashMap<>();
        for (Entry entry : entries) {
            if (entry.isReversal()) {
                standing.remove(entry.effect());
            } else {
                standing.put(entry.effect(), entry);
            }
        }
        return standing;
    }

    /**
     * False if the entry must be reversed, because its amount is no longer known or its order or currency has changed.
     * An entry keeps its order when the event that named it is withdrawn and no other names one.
     */
    private static boolean fits(Entry entry, Position position) {
        return position.amount().isPresent()
                && (position.order().isEmpty() || position.order().equals(entry.order()))
                && (entry.amount().minor() == 0
                        || position.amount()
                                .get()
                                .currency()
                                .equals(entry.amount().currency()));
    }

    /**
     * Makes the standing entries of a pool, the effects whose amounts depend on each other, add up to its balance with
     * as few corrections as possible. Example: a refunded total of 50.00 was entered, and then the earlier total of
     * 30.00 arrives. The sum is already right, so the late event gets an entry of 0 and nothing is reversed.
     */
    private void settle(List<Position> pool) {
        List<Position> open = new ArrayList<>();
        long missing = 0;
        long openSum = 0;
        Entry last = null;
        for (Position position : pool) {
            Entry entry = standing.get(position.effect());
            missing = Math.addExact(missing, position.minor());
            if (entry == null) {
                open.add(position);
                openSum += position.minor();
            } else {
                missing -= entry.amount().minor();
                last = entry.amount().minor() == position.minor() ? last : entry;
            }
        }
        if (last == null || missing == openSum) {
            open.forEach(position -> add(position, position.minor()));
            return;
        }
        int sign = Long.signum(missing);
        Position taker = open.reversed().stream()
                .filter(position -> position.effect().sign() == sign)
                .findFirst()
                .orElse(null);
        if (missing != 0 && taker == null) {
            reverse(last);
            settle(pool);
            return;
        }
        for (Position position : open) {
            add(position, position.equals(taker) ? missing : 0);
        }
    }

    private void add(Position position, long minor) {
        Fact source = position.source();
        Optional<Entry> previous = entries.reversed().stream()
                .filter(entry -> entry.effect().equals(position.effect()))
                .findFirst();
        var entry = new Entry(
                source.account(),
                previous.isEmpty()
                        ? position.effect()
                        : correctionKey(position.effect().kindCode(), position.effect()),
                position.effect(),
                position.amount().orElseThrow().withMinor(minor),
                position.order().isEmpty() ? previous.map(Entry::order).orElse("") : position.order(),
                source.ids().isEmpty() && position.paymentKey().startsWith("#") ? "" : position.paymentKey(),
                source.time(),
                "",
                balance.isTest(),
                source.source() == Fact.Source.UNVERIFIED_HISTORY);
        entries.add(entry);
        standing.put(entry.effect(), entry);
    }

    /** The entries, followed by the reversal of the effect's standing entry if it has one. */
    public static List<Entry> reversed(List<Entry> existing, EffectKey effect) {
        var rules = new EntryRules(Balance.EMPTY, new ArrayList<>(existing));
        Optional.ofNullable(rules.standing.get(effect)).ifPresent(rules::reverse);
        return rules.entries;
    }

    private void reverse(Entry entry) {
        String kind = entry.key()
                .kind()
                .map(own -> opposite(own).code())
                .orElse(entry.key().kindCode());
        entries.add(new Entry(
                entry.account(),
                correctionKey(kind, entry.effect()),
                entry.effect(),
                entry.amount().negated(),
                entry.order(),
                entry.paymentId(),
                entry.time(),
                entry.key().toString(),
                entry.isTest(),
                entry.isUnverified()));
        standing.remove(entry.effect());
    }

    /**
     * Unique, because it names the effect and the number of its entries so far. That includes withdrawn entries that an
     * earlier release's rebuild could not restore.
     */
    private EffectKey correctionKey(String kind, EffectKey effect) {
        int number = 0;
        for (Entry entry : entries) {
            if (entry.effect().equals(effect)) {
                number = Math.max(number, entry.isCorrection() ? correctionNumber(entry.key()) : 0) + 1;
            }
        }
        return new EffectKey(kind, effect.reference() + ":" + effect.kindCode() + "-correction-" + number);
    }

    /** The effect that a correction's key names; the key itself if it is none of a correction. */
    public static EffectKey correctedEffect(EffectKey key) {
        Matcher parts = CORRECTION.matcher(key.reference());
        return parts.matches() ? new EffectKey(parts.group(2), parts.group(1)) : key;
    }

    /** How many entries of its effect came before the one with this key. Reversals have the odd numbers. */
    public static int correctionNumber(EffectKey key) {
        Matcher parts = CORRECTION.matcher(key.reference());
        return parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
    }

    private static EffectKind opposite(EffectKind kind) {
        return switch (kind) {
            case AUTHORISED -> EffectKind.AUTHORISED;
            case PAID, CAPTURED -> EffectKind.PAYMENT_REVERSED;
            case PAYMENT_REVERSED -> EffectKind.PAID;
            case REFUNDED -> EffectKind.REFUND_REVERSED;
            case REFUND_REVERSED -> EffectKind.REFUNDED;
            case CHARGED_BACK -> EffectKind.CHARGEBACK_REVERSED;
            case CHARGEBACK_REVERSED -> EffectKind.CHARGED_BACK;
        };
    }
}
