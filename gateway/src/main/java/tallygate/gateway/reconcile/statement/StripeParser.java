package tallygate.gateway.reconcile.statement;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What Stripe's reports and dashboard exports share. Their amounts are major units. */
abstract class StripeParser extends FlatReportParser {
    static final int PAYOUT_DAYS_LATE = 90;

    private final List<String> orderColumns;

    private final ZoneId zone;

    StripeParser(Columns header, ReadContext context) throws BadStatementException {
        super(
                header.oneOf("created_utc", "Created (UTC)", "Created date (UTC)", "created", "Created date"),
                header.oneOf("gross", "Amount"));
        header.require(timeColumn, amountColumn, "currency");
        zone = timeColumn.toLowerCase(Locale.ROOT).contains("utc") ? ZoneOffset.UTC : context.zone();
        orderColumns = context.expected().options().orderKeys("order_id", "client_reference_id", "orderId").stream()
                .flatMap(key -> Stream.of(
                        "payment_metadata[" + key + "]", key + " (metadata)", "refund_metadata[" + key + "]", key))
                .filter(header::has)
                .toList();
        // A payout report lists the earlier transactions that the payout settles. Others may book a day late.
        context.requireDayCovered(header.has("automatic_payout_id") ? PAYOUT_DAYS_LATE : 1);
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
