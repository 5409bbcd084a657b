package tallygate.gateway.saga.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.payment.OrderMoney.Booked;
import tallygate.gateway.saga.payment.OrderMoney.Claim;
import tallygate.gateway.saga.payment.OrderMoney.Delivered;

class OrderMoneyTest {
    /** The price is 50.00. The first payment is made at second 10, the second one at 20, and the refund at 30. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        paid twice | 5000 | 5000 | a | 0 | true
        half of the first goes back | 5000 | 5000 | a | 2500 | true
        the first goes back | 5000 | 5000 | a | 5000 | false
        half of the second goes back | 5000 | 5000 | b | 2500 | true
        the second goes back | 5000 | 5000 | b | 5000 | false
        two parts | 2000 | 3000 | a | 0 | false
        two parts, and half of the first goes back | 2000 | 3000 | a | 1000 | false
        """)
    void aSurplusDoesNotDependOnWhenTheSagaTookItsPrice(
            String name, long first, long second, String refunded, long refund, boolean isSurplus) {
        for (long lastDelivered = first < 5000 ? 2 : 1; lastDelivered <= 2; lastDelivered++) {
            var payment = new Delivered(2, "checkout", "shop", "shop:paid:b", "b", 2, usd(second));
            var money = new OrderMoney(
                    List.of(new Delivered(1, "checkout", "shop", "shop:paid:a", "a", 1, usd(first)), payment),
                    List.of(
                            booked("paid:a", "a", first, 10),
                            booked("paid:b", "b", second, 20),
                            booked("refunded:r", refunded, -refund, 30)),
                    List.of(new Claim(1, "checkout", usd(5000), lastDelivered)),
                    List.of());

            assertThat(money.isSurplus(payment))
                    .as("%s, claimed after payment %d", name, lastDelivered)
                    .isEqualTo(isSurplus);
        }
    }

    private static Booked booked(String effect, String payment, long minor, int second) {
        return new Booked("shop", "shop:" + effect, payment, usd(minor), Instant.ofEpochSecond(second), false);
    }

    private static Money usd(long minor) {
        return new Money(minor, "USD");
    }
}
