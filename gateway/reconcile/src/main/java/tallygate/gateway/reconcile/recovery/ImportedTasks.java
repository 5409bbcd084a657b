package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;

/**
 * The tasks that were imported from an earlier system. They have no effect keys, so only their order shows what they
 * booked.
 */
public final class ImportedTasks {
    /** A day's margin allows for a table that was imported with the wrong zone. */
    private static final String BY_ORDER = """
        SELECT 1 FROM async_task FORCE INDEX (k_biz)
         WHERE biz_id IN (?, ?, ?) AND source = ? AND endpoint = '' AND created_at >= CAST(? AS DATETIME(3)) - INTERVAL 1 DAY LIMIT 1
        """;

    private static final String BY_TIME =
            "SELECT 1 FROM task_import_mark WHERE source = ? AND newest_at >= CAST(? AS DATETIME(3)) - INTERVAL 1 DAY";

    private final Transactor transactor;

    public ImportedTasks(Transactor transactor) {
        this.transactor = transactor;
    }

    /** Whether that system may have booked a movement of this time. */
    public boolean mayHaveBooked(String source, PaymentEvent event, Instant occurredAt) {
        List<String> ids = Stream.of(
                        event.bizId(), event.providerTxnId(), event.facts().paymentId(), event.eventId())
                .filter(id -> !id.isEmpty())
                .toList();
        return transactor.read("imported tasks", session -> {
            Params byOrder = session.prepare(BY_ORDER);
            for (int i = 0; i < 3; i++) {
                byOrder.add(IdColumns.column(ids.get(Math.min(i, ids.size() - 1))));
            }
            return byOrder.addAll(IdColumns.column(source), occurredAt).exists()
                    || (event.bizId().isEmpty()
                            && session.prepare(BY_TIME, IdColumns.column(source), occurredAt)
                                    .exists());
        });
    }
}
