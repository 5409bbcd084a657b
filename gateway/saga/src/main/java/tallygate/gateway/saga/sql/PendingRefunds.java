package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.store.BegunRefunds;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.payment.OrderMoney;

/** The {@link BegunRefunds} of an order, as money that its sagas are about to lose. */
public final class PendingRefunds {
    private final BegunRefunds refunds;

    public PendingRefunds(PayloadCipher cipher, BookingContext context) {
        this.refunds = new BegunRefunds(cipher, context);
    }

    /** The order's money as it will be if they succeed. */
    OrderMoney deduct(OrderMoney money, OrderSagas order, PaymentFeed feed, Money price) throws SQLException {
        Optional<List<BegunRefunds.Refund>> pending = refunds.ifAnyRefund(order.session(), order.order());
        return pending.isEmpty() ? money : order.money(feed).with(asBooked(pending.get(), price));
    }

    /** Read the ledger afterwards, so that a refund which is booked meanwhile cannot slip between the two. */
    public List<OrderMoney.Booked> of(JdbcSession session, byte[] order, Money price) throws SQLException {
        return asBooked(refunds.of(session, order), price);
    }

    /** A refund without an amount counts as one of the whole price. */
    private static List<OrderMoney.Booked> asBooked(List<BegunRefunds.Refund> pending, Money price) {
        return pending.stream()
                .map(refund -> new OrderMoney.Booked(
                        refund.account(),
                        "",
                        refund.paymentId(),
                        refund.amount().orElse(price).absolute().negated(),
                        refund.time(),
                        false))
                .toList();
    }
}
