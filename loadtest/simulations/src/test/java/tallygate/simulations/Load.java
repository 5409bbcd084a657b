package tallygate.simulations;

import static io.gatling.javaapi.core.CoreDsl.constantUsersPerSec;
import static io.gatling.javaapi.core.CoreDsl.rampUsersPerSec;

import io.gatling.javaapi.core.OpenInjectionStep;
import java.time.Duration;
import java.util.List;

/**
 * How hard and how long, by system properties: {@code load.rate} new events a second on average (default 200),
 * {@code load.seconds} (default 60), {@code load.hurry} by how much providers' waiting times are shortened (default 60:
 * a plan of an hour takes a minute).
 */
record Load(double perSecond, Duration time, double hurry) {
    /** Gateway and Gatling have just started, and run slowly until they are compiled. */
    private static final Duration RAMP = Duration.ofSeconds(20);

    Load {
        if (!(perSecond >= 1 && perSecond <= 100_000)) {
            throw new IllegalArgumentException("load.rate is 1..100000 events a second, got " + perSecond);
        }
        if (time.compareTo(Duration.ofSeconds(6)) < 0 || time.compareTo(Duration.ofHours(12)) > 0) {
            throw new IllegalArgumentException("load.seconds is 6..43200, got " + time.toSeconds());
        }
        if (!(hurry >= 1 && hurry <= 10_000)) {
            throw new IllegalArgumentException("load.hurry is 1..10000, got " + hurry);
        }
    }

    static Load asked() {
        return new Load(
                Double.parseDouble(System.getProperty("load.rate", "200")),
                Duration.ofSeconds(Long.getLong("load.seconds", 60)),
                Double.parseDouble(System.getProperty("load.hurry", "60")));
    }

    /** New events that the whole run needs when it goes on at a multiple of the rate. */
    int events(double times) {
        return (int) Math.ceil(perSecond * times * (time.plus(RAMP.dividedBy(2)).toSeconds() + 2)) + 10;
    }

    /** Up to a multiple of the rate, then on at it for the whole time. */
    List<OpenInjectionStep> rampedTo(double times) {
        return List.of(
                rampUsersPerSec(0).to(perSecond * times).during(RAMP),
                constantUsersPerSec(perSecond * times).during(time));
    }

    Duration part(double share) {
        return Duration.ofMillis(Math.round(time.toMillis() * share));
    }
}
