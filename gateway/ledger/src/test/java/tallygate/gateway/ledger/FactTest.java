package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Announcement;
import tallygate.gateway.ledger.Report.Basis;

class FactTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the voided event | another event | is voided with it
        paid:p 100 INCREMENT           | paid:p 100 INCREMENT           | true
        paid:p 100 INCREMENT           | paid:p 90 INCREMENT            | false
        authorised:p 100 INCREMENT     | authorised:p 90 INCREMENT      | true
        refunded:r 10 INCREMENT        | refunded:r 30 RUNNING_TOTAL    | true
        paid:p 100 WHOLE_PAYMENT       | captured:p 100 INCREMENT       | true
        paid:p 100 INCREMENT           | captured:p 100 WHOLE_PAYMENT   | true
        paid:p 100 WHOLE_PAYMENT       | refunded:r 100 INCREMENT       | false
        paid:p 100 INCREMENT           | captured:c 60 CORRECTS_PAYMENT | true
        captured:c 60 CORRECTS_PAYMENT | paid:p 100 INCREMENT           | false
        captured:c 60 CORRECTS_PAYMENT | captured:d 40 CORRECTS_PAYMENT | false
        """)
    void aVoidCoversTheReportsOfTheSameMoney(String voided, String other, boolean isSame) {
        assertThat(fact(voided).isSameMovement(fact(other))).isEqualTo(isSame);
    }

    private static Fact fact(String text) {
        String[] words = text.split(" ");
        return effect(words[0], Long.parseLong(words[1]))
                .basis(Basis.valueOf(words[2]))
                .build();
    }

    @Test
    void aVoidCoversAStatementLineWithAnotherAmountButNoNotice() {
        Fact paid = effect("paid:p", 100).build();
        assertThat(paid.isSameMovement(
                        effect("paid:p", 91).source(Fact.Source.RECOVERED).build()))
                .isTrue();
        assertThat(paid.isSameMovement(notice("n").build())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "IN, false, paid:x",
        "OUT, false, refunded:x",
        "OUT, true, charged-back:x",
        "IN, true, chargeback-reversed:x"
    })
    void anAnnouncementWithoutAPaymentIdMeetsItsMovement(
            Announcement.Direction direction, boolean isDispute, String movement) {
        Fact announcing = notice("n")
                .ids()
                .announces(new Announcement(direction, "x", isDispute, 0))
                .build();
        assertThat(announcing.keys())
                .containsAnyElementsOf(effect(movement, 100).build().keys());
    }
}
