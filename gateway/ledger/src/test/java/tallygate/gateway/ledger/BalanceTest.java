package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;
import static tallygate.gateway.ledger.OrderReference.Tier.CAPTURE;
import static tallygate.gateway.ledger.OrderReference.Tier.DELIVERED;
import static tallygate.gateway.ledger.OrderReference.Tier.MODIFICATION;
import static tallygate.gateway.ledger.OrderReference.Tier.OPERATOR;
import static tallygate.gateway.ledger.OrderReference.Tier.PAYMENT;
import static tallygate.gateway.ledger.Report.Basis.AFTER_TARGET;
import static tallygate.gateway.ledger.Report.Basis.CAPTURED_FUNDS;
import static tallygate.gateway.ledger.Report.Basis.CORRECTS_PAYMENT;
import static tallygate.gateway.ledger.Report.Basis.LATEST_STATE;
import static tallygate.gateway.ledger.Report.Basis.RUNNING_TOTAL;
import static tallygate.gateway.ledger.Report.Basis.UNKNOWN;
import static tallygate.gateway.ledger.Report.Basis.WHOLE_PAYMENT;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.ledger.Fact.Admission.State;

/** Each case states a payment's balance. It must come out, and the entries must add up to it, in every order of arrival. */
class BalanceTest {
    /** @param expected per effect its signed amount, or ? for none, and its order; then the conflicts */
    record Case(String name, String expected, List<Fact> facts) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Case of(String name, String expected, FactBuilder... facts) {
        return new Case(name, expected, Stream.of(facts).map(FactBuilder::build).toList());
    }

    private static FactBuilder total(String key, long minor, int second) {
        return effect(key, minor).basis(RUNNING_TOTAL).at(second);
    }

    private static FactBuilder state(String key, long minor, int second) {
        return effect(key, minor).basis(LATEST_STATE).at(second);
    }

    private static FactBuilder denial(String reference) {
        return notice("denial").announces(new Announcement(Announcement.Direction.NOTHING, reference, false, 0));
    }

    static Stream<Case> amounts() {
        return Stream.of(
                of(
                        "siblings count once",
                        "paid:p 100",
                        effect("paid:p", 100),
                        effect("paid:p", 100).id("b"),
                        effect("paid:p").id("a")),
                of("an authorisation moves nothing", "authorised:p 0", effect("authorised:p", 100)),
                of("an effect without an amount has none", "paid:p ?", effect("paid:p")),
                of(
                        "a webhook outranks a statement",
                        "paid:p 100",
                        effect("paid:p", 100).at(2),
                        effect("paid:p", 91).id("s").source(Fact.Source.RECOVERED)),
                of(
                        "differing amounts are a conflict",
                        "paid:p 100; AMOUNT paid:p",
                        effect("paid:p", 100),
                        effect("paid:p", 1).id("b").at(1)),
                of(
                        "a denial of a booked movement is a conflict",
                        "paid:p 100, refunded:r -30; AMOUNT refunded:r",
                        effect("paid:p", 100),
                        effect("refunded:r", 30),
                        denial("r")),
                of(
                        "a denial agrees with a reversed movement",
                        "refund-reversed:r 30, refunded:r -30",
                        effect("refunded:r", 30),
                        effect("refund-reversed:r").reverses("refunded:r"),
                        denial("r")),
                of("a denied authorisation is no conflict", "authorised:p 0", effect("authorised:p", 100), denial("p")),
                of(
                        "running totals",
                        "refunded:1 -10, refunded:2 -20",
                        total("refunded:1", 10, 1),
                        total("refunded:2", 30, 2)),
                of(
                        "running totals without times",
                        "refunded:1 -20, refunded:2 -10",
                        total("refunded:1", 30, 0),
                        total("refunded:2", 10, 0)),
                of(
                        "a total that grows under one key",
                        "paid:p 30",
                        total("paid:p", 10, 1),
                        total("paid:p", 30, 2).id("b")),
                of(
                        "a total covers an increment up to its time",
                        "refunded:1 -10, refunded:2 -20, refunded:3 -5",
                        effect("refunded:2", 20).at(1),
                        total("refunded:1", 30, 1),
                        effect("refunded:3", 5).at(2)),
                of(
                        "totals of other kinds and currencies are separate",
                        "charged-back:1 -30, refunded:1 -10, refunded:2 -30 USD",
                        total("refunded:1", 10, 1),
                        total("charged-back:1", 30, 2),
                        total("refunded:2", 30, 3).amount(30, "USD")),
                of(
                        "totals of other payments are separate",
                        "refunded:1 -10, refunded:2 -30",
                        total("refunded:1", 10, 1),
                        total("refunded:2", 30, 2).ids("q")),
                of(
                        "a total continues from what 0.2.0 delivered",
                        "refunded:1 0, refunded:2 -30, refunded:3 -15",
                        total("refunded:2", 30, 2).delivered(""),
                        total("refunded:1", 10, 1),
                        total("refunded:3", 45, 3)),
                of(
                        "a total is not booked on top of an unreadable amount of 0.1.0",
                        "refunded:1 -100, refunded:2 ?",
                        effect("refunded:1", 100).basis(UNKNOWN).delivered(""),
                        total("refunded:2", 30, 2)),
                of(
                        "one refund of the uncaptured amount is its release",
                        "paid:p 70, refunded:1 0, refunded:2 -30, refunded:3 -5",
                        effect("paid:p", 70).uncaptured(30),
                        effect("refunded:1", 30),
                        effect("refunded:2", 30).at(1),
                        effect("refunded:3", 5)),
                of(
                        "the release of another payment is a refund",
                        "paid:q 70, refunded:1 -30",
                        effect("paid:q", 70).ids("q").uncaptured(30),
                        effect("refunded:1", 30)),
                of(
                        "a total of refunds includes the release",
                        "charged-back:1 -40, paid:p 70, refunded:1 -10",
                        effect("paid:p", 70).uncaptured(30),
                        total("refunded:1", 40, 1),
                        total("charged-back:1", 40, 2)),
                of(
                        "a release is offset only once across an upgrade",
                        "paid:p 70, refunded:1 0, refunded:2 -30",
                        effect("paid:p", 70).uncaptured(30),
                        effect("refunded:1", 0)
                                .uncaptured(Report.RELEASE_ALREADY_OFFSET)
                                .delivered(""),
                        effect("refunded:2", 30)),
                of(
                        "a whole payment counts once",
                        "captured:p 90, paid:p 0",
                        effect("captured:p", 90).basis(WHOLE_PAYMENT),
                        effect("paid:p", 90).basis(WHOLE_PAYMENT).at(1)),
                of(
                        "and not after it was delivered",
                        "captured:p 0, paid:p 90",
                        effect("captured:p", 90).basis(WHOLE_PAYMENT),
                        effect("paid:p", 90).basis(WHOLE_PAYMENT).at(1).delivered("")),
                of(
                        "but after an uncounted stage",
                        "captured:p 0, paid:p 90",
                        effect("captured:p", 0).basis(WHOLE_PAYMENT).delivered(""),
                        effect("paid:p", 90).basis(WHOLE_PAYMENT).at(1)),
                of(
                        "a debit fails and is collected again",
                        "captured:p:2 100, paid:p 100, payment-reversed:f -100",
                        state("paid:p", 100, 0),
                        effect("payment-reversed:f").basis(LATEST_STATE).at(1),
                        effect("captured:p:2").basis(LATEST_STATE).at(2)),
                of(
                        "a debit is not collected twice",
                        "captured:p:2 0, paid:p 100",
                        state("paid:p", 100, 0),
                        state("captured:p:2", 100, 1)),
                of("a debit without any amount", "paid:p ?", effect("paid:p").basis(LATEST_STATE)),
                of(
                        "a failure before the delivered state changes nothing",
                        "paid:p 100, payment-reversed:f 0, payment-reversed:g -100",
                        state("paid:p", 100, 2).delivered(""),
                        state("payment-reversed:f", 100, 1),
                        state("payment-reversed:g", 100, 3)),
                of(
                        "a reversal takes its target's amount",
                        "refund-reversed:1 10, refunded:1 -10, refunded:2 -20",
                        effect("refunded:1", 10),
                        effect("refunded:2", 20),
                        effect("refund-reversed:1").reverses("refunded:1")),
                of(
                        "a reversal needs its target",
                        "refund-reversed:1 ?, refunded:2 -20",
                        effect("refunded:2", 20),
                        effect("refund-reversed:1", 10).reverses("refunded:1")),
                of(
                        "reversals return at most what is left",
                        "chargeback-reversed:a 70, chargeback-reversed:b 30, charged-back:1 -100",
                        effect("charged-back:1", 100),
                        effect("chargeback-reversed:a", 70).reverses("charged-back:*"),
                        effect("chargeback-reversed:b", 70)
                                .reverses("charged-back:*")
                                .at(1)),
                of(
                        "also after a delivered reversal",
                        "refund-reversed:a 4, refund-reversed:b 6, refunded:1 -10",
                        effect("refunded:1", 10),
                        effect("refund-reversed:a").reverses("refunded:1"),
                        effect("refund-reversed:b", 6)
                                .reverses("refunded:1")
                                .at(1)
                                .delivered("")),
                of(
                        "a wildcard stays within its payment",
                        "captured:1 60, captured:2 30, captured:q 40, payment-reversed:x -90",
                        effect("captured:1", 60),
                        effect("captured:2", 30),
                        effect("captured:q", 40).ids("q"),
                        effect("payment-reversed:x").reverses("collected:*")),
                of(
                        "a reversal in another currency returns its target",
                        "paid:p 100, payment-reversed:p -100",
                        effect("paid:p", 100),
                        effect("payment-reversed:p").amount(7, "USD").reverses("paid:p")),
                of(
                        "a refund of captured funds is no release",
                        "paid:p 70, refunded:1 -30",
                        effect("paid:p", 70).uncaptured(30),
                        effect("refunded:1", 30).basis(CAPTURED_FUNDS)),
                of(
                        "captures replace an assumed automatic capture",
                        "captured:1 0, captured:2 0, paid:p 70, payment-reversed:p 0",
                        effect("paid:p", 100),
                        effect("captured:1", 30).basis(CORRECTS_PAYMENT),
                        effect("captured:2", 40).basis(CORRECTS_PAYMENT),
                        effect("payment-reversed:p").basis(CORRECTS_PAYMENT).reverses("paid:p")),
                of(
                        "without captures, an expiry reverses it",
                        "paid:p 100, payment-reversed:p -100",
                        effect("paid:p", 100),
                        effect("payment-reversed:p").basis(CORRECTS_PAYMENT).reverses("paid:p")),
                of(
                        "a capture without its payment counts",
                        "captured:1 30",
                        effect("captured:1", 30).basis(CORRECTS_PAYMENT)),
                of(
                        "a dispute that ended earlier returns no later chargeback",
                        "chargeback-reversed:a ?, charged-back:1 -100",
                        effect("charged-back:1", 100).at(2),
                        effect("chargeback-reversed:a")
                                .basis(AFTER_TARGET)
                                .reverses("charged-back:*")
                                .at(1)),
                of(
                        "of two refunds at one time, the first key is the release",
                        "paid:p 70, refunded:1 0, refunded:2 -30",
                        effect("paid:p", 70).uncaptured(30),
                        effect("refunded:1", 30).id("z"),
                        effect("refunded:2", 30).id("a")),
                of(
                        "a chargeback is no release",
                        "charged-back:1 -30, paid:p 70",
                        effect("paid:p", 70).uncaptured(30),
                        effect("charged-back:1", 30)),
                of(
                        "a repeated total of only the release refunds nothing",
                        "paid:p 70, refunded:1 0, refunded:2 0",
                        effect("paid:p", 70).uncaptured(30),
                        total("refunded:1", 30, 1),
                        total("refunded:2", 30, 2)),
                of(
                        "a total covers an equal increment of the same time",
                        "refunded:1 0, refunded:2 -30",
                        total("refunded:1", 30, 1),
                        effect("refunded:2", 30).at(1)),
                of(
                        "an unreadable amount of another kind does not block a total",
                        "paid:p 100, refunded:1 -30",
                        effect("paid:p", 100).basis(UNKNOWN).delivered(""),
                        total("refunded:1", 30, 1)),
                of(
                        "a refund is no stage of a whole payment",
                        "paid:p 90, refunded:1 -10",
                        effect("paid:p", 90).basis(WHOLE_PAYMENT),
                        effect("refunded:1", 10)),
                of(
                        "a refunded debit is not collected again",
                        "captured:p:2 0, paid:p 100, refunded:1 -10",
                        state("paid:p", 100, 0),
                        effect("refunded:1", 10).at(1),
                        state("captured:p:2", 100, 2)),
                of(
                        "a debit's price is never 0",
                        "captured:p:2 0, paid:p 100, payment-reversed:f 0",
                        state("payment-reversed:f", 0, 0),
                        effect("paid:p").basis(LATEST_STATE).at(1),
                        state("captured:p:2", 100, 2)),
                of(
                        "what an earlier version delivered outranks an earlier webhook",
                        "paid:p 90",
                        effect("paid:p", 100),
                        effect("paid:p", 90).id("b").at(1).delivered("")),
                of(
                        "a release comes with its capture",
                        "paid:p 70, refunded:1 0",
                        effect("paid:p", 70).uncaptured(30).at(500),
                        effect("refunded:1", 30).at(500)),
                of(
                        "another payment's capture does not make a late refund a release",
                        "paid:p 70, paid:q 70, refunded:1 -30",
                        effect("paid:p", 70).uncaptured(30),
                        effect("paid:q", 70).ids("q").uncaptured(30).at(500),
                        effect("refunded:1", 30).at(500)),
                of(
                        "a reversal of a reversal",
                        "captured:1 60, captured:again 60, payment-reversed:1 -60",
                        effect("captured:1", 60),
                        effect("payment-reversed:1").reverses("captured:1").at(2),
                        effect("captured:again").reverses("payment-reversed:*").at(1)));
    }

    static Stream<Case> admission() {
        return Stream.of(
                of(
                        "a held event books nothing and names no order",
                        "paid:p 100",
                        effect("paid:p", 100),
                        effect("refunded:1", 10).state(State.HELD, ""),
                        notice("n").order("A").state(State.HELD, "")),
                of(
                        "a voided event leaves its effect to the genuine one",
                        "paid:p 100",
                        effect("paid:p", 1).id("forged").state(State.VOIDED, ""),
                        effect("paid:p", 100).at(1)),
                of(
                        "a repetition is held with its carrier",
                        "",
                        effect("paid:p", 100).id("a").state(State.HELD, ""),
                        effect("paid:p", 100).state(State.ADMITTED, "a")),
                of(
                        "test and live never mix",
                        "paid:p 100",
                        effect("paid:p", 100).mode(Mode.LIVE),
                        effect("refunded:1", 10).mode(Mode.TEST)));
    }

    static Stream<Case> orders() {
        FactBuilder paid = effect("paid:p", 100);
        return Stream.of(
                of(
                        "the order follows the payment",
                        "paid:p 100 A, refunded:1 -10 A",
                        paid,
                        effect("refunded:1", 10),
                        notice("n").order("A")),
                of(
                        "the better rank wins",
                        "paid:p 100 A",
                        effect("paid:p", 100).order("customer", PAYMENT, 2),
                        notice("n").order("A").at(1)),
                of(
                        "order-field outranks the payment's references",
                        "paid:p 100 A",
                        effect("paid:p", 100).order("B"),
                        notice("n").order("A", MODIFICATION, 0)),
                of(
                        "a modification's reference comes last",
                        "authorised:p 0 A, captured:1 50 A, refunded:1 -10 A",
                        effect("authorised:p", 100).order("A", PAYMENT, 2),
                        effect("captured:1", 50).order("parcel", CAPTURE, 1),
                        effect("refunded:1", 10).order("note", MODIFICATION, 1)),
                of(
                        "a capture outranks a refund",
                        "captured:1 50 A, refunded:1 -10 A",
                        effect("captured:1", 50).order("A", CAPTURE, 1).at(1),
                        effect("refunded:1", 10).order("note", MODIFICATION, 1)),
                of(
                        "an event that moves money outranks a notice",
                        "paid:p 100 A",
                        effect("paid:p", 100).order("A").at(1),
                        notice("n").order("B")),
                of(
                        "equal ranks conflict, and the earliest is booked",
                        "paid:p 100 A; ORDER p",
                        effect("paid:p", 100).order("A"),
                        effect("paid:p", 100).id("b").order("B").at(1)),
                of(
                        "notices alone conflict with nothing",
                        "",
                        notice("m").order("A"),
                        notice("n").order("B")),
                of(
                        "a chain of ids",
                        "paid:p 100 A",
                        paid,
                        notice("link").ids("p", "in"),
                        notice("invoice").ids("in").order("A")),
                of(
                        "a dispute that names only the charge",
                        "charged-back:1 -100 A, paid:p 100 A, paid:q 5 B",
                        effect("paid:p", 100).ids("p", "ch", "cart").order("A"),
                        effect("paid:q", 5).ids("q", "cart").order("B"),
                        effect("charged-back:1", 100).ids("ch")),
                of(
                        "a payment without an order takes that of the only other",
                        "paid:p 100 A, paid:q 5 A",
                        effect("paid:p", 100).ids("p", "cart").order("A"),
                        effect("paid:q", 5).ids("q", "cart")),
                of(
                        "but not if the others differ",
                        "paid:p 100 A, paid:q 5 B, refunded:1 -1",
                        effect("paid:p", 100).ids("p", "cart").order("A"),
                        effect("paid:q", 5).ids("q", "cart").order("B"),
                        effect("refunded:1", 1).ids("cart")),
                of(
                        "a payment that names another's id does not absorb it",
                        "paid:p 100 A, paid:q 5 B, refunded:1 -1 B",
                        effect("paid:p", 100).order("A"),
                        effect("paid:q", 5).ids("q", "p").order("B"),
                        effect("refunded:1", 1).ids("q")),
                of(
                        "two payments under one id keep their orders",
                        "paid:1 100 A, paid:2 5 B",
                        effect("paid:1", 100).order("A"),
                        effect("paid:2", 5).order("B")),
                of(
                        "what an earlier version delivered stays, and leads",
                        "paid:p 100 B, refunded:1 -10 note, refunded:2 -5 B",
                        effect("paid:p", 100).order("B", DELIVERED, 1).delivered("B"),
                        notice("n").order("A", PAYMENT, 0),
                        effect("refunded:1", 10).delivered("note"),
                        effect("refunded:2", 5)),
                of(
                        "the latest assignment outranks everything",
                        "paid:p 100 Y",
                        effect("paid:p", 100).order("B", DELIVERED, 1).delivered("B"),
                        notice("x").order("X", OPERATOR, 1).at(1),
                        notice("y").order("Y", OPERATOR, 1).at(2)),
                of(
                        "an assignment moves only its own payment",
                        "paid:p 100 X, paid:q 5 B",
                        effect("paid:p", 100).ids("p", "cart"),
                        effect("paid:q", 5)
                                .ids("q", "cart")
                                .order("B", DELIVERED, 1)
                                .delivered("B"),
                        notice("x").order("X", OPERATOR, 1)));
    }

    @ParameterizedTest
    @MethodSource({"amounts", "admission", "orders"})
    void everyOrderOfArrivalEndsAtTheBalance(Case given) {
        for (List<Fact> arrivals : permutations(given.facts())) {
            Balance balance = Balance.of(arrivals);
            assertThat(describe(balance)).as("%s", arrivals).isEqualTo(given.expected());

            List<Entry> entries = List.of();
            for (int i = 1; i <= arrivals.size(); i++) {
                entries = EntryRules.enter(Balance.of(arrivals.subList(0, i)), entries);
            }
            if (balance.positions().stream()
                    .allMatch(position -> !position.order().isEmpty())) {
                assertThat(sums(entries, true)).as("%s", entries).isEqualTo(sums(balance, true));
            }
            assertThat(sums(entries, false)).as("%s", entries).isEqualTo(sums(balance, false));
            assertThat(EntryRules.enter(balance, entries)).as("entering again").isEqualTo(entries);
        }
    }

    @Test
    void aPaymentIsATestIfAnAdmittedEventIs() {
        Fact recovered = effect("paid:p", 1).build();
        assertThat(Balance.of(List.of(recovered)).isTest()).isFalse();
        assertThat(Balance.of(List.of(recovered, notice("t").mode(Mode.TEST).build()))
                        .isTest())
                .isTrue();
    }

    @Test
    void onlyAnEffectThatIsNoReversalLacksItsAmount() {
        Balance balance = Balance.of(Stream.of(
                        effect("paid:p"),
                        effect("refunded:1", 1),
                        effect("refund-reversed:2").reverses("refunded:2"))
                .map(FactBuilder::build)
                .toList());
        assertThat(balance.positions())
                .filteredOn(Position::lacksAmount)
                .extracting(position -> position.effect().toString())
                .containsExactly("paid:p");
        assertThat(balance.admits("paid:p")).isTrue();
        assertThat(balance.admits("other")).isFalse();
    }

    @Test
    void aFactIsFoundByItsIdsItsEffectAndItsTarget() {
        assertThat(effect("paid:p").ids("p", "ch").build().keys()).containsExactly("p", "ch");
        assertThat(effect("authorised:a").ids().build().keys()).containsExactly("a");
        assertThat(effect("refund-reversed:1").reverses("refunded:1").build().keys())
                .containsExactly("p", "#refund-reversed:1", "#refunded:1");
        assertThat(effect("payment-reversed:1").reverses("collected:c").build().keys())
                .containsExactly("p", "#payment-reversed:1", "c");
        assertThat(effect("payment-reversed:1").reverses("captured:*").build().keys())
                .containsExactly("p", "#payment-reversed:1");
        assertThat(notice("e").ids().build().keys()).containsExactly("#event:e");
    }

    @Test
    void aKeyIsSplitAtItsFirstColon() {
        assertThat(Stream.of("paid:a:b", "paid", ":a").map(EffectKey::parse))
                .containsExactly(new EffectKey("paid", "a:b"), new EffectKey("paid", ""), new EffectKey("", "a"));
    }

    @Test
    void aFactKeepsItsAmountUnderAnotherKey() {
        Fact fact = effect("paid:p", 100).build();
        assertThat(fact.with(fact.report().orElseThrow().withEffect(EffectKey.parse("captured:p"))))
                .isEqualTo(effect("captured:p", 100).id("paid:p").build());
    }

    @Test
    void onlyWhatEarlierVersionsFinishedIsHistory() {
        assertThat(Stream.of(Fact.Source.values()).filter(Fact.Source::isHistory))
                .containsExactly(Fact.Source.HISTORY, Fact.Source.UNVERIFIED_HISTORY);
    }

    private static String describe(Balance balance) {
        String positions = balance.positions().stream()
                .map(position -> (position.effect() + " "
                                + position.amount()
                                        .map(amount -> amount.minor()
                                                + (amount.currency().equals("USD") ? " USD" : ""))
                                        .orElse("?")
                                + " " + position.order())
                        .strip())
                .sorted()
                .collect(Collectors.joining(", "));
        return positions
                + balance.conflicts().stream()
                        .map(conflict -> "; " + conflict.subject() + " " + conflict.reference())
                        .collect(Collectors.joining());
    }

    static Map<String, Long> sums(List<Entry> entries, boolean byOrder) {
        Map<String, Long> sums = new TreeMap<>();
        entries.forEach(entry -> sums.merge(
                (byOrder ? entry.order() : "") + entry.amount().currency(),
                entry.amount().minor(),
                Long::sum));
        sums.values().removeIf(sum -> sum == 0);
        return sums;
    }

    private static Map<String, Long> sums(Balance balance, boolean byOrder) {
        Map<String, Long> sums = new TreeMap<>();
        balance.positions()
                .forEach(position -> position.amount()
                        .ifPresent(amount -> sums.merge(
                                (byOrder ? position.order() : "") + amount.currency(), amount.minor(), Long::sum)));
        sums.values().removeIf(sum -> sum == 0);
        return sums;
    }

    private static List<List<Fact>> permutations(List<Fact> facts) {
        if (facts.isEmpty()) {
            return List.of(List.of());
        }
        List<List<Fact>> all = new ArrayList<>();
        for (Fact first : facts) {
            for (List<Fact> rest :
                    permutations(facts.stream().filter(fact -> fact != first).toList())) {
                all.add(Stream.concat(Stream.of(first), rest.stream()).toList());
            }
        }
        return List.copyOf(all);
    }

    @Test
    void aPaymentKeepsItsProvisionalOrderWhenOtherPaymentsDisagree() {
        Balance balance = Balance.of(List.of(
                effect("paid:a", 1).ids("a", "cart").order("A").build(),
                effect("paid:b", 1).ids("b", "cart").order("B").build(),
                effect("paid:c", 1)
                        .ids("c", "cart")
                        .order("C", PAYMENT, PaymentFacts.PROVISIONAL_RANK)
                        .build()));
        assertThat(balance.orders()).containsEntry("paid:c", "C");
    }

    @Test
    void anUpgradeKeepsWhatWasDeliveredForAPaymentAndItsCapture() {
        Fact paid = effect("paid:p", 100).delivered("A").build();
        FactBuilder capture = effect("captured:c", 0).basis(CORRECTS_PAYMENT).delivered("A");
        Balance balance = Balance.of(List.of(paid, capture.at(1).build()));
        assertThat(balance.positions()).extracting(Position::minor).containsExactly(100L, 0L);
    }
}
