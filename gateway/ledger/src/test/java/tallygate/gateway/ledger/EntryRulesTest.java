package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;
import static tallygate.gateway.ledger.OrderReference.Tier.OPERATOR;
import static tallygate.gateway.ledger.OrderReference.Tier.PAYMENT;
import static tallygate.gateway.ledger.Report.Basis.RUNNING_TOTAL;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.Fact.Admission.State;

class EntryRulesTest {
    private final Map<String, Fact> facts = new LinkedHashMap<>();
    private List<Entry> entries = List.of();

    /** Returns the entries that the fact adds. */
    private List<String> enter(FactBuilder builder) {
        int before = entries.size();
        enter(builder.build());
        return entries.subList(before, entries.size()).stream()
                .map(entry -> (entry.key() + " " + entry.amount().minor() + " " + entry.order()).strip())
                .toList();
    }

    private void enter(Fact fact) {
        facts.put(fact.eventId(), fact);
        entries = EntryRules.enter(Balance.of(List.copyOf(facts.values())), entries);
    }

    @Test
    void anEmptyOrderIsFilledWithoutANewEntry() {
        assertThat(enter(effect("paid:p", 100))).containsExactly("paid:p 100");
        assertThat(enter(notice("n").order("A"))).isEmpty();
        assertThat(enter(notice("n").order("A").state(State.HELD, ""))).isEmpty();
        assertThat(entries).singleElement().satisfies(entry -> {
            assertThat(entry.order()).isEqualTo("A");
            assertThat(entry.publicKey()).isEqualTo("shop:paid:p");
            assertThat(entry.paymentId()).isEqualTo("p");
            assertThat(List.of(entry.isCorrection(), entry.isReversal(), entry.isTest(), entry.isUnverified()))
                    .containsOnly(false);
        });
    }

    @Test
    void aMoveIsAReversalAndANewBooking() {
        enter(effect("paid:p", 100)
                .order("customer", PAYMENT, 2)
                .mode(Mode.TEST)
                .source(Fact.Source.UNVERIFIED_HISTORY));
        assertThat(enter(notice("n").order("A")))
                .containsExactly(
                        "payment-reversed:p:paid-correction-1 -100 customer", "paid:p:paid-correction-2 100 A");
        assertThat(entries).extracting(Entry::reverses).containsExactly("", "paid:p", "");
        assertThat(entries).extracting(Entry::isCorrection).containsExactly(false, true, true);
        assertThat(entries).allMatch(entry -> entry.isTest() && entry.isUnverified());
    }

    @Test
    void aLateSmallerTotalAddsNothingAndCorrectsNothing() {
        assertThat(enter(effect("refunded:2", 30).basis(RUNNING_TOTAL).at(2))).containsExactly("refunded:2 -30");
        assertThat(enter(effect("refunded:1", 10).basis(RUNNING_TOTAL).at(1))).containsExactly("refunded:1 0");
        assertThat(enter(effect("refunded:3", 45).basis(RUNNING_TOTAL).at(3))).containsExactly("refunded:3 -15");
    }

    @Test
    void aNewEffectTakesWhatItsPoolLacks() {
        enter(effect("refunded:2", 20).basis(RUNNING_TOTAL).at(2));
        assertThat(enter(effect("refunded:1", 25).at(1))).containsExactly("refunded:1 -5");
    }

    @Test
    void anIndependentEffectDoesNotAbsorbTheCorrectionOfAnother() {
        enter(effect("paid:p", 100));
        enter(effect("refunded:1", 9).id("statement").source(Fact.Source.RECOVERED));
        facts.put("refunded:1", effect("refunded:1", 10).build());
        assertThat(enter(effect("refunded:2", 20).at(1)))
                .containsExactly(
                        "refund-reversed:1:refunded-correction-1 9",
                        "refunded:1:refunded-correction-2 -10",
                        "refunded:2 -20");
    }

    @Test
    void aRefundNeverTakesAPositiveDifference() {
        enter(effect("refunded:2", 30).basis(RUNNING_TOTAL).at(2));
        facts.put(
                "refunded:2",
                effect("refunded:2", 20).basis(RUNNING_TOTAL).at(2).build());
        assertThat(enter(effect("refunded:1", 10).basis(RUNNING_TOTAL).at(1)))
                .containsExactly(
                        "refund-reversed:2:refunded-correction-1 30",
                        "refunded:1 -10",
                        "refunded:2:refunded-correction-2 -10");
    }

    @Test
    void newTotalsKeepTheirOwnIncreasesIfThePoolAddsUp() {
        enter(effect("refunded:2", 30).basis(RUNNING_TOTAL).at(2));
        enter(effect("refunded:1", 10).basis(RUNNING_TOTAL).at(1));
        facts.put(
                "refunded:3",
                effect("refunded:3", 45).basis(RUNNING_TOTAL).at(3).build());
        assertThat(enter(effect("refunded:4", 50).basis(RUNNING_TOTAL).at(4)))
                .containsExactly("refunded:3 -15", "refunded:4 -5");
    }

    @Test
    void anotherCurrencyIsACorrection() {
        enter(effect("paid:p", 100).id("statement").source(Fact.Source.RECOVERED));
        assertThat(enter(effect("paid:p").amount(100, "USD"))).hasSize(2);
        assertThat(BalanceTest.sums(entries, false)).isEqualTo(Map.of("USD", 100L));
    }

    @Test
    void anEffectWithoutIdsHasNoPaymentId() {
        enter(effect("refunded:1", 1).ids());
        assertThat(entries.getFirst().paymentId()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "paid, payment-reversed",
        "captured, payment-reversed",
        "payment-reversed, paid",
        "refunded, refund-reversed",
        "refund-reversed, refunded",
        "charged-back, chargeback-reversed",
        "chargeback-reversed, charged-back",
        "authorised, authorised",
        "shipped, shipped"
    })
    void aVoidedEffectIsReversedByTheOppositeKind(String kind, String opposite) {
        enter(effect(kind + ":x", 5));
        enter(effect(kind + ":x", 5).state(State.VOIDED, ""));
        assertThat(entries).extracting(entry -> entry.key().kindCode()).containsExactly(kind, opposite);
        assertThat(BalanceTest.sums(entries, false)).isEmpty();
    }

    /** The expected net comes from the generated lifecycle, not from the rules. */
    @Test
    void randomLifecyclesEndAtTheProvidersNetAndEntriesAreOnlyAdded() {
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            facts.clear();
            entries = List.of();
            List<Fact> events = new ArrayList<>();
            long net = lifecycle(random, events);
            String order = random.nextInt(4) == 0 ? "assigned" : "A";
            if (!order.equals("A")) {
                events.add(notice("operator").order(order, OPERATOR, 1).build());
            }
            List<Fact> arrivals = new ArrayList<>(events);
            for (Fact event : events) {
                if (random.nextInt(3) == 0) {
                    arrivals.add(random.nextBoolean() ? event : event.with(new Admission(State.HELD, "")));
                }
            }
            FactBuilder forged = effect(random.nextBoolean() ? "paid:p" : "refunded:forged", 1)
                    .id("forged")
                    .order("B", PAYMENT, 0)
                    .at(-1);
            arrivals.add(forged.build());
            Collections.shuffle(arrivals, random);
            arrivals.add(forged.state(State.VOIDED, "").build());
            arrivals.addAll(events);

            for (Fact fact : arrivals) {
                List<Entry> before = entries;
                enter(fact);
                for (int i = 0; i < before.size(); i++) {
                    Entry old = before.get(i);
                    assertThat(entries.get(i))
                            .as("seed %d", seed)
                            .isEqualTo(
                                    old.order().isEmpty()
                                            ? old.withOrder(entries.get(i).order())
                                            : old);
                }
            }
            assertThat(entries).extracting(Entry::key).as("seed %d", seed).doesNotHaveDuplicates();
            assertThat(entries)
                    .as("seed %d", seed)
                    .allMatch(entry -> entry.amount().minor() * entry.key().sign() >= 0);
            assertThat(BalanceTest.sums(entries, true)).as("seed %d", seed).isEqualTo(Map.of(order + "EUR", net));
        }
    }

    private static long lifecycle(Random random, List<Fact> events) {
        long net = 1_000L + random.nextInt(1_000);
        events.add(effect("paid:p", net).id("charge").build());
        events.add(effect("paid:p", net)
                .id("session")
                .order("customer", PAYMENT, 2)
                .build());
        events.add(effect("paid:p", net).id("intent").order("A").build());
        boolean sendsTotals = random.nextBoolean();
        long refunded = 0;
        for (int number = random.nextInt(4), i = 1; i <= number; i++) {
            long amount = 1L + random.nextInt(200);
            String key = "refunded:" + i;
            refunded += amount;
            events.add((sendsTotals ? effect(key, refunded).basis(RUNNING_TOTAL) : effect(key, amount))
                    .at(i)
                    .build());
            if (random.nextBoolean()) {
                events.add(effect(key, amount)
                        .id("statement" + i)
                        .source(Fact.Source.RECOVERED)
                        .at(i)
                        .build());
            }
            if (!sendsTotals && random.nextBoolean()) {
                events.add(effect("refund-reversed:" + i).reverses(key).at(10).build());
                refunded -= amount;
            }
        }
        return net - refunded;
    }

    @ParameterizedTest
    @CsvSource({
        "paid:p, paid:p, 0",
        "payment-reversed:p:paid-correction-1, paid:p, 1",
        "charged-back:t:d:charged-back-correction-12, charged-back:t:d, 12"
    })
    void aKeyNamesItsEffectAndTheNumberOfItsCorrection(String key, String effect, int number) {
        assertThat(EntryRules.correctedEffect(EffectKey.parse(key))).hasToString(effect);
        assertThat(EntryRules.correctionNumber(EffectKey.parse(key))).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({"30, -30", "10, -20"})
    void anOpeningTotalIsDeductedUnlessItRestatesTheAnnouncedOne(long opening, long entered) {
        assertThat(enter(effect("refunded:old", opening).basis(RUNNING_TOTAL).source(Fact.Source.OPENING)))
                .isEmpty();
        assertThat(enter(effect("refunded:new", 30).basis(RUNNING_TOTAL).at(1)))
                .containsExactly("refunded:new " + entered);
    }

    @Test
    void aRefundOfAHeldLivePaymentIsNoTest() {
        enter(effect("paid:p", 100).mode(Mode.LIVE).state(State.HELD, ""));
        enter(effect("refunded:r", 30));
        assertThat(entries).extracting(Entry::isTest).containsExactly(false);
    }
}
