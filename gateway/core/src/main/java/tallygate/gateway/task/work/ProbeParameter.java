package tallygate.gateway.task.work;

import java.util.Locale;
import java.util.Optional;
import tallygate.callback.PaymentFacts;
import tallygate.config.DatabaseProbeConfig;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.StoredTask;

/** The value by which a query on the shop's database finds a payment. */
public enum ProbeParameter {
    ORDER,
    PAYMENT;

    public static ProbeParameter of(DatabaseProbeConfig config) {
        return config.paymentParameters() > 0 ? PAYMENT : ORDER;
    }

    /** Empty if the event lacks it. The provider's own id can stand in for an order, but the shop would not know it. */
    public Optional<String> valueIn(StoredTask task) {
        PaymentInfo payment = task.payment();
        boolean namesOrder = payment.ledger().orderRank() != PaymentFacts.PROVISIONAL_RANK
                || payment.booking().hasOrderOfPayment();
        String value = switch (this) {
            case ORDER -> namesOrder ? task.bizId() : "";
            case PAYMENT -> payment.paymentId();
        };
        return Optional.of(value).filter(text -> !text.isEmpty());
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
