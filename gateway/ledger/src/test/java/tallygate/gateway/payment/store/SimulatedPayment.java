package tallygate.gateway.payment.store;

import static tallygate.gateway.payment.EventFixture.event;

import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts.Basis;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.payment.EventFixture;

/** The provider's side of the simulation: one payment's events, and what they really amount to. */
enum SimulatedPayment {
    /** Three events report the payment and name a cart before the order. One refund fails. */
    CHECKOUT(
            List.of(
                    new Sent(event("charge", "paid:pay_1", 9000), "payment"),
                    new Sent(event("session", "paid:pay_1", 9000).order("cart").rank(2), "payment"),
                    new Sent(event("intent", "paid:pay_1", 9000).order("A"), "payment"),
                    new Sent(event("refund-1", "refunded:1", 700), "refund 1"),
                    new Sent(event("refund-1-updated", "refunded:1", 700), "refund 1"),
                    new Sent(event("refund-2", "refunded:2", 50), "refund 2"),
                    new Sent(event("refund-2-failed", "refund-reversed:2", 50).reverses("refunded:2"), "")),
            Map.of("payment", 9000L, "refund 1", -700L, "refund 2", 0L)),
    RUNNING_TOTALS(
            List.of(
                    new Sent(event("paid", "paid:pay_1", 10_000).order("A"), "payment"),
                    new Sent(event("total-1", "refunded:1", 1000).basis(Basis.RUNNING_TOTAL), ""),
                    new Sent(event("total-2", "refunded:2", 3000).basis(Basis.RUNNING_TOTAL), ""),
                    new Sent(event("total-3", "refunded:3", 6000).basis(Basis.RUNNING_TOTAL), "")),
            Map.of("payment", 10_000L, "refunds", -6000L)),
    /** Booked as paid when it is authorised, and then captured in part. */
    PARTIAL_CAPTURE(
            List.of(
                    new Sent(event("authorised", "paid:pay_1", 7300).order("A"), "payment"),
                    new Sent(event("capture", "captured:c1", 5000).basis(Basis.CORRECTS_PAYMENT), ""),
                    new Sent(event("refund", "refunded:1", 400), "refund")),
            Map.of("payment", 5000L, "refund", -400L)),
    FAILED_CAPTURE(
            List.of(
                    new Sent(event("authorised", "authorised:pay_1", 4400).order("A"), ""),
                    new Sent(event("capture-1", "captured:c1", 3000), "capture 1"),
                    new Sent(event("capture-2", "captured:c2", 1400), "capture 2"),
                    new Sent(
                            event("capture-2-failed", "payment-reversed:c2", 1400)
                                    .reverses("captured:c2"),
                            "")),
            Map.of("capture 1", 3000L, "capture 2", 0L)),
    /** Reported whole twice, as captured and as paid. */
    TWO_STAGES(
            List.of(
                    new Sent(
                            event("captured", "captured:pay_1", 2500)
                                    .basis(Basis.WHOLE_PAYMENT)
                                    .order("A"),
                            "payment"),
                    new Sent(
                            event("settled", "paid:pay_1", 2500)
                                    .basis(Basis.WHOLE_PAYMENT)
                                    .order("A"),
                            "payment"),
                    new Sent(event("chargeback", "charged-back:1", 2500), "chargeback")),
            Map.of("payment", 2500L, "chargeback", -2500L)),
    /** The renewal and its refund name no order. */
    SUBSCRIPTION(
            List.of(
                    new Sent(
                            event("paid", "paid:pay_1", 2000)
                                    .order("A")
                                    .ids("pay_1", "subscription:s1", "subscription:start:s1"),
                            "payment"),
                    new Sent(event("renewal", "paid:pay_2", 2100).ids("pay_2", "subscription:s1"), "renewal"),
                    new Sent(event("refund", "refunded:9", 300).ids("pay_2"), "refund")),
            Map.of("payment", 2000L, "renewal", 2100L, "refund", -300L));

    static final List<SimulatedPayment> ONE_OFF = List.copyOf(EnumSet.range(CHECKOUT, TWO_STAGES));

    static final String ORDER = "A";

    /** The first event of every payment happens at midnight, where two days meet. */
    static final Instant MIDNIGHT = Instant.parse("2026-03-02T00:00:00Z");

    /** Signed with a leaked key. No money has moved. */
    static final PaymentEvent FORGED =
            event("forged", "refund-reversed:forged", 333).at(MIDNIGHT).build();

    /** @param movement the one that a void of this event takes out; empty if the simulation never voids the event */
    private record Sent(EventFixture event, String movement) {}

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, PaymentEvent> events = new LinkedHashMap<>();

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, String> movements = new HashMap<>();

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, Long> amounts;

    SimulatedPayment(List<Sent> sent, Map<String, Long> amounts) {
        this.amounts = amounts;
        for (Sent one : sent) {
            PaymentEvent event = one.event()
                    .at(Instant.parse("2026-03-02T00:00:00Z").plusSeconds(events.size()))
                    .build();
            events.put(event.eventId(), event);
            movements.put(event.eventId(), one.movement());
        }
    }

    List<PaymentEvent> events() {
        return List.copyOf(events.values());
    }

    /**
     * A movement as the provider's dashboard shows it.
     *
     * @param isPlain it neither fails later nor depends on another one
     * @param events those that report it
     */
    record RealMovement(EffectKey effect, long minor, boolean isPlain, Set<String> events) {
        RealMovement(String effect, long minor, boolean isPlain, String... events) {
            this(EffectKey.parse(effect), minor, isPlain, Set.of(events));
        }
    }

    List<RealMovement> realMovements() {
        return switch (this) {
            case CHECKOUT ->
                List.of(
                        new RealMovement("paid:pay_1", 9000, true, "charge", "session", "intent"),
                        new RealMovement("refunded:1", 700, true, "refund-1", "refund-1-updated"),
                        new RealMovement("refunded:2", 50, false, "refund-2"));
            case RUNNING_TOTALS ->
                List.of(
                        new RealMovement("paid:pay_1", 10_000, true, "paid"),
                        new RealMovement("refunded:1", 1000, true, "total-1"),
                        new RealMovement("refunded:2", 2000, false, "total-2"),
                        new RealMovement("refunded:3", 3000, false, "total-3"));
            case PARTIAL_CAPTURE ->
                List.of(
                        new RealMovement("paid:pay_1", 5000, false, "authorised", "capture"),
                        new RealMovement("refunded:1", 400, true, "refund"));
            case FAILED_CAPTURE ->
                List.of(
                        new RealMovement("captured:c1", 3000, true, "capture-1"),
                        new RealMovement("captured:c2", 1400, false, "capture-2"));
            case TWO_STAGES ->
                List.of(
                        new RealMovement("paid:pay_1", 2500, true, "captured", "settled"),
                        new RealMovement("charged-back:1", 2500, true, "chargeback"));
            case SUBSCRIPTION -> List.of();
        };
    }

    /** Whether the entry belongs to the second period of {@link #SUBSCRIPTION}. */
    static boolean isOfRenewal(EffectKey entry) {
        return Set.of("pay_2", "9").contains(EntryRules.correctedEffect(entry).reference());
    }

    /** Whether the reported movement is the real one, undoes it, or is a running total whose increase includes it. */
    boolean covers(EffectKey reported, long minor, RealMovement real) {
        if (!isSameFamily(reported, real.effect())) {
            return false;
        }
        if (reported.reference().equals(real.effect().reference())) {
            return true;
        }
        if (reported.collects()) {
            return this != FAILED_CAPTURE;
        }
        return this == RUNNING_TOTALS
                && total(real.effect()) <= total(reported)
                && total(real.effect()) > total(reported) - minor;
    }

    private long total(EffectKey refund) {
        return events.get("total-" + refund.reference()).amountMinor().orElseThrow();
    }

    boolean mayHaveReported(Set<String> sent, RealMovement real) {
        return sent.stream()
                .map(events::get)
                .anyMatch(event -> covers(
                        EffectKey.parse(event.effect().orElseThrow().key()),
                        event.amountMinor().orElseThrow(),
                        real));
    }

    /** Payments, refunds and disputes, each with their reversals. */
    static boolean isSameFamily(EffectKey one, EffectKey other) {
        return family(one).equals(family(other));
    }

    static String family(EffectKey effect) {
        return switch (effect.kind().orElseThrow()) {
            case AUTHORISED -> "none";
            case PAID, CAPTURED, PAYMENT_REVERSED -> "payment";
            case REFUNDED, REFUND_REVERSED -> "refund";
            case CHARGED_BACK, CHARGEBACK_REVERSED -> "dispute";
        };
    }

    String movementOf(String eventId) {
        return movements.getOrDefault(eventId, "");
    }

    long net(Set<String> voidedMovements) {
        return amounts.entrySet().stream()
                .filter(movement -> !voidedMovements.contains(movement.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
