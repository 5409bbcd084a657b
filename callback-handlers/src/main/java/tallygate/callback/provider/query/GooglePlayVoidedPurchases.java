package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.EventList.ListedEvent;
import tallygate.callback.provider.EventList.Span;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.query.GooglePlayApi.QueryFailure;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Lists Google Play's refunds and chargebacks of the last 30 days (purchases.voidedpurchases.list), so that the
 * periodic <em>gap check</em> can recover those whose notification was lost. The list has no amounts, so each entry's
 * order is fetched. Google keeps no list of purchases.
 */
final class GooglePlayVoidedPurchases implements EventList {
    /** Each entry costs two more calls, and a page must end well within the gap check's lease. */
    private static final int PAGE = 50;

    private final GooglePlayApi api;
    private final List<String> packageNames;

    GooglePlayVoidedPurchases(GooglePlayApi api, List<String> packageNames) {
        this.api = api;
        this.packageNames = packageNames;
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(30);
    }

    @Override
    public Set<String> assumedTypes() {
        return Set.of("*");
    }

    @Override
    public Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException {
        AppCursor at = AppCursor.parse(cursor);
        String app = packageNames.get(at.app());
        // Google rejects a range that ends in the future.
        long until = Math.min(span.until().toEpochMilli(), tools.clock().millis());
        // Type 1 includes subscriptions.
        String resource = "/purchases/voidedpurchases?type=1&includeQuantityBasedPartialRefund=true&maxResults=" + PAGE
                + "&startTime=" + span.since().toEpochMilli() + "&endTime=" + until
                + (at.token().isEmpty() ? "" : "&token=" + Api.encoded(at.token()));
        try {
            JsonValue list = api.get(app, resource, tools);
            if (list instanceof JsonValue.Nothing) {
                return new Failed(Sentence.of("outcome.query.play-no-list", app), false, Optional.empty());
            }
            List<ListedEvent> events = new ArrayList<>();
            for (JsonValue voided : list.member("voidedPurchases").elements()) {
                events.addAll(refunds(app, voided, tools));
            }
            return new Page(events, at.next(list.scalarAt("/tokenPagination/nextPageToken"), packageNames.size()));
        } catch (QueryFailure e) {
            return new Failed(e.result().why(), e.result().isOurs(), e.result().notBefore());
        } catch (UnreadableException _) {
            return new Failed(Sentence.of("outcome.query.play-unreadable"), false, Optional.empty());
        }
    }

    private List<ListedEvent> refunds(String app, JsonValue voided, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        JsonValue order = api.order(app, voided.scalarAt("/orderId"), tools);
        boolean isSubscription =
                !order.scalarAt("/lineItems/0/subscriptionDetails/basePlanId").isEmpty()
                        || voided.scalarAt("/orderId").contains("..");
        JsonValue purchase = api.purchase(app, voided.scalarAt("/purchaseToken"), isSubscription, tools);
        Instant time = Moments.epochMillis(voided.scalarAt("/voidedTimeMillis"))
                .orElseThrow(() -> ApiJson.missing("voidedTimeMillis"));
        return new GooglePlayOrder(order, purchase)
                .events().stream()
                        .filter(event -> !event.bizType().equals("payment"))
                        .map(event -> new ListedEvent(event.eventId(), event.eventType(), time, event.content()))
                        .toList();
    }

    @Override
    public Optional<List<PaymentEvent>> read(byte[] body) {
        JsonValue content = JsonReader.readOrNothing(new String(body, StandardCharsets.UTF_8));
        return Optional.of(GooglePlayOrder.ofContent(content).events());
    }
}
