package tallygate.gateway.bootstrap.jobs;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.gateway.reconcile.recovery.InquiryProcessor;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.runtime.NextRun;

/** Queries providers for the status of payments whose outcome is unknown. */
final class InquiryJob {
    static final Duration INTERVAL = Duration.ofSeconds(15);

    private final InquiryProcessor processor;

    private final InquiryStore inquiries;
    private final AtomicLong open = new AtomicLong();

    InquiryJob(InquiryProcessor processor, InquiryStore inquiries, MeterRegistry meters) {
        this.processor = processor;

        this.inquiries = inquiries;
        Gauge.builder("tallygate.questions.open", open, AtomicLong::get)
                .description("Payments with an open status inquiry.")
                .register(meters);
    }

    NextRun run() throws InterruptedException {
        boolean hasMore = processor.round();

        open.set(inquiries.countOpen());
        return hasMore ? NextRun.NOW : NextRun.after(INTERVAL);
    }
}
