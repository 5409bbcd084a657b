package tallygate.gateway.probe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.ledger.Subscriptions;

/** The events whose order may have been paid before, so that a shop's yes says nothing about them. */
class RecurringEventsTest {
    @ParameterizedTest
    @CsvSource({
        "invoice, invoice.paid, true",
        "payment, PAYMENT.SALE.COMPLETED, true",
        "payment, subscription_charged_successfully, true",
        "payment, DID_RENEW, true",
        "payment, PAYMENT.CAPTURE.COMPLETED, false",
        "payment, TRANSACTION.SUCCESS, false"
    })
    void areKnownByTheirType(String bizType, String eventType, boolean mayRecur) {
        assertThat(Subscriptions.mayRecur(bizType, eventType)).isEqualTo(mayRecur);
    }
}
