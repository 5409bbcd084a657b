package tallygate.gateway.admin.console.view;

import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import tallygate.callback.Sentence;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.BackoffStore;

/** A route's latest attempt, which failed and which no success has followed. */
public record RouteFailure(TaskId task, Sentence error, Instant at, BackoffStore.Waiting waiting) {
    private static final int ERROR_CHARS_MAX = 110;

    /** @param tasks the number of pending tasks, as shown */
    String describe(PageContext context, String tasks) {
        String money = waiting.amounts().stream()
                .flatMap(amount -> LongStream.of(amount.incomingMinor(), -amount.outgoingMinor())
                        .filter(minor -> minor != 0)
                        .mapToObj(minor -> context.money(minor, amount.currency())))
                .collect(Collectors.joining(", "));
        String backlog = money.isEmpty()
                ? context.text("route.waiting-tasks", tasks)
                : context.text(waiting.isCapped() ? "route.waiting-money-capped" : "route.waiting-money", tasks, money);
        return context.text(
                "route.last-response",
                context.ago(at),
                context.truncate(context.text(error), ERROR_CHARS_MAX),
                backlog);
    }
}
