package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.callback.Announcement;
import tallygate.callback.Announcement.Direction;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.ledger.Fact.Admission.State;
import tallygate.gateway.ledger.Fact.Source;
import tallygate.gateway.ledger.OrderReference.Tier;

class GapRulesTest {

    private static List<Fact> facts(FactBuilder... facts) {
        return Stream.of(facts).map(FactBuilder::build).toList();
    }

    private static List<String> gaps(FactBuilder... builders) {
        List<Fact> facts = facts(builders);
        return GapRules.of(facts, Balance.of(facts)).values().stream()
                .map(gap -> gap.fact().eventId() + " " + gap.cause())
                .toList();
    }

    private static List<Entry> entries(FactBuilder... builders) {
        return EntryRules.enter(Balance.of(facts(builders)), List.of());
    }

    private static FactBuilder paid() {
        return effect("paid:p", 1000);
    }

    @Test
    void anOlderRefundThatTheShopMayHaveWaitedForIsReported() {
        var total = new Announcement(Direction.OUT, Announcement.ANY, false, 100);
        FactBuilder confirmed =
                effect("refunded:r", 100).id("c").source(Fact.Source.OPENING).announces(total);

        assertThat(gaps(confirmed)).containsExactly("c MONEY_OUT");
        assertThat(gaps(confirmed, effect("refunded:r", 100))).isEmpty();
        assertThat(gaps(effect("refunded:r", 100).source(Fact.Source.OPENING))).isEmpty();
    }

    private static FactBuilder out(String reference, boolean isDispute, long total) {
        return notice("n").announces(new Announcement(Direction.OUT, reference, isDispute, total));
    }

    @Test
    void anUnknownTypeStaysAGapUntilItIsVoided() {
        assertThat(gaps(paid(), notice("n").announces(Announcement.UNKNOWN))).containsExactly("n UNKNOWN_TYPE");
        assertThat(gaps(paid(), notice("n").announces(Announcement.UNKNOWN).state(State.VOIDED, "")))
                .isEmpty();
    }

    @Test
    void onlyTheNamedMovementMatches() {
        assertThat(gaps(paid(), out("d1", true, 0), effect("charged-back:d2", 100)))
                .containsExactly("n MONEY_OUT");
        assertThat(gaps(paid(), out("d1", true, 0), effect("chargeback-reversed:d1", 100)))
                .containsExactly("n MONEY_OUT");
        assertThat(gaps(paid(), out("d1", true, 0), effect("charged-back:d1", 100)))
                .isEmpty();
    }

    @Test
    void aHeldMovementMatchesNothing() {
        assertThat(gaps(paid(), out("r", false, 0), effect("refunded:r", 100).state(State.HELD, "")))
                .containsExactly("n MONEY_OUT");
    }

    @Test
    void refundsMustAddUpToTheAnnouncedTotal() {
        assertThat(gaps(paid(), out("*", false, 300), effect("charged-back:d", 300)))
                .containsExactly("n MONEY_OUT");
        assertThat(gaps(paid(), out("*", false, 300), effect("refunded:1", 100)))
                .containsExactly("n MONEY_OUT");
        assertThat(gaps(paid(), out("*", false, 300), effect("refunded:1", 100), effect("refunded:2", 200)))
                .isEmpty();
    }

    @Test
    void aPendingRefundAndAnOlderPaymentExplainATotal() {
        assertThat(gaps(paid(), out("*", false, 300), notice("pending").order("", Tier.MODIFICATION, 1)))
                .isEmpty();
        assertThat(gaps(out("*", false, 300), effect("refunded:2", 200))).isEmpty();
    }

    @Test
    void moneyThatComesBackIsReportedIfItsPaymentIsUnknown() {
        FactBuilder won = effect("chargeback-reversed:d", 100)
                .reverses("charged-back:d")
                .announces(new Announcement(Direction.IN, "d", true, 0));

        assertThat(gaps(won)).containsExactly("chargeback-reversed:d MONEY_IN");
        assertThat(gaps(won, effect("charged-back:d", 100))).isEmpty();
    }

    @Test
    void refundsBeyondThePaymentAreReported() {
        assertThat(gaps(
                        paid(),
                        effect("refunded:1", 600).at(1),
                        effect("refunded:2", 600).at(2)))
                .containsExactly("refunded:2 EXCESS_REFUND");
        assertThat(gaps(paid(), effect("refunded:1", 1000), effect("charged-back:d", 1000)))
                .isEmpty();
        assertThat(gaps(effect("refunded:1", 600), effect("refunded:2", 600))).isEmpty();
    }

    @Test
    void anOpeningFactSuppliesOrderAndTargetButIsNotEntered() {
        FactBuilder old = paid().order("A").source(Source.OPENING);
        FactBuilder dispute = effect("charged-back:d", 400).source(Source.OPENING);

        assertThat(entries(old, dispute, effect("chargeback-reversed:d").reverses("charged-back:d")))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.order()).isEqualTo("A");
                    assertThat(entry.amount().minor()).isEqualTo(400);
                });
        assertThat(entries(old, paid().id("notified"))).hasSize(1);
    }

    @Test
    void aRefundOfAHeldTestPaymentIsATest() {
        FactBuilder sandbox = paid().mode(Mode.TEST).state(State.HELD, "");

        assertThat(entries(sandbox, effect("refunded:1", 100))).singleElement().matches(Entry::isTest);
        assertThat(entries(sandbox, paid().id("real"), effect("refunded:1", 100)))
                .hasSize(2)
                .noneMatch(Entry::isTest);
    }

    @Test
    void aSingleRefundCanExceedItsPaymentUnlessACaptureLacksItsAmount() {
        FactBuilder refund = effect("refunded:r", 1001);
        assertThat(gaps(paid(), refund)).containsExactly("refunded:r EXCESS_REFUND");
        assertThat(gaps(paid(), refund, effect("refunded:s"))).containsExactly("refunded:r EXCESS_REFUND");
        assertThat(gaps(paid(), refund, effect("captured:c"))).isEmpty();
    }

    @Test
    void aMovementThatNeedsItsPaymentIsAGapUntilThatComesOrAnOperatorAssignsIt() {
        FactBuilder refund =
                effect("refunded:r", 100).announces(new Announcement(Direction.OUT, Announcement.ANY, false, 0));
        assertThat(gaps(refund)).containsExactly("refunded:r MONEY_OUT");
        assertThat(gaps(refund, paid())).isEmpty();
        assertThat(gaps(refund, notice("assigned").source(Source.OPERATOR))).isEmpty();
    }

    @Test
    void anotherMovementDoesNotExplainAReversal() {
        FactBuilder reversal = effect("refund-reversed:r", 100)
                .reverses("refunded:r")
                .announces(new Announcement(Direction.IN, Announcement.ANY, false, 0));
        assertThat(gaps(reversal, effect("refunded:s", 100))).containsExactly("refund-reversed:r MONEY_IN");
    }

    @Test
    void theFirstRunningTotalOfAnUnseenPaymentMayIncludeOlderRefunds() {
        FactBuilder first =
                effect("refunded:1", 500).basis(Report.Basis.RUNNING_TOTAL).at(1);
        FactBuilder second =
                effect("refunded:2", 700).basis(Report.Basis.RUNNING_TOTAL).at(2);
        assertThat(gaps(first)).containsExactly("refunded:1 FIRST_TOTAL");
        assertThat(gaps(second, first, paid().source(Source.OPENING))).containsExactly("refunded:1 FIRST_TOTAL");
        assertThat(gaps(first, second, paid())).isEmpty();
        assertThat(gaps(first.source(Source.OPENING), second)).isEmpty();
    }

    @Test
    void aRefundThatStatesAHigherTotalIsAGapUntilTheOthersCome() {
        FactBuilder last =
                effect("refunded:2", 700).announces(new Announcement(Direction.OUT, Announcement.ANY, false, 900));
        assertThat(gaps(paid(), last)).containsExactly("refunded:2 SHORT_OF_TOTAL");
        assertThat(gaps(paid(), last, effect("refunded:1", 200))).isEmpty();
        assertThat(gaps(paid(), last, effect("charged-back:1", 200))).isEmpty();
        assertThat(gaps(last)).isEmpty();
    }

    @Test
    void aRefundOfAnotherPeriodMatchesNothing() {
        FactBuilder march = effect("paid:3", 1000).ids("3", "subscription:s");
        FactBuilder april = effect("paid:4", 1000).ids("4", "subscription:s");
        FactBuilder announced = out(Announcement.ANY, false, 0).ids("4");

        assertThat(gaps(march, april, announced, effect("refunded:r", 100).ids("3")))
                .containsExactly("n MONEY_OUT");
        assertThat(gaps(march, april, announced, effect("refunded:r", 100).ids("4")))
                .isEmpty();
    }

    @Test
    void aVoidThatNamesARefundIsAGapUntilTheRefundIsReversed() {
        FactBuilder refund = effect("refunded:r", 100);
        FactBuilder voided = effect("payment-reversed:r", 100).reverses("paid:r");
        assertThat(gaps(refund, voided)).containsExactly("payment-reversed:r VOIDED_REFUND");
        assertThat(gaps(voided, paid(), refund)).containsExactly("payment-reversed:r VOIDED_REFUND");
        assertThat(gaps(refund, voided, effect("refund-reversed:r", 100).reverses("refunded:r")))
                .isEmpty();
        assertThat(gaps(effect("refunded:s", 100), voided)).isEmpty();
        assertThat(gaps(effect("paid:r", 1000), refund, voided)).isEmpty();
    }

    @Test
    void aCollectedTotalThatFallsIsAGapUntilAnOperatorAdjustsThePayment() {
        FactBuilder first =
                effect("captured:1", 500).basis(Report.Basis.RUNNING_TOTAL).at(1);
        FactBuilder second =
                effect("captured:2", 300).basis(Report.Basis.RUNNING_TOTAL).at(2);
        FactBuilder adjustment =
                effect("refunded:h", 200).id(Fact.ADJUSTMENT_PREFIX + "h").source(Fact.Source.RECOVERED);

        assertThat(gaps(first, second)).containsExactly("captured:2 LOWERED_TOTAL");
        assertThat(gaps(first, second, adjustment)).isEmpty();
        assertThat(gaps(first, second.at(0))).isEmpty();
        assertThat(gaps(first, second.at(2).amount(500, "EUR"), paid())).isEmpty();
        assertThat(gaps(first.basis(Report.Basis.INCREMENT), second.amount(300, "EUR")))
                .isEmpty();
    }
}
