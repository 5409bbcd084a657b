package tallygate.gateway.worker.dispatch;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.worker.outcome.AttemptSpan;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTasks;

/**
 * Runs each task's handler without a thread where the handler can, and otherwise on a virtual thread of its own. How
 * many run at once is decided by {@link InFlightTasks}.
 */
public final class HandlerLauncher implements TaskDispatcher.Launcher {
    private static final Logger log = LoggerFactory.getLogger(HandlerLauncher.class);

    static final Outcome INTERRUPTED = new Outcome.Unknown(Sentence.of("outcome.interrupted"));

    private final RuntimeContext runtime;

    public HandlerLauncher(RuntimeContext runtime) {
        this.runtime = runtime;
    }

    @Override
    public void launch(InFlightTask inFlight, TaskDispatcher dispatcher) {
        Handler handler = LeasedHandler.handlerFor(inFlight.route().handler(), inFlight.task());
        // A traced attempt needs its own thread for the log context.
        if (handler instanceof NonBlockingHandler nonBlocking
                && !runtime.spans().isOn()) {
            launchNonBlocking(nonBlocking, inFlight, dispatcher);
        } else {
            launchOnThread(inFlight, dispatcher);
        }
    }

    private void launchNonBlocking(NonBlockingHandler handler, InFlightTask inFlight, TaskDispatcher dispatcher) {
        var cancelled = new CompletableFuture<Boolean>();
        if (!dispatcher.beforeCall(inFlight, () -> cancelled.complete(true))) {
            return;
        }
        CompletableFuture.completedFuture(inFlight.task())
                .thenCompose(task -> handler.tryHandle(DeliveryFactory.of(task), cancelled, inFlight::recordFailedCall))
                .exceptionally(e -> Optional.of(unknownAfter(e, inFlight)))
                .thenAccept(outcome -> outcome.ifPresentOrElse(
                        known -> dispatcher.afterCall(inFlight, known), () -> launchOnThread(inFlight, dispatcher)))
                .exceptionally(e -> {
                    log.error("task={} could not be completed", inFlight.lease().id(), e);
                    return null;
                });
    }

    private void launchOnThread(InFlightTask inFlight, TaskDispatcher dispatcher) {
        try {
            Thread.ofVirtual().name("work-" + inFlight.lease().id()).start(() -> run(inFlight, dispatcher));
        } catch (RuntimeException | Error e) {
            dispatcher.launchFailed(inFlight, e);
        }
    }

    private void run(InFlightTask inFlight, TaskDispatcher dispatcher) {
        if (!dispatcher.beforeCall(inFlight, Thread.currentThread()::interrupt)) {
            return;
        }
        if (!runtime.spans().isOn()) {
            dispatcher.afterCall(inFlight, call(inFlight));
            return;
        }
        AttemptSpan span = AttemptSpan.begin(runtime, inFlight.task());
        try {
            Outcome outcome = call(inFlight);
            span.end(outcome);
            dispatcher.afterCall(inFlight, outcome);
        } finally {
            span.clearLogContext();
        }
    }

    private static Outcome call(InFlightTask inFlight) {
        try {
            Handler handler = inFlight.route().handler();
            return ScopedValue.where(FailedCall.LISTENER, inFlight::recordFailedCall)
                    .call(() -> handler instanceof LeasedHandler leased
                            ? leased.handle(inFlight.task())
                            : handler.handle(DeliveryFactory.of(inFlight.task())));
        } catch (InterruptedException e) {
            return INTERRUPTED;
        } catch (Throwable e) {
            return unknownAfter(e, inFlight);
        }
    }

    /** Anything a handler throws gives its task an unknown outcome and affects no other task. */
    private static Outcome unknownAfter(Throwable e, InFlightTask inFlight) {
        Throwable cause = e.getCause();
        Sentence error = Sentence.of(
                "outcome.threw.quote", summary(e instanceof CompletionException && cause != null ? cause : e));
        log.error("task={} route={} {}", inFlight.lease().id(), inFlight.route().name(), error);
        return new Outcome.Unknown(error);
    }

    /** The exception's class and location. Its message may contain secrets. */
    private static String summary(Throwable e) {
        StackTraceElement[] frames = e.getStackTrace();
        return e.getClass().getName() + (frames.length == 0 ? "" : " at " + frames[0]);
    }
}
