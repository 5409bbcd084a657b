package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;

/**
 * Keeps recovery from delivering money that the shop's earlier callback system has booked already. That system's tasks
 * were imported into {@code async_task} without an endpoint or effect keys, so only their order number shows what they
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

    /**
     * Whether the earlier system may have booked the event, so that only an operator may have it delivered. That is so
     * if an imported task's order number is among the event's first three ids, and the task was created no earlier than
     * a day before the movement. For an event without an order number, any imported task of that age suffices.
     */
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
