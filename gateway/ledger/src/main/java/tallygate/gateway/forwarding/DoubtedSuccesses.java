package tallygate.gateway.forwarding;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.OneTimeReports;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/**
 * Reports a route whose receiver responds 2xx with a body such as <code>{"code":500}</code>, once for each account. The
 * delivery stays done, because a retry could book twice at a receiver for which that body means success.
 */
public final class DoubtedSuccesses extends HandlerDecorator implements NonBlockingHandler {
    private final NonBlockingHandler http;
    private final OneTimeReports reports;

    public DoubtedSuccesses(NonBlockingHandler http, DiscrepancyStore discrepancies) {
        super(http);
        this.http = http;
        this.reports = new OneTimeReports(discrepancies::open);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        return watched(delivery, http.handle(delivery));
    }

    @Override
    public Outcome forward(Delivery delivery, Optional<Predicate<String>> successTest) throws InterruptedException {
        return watched(delivery, http.forward(delivery, successTest));
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryHandle(
            Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
        return http.tryHandle(delivery, cancelled, onFailedCall)
                .thenCompose(result ->
                        result.isPresent() && (reports.needsFlush() || needsReport(delivery, result.get()))
                                ? CompletableFuture.supplyAsync(
                                        () -> Optional.of(watched(delivery, result.get())), Thread::startVirtualThread)
                                : CompletableFuture.completedFuture(result));
    }

    private boolean needsReport(Delivery delivery, Outcome outcome) {
        return outcome instanceof Outcome.Done done
                && done.isDoubted()
                && !delivery.isTest()
                && !HarmlessWebhook.isOne(delivery)
                && !reports.has(delivery.source());
    }

    private Outcome watched(Delivery delivery, Outcome outcome) {
        if (outcome instanceof Outcome.Done done && needsReport(delivery, done)) {
            Sentence detail = Sentence.of(
                    "webhook.success-doubted",
                    delivery.route(),
                    Long.toString(delivery.taskId()),
                    delivery.bizId().isEmpty() ? "–" : delivery.bizId(),
                    done.doubt());
            String kind = DiscrepancyKind.SUCCESS_DOUBTED.code();
            reports.add(
                    delivery.source(),
                    DiscrepancyFinding.of(kind, delivery.source(), delivery.route(), "delivery", detail)
                            .about(delivery.taskId(), delivery.bizId()));
        }
        reports.flush();
        return outcome;
    }
}
