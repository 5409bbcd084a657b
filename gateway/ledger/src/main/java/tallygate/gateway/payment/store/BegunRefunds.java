package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.TaskRows;

/**
 * Finds the refunds of an order that a provider has begun and not finished. The ledger books none of them, and a task
 * does not store the provider's status, so their webhooks are read again.
 *
 * <p>The balance probe puts off an order with such a refund, and a saga counts the money as about to leave.
 */
public final class BegunRefunds {
    private static final String EVENTS = """
        SELECT id, source, endpoint, event_type, provider_txn_id, amount_minor, currency, created_at, payment_flags, payment_facts
          FROM async_task
        """;

    /** An adjustment that the provider's refund has replaced has no effect any more, but is no pending refund. */
    private static final String OF_ORDER = EVENTS + """
        FORCE INDEX (k_biz) WHERE biz_id = ? AND biz_type = 'refund' AND provider <> '' AND event_id NOT LIKE '%s%%' ORDER BY id
        """.formatted(Fact.ADJUSTMENT_PREFIX);

    private static final String OF_REFUND =
            EVENTS + " FORCE INDEX (k_txn) WHERE provider_txn_id = ? AND biz_type = 'refund' AND provider <> ''";

    /** The providers' words, in an event's type or status. */
    private static final Pattern BEGUN =
            Pattern.compile("(?i)pending|processing|progress|initiat|requir|request|created");

    private static final Pattern ABANDONED =
            Pattern.compile("(?i)fail|cancel|close|declin|denied|reject|abnormal|void|expire|error");

    private record Event(
            TaskId task,
            String account,
            String endpoint,
            String type,
            String refund,
            OptionalLong amount,
            String currency,
            Instant time,
            PaymentInfo payment) {}

    private final PayloadCipher cipher;
    private final BookingContext context;

    public BegunRefunds(PayloadCipher cipher, BookingContext context) {
        this.cipher = cipher;
        this.context = context;
    }

    /** @param amount empty if the provider does not say */
    public record Refund(String account, String paymentId, Optional<Money> amount, Instant time) {}

    public List<Refund> of(JdbcSession session, byte[] order) throws SQLException {
        return ifAnyRefund(session, order).orElse(List.of());
    }

    /** Like {@link #of}, but empty only if the order has no event about a refund, begun or finished. */
    public Optional<List<Refund>> ifAnyRefund(JdbcSession session, byte[] order) throws SQLException {
        List<Event> ofOrder = session.prepare(OF_ORDER, order).list(BegunRefunds::event);
        List<Refund> pending = new ArrayList<>();
        Set<String> found = new HashSet<>();
        for (Event event : ofOrder) {
            String key = event.account() + ":" + event.refund();
            if (!found.contains(key) && isBegun(session, event) && !hasEnded(session, event, ofOrder)) {
                found.add(key);
                Optional<Money> amount = event.amount().stream()
                        .mapToObj(minor -> new Money(minor, event.currency()))
                        .findFirst();
                pending.add(new Refund(event.account(), event.payment().paymentId(), amount, event.time()));
            }
        }
        return ofOrder.isEmpty() ? Optional.empty() : Optional.of(pending);
    }

    /** A webhook that can no longer be read counts as begun. */
    private boolean isBegun(JdbcSession session, Event event) throws SQLException {
        return !hasEffect(event)
                && !event.payment().event().announcesMoney()
                && !event.payment().booking().isVoided()
                && status(session, event)
                        .map(status ->
                                BEGUN.matcher(event.type() + " " + status).find())
                        .orElse(true);
    }

    /** The event that ends a refund may come first, and need not name the order. It counts once it is booked. */
    private boolean hasEnded(JdbcSession session, Event begun, List<Event> ofOrder) throws SQLException {
        List<Event> events = begun.refund().isEmpty()
                ? ofOrder
                : session.prepare(OF_REFUND, IdColumns.column(begun.refund())).list(BegunRefunds::event);
        for (Event event : events) {
            if (event.account().equals(begun.account())
                    && !event.payment().booking().awaitsBooking()
                    && (hasEffect(event)
                            || ABANDONED
                                    .matcher(event.type() + " "
                                            + status(session, event).orElse(""))
                                    .find())) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasEffect(Event event) {
        return !event.payment().ledger().effect().isEmpty();
    }

    private Optional<String> status(JdbcSession session, Event event) throws SQLException {
        try {
            return TaskRows.content(session, event.task(), cipher).stream()
                    .flatMap(content -> context.read(event.endpoint(), content.request()).stream())
                    .filter(read -> read.eventType().equals(event.type())
                            && read.providerTxnId().equals(event.refund()))
                    .map(PaymentEvent::status)
                    .findFirst();
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Event event(Row row) throws SQLException {
        return new Event(
                new TaskId(row.getLong("id")),
                EffectKeys.account(row.text("source")),
                row.getString("endpoint"),
                row.getString("event_type"),
                row.text("provider_txn_id"),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                row.instant("created_at"),
                PaymentColumns.read(row));
    }
}
