package tallygate.simulations;

import static io.gatling.javaapi.core.CoreDsl.constantUsersPerSec;
import static io.gatling.javaapi.core.CoreDsl.rampUsersPerSec;

import io.gatling.javaapi.core.OpenInjectionStep;
import java.time.Duration;

/**
 * Load settings from system properties: {@code load.rate} (new events per second), {@code load.seconds}, and {@code
 * load.hurry} (the divisor of providers' retry delays).
 */
record Load(double perSecond, Duration time, double hurry) {
    /** Time for JIT warm-up of the gateway and Gatling. */
    private static final Duration RAMP = Duration.ofSeconds(20);

    Load {
        if (!(perSecond >= 1 && perSecond <= 100_000)) {
            throw new IllegalArgumentException("load.rate must be 1 to 100000 events per second, got " + perSecond);
        }
        if (time.compareTo(Duration.ofSeconds(6)) < 0 || time.compareTo(Duration.ofHours(12)) > 0) {
            throw new IllegalArgumentException("load.seconds must be 6 to 43200, got " + time.toSeconds());
        }
        if (!(hurry >= 1 && hurry <= 10_000)) {
            throw new IllegalArgumentException("load.hurry must be 1 to 10000, got " + hurry);
        }
    }

    static Load asked() {
        return new Load(
                Double.parseDouble(System.getProperty("load.rate", "200")),
                Duration.ofSeconds(Long.getLong("load.seconds", 60)),
                Double.parseDouble(System.getProperty("load.hurry", "60")));
    }

    /** Ramps up to a multiple of the rate, then holds it. */
    OpenInjectionStep[] rampedTo(double times) {
        return new OpenInjectionStep[] {
            rampTo(times), constantUsersPerSec(perSecond * times).during(time)
        };
    }

    OpenInjectionStep rampTo(double times) {
        return rampUsersPerSec(0).to(perSecond * times).during(RAMP);
    }

    Duration part(double share) {
        return Duration.ofMillis(Math.round(time.toMillis() * share));
    }
}
