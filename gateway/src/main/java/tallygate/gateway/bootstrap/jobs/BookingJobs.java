package tallygate.gateway.bootstrap.jobs;

import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.database.Database;
import tallygate.gateway.payment.Booker;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.BookingHandOver;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.store.GapReports;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.payment.verify.LedgerMonitor;
import tallygate.gateway.runtime.BackgroundJob;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.HandOver;

/**
 * Starts and stops a node's booking jobs: booking new events, booking those found due in the database, entering the
 * tasks of earlier versions into the ledger, and checking the ledger.
 */
public final class BookingJobs {
    private static final Logger log = LoggerFactory.getLogger(BookingJobs.class);
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);
    private static final Duration HISTORY_INTERVAL = Duration.ofSeconds(1);

    /** Leaves the database to new events between two batches of history. */
    private static final Duration HISTORY_PAUSE = Duration.ofMillis(20);

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private final HandOver worker;
    private final PaymentStore payments;
    private final Booker booker;
    private final LedgerMonitor monitor;
    private final GapReports gaps;
    private final JobScheduler jobs;
    private final BackgroundJob newEvents;
    private volatile LedgerState state = LedgerState.COMPLETE;

    public BookingJobs(
            Database database,
            BookingContext context,
            Supplier<TaskId> newIds,
            Booker.Delivery delivery,
            RuntimeContext runtime) {
        this.worker = delivery.worker();
        this.payments = database.payments(context, newIds);
        this.booker =
                new Booker(database.booker(context, newIds), database.dueBooker(context, newIds), delivery, runtime);
        this.jobs = runtime.newScheduler();
        this.monitor = new LedgerMonitor(database.ledgerCheck(), database.discrepancies(), runtime);
        this.gaps = database.gapReports();
        this.newEvents = jobs.definePaced("ledger-booking", RETRY_DELAY, booker::bookNew);
        Gauge.builder("tallygate.ledger.complete", () -> state == LedgerState.COMPLETE ? 1 : 0)
                .description("1 once the tasks of earlier versions are in the ledger.")
                .register(runtime.meters());
    }

    public void start() {
        newEvents.start();
        // The job keeps its released name, which is a metric label.
        jobs.schedulePaced("payment-linking", RETRY_DELAY, booker::bookDue);
        jobs.schedulePaced("ledger-history", HISTORY_INTERVAL, this::enterHistory);
        jobs.schedulePaced("ledger-check", LedgerMonitor.INTERVAL, monitor::checkChanged);
        jobs.schedulePaced(
                "ledger-gaps",
                LedgerMonitor.INTERVAL,
                () -> gaps.update() ? NextRun.NOW : NextRun.after(LedgerMonitor.INTERVAL));
        jobs.schedule("ledger-sweep", LedgerMonitor.INTERVAL, monitor::sweep);
        jobs.schedule("booking-delay", LedgerMonitor.INTERVAL, () -> monitor.watchBooking(booker.lastError()));
    }

    private NextRun enterHistory() {
        LedgerState now = payments.enterHistory();
        if (now != state) {
            log.info(
                    switch (now) {
                        case COMPLETE -> "the ledger is complete";
                        case ENTERING_HISTORY -> "entering the tasks of an earlier version into the ledger";
                    });
            state = now;
        }
        return NextRun.after(now == LedgerState.ENTERING_HISTORY ? HISTORY_PAUSE : HISTORY_INTERVAL);
    }

    /** Books what intake has handed over, and stops. Call after intake has drained. */
    public void drain() throws InterruptedException {
        newEvents.stop();
        try {
            if (newEvents.join(DRAIN_TIMEOUT)) {
                booker.flush();
            }
        } catch (StoreException e) {
            log.warn("the last events are left for another node to book: {}", e.getMessage());
        } finally {
            jobs.close();
        }
    }

    /** What intake passes its committed tasks to. */
    public HandOver handOver() {
        return new BookingHandOver(worker, tasks -> {
            booker.add(tasks);
            newEvents.wake();
        });
    }
}
