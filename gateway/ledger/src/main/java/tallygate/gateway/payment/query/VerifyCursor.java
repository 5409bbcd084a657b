package tallygate.gateway.payment.query;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a check of the whole ledger has come. Checking the payments adds the hashes of their rows and tasks to two
 * checksums, and a plain read of each table subtracts its own. If nothing remains, the table holds nothing else, and
 * only what is newer than the cutoff must be traced to its payment. Otherwise everything is, so a checksum never
 * decides that a payment differs.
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
