package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionsTest {
    private final Fact checkout = notice("checkout")
            .ids("in_1", "subscription:s", "subscription:start:s")
            .order("A")
            .build();
    private final Fact first = effect("paid:1", 500).ids("1", "in_1").build();
    private final Fact invoice =
            notice("invoice").ids("in_2", "2", "subscription:s").build();

    @Test
    void anOrderThatWasLookedUpMovesNoPeriodThatHasOne() {
        Fact paid = effect("paid:3", 500)
                .ids("3", "subscription:s", "subscription:start:s")
                .build();
        var lookedUp = new Fact(
                paid.eventId(),
                paid.account(),
                paid.ids(),
                paid.report(),
                new OrderReference("A", OrderReference.Tier.PAYMENT, Subscriptions.INHERITED_RANK),
                paid.time(),
                paid.mode(),
                paid.source(),
                paid.admission(),
                paid.announcement());
        List<Fact> facts = List.of(
                effect("paid:1", 500).ids("1", "subscription:s").build(),
                effect("refunded:r", 100).ids("1").order("B").build(),
                effect("paid:2", 500).ids("2", "subscription:s").build(),
                lookedUp);

        assertThat(Balance.of(facts).counted())
                .extracting(position -> position.effect() + " " + position.order())
                .containsExactlyInAnyOrder("paid:1 B", "refunded:r B", "paid:2 A", "paid:3 A");
    }

    @Test
    void onlyASubscriptionSplitsARecord() {
        Fact second = effect("paid:2", 500).ids("2").build();

        assertThat(Subscriptions.periods(List.of(first, second))).hasSize(1);
        assertThat(Subscriptions.periods(List.of(checkout, second, first, invoice)))
                .containsExactly(List.of(checkout, first), List.of(second, invoice));
    }

    @Test
    void aRenewalTakesTheCheckoutsOrderUnlessItNamesItsOwn() {
        List<Fact> facts = List.of(
                effect("paid:2", 500).ids("2").order("B").build(),
                invoice,
                checkout,
                first,
                effect("paid:3", 500).ids("3", "subscription:s").build());

        assertThat(Subscriptions.inheritedClaims(facts))
                .extracting(Fact::eventId)
                .containsExactly("checkout");
        assertThat(Balance.of(facts).counted())
                .extracting(position -> position.effect() + " " + position.order())
                .containsExactlyInAnyOrder("paid:1 A", "paid:2 B", "paid:3 A");
    }

    private static FactBuilder renewal(int month) {
        return effect("paid:" + month, 500).ids("" + month, "subscription:s").at(month);
    }

    private static FactBuilder assignment(int month, String order, int madeIn) {
        return notice("assign-" + month + order)
                .ids("" + month)
                .order(order, OrderReference.Tier.OPERATOR, 0)
                .source(Fact.Source.OPERATOR)
                .at(madeIn);
    }

    private static FactBuilder invoiceOf(int month) {
        return notice("invoice-" + month).ids("" + month, "subscription:s").at(month);
    }

    private static List<Fact> facts(FactBuilder... builders) {
        return Stream.of(builders).map(FactBuilder::build).toList();
    }

    private static List<String> carried(List<Entry> entries, FactBuilder... builders) {
        return Subscriptions.carriedAssignments(facts(builders), entries).entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue().reference().order())
                .sorted()
                .toList();
    }

    private static Optional<Conflict> conflictOfLast(FactBuilder... builders) {
        List<List<Fact>> periods = Subscriptions.periods(facts(builders));
        return Subscriptions.carriedConflict(periods.getLast(), periods);
    }

    @Test
    void onlyIdsWithThePrefixNameASubscription() {
        assertThat(Subscriptions.idsAmong(invoice.ids())).containsExactly("subscription:s");
        assertThat(Subscriptions.starts(List.of(invoice, checkout, first))).containsExactly(checkout);
    }

    @Test
    void laterPeriodsTakeTheLatestAssignmentUnlessTheyNameAnOrder() {
        assertThat(carried(
                        List.of(),
                        renewal(2),
                        renewal(3),
                        assignment(3, "B", 5),
                        renewal(4),
                        renewal(6).order("own"),
                        renewal(7),
                        assignment(7, "C", 8),
                        renewal(9)))
                .containsExactly("paid:4 B", "paid:9 C");
        assertThat(carried(List.of(), renewal(3).order("A"), renewal(4))).isEmpty();
    }

    @Test
    void anAssignmentMovesNoEntryThatHasAnOrder() {
        List<Entry> entries = EntryRules.enter(Balance.of(facts(renewal(4).order("A"), renewal(5))), List.of());

        assertThat(carried(entries, renewal(3), assignment(3, "B", 6), renewal(4), renewal(5)))
                .containsExactly("paid:5 B");
    }

    @Test
    void onlyAnAdmittedPaymentTakesAnAssignmentOver() {
        assertThat(carried(
                        List.of(),
                        renewal(3),
                        assignment(3, "B", 3),
                        renewal(4).state(Fact.Admission.State.HELD, ""),
                        renewal(5),
                        invoiceOf(5),
                        effect("refunded:r", 100).ids("5").at(6)))
                .containsExactly("paid:5 B");
    }

    @Test
    void anAssignmentOutranksALookedUpOrderButNotANamedOne() {
        FactBuilder april = renewal(4).ids("4", "subscription:s", "subscription:start:s");

        assertThat(carried(
                        List.of(),
                        renewal(3),
                        assignment(3, "B", 3),
                        april.order("A", OrderReference.Tier.PAYMENT, Subscriptions.INHERITED_RANK)))
                .containsExactly("paid:4 B");
        assertThat(carried(List.of(), renewal(3), assignment(3, "B", 3), april.order("A")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aPeriodThatNamesAnotherOrderAfterTakingOverAnAssignmentIsAConflict(int madeIn) {
        FactBuilder original = assignment(3, "B", madeIn);
        FactBuilder copy = assignment(4, "B", madeIn);
        FactBuilder own = invoiceOf(4).order("C");
        FactBuilder weaker =
                renewal(4).order("D", OrderReference.Tier.PAYMENT, 2).id("earlier");

        assertThat(conflictOfLast(renewal(3), original, weaker, copy, own))
                .contains(new Conflict(Conflict.Subject.ORDER, copy.build(), own.build()));
        assertThat(conflictOfLast(renewal(3), original, renewal(4), copy, own, assignment(4, "B", 6)))
                .as("an operator has decided for this period")
                .isEmpty();
        for (FactBuilder harmless : List.of(
                invoiceOf(4),
                invoiceOf(4).order("B"),
                invoiceOf(4).order("note-1", OrderReference.Tier.MODIFICATION, 1),
                invoiceOf(4).order("A", OrderReference.Tier.PAYMENT, Subscriptions.INHERITED_RANK))) {
            assertThat(conflictOfLast(renewal(3), original, renewal(4), copy, harmless))
                    .isEmpty();
        }
    }

    @Test
    void aFailedRenewalFollowsAnAssignmentAtOnce() {
        List<Fact> march = facts(renewal(3), assignment(3, "B", 3));
        List<Fact> failed = facts(invoiceOf(4));
        List<Fact> paid = facts(renewal(5));
        List<Fact> refunded = facts(
                renewal(6), effect("refunded:r", 100).ids("6").order("note-1").at(6));
        List<List<Fact>> periods = List.of(march, failed, paid, refunded);

        assertThat(List.of(failed, paid, refunded))
                .flatMap(period -> Subscriptions.claimsFor(period, periods, List.of(checkout)))
                .map(claim -> claim.reference().order())
                .containsExactly("B", "A", "A");
    }

    @ParameterizedTest
    @CsvSource({"subscription:s, true", "in_1, true", "ch_1, false"})
    void aSubscriptionOrAnInvoiceMakesAPaymentRecurring(String id, boolean isRecurring) {
        assertThat(Subscriptions.isRecurring(List.of("pi_1", id))).isEqualTo(isRecurring);
    }

    @ParameterizedTest
    @CsvSource({
        "invoice, invoice.paid, true",
        "payment, BILLING.SUBSCRIPTION.ACTIVATED, true",
        "payment, PAYMENT.SALE.COMPLETED, true",
        "payment, PAYMENT.CAPTURE.COMPLETED, false"
    })
    void anEventsTypeTellsWhetherItMayRecur(String bizType, String eventType, boolean mayRecur) {
        assertThat(Subscriptions.mayRecur(bizType, eventType)).isEqualTo(mayRecur);
    }

    @Test
    void aSubscriptionBeganEarlierUnlessAWebhookHasReportedItsStart() {
        FactBuilder start = effect("paid:0", 500).ids("0", "subscription:s", "subscription:start:s");
        Fact lookedUp = start.order("A", OrderReference.Tier.PAYMENT, Subscriptions.INHERITED_RANK)
                .build();
        Fact beforeOpening = start.order("A").source(Fact.Source.OPENING).build();

        assertThat(Subscriptions.beganEarlier(List.of(invoice))).isTrue();
        assertThat(Subscriptions.beganEarlier(List.of(lookedUp, invoice))).isTrue();
        assertThat(Subscriptions.beganEarlier(List.of(beforeOpening, invoice))).isTrue();
        assertThat(Subscriptions.beganEarlier(List.of(checkout, invoice))).isFalse();
        assertThat(Subscriptions.beganEarlier(List.of(first))).isFalse();
    }
}
