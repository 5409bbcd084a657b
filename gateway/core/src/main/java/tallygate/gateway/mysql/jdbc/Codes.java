package tallygate.gateway.mysql.jdbc;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.work.ProbeStore;

/**
 * Names the numbers that columns hold. SQL writes {@code status = {task.failed}}, and the database gets
 * {@code status = 3}: a literal, unlike a parameter, lets it plan the statement once. The enums here are for columns
 * without a type elsewhere; their ordinals are stored.
 */
public final class Codes {
    /** {@code bulk_item.state}. */
    public enum BulkItem {
        WAITING,
        SENT,
        DONE,
        FAILED,
        SKIPPED
    }

    /** {@code statement_file.status}. */
    public enum StatementFile {
        IMPORTING,
        IMPORTED,
        REPLACED
    }

    /** {@code statement_fetch.status}. */
    public enum Fetch {
        WANTED,
        TAKEN,
        NONE,
        GIVEN_UP
    }

    /** {@code provider_question.status}. */
    public enum Inquiry {
        OPEN,
        ANSWERED,
        GIVEN_UP
    }

    /** {@code key_revocation.status}. */
    public enum Revocation {
        RUNNING,
        DONE
    }

    /** {@code compensation_dead_letter.status}. */
    public enum DeadLetter {
        OPEN,
        RESOLVED
    }

    private static final Pattern NAME = Pattern.compile("\\{([a-z]+\\.[a-z_]+)}");
    private static final Map<String, Integer> CODES = new HashMap<>();

    static {
        add("task", TaskStatus.values(), TaskStatus::code);
        add("wait", WaitReason.values(), WaitReason::code);
        add("outcome", LastOutcome.values(), LastOutcome::code);
        add("flag", PaymentInfo.Flag.values(), PaymentInfo.Flag::bit);
        add("cause", ProbeStore.Cause.values(), ProbeStore.Cause::code);
        add("answer", ProbeStore.Answer.values(), ProbeStore.Answer::code);
        add("letter", DeadLetter.values(), Enum::ordinal);
        add("item", BulkItem.values(), Enum::ordinal);
        add("revocation", Revocation.values(), Enum::ordinal);
        add("file", StatementFile.values(), Enum::ordinal);
        add("fetch", Fetch.values(), Enum::ordinal);
        add("inquiry", Inquiry.values(), Enum::ordinal);

        // The types of these columns are in other modules, and CodesTest compares them with the lists.
        addFromZero("saga", "created running completed compensating compensated compensation_failed");
        addFromZero("step", "sent done failed compensated compensation_failed unknown");
        addFromZero("discrepancy", "open in_work resolved");
        addFromZero("delivery", "unavailable available approved");
        addFromZero("approval", "open done refused overtaken");
        addFromZero("job", "planned runs paused done stopped waits_for_approval dropped");
        addFromZero(
                "row",
                "pay refund reversed chargeback chargeback_reversed fee payout other not_captured test"
                        + " refund_reversed unknown unread_file");
    }

    private Codes() {}

    private static <E extends Enum<E>> void add(String group, E[] values, ToIntFunction<E> code) {
        for (E value : values) {
            CODES.put(group + "." + value.name().toLowerCase(Locale.ROOT), code.applyAsInt(value));
        }
    }

    private static void addFromZero(String group, String names) {
        int code = 0;
        for (String name : names.split(" ")) {
            CODES.put(group + "." + name, code++);
        }
    }

    /**
     * Replaces each {@code {group.name}} by its number. {@link JdbcSession#prepare} does this for every statement.
     *
     * @throws IllegalArgumentException for an unknown name
     */
    public static String expand(String sql) {
        if (sql.indexOf('{') < 0) {
            return sql;
        }
        return NAME.matcher(sql).replaceAll(name -> {
            Integer code = CODES.get(name.group(1));
            if (code == null) {
                throw new IllegalArgumentException("unknown code " + name.group());
            }
            return code.toString();
        });
    }
}
