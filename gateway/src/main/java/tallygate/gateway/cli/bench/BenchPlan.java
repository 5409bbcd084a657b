package tallygate.gateway.cli.bench;

import java.time.Duration;
import tallygate.config.value.DurationText;

/**
 * How long each part is measured, and over how many connections.
 *
 * @param connections for the main measurements
 * @param wide the number of connections for the high-concurrency measurements
 */
record BenchPlan(Duration warmup, Duration window, int connections, int wide) {
    private static final int WARMUP_SECONDS = 2;

    BenchPlan {
        if (window.compareTo(Duration.ofSeconds(1)) < 0 || window.compareTo(Duration.ofMinutes(2)) > 0) {
            throw new IllegalArgumentException(
                    "a part is measured for 1 s to 120 s, asked for " + DurationText.format(window));
        }
    }

    /** Warm-up plus measurement. */
    Duration whole() {
        return warmup.plus(window);
    }

    static BenchPlan of(int seconds) {
        return new BenchPlan(
                Duration.ofSeconds(Math.min(seconds, WARMUP_SECONDS)), Duration.ofSeconds(seconds), 64, 256);
    }
}
