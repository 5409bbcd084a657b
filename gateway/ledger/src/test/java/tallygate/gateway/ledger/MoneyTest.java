package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.text.AmountText;

class MoneyTest {
    @Test
    void storedSumsAreShownLikeNewOnes() {
        List<Money> amounts = List.of(new Money(5000, "JPY"), new Money(-102_600, "EUR"), new Money(100, "EUR"));

        assertThat(Money.sums(amounts, Money::plain)).isEqualTo("-1025.00 EUR, 5000 JPY");
        assertThat(AmountText.ofPlain("-1025.00 EUR, 5000 JPY"))
                .isEqualTo(Money.sums(amounts))
                .isEqualTo("EUR -1,025.00, JPY 5,000");
    }

    @Test
    void aSumNeedsPartsInItsOwnCurrency() {
        var whole = new Money(1200, "EUR");

        assertThat(whole.isSumOf(List.of(new Money(700, "EUR"), new Money(500, "EUR"))))
                .isTrue();
        assertThat(whole.isSumOf(List.of(new Money(700, "EUR"), new Money(499, "EUR"))))
                .isFalse();
        assertThat(whole.isSumOf(List.of(new Money(700, "EUR"), new Money(500, "USD"))))
                .isFalse();
        assertThat(new Money(0, "EUR").isSumOf(List.of())).isFalse();
    }
}
