package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.gateway.admin.api.Spreadsheets;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.ShownText;
import tallygate.gateway.operations.FoundTasks;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.TaskRow;

/** Tasks as CSV, with amounts in minor units. */
final class TaskExport {
    private static final int ROWS_MAX = 1_000_000;
    private static final String HEADS =
            "task,status,endpoint,provider,route,biz_id,event_id,event_type,provider_txn_id,amount_minor,currency,attempts,created_at,next_at,last_error,delta_minor";

    private TaskExport() {}

    /** @param pages reads the page after a cursor */
    static AdminResponse of(Function<Optional<String>, FoundTasks> pages) {
        Stream<TaskRow> tasks = Stream.iterate(
                        Optional.of(pages.apply(Optional.empty())),
                        Optional::isPresent,
                        page -> page.flatMap(FoundTasks::next).map(after -> pages.apply(Optional.of(after))))
                .flatMap(page -> page.orElseThrow().tasks().stream());
        return Spreadsheets.csv("tasks", HEADS, tasks.limit(ROWS_MAX).map(TaskExport::cells));
    }

    private static List<Object> cells(TaskRow task) {
        return List.of(
                task.id().toString(),
                task.displayStatus(),
                task.endpoint(),
                task.provider(),
                task.route(),
                task.bizId(),
                task.eventId(),
                task.eventType(),
                task.providerTxnId(),
                task.amountMinor().isPresent() ? task.amountMinor().getAsLong() : "",
                task.currency(),
                task.attempts(),
                task.createdAt(),
                task.nextRetryTime(),
                Masking.text(ShownText.of(task.lastError(), Language.ENGLISH)),
                task.deltaMinor());
    }
}
