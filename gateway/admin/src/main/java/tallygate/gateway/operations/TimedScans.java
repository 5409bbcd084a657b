package tallygate.gateway.operations;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import tallygate.gateway.ingest.keys.KeyTrial.Signed;
import tallygate.gateway.ingest.keys.KeyTrial.SignedPage;
import tallygate.gateway.order.PaymentLine;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.store.LedgerStore.Cursor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** A store's scan reads a bounded number of rows per call. This repeats it until the page is full or the time is up. */
public final class TimedScans {
    private static final Duration TIME = Duration.ofMillis(200);

    private final InstantSource clock;

    public TimedScans(InstantSource clock) {
        this.clock = clock;
    }

    public FoundTasks tasks(OperationsStore store, TaskSearch search) {
        Instant end = clock.instant().plus(TIME);
        FoundTasks part = store.search(search);
        List<TaskRow> tasks = new ArrayList<>(part.tasks());
        while (part.isBounded()
                && tasks.size() < search.limit()
                && clock.instant().isBefore(end)) {
            part = store.search(search.page(part.next(), search.limit() - tasks.size()));
            tasks.addAll(part.tasks());
        }
        return new FoundTasks(tasks, part.next(), part.isBounded() && tasks.size() < search.limit());
    }

    /** @param scan takes a cursor and a limit */
    public PaymentList.Found payments(
            Optional<Cursor> after, int limit, BiFunction<Optional<Cursor>, Integer, PaymentList.Found> scan) {
        Instant end = clock.instant().plus(TIME);
        List<PaymentLine> lines = new ArrayList<>();
        Optional<Cursor> next = after;
        do {
            PaymentList.Found part = scan.apply(next, limit - lines.size());
            lines.addAll(part.lines());
            next = part.next();
        } while (next.isPresent() && lines.size() < limit && clock.instant().isBefore(end));
        return new PaymentList.Found(lines, next);
    }

    /** Its page has no limit but the time. */
    public SignedPage signed(Optional<TaskId> after, Function<Optional<TaskId>, SignedPage> scan) {
        Instant end = clock.instant().plus(TIME);
        List<Signed> signed = new ArrayList<>();
        Optional<TaskId> next = after;
        do {
            SignedPage part = scan.apply(next);
            signed.addAll(part.signed());
            next = part.next();
        } while (next.isPresent() && clock.instant().isBefore(end));
        return new SignedPage(signed, next);
    }
}
