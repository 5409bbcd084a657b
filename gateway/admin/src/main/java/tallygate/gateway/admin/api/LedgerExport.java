package tallygate.gateway.admin.api;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.task.TaskId;

/** Ledger entries as CSV. */
final class LedgerExport {
    private static final int PAGE_SIZE = 2_000;
    private static final String HEADS =
            "occurred_at,account,provider,order_id,payment_id,kind,amount,currency,effect_key,delivery,corrects,task_id,entered_at";

    private LedgerExport() {}

    /** Reads the first page at once, so that a failure can still be reported by the status code. */
    static AdminResponse of(String name, LedgerStore ledger, LedgerStore.Filter filter, ZoneId zone) {
        Stream<List<LedgerRow>> pages = Stream.iterate(
                ledger.page(filter, Optional.empty(), PAGE_SIZE),
                page -> !page.isEmpty(),
                page -> page.size() < PAGE_SIZE
                        ? List.of()
                        : ledger.page(filter, Optional.of(LedgerStore.Cursor.after(page.getLast())), PAGE_SIZE));
        return Spreadsheets.csv(name, HEADS, pages.flatMap(List::stream).map(entry -> cells(entry, zone)));
    }

    private static List<Object> cells(LedgerRow entry, ZoneId zone) {
        String currency = entry.amount().currency();
        return List.of(
                DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(entry.time().atZone(zone)),
                entry.account(),
                entry.provider(),
                entry.order(),
                entry.paymentId(),
                entry.kind().code(),
                Amounts.major(entry.amount().minor(), currency),
                currency,
                entry.effectKey(),
                entry.delivery().code(),
                entry.corrects(),
                entry.task().map(TaskId::toString).orElse(""),
                DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(entry.enteredAt().atZone(zone)));
    }
}
