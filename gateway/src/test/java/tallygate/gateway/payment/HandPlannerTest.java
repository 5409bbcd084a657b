package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;

/** Plays {@code booking/by-hand.txt}. Each line has operations, the open discrepancies, and the sums once all is delivered. */
class HandPlannerTest {
    static List<Named<List<String>>> tables() throws IOException {
        return BookingPlannerTest.read("by-hand");
    }

    @ParameterizedTest
    @MethodSource("tables")
    void eachOperationHasItsResult(List<String> table) {
        var script = new BookingScript(true);
        for (String line : table.subList(1, table.size())) {
            List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
            script.run(cells.getFirst());

            assertThat(List.of(script.fixture.byHand.describe(), script.run("settle")))
                    .as("%s: %s", table.getFirst(), cells.getFirst())
                    .isEqualTo(cells.subList(1, 3));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "callback-missing, PAY:t, paid:t",
        "refund-unknown, refunded:r, refunded:r",
        "refund-without-payment, REFUND:r, refunded:r",
        "dispute-unknown, CHARGEBACK:d, charged-back:d",
        "dispute-unknown, chargeback-reversed:d, chargeback-reversed:d",
        "amount-short, paid:t,"
    })
    void resolvingAMissingMovementBooksItByHand(String kind, String reference, String effect) {
        var finding = new DiscrepancyFinding(
                kind,
                "shop",
                reference,
                "file",
                OptionalLong.empty(),
                "A",
                OptionalLong.empty(),
                OptionalLong.of(-700),
                "EUR",
                "");
        Instant now = Instant.EPOCH;
        var row = new DiscrepancyRow(
                1,
                1,
                finding,
                DiscrepancyStatus.RESOLVED,
                "",
                "",
                "booked",
                "finance",
                now,
                now,
                now,
                Optional.of(now));

        assertThat(AdjustmentPlanner.acceptance(row))
                .isEqualTo(Optional.ofNullable(effect)
                        .map(key -> new HandBooking(
                                "shop",
                                EffectKey.parse(key),
                                0,
                                "A",
                                new Money(700, "EUR"),
                                now,
                                true,
                                HandBooking.State.OPEN,
                                now)));
    }

    @Test
    void anAdjustmentJoinsItsOrdersOnlyPaymentAndRestoresOnlyAnEqualVoid() {
        var script = new BookingScript(true);
        script.run("event pay paid:p 100 A, event r1 refunded:1 7, event r2 refunded:2 7, event r3 refunded:3 9");
        script.run("void r1, void r2");
        var planner = new AdjustmentPlanner(List.of(), List.of(script.fixture.payment));

        assertThat(Stream.of("A", "B").map(order -> planner.solePayment(order, false)))
                .containsExactly("p", "");
        assertThat(planner.restored(typed("refunded:2", 7, "A", true))).contains(EffectKey.parse("refunded:2"));
        assertThat(Stream.of(
                        typed("refunded:2", 7, "A", false),
                        typed("refunded:2", 7, "B", true),
                        typed("refunded:3", 9, "A", true),
                        typed("paid:2", 7, "A", true)))
                .allMatch(other -> planner.restored(other).isEmpty());
    }

    private static HandBooking typed(String effect, long minor, String order, boolean isInShop) {
        return new HandBooking(
                "shop",
                EffectKey.parse(effect),
                1,
                order,
                new Money(minor, "EUR"),
                Instant.EPOCH,
                isInShop,
                HandBooking.State.OPEN,
                Instant.EPOCH);
    }
}
