package tallygate.gateway.cli.serve;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.database.InventedDeliveries;
import tallygate.gateway.database.InventedDeliveries.Delivery;
import tallygate.gateway.history.EndpointCounts;
import tallygate.gateway.history.Histogram;
import tallygate.gateway.history.HistoryStore;
import tallygate.gateway.history.RouteCounts;
import tallygate.gateway.history.Traffic;

/**
 * The demo's invented week of traffic, for the history's charts. Its webhooks announce baskets and move no money. An
 * hour always has the same deliveries.
 *
 * @param badNight from when the shop was slow, for {@link #BAD_NIGHT_LENGTH}
 * @param zone the shop's, whose customers sleep at night
 */
record DemoWeek(Instant badNight, ZoneId zone) {
    static final String ROUTE = "demo";

    /** Until the last delayed order was delivered. */
    static final Duration BAD_NIGHT_LENGTH = Duration.ofMinutes(160);

    static final int DELAYED_ORDERS = 36;

    private static final LocalTime BAD_NIGHT_START = LocalTime.of(1, 10);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SLOW_RESPONSE = Duration.ofSeconds(4);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(20);

    /** No node has this incarnation. */
    private static final long WRITER = -1;

    /** The start of a bad night whose hours have ended, and are all among the overview's 24. */
    static Instant lastNight(Instant now, ZoneId zone) {
        Instant thisHour = now.truncatedTo(ChronoUnit.HOURS);
        ZonedDateTime tonight = now.atZone(zone).with(BAD_NIGHT_START);
        return Stream.of(tonight, tonight.minusDays(1), tonight.minusHours(4))
                .map(ZonedDateTime::toInstant)
                .filter(start -> start.isAfter(thisHour.minus(Duration.ofHours(23))))
                .filter(start -> start.plus(BAD_NIGHT_LENGTH).isBefore(thisHour))
                .findFirst()
                .orElse(tonight.minusDays(1).toInstant());
    }

    /** Adds the last week's hours that have ended, except those that an earlier start has added. */
    void store(HistoryStore history, InventedDeliveries tasks, InstantSource clock) {
        Instant end = clock.instant().truncatedTo(ChronoUnit.HOURS);
        List<Instant> hours = Stream.iterate(end.minus(WEEK), end::isAfter, hour -> hour.plus(HOUR))
                .toList();
        List<Delivery> all = Stream.concat(delayed(), hours.stream().flatMap(this::punctual))
                .filter(one -> one.receivedAt().isAfter(hours.getFirst()))
                .toList();
        tasks.add(Demo.ACCOUNT, ROUTE, all);
        for (Instant hour : hours) {
            Duration age = Duration.between(hour.plus(HOUR.dividedBy(2)), clock.instant());
            history.add(WRITER, number(hour), age, traffic(hour, all));
        }
    }

    /** Stores the bad night's incident, which counts the most orders that waited at once. */
    void storeIncident(AlertLedger ledger) {
        List<Delivery> all = delayed().toList();
        long waiting = all.stream()
                .mapToLong(one -> all.stream()
                        .filter(other -> !other.receivedAt().isAfter(one.receivedAt())
                                && other.deliveredAt().isAfter(one.receivedAt()))
                        .count())
                .max()
                .orElseThrow();
        Alert alert = AlertWording.alert(
                        AlertKind.DELIVERY_FAILING,
                        ROUTE,
                        Alert.Severity.WARNING,
                        Map.of(
                                "route",
                                ROUTE,
                                "endpoint",
                                Demo.ACCOUNT,
                                AlertWording.ORDER,
                                order(all.getLast().receivedAt()),
                                AlertWording.ORDERS,
                                Long.toString(waiting)))
                .withError(Sentence.of("saga-error.no-answer", TIMEOUT).causedBy(Cause.TIMEOUT));
        ledger.save(
                List.of(TrackedIncident.ended(Incident.of(alert, badNight), badNight.plus(BAD_NIGHT_LENGTH))),
                List.of());
    }

    private static long number(Instant hour) {
        return Duration.between(Instant.EPOCH, hour).toHours();
    }

    /** Each order's attempts time out, until one gets a slow response. The last order ends the night. */
    private Stream<Delivery> delayed() {
        Duration gap = BAD_NIGHT_LENGTH.minus(LONGEST_DELAY).dividedBy(DELAYED_ORDERS - 1);
        return IntStream.range(0, DELAYED_ORDERS).mapToObj(i -> {
            Instant received = badNight.plus(gap.multipliedBy(i));
            Duration took = LONGEST_DELAY.multipliedBy(i % 6 + 1).dividedBy(6);
            return new Delivery(order(received), received, 2 + i % 3, took);
        });
    }

    /** From 4 an hour at night to about 30 in the afternoon. */
    private Stream<Delivery> punctual(Instant hour) {
        var random = new SplittableRandom(number(hour));
        double daylight = Math.pow(Math.sin(Math.PI * (hour.atZone(zone).getHour() - 3) / 24), 2);
        int count = 4 + (int) (daylight * random.nextInt(20, 32));
        return random.ints(0, 3_590)
                .distinct()
                .limit(count)
                .mapToObj(hour::plusSeconds)
                .filter(received -> received.isBefore(badNight) || received.isAfter(badNight.plus(BAD_NIGHT_LENGTH)))
                .map(received -> {
                    double luck = new SplittableRandom(received.getEpochSecond()).nextDouble();
                    return new Delivery(
                            order(received), received, 1, Duration.ofMillis(25 + (long) (200 * Math.pow(luck, 6))));
                });
    }

    private static String order(Instant received) {
        return "BASKET-" + received.getEpochSecond() % 100_000_000;
    }

    private static Traffic traffic(Instant hour, List<Delivery> all) {
        Predicate<Instant> isInHour = time -> time.truncatedTo(ChronoUnit.HOURS).equals(hour);
        long accepted = all.stream().map(Delivery::receivedAt).filter(isInHour).count();
        long failed = 0;
        List<Duration> responses = new ArrayList<>();
        List<Duration> delays = new ArrayList<>();
        for (Delivery one : all) {
            if (isInHour.test(one.deliveredAt())) {
                failed += one.attempts() - 1;
                responses.addAll(Collections.nCopies(one.attempts() - 1, TIMEOUT));
                responses.add(one.attempts() > 1 ? SLOW_RESPONSE : one.took().minusMillis(12));
                delays.add(one.took());
            }
        }
        return new Traffic(
                Map.of(Demo.ACCOUNT, new EndpointCounts(accepted, number(hour) % 5 == 0 ? accepted / 8 : 0, 0)),
                Map.of(ROUTE, new RouteCounts(failed, Histogram.of(responses), Histogram.of(delays))));
    }
}
