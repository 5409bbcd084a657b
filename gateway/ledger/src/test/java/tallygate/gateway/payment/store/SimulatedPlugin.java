package tallygate.gateway.payment.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tallygate.callback.Delivery;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts.Basis;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.task.EffectKeys;

/**
 * A shop behind {@code format: original}. It knows only the bodies of the provider's webhooks, and nothing that the
 * gateway has stored about them. Each webhook sets the state of one movement on the order that the customer paid for,
 * so a repeated one does no harm, unless an operator has changed that movement in the shop since.
 */
final class SimulatedPlugin extends SimulatedReceiver {
    private final List<PaymentEvent> webhooks;
    private final boolean hasRunningTotals;
    private final boolean isSubscription;
    private final Set<PaymentEvent> known = new HashSet<>();

    /** The amount of each movement, by order. */
    private final Map<String, Map<String, Long>> movements = new HashMap<>();

    SimulatedPlugin(SimulatedPayment payment) {
        super(false);
        this.isSubscription = payment == SimulatedPayment.SUBSCRIPTION;
        this.webhooks = Stream.concat(payment.events().stream(), Stream.of(SimulatedPayment.FORGED))
                .toList();
        this.hasRunningTotals =
                webhooks.stream().anyMatch(event -> event.facts().basis() == Basis.RUNNING_TOTAL);
    }

    /**
     * A webhook that names a cart or no order names the payment, whose order the shop has known since checkout. For a
     * renewal, the shop makes an order of its own.
     */
    String shopOrder(EffectKey effect, String named) {
        return isSubscription && SimulatedPayment.isOfRenewal(effect)
                ? "renewal"
                : named.isEmpty() || named.equals("cart") ? SimulatedPayment.ORDER : named;
    }

    @Override
    boolean receive(Delivery delivery) {
        for (String content : new String(delivery.request().body(), UTF_8).split("\n")) {
            PaymentEvent webhook = webhooks.stream()
                    .filter(event -> content.equals(new String(event.content(), UTF_8)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("the provider never sent this: " + delivery.eventId()));
            apply(webhook, webhook.bizId());
        }
        return true;
    }

    /** An operator enters what a resolved delivery says, on the order that the console shows for it. */
    void enter(String eventId, String order) {
        webhooks.stream().filter(event -> event.eventId().equals(eventId)).forEach(event -> apply(event, order));
    }

    private void apply(PaymentEvent event, String order) {
        known.add(event);
        String movement = movement(effect(event));
        if (effect(event).sign() != 0) {
            amounts(movement).put(shopOrder(effect(event), order), amount(movement));
        }
    }

    /** By the provider's rules, whatever the order in which its webhooks came. */
    private long amount(String movement) {
        List<PaymentEvent> reports = known.stream()
                .filter(event -> movement(effect(event)).equals(movement))
                .toList();
        if (reports.stream().anyMatch(event -> !event.facts().reverses().isEmpty())) {
            return 0;
        }
        List<PaymentEvent> corrections = reports.stream()
                .filter(event -> event.facts().basis() == Basis.CORRECTS_PAYMENT)
                .toList();
        long largest = (corrections.isEmpty() ? reports : corrections)
                .stream()
                        .mapToLong(event -> event.amountMinor().orElseThrow())
                        .max()
                        .orElseThrow();
        return effect(reports.getFirst()).sign() * largest;
    }

    private static EffectKey effect(PaymentEvent event) {
        return EffectKey.parse(event.effect().orElseThrow().key());
    }

    /** The name of what the shop keeps one amount for: a payment, a capture, a refund or all refunds, or a dispute. */
    String movement(EffectKey entry) {
        EffectKey effect = EntryRules.correctedEffect(entry);
        boolean correctsPayment = webhooks.stream()
                .anyMatch(event -> event.facts().basis() == Basis.CORRECTS_PAYMENT
                        && effect(event).equals(effect));
        String family = SimulatedPayment.family(effect);
        if (hasRunningTotals && family.equals("refund") && !effect.equals(effect(SimulatedPayment.FORGED))) {
            return "refunds";
        }
        return family + " " + (correctsPayment ? "pay_1" : effect.reference());
    }

    boolean knows(EffectKey entry) {
        return movements.containsKey(movement(entry));
    }

    private Map<String, Long> amounts(String movement) {
        return movements.computeIfAbsent(movement, _ -> new HashMap<>());
    }

    @Override
    void bookByHand(EffectKey key, String order, long minor) {
        amounts(movement(key)).merge(shopOrder(key, order), minor, Long::sum);
    }

    @Override
    void copyFamily(EffectKey effect, List<LedgerRow> ledger) {
        movements.keySet().removeIf(movement -> movement.startsWith(SimulatedPayment.family(effect)));
        for (LedgerRow row : ledger) {
            EffectKey key = EffectKey.parse(EffectKeys.effect(row.effectKey()));
            if (SimulatedPayment.isSameFamily(key, effect)) {
                bookByHand(key, row.order(), row.amount().minor());
            }
        }
    }

    /** An operator gives one movement these amounts, by order. */
    void setEverywhere(String movement, Map<String, Long> amounts) {
        movements.put(movement, new HashMap<>(amounts));
    }

    @Override
    Map<String, Long> orders() {
        Map<String, Long> orders = new TreeMap<>();
        movements.values().forEach(amounts -> amounts.forEach((order, minor) -> orders.merge(order, minor, Long::sum)));
        orders.values().removeIf(net -> net == 0);
        return orders;
    }
}
