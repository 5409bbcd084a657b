package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.DurationText;

/**
 * Graceful shutdown settings.
 *
 * @param delay how long webhooks are still accepted while /readyz fails, so that load balancers can react
 * @param shutdownWait time for in-flight requests and deliveries; remaining leases are then released
 */
public record DrainConfig(Duration delay, Duration shutdownWait) {
    private static final Key<Duration> DELAY =
            Key.of("drain.delay", Kinds.duration("0s", "5m")).or("5s");
    private static final Key<Duration> WAIT =
            Key.of("drain.wait", Kinds.duration("1s", "10m")).or("10s");

    static final Group GROUP = Group.of("server.drain", "drain.section", DELAY, WAIT);

    public DrainConfig {
        if (delay.isNegative() || !shutdownWait.isPositive()) {
            throw new IllegalArgumentException("drain delay " + DurationText.format(delay) + " or wait "
                    + DurationText.format(shutdownWait) + " is out of range");
        }
    }

    static DrainConfig from(Section section) {
        return new DrainConfig(section.value(DELAY), section.value(WAIT));
    }
}
