package tallygate.gateway.payment;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;

/**
 * One record of a payment's log: what one transaction has added to the payment or changed in it. Applying the records
 * in turn gives the payment, without any rule of booking.
 *
 * <p>Example: the record of a void has the event's fact as voided, the reversal, and the task that delivers it.
 *
 * @param merged the log of a payment that has become part of this one; the record then has nothing else
 * @param changes the new facts, entries, tasks, carriers and baselines, and the new versions of changed ones
 * @param dropped the carriers that have given back a key which they had only reserved
 */
public record LogRecord(Optional<Link> merged, Payment changes, List<Carrier> dropped) {
    /** The first records of another payment's log. */
    public record Link(String payment, int length) {}

    /** Adds a whole payment. */
    public static LogRecord of(Payment payment) {
        return new LogRecord(Optional.empty(), payment.withLogLength(0), List.of());
    }

    public static LogRecord of(Link merged) {
        return new LogRecord(Optional.of(merged), Payment.EMPTY, List.of());
    }

    public static LogRecord between(Payment before, Payment after) {
        var changes = new Payment(
                without(after.facts(), before.facts()),
                without(after.entries(), before.entries()),
                without(after.members(), before.members()),
                without(after.carriers(), before.carriers()),
                without(after.baselines(), before.baselines()),
                0);
        return new LogRecord(
                Optional.empty(),
                changes,
                without(before.carriers(), after.carriers()).stream()
                        .filter(old -> after.carrier(old.scope(), old.key()).isEmpty())
                        .toList());
    }

    /** Whether the two have the same contents, whatever the lengths of their logs. */
    public static boolean areSame(Payment one, Payment other) {
        return between(one, other).isEmpty() && between(other, one).isEmpty();
    }

    public boolean isEmpty() {
        return merged.isEmpty() && changes.equals(Payment.EMPTY) && dropped.isEmpty();
    }

    /** The caller follows {@link #merged}. */
    public Payment applyTo(Payment payment) {
        return new Payment(
                put(payment.facts(), changes.facts(), Fact::eventId),
                put(payment.entries(), changes.entries(), Entry::publicKey),
                put(payment.members(), changes.members(), Member::task),
                put(
                        without(payment.carriers(), dropped),
                        changes.carriers(),
                        carrier -> List.of(carrier.scope(), carrier.key())),
                put(payment.baselines(), changes.baselines(), baseline -> List.of(baseline.scope(), baseline.effect())),
                payment.logLength());
    }

    private static <T> List<T> without(List<T> all, List<T> others) {
        Set<T> left = new HashSet<>(others);
        return all.stream().filter(one -> !left.contains(one)).toList();
    }

    private static <T> List<T> put(List<T> old, List<T> changed, Function<T, Object> identity) {
        Map<Object, T> all = new LinkedHashMap<>();
        Stream.concat(old.stream(), changed.stream()).forEach(one -> all.put(identity.apply(one), one));
        return List.copyOf(all.values());
    }
}
