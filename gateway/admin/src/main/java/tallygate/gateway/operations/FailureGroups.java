package tallygate.gateway.operations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.task.TaskId;

/** Groups failed tasks by route and error message, ignoring numbers and ids. */
public final class FailureGroups {
    /** Stands for a number or an id in the message of a cause. */
    public static final String OMITTED = "…";

    private static final Pattern VARYING = Pattern.compile(
            "[0-9a-fA-F]{8}-[0-9a-fA-F-]{27}|\\b[0-9a-fA-F]{16,}\\b|\\b[\\w.-]*\\d[\\w.-]*\\d[\\w.-]*\\d[\\w.-]*\\d[\\w.-]*\\b");

    private FailureGroups() {}

    /**
     * One cause.
     *
     * @param key short and stable, for URLs
     * @param money the net of the undelivered live entries, in minor units by currency
     * @param testMoney the same for test entries
     */
    public record Cause(
            String key,
            String route,
            Sentence message,
            List<TaskId> tasks,
            Map<String, Long> money,
            Map<String, Long> testMoney,
            Instant first,
            Instant last) {
        public Cause {
            tasks = List.copyOf(tasks);
            money = new TreeMap<>(money);
            testMoney = new TreeMap<>(testMoney);
        }
    }

    /** The grouping key. */
    private record Kind(String route, String message) {
        String key() {
            return Secrets.digest(route + "\n" + message).substring(0, 12);
        }
    }

    /** @return most tasks first */
    public static List<Cause> of(List<OperationsStore.Failure> failed) {
        Map<Kind, List<OperationsStore.Failure>> groups = new LinkedHashMap<>();
        failed.forEach(task -> groups.computeIfAbsent(
                        new Kind(task.route(), normalize(task.error().english())), _ -> new ArrayList<>())
                .add(task));
        List<Cause> causes = new ArrayList<>();
        groups.forEach((kind, tasks) -> causes.add(cause(kind, tasks)));
        causes.sort(
                Comparator.comparingInt((Cause cause) -> cause.tasks().size()).reversed());
        return causes;
    }

    static String keyOf(String route, Sentence error) {
        return new Kind(route, normalize(error.english())).key();
    }

    /** The message without what differs from task to task; status codes and short words stay. */
    static String normalize(String message) {
        return VARYING.matcher(message).replaceAll(OMITTED);
    }

    private static Cause cause(Kind kind, List<OperationsStore.Failure> tasks) {
        Map<String, Long> money = new TreeMap<>();
        Map<String, Long> testMoney = new TreeMap<>();
        List<TaskId> ids = new ArrayList<>();
        Instant first = tasks.getFirst().changedAt();
        Instant last = first;
        for (OperationsStore.Failure task : tasks) {
            ids.add(task.task());
            if (task.deltaMinor() != 0) {
                (task.isTest() ? testMoney : money).merge(task.currency(), task.deltaMinor(), Long::sum);
            }
            first = task.changedAt().isBefore(first) ? task.changedAt() : first;
            last = task.changedAt().isAfter(last) ? task.changedAt() : last;
        }
        ids.sort(Comparator.comparingLong(TaskId::value));
        return new Cause(kind.key(), kind.route(), message(tasks), ids, money, testMoney, first, last);
    }

    /** An encrypted reason that all tasks share keeps its number, by which a page finds the words. */
    private static Sentence message(List<OperationsStore.Failure> tasks) {
        Sentence first = tasks.getFirst().error();
        return ShopReason.isEncryptedIn(first)
                        && tasks.stream().allMatch(task -> task.error().equals(first))
                ? first
                : first.mapTexts(FailureGroups::normalize);
    }
}
