package tallygate.gateway.reconcile.statement.stripe;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.FlatReportParser;
import tallygate.gateway.reconcile.statement.ReadContext;

/** What Stripe's reports and dashboard exports share. Their amounts are major units. */
abstract class StripeParser extends FlatReportParser {

    private final List<String> orderColumns;

    private final ZoneId zone;

    StripeParser(Columns header, ReadContext context) throws BadStatementException {
        super(
                header.oneOf("created_utc", "Created (UTC)", "Created date (UTC)", "created", "Created date"),
                header.oneOf("gross", "Amount"));
        header.require(timeColumn, amountColumn, "currency");
        zone = context.zoneOf(timeColumn);
        orderColumns = context.expected().options().orderKeys("order_id", "client_reference_id", "orderId").stream()
                .flatMap(key -> Stream.of(
                        "payment_metadata[" + key + "]", key + " (metadata)", "refund_metadata[" + key + "]", key))
                .filter(header::has)
                .toList();
        // Stripe may book a movement on the day after its creation.
        context.requireDayCovered(1);
    }

    /** Subscriptions bill through invoices, whose payments may all carry the same order number. */
    final boolean isRecurring(Cells cells) throws BadRowException {
        return cells.has("subscription_id") || cells.keyword("Description").startsWith("subscription");
    }

    final String order(Cells cells) throws BadRowException {
        return cells.firstId(orderColumns);
    }

    final Instant time(Cells cells) throws BadRowException {
        return cells.time(timeColumn, zone);
    }

    /** Callbacks identify a payment by its PaymentIntent if it has one. */
    final String payment(Cells cells, String charge) throws BadRowException {
        return cells.has("payment_intent_id") ? cells.key("payment_intent_id") : charge;
    }
}
