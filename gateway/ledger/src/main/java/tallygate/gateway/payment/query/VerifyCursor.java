package tallygate.gateway.payment.query;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of {@code ledger verify}, which checks the whole ledger a page at a time. Besides checking each payment,
 * it must find rows of {@code ledger_entry} and tasks that no payment knows. Two checksums spare it most of that
 * search.
 *
 * <p>Step {@code PAYMENTS} adds the hashes of each payment's rows and tasks to the checksums. {@code ROW_SUM} and
 * {@code TASK_SUM} read the tables and subtract the hash of all that they find. If zero remains, the table holds
 * nothing else, so {@code ROWS} or {@code TASKS} traces only what is newer than the cutoff to its payment. Otherwise it
 * traces everything, so a checksum never decides that a payment differs. {@code HOUR_SUMS} checks the hourly totals.
 *
 * @param cutoff the checksums cover what is older, so that traffic rarely disturbs them
 * @param position within the step; empty at its start
 */
public record VerifyCursor(Step step, Instant cutoff, long rowSum, long taskSum, String position) {
    private static final Pattern TEXT = Pattern.compile("(?s)([A-Z_]+)\\.(\\d{1,14})\\.(-?\\d+)\\.(-?\\d+):(.*)");

    public enum Step {
        PAYMENTS,
        ROW_SUM,
        ROWS,
        TASK_SUM,
        TASKS,
        HOUR_SUMS
    }

    public static VerifyCursor start(Instant now) {
        return new VerifyCursor(Step.PAYMENTS, Instant.ofEpochSecond(now.getEpochSecond() - 10), 0, 0, "");
    }

    /** @throws IllegalArgumentException if {@link #text} did not make it */
    public static VerifyCursor parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()
                || !parts.group(5).matches(text.startsWith("ROW") ? "(?s)(\\d{1,14}_.*)?" : "[0-8]?\\d{0,18}")) {
            throw new IllegalArgumentException("not a cursor of the ledger check");
        }
        return new VerifyCursor(
                Step.valueOf(parts.group(1)),
                Instant.ofEpochMilli(Long.parseLong(parts.group(2))),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                parts.group(5));
    }

    public String text() {
        return step + "." + cutoff.toEpochMilli() + "." + rowSum + "." + taskSum + ":" + position;
    }

    /** After a page that ended at {@code end} and changed the checksums by these amounts. */
    public VerifyCursor plus(long rows, long tasks, String end) {
        return new VerifyCursor(step, cutoff, rowSum + rows, taskSum + tasks, end);
    }

    public Optional<VerifyCursor> nextStep() {
        return switch (step) {
            case PAYMENTS -> at(Step.ROW_SUM, "");
            case ROW_SUM -> at(Step.ROWS, rowSum == 0 ? position : "");
            case ROWS -> at(Step.TASK_SUM, "");
            case TASK_SUM -> at(Step.TASKS, taskSum == 0 ? position : "");
            case TASKS -> at(Step.HOUR_SUMS, "");
            case HOUR_SUMS -> Optional.empty();
        };
    }

    private Optional<VerifyCursor> at(Step next, String start) {
        return Optional.of(new VerifyCursor(next, cutoff, rowSum, taskSum, start));
    }
}
