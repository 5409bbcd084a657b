package tallygate.gateway.saga.payment;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.StepInput;

/** The money whose delivery has started a saga, as the saga's input names it. */
public record StartingPayment(String source, String effectKey, String paymentId, Money amount) {
    /** Empty for a saga that the API started, or an event that brought no money. */
    public static Optional<StartingPayment> of(SagaSnapshot saga) {
        JsonValue input = StepInput.read(new String(saga.payload(), StandardCharsets.UTF_8));
        String delta = input.scalarAt("/event/effect/deltaMinor");
        return delta.isEmpty() || Long.parseLong(delta) <= 0
                ? Optional.empty()
                : Optional.of(new StartingPayment(
                        input.scalarAt("/event/source"),
                        input.scalarAt("/event/effectKey"),
                        input.scalarAt("/event/effect/paymentId"),
                        new Money(Long.parseLong(delta), input.scalarAt("/event/effect/currency"))));
    }

    /** The rule is that of a saga which has waited for this payment and claimed it. */
    public boolean hasGoneBack(List<OrderMoney.Booked> booked) {
        var claim = new OrderMoney.Claim(0, "", amount, 1);
        var delivered = new OrderMoney.Delivered(1, "", source, effectKey, paymentId, 0, amount);
        return new OrderMoney(List.of(delivered), booked, List.of(claim), List.of()).hasGoneBack(claim);
    }
}
