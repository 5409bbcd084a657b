package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tallygate.callback.Delivery;
import tallygate.callback.LedgerEffect;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.task.EffectKeys;

/** The receiver of the manual, or a saga, which starts once per key whether or not the delivery has an effect. */
class SimulatedReceiver {
    private record Booking(EffectKey effect, String order, long minor) {}

    private final boolean isSaga;
    private final Set<String> keys = new HashSet<>();
    private final Set<EffectKey> delivered = new HashSet<>();
    private final List<Booking> bookings = new ArrayList<>();
    /** The effects that the provider has reported while this route selected them. */
    private final Set<EffectKey> selected = new HashSet<>();

    private boolean selectsAll;

    SimulatedReceiver(boolean isSaga) {
        this.isSaga = isSaga;
    }

    void select(PaymentEvent event) {
        event.effect().ifPresent(effect -> selected.add(EffectKey.parse(effect.key())));
    }

    void selectAll() {
        selectsAll = true;
    }

    boolean selects(EffectKey effect) {
        return selectsAll || selected.contains(effect);
    }

    /** An operator replaces the payments, the refunds or the disputes with those of the ledger. */
    void copyFamily(EffectKey effect, List<LedgerRow> ledger) {
        bookings.removeIf(booking -> SimulatedPayment.isSameFamily(booking.effect(), effect));
        ledger.stream()
                .map(row -> new Booking(
                        EffectKey.parse(EffectKeys.effect(row.effectKey())),
                        row.order(),
                        row.amount().minor()))
                .filter(booking -> SimulatedPayment.isSameFamily(booking.effect(), effect))
                .forEach(bookings::add);
    }

    /** False if the delivery is too early, because it names no order. */
    boolean receive(Delivery delivery) {
        long delta = delivery.effect().map(LedgerEffect::deltaMinor).orElse(0L);
        if (delta != 0 && delivery.bizId().isEmpty()) {
            return false;
        }
        if ((delta != 0 || isSaga) && keys.add(delivery.idempotencyKey()) && delta != 0) {
            EffectKey entry = EffectKey.parse(EffectKeys.effect(delivery.effectKey()));
            EffectKey effect = EntryRules.correctedEffect(entry);
            delivered.add(entry);
            assertThat(isSaga
                            && bookings.stream()
                                    .anyMatch(booking -> booking.effect().equals(effect)))
                    .as("a second saga for %s", effect)
                    .isFalse();
            bookings.add(new Booking(effect, delivery.bizId(), delta));
        }
        return true;
    }

    boolean wasDelivered(EffectKey entry) {
        return delivered.contains(entry);
    }

    /** An operator takes back only what the receiver has. */
    void bookByHand(EffectKey key, String order, long minor) {
        EffectKey effect = EntryRules.correctedEffect(key);
        long has = bookings.stream()
                .filter(booking -> booking.effect().equals(effect))
                .mapToLong(Booking::minor)
                .sum();
        if (!order.isEmpty() && (has != 0 || EntryRules.correctionNumber(key) % 2 == 0)) {
            bookings.add(new Booking(effect, order, minor));
        }
    }

    /** Orders at zero are left out. */
    Map<String, Long> orders() {
        Map<String, Long> orders = new TreeMap<>();
        bookings.forEach(booking -> orders.merge(booking.order(), booking.minor(), Long::sum));
        orders.values().removeIf(net -> net == 0);
        return orders;
    }
}
