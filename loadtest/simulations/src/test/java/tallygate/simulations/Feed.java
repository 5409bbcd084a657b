package tallygate.simulations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.offline.SampleLifecycle;
import tallygate.callback.provider.offline.SampleLifecycle.Step;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * One provider's webhooks, signed in advance to keep signing out of the measurement. Each record has {@code path},
 * {@code body}, {@code event}, {@code movement} and one entry per header.
 */
final class Feed {
    private static final String HEADER = "header ";

    private static final int REFUND_EVERY = 10;

    /**
     * What an acknowledged event adds to the receiver's sum.
     *
     * @param effect shared by the events that report one movement; empty if the event moves no money
     */
    record Movement(String effect, long deltaMinor) {}

    private record Event(SampleEvent sample, Movement movement) {}

    private final List<Map<String, Object>> records;
    private final List<String> headerNames;

    private Feed(List<Map<String, Object>> records, List<String> headerNames) {
        this.records = records;
        this.headerNames = headerNames;
    }

    /**
     * Whole payments with at least so many events. Each payment's events are in random order, and every tenth has a refund.
     *
     * @param copies consecutive deliveries of each event
     */
    static Feed of(Shop shop, Shop.Provider provider, String base, int events, int copies, String run, Instant now) {
        CallbackMaker maker = shop.bound(provider).maker().orElseThrow();
        SampleLifecycle lifecycle = Objects.requireNonNull(SampleLifecycle.all().get(provider.definition));
        String url = base + "/callbacks/" + provider.endpoint();
        var random = new Random(run.hashCode());
        List<Event> all = new ArrayList<>();
        for (int number = 0; all.size() < events; number++) {
            long amount = 1_000L + random.nextInt(9_000);
            var payment = new SampleLifecycle.Payment(
                    run + provider.ordinal() + "-" + number,
                    amount,
                    number % REFUND_EVERY == 0 ? amount / 4 : 0,
                    "",
                    Map.of());
            List<Event> own = events(lifecycle, provider, payment, now);
            Collections.shuffle(own, random);
            all.addAll(own);
        }
        List<Map<String, Object>> records = all.parallelStream()
                .flatMap(event -> IntStream.rangeClosed(1, copies)
                        .mapToObj(copy -> record(maker.genuine(event.sample().withDelivery(copy), url, now), event)))
                .toList();
        List<String> names = records.getFirst().keySet().stream()
                .filter(key -> key.startsWith(HEADER))
                .map(key -> key.substring(HEADER.length()))
                .toList();
        return new Feed(records, names);
    }

    /** Does not wrap around, because a repeated event would be treated as a duplicate. */
    Iterator<Map<String, Object>> iterator() {
        return records.iterator();
    }

    List<String> headerNames() {
        return headerNames;
    }

    static String headerKey(String name) {
        return HEADER + name;
    }

    private static List<Event> events(
            SampleLifecycle lifecycle, Shop.Provider provider, SampleLifecycle.Payment payment, Instant now) {
        List<Event> events = new ArrayList<>();
        for (SampleEvent sample : lifecycle.events(Step.CHECKOUT, payment, now)) {
            boolean onlyAuthorises = provider == Shop.Provider.ADYEN && events.isEmpty();
            events.add(new Event(
                    sample,
                    onlyAuthorises
                            ? new Movement("", 0)
                            : new Movement("paid " + payment.order(), payment.amountMinor())));
        }
        if (payment.refundMinor() > 0) {
            // Stripe's second event, charge.refunded, only repeats the first.
            events.add(new Event(
                    lifecycle.events(Step.REFUND, payment, now).getFirst(),
                    new Movement("refunded " + payment.order(), -payment.refundMinor())));
        }
        return events;
    }

    private static Map<String, Object> record(RawRequest request, Event event) {
        var record = new LinkedHashMap<String, Object>();
        record.put("path", request.target());
        record.put("body", request.body());
        record.put("event", event.sample().eventId());
        record.put("movement", event.movement());
        for (Header header : request.headers()) {
            if (!header.name().equalsIgnoreCase("Host") && !header.name().equalsIgnoreCase("Content-Length")) {
                record.put(HEADER + header.name(), header.value());
            }
        }
        return record;
    }
}
