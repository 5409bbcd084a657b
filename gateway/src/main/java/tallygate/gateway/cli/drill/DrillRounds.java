package tallygate.gateway.cli.drill;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs exercises in sequence. One that cannot finish is reported as failed, and the system is restored for the next.
 */
final class DrillRounds {
    private static final Logger log = LoggerFactory.getLogger(DrillRounds.class);
    /**
     * After this many consecutive failed restores the remaining exercises are skipped, since each would take minutes.
     */
    private static final int MAX_FAILED_RESTORES = 3;

    private final DrillResults results;
    private final DrillExercise.Restorable environment;
    private final LongSupplier nanos;
    private boolean isUsable = true;
    private int failedRestores;

    DrillRounds(DrillResults results, DrillExercise.Restorable environment, LongSupplier nanos) {
        this.results = results;
        this.environment = environment;
        this.nanos = nanos;
    }

    void run(int round, DrillExercise exercise) throws InterruptedException {
        long before = nanos.getAsLong();
        if (!isUsable && !tryRestore(round, exercise, before)) {
            return;
        }
        try {
            String detail = exercise.script().run();
            results.end(round, exercise.name(), detail, millisSince(before));
        } catch (IOException | RuntimeException e) {
            log.warn("exercise='{}' aborted; continuing with the others", exercise.name(), e);
            results.fail(round, exercise.name(), describeWithCause(e), millisSince(before));
            isUsable = false;
        }
    }

    private boolean tryRestore(int round, DrillExercise exercise, long before) throws InterruptedException {
        if (failedRestores >= MAX_FAILED_RESTORES) {
            results.fail(round, exercise.name(), "skipped: the system could not be restored", 0);
            return false;
        }
        try {
            environment.restore();
            isUsable = true;
            failedRestores = 0;
        } catch (IOException | RuntimeException e) {
            failedRestores++;
            log.warn("exercise='{}' skipped: the system could not be restored", exercise.name(), e);
            results.fail(
                    round,
                    exercise.name(),
                    "skipped: the system could not be restored: " + describeWithCause(e),
                    millisSince(before));
        }
        return isUsable;
    }

    private long millisSince(long before) {
        return (nanos.getAsLong() - before) / 1_000_000;
    }

    /** Describes an exception and its root cause. */
    private static String describeWithCause(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return describe(thrown) + (thrown.getCause() == null ? "" : ", by " + describe(root));
    }

    private static String describe(Throwable thrown) {
        return thrown.getClass().getSimpleName() + ": " + thrown.getMessage();
    }
}
