package tallygate.gateway.bootstrap.jobs;

import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.payment.CompanionEventCheck;
import tallygate.gateway.reconcile.InquiryProcessor;
import tallygate.gateway.reconcile.InquiryStore;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;

/** Queries providers for the status of payments whose outcome is unknown. */
final class InquiryJob {
    static final Duration INTERVAL = Duration.ofSeconds(15);

    private final InquiryProcessor processor;
    private final CompanionEventCheck companions;
    private final InquiryStore inquiries;
    private final AtomicLong open = new AtomicLong();

    InquiryJob(MySqlStores stores, ReconciliationFactory factory, Supplier<TaskId> newIds, RuntimeContext runtime) {
        this.processor = factory.inquiryProcessor(stores, newIds, runtime);
        this.companions = factory.companionCheck(stores);
        this.inquiries = stores.inquiries();
        Gauge.builder("tallygate.questions.open", open, AtomicLong::get)
                .description("Payments with an open status inquiry.")
                .register(runtime.meters());
    }

    NextRun run() throws InterruptedException {
        boolean hasMore = processor.round();
        companions.resolveLateArrivals();
        open.set(inquiries.countOpen());
        return hasMore ? NextRun.NOW : NextRun.after(INTERVAL);
    }
}
