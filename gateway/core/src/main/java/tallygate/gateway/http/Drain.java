package tallygate.gateway.http;

import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.DrainConfig;
import tallygate.config.value.DurationText;

/**
 * Shuts a listener down in three steps: keep accepting, without keep-alive, until load balancers notice; stop accepting
 * and finish requests in flight; abort the rest.
 */
final class Drain {
    private static final Logger log = LoggerFactory.getLogger(Drain.class);
    private static final long CHECK_INTERVAL_MILLIS = 20;

    /** What the drain had to abort. */
    record Aborted(int requests, int connections) {}

    private final ListenerState listener;
    private final Loops loops;
    private final Channel server;
    private final CompletableFuture<Aborted> done = new CompletableFuture<>();
    private volatile ListenerStage stage = ListenerStage.ACCEPTING;
    private long stageEnds;

    Drain(ListenerState listener, Loops loops, Channel server) {
        this.listener = listener;
        this.loops = loops;
        this.server = server;
    }

    ListenerStage stage() {
        return stage;
    }

    CompletableFuture<Aborted> done() {
        return done;
    }

    /** Starts the drain, or skips to its next step. */
    void next() {
        unlessClosed(this::advance);
    }

    /** Aborts everything in flight. */
    void abort() {
        unlessClosed(() -> {
            listener.closing();
            finish();
        });
    }

    private void unlessClosed(Runnable step) {
        try {
            if (stage != ListenerStage.CLOSED) {
                loops.first().loop().execute(step);
            }
        } catch (RejectedExecutionException e) {
            // The drain may have finished, and ended the loop, since the check.
            if (stage != ListenerStage.CLOSED) {
                throw e;
            }
        }
    }

    private void advance() {
        DrainConfig times = listener.config().drain();
        long now = loops.first().now();
        switch (stage) {
            case ACCEPTING -> {
                stage = ListenerStage.DRAINING;
                stageEnds = now + times.delay().toNanos();
                listener.closing();
                log.info(
                        "listener={} stage=draining connections={} accepting for another {} with keep-alive disabled",
                        listener.name(),
                        listener.counts().open().used(),
                        DurationText.format(times.delay()));
                checkProgress();
            }
            case DRAINING -> stopAccepting(now, times);
            case CLOSING -> stageEnds = now;
            case CLOSED -> {}
        }
    }

    private void stopAccepting(long now, DrainConfig times) {
        stage = ListenerStage.CLOSING;
        stageEnds = now + times.shutdownWait().toNanos();
        server.close();
        loops.forEachConnection(
                connection -> connection.channel().pipeline().fireUserEventTriggered(CloseIdleEvent.SHUTDOWN));
        log.info(
                "listener={} stage=closing inFlight={} connections={} no longer accepting, waiting {} at most",
                listener.name(),
                listener.inFlight().used(),
                listener.counts().open().used(),
                DurationText.format(times.shutdownWait()));
    }

    private void checkProgress() {
        long now = loops.first().now();
        boolean over = now - stageEnds >= 0;
        if (stage == ListenerStage.DRAINING && over) {
            stopAccepting(now, listener.config().drain());
        }
        boolean empty = listener.counts().open().used() == 0;
        if (stage == ListenerStage.CLOSED) {
            return;
        }
        if (stage == ListenerStage.CLOSING && (empty || now - stageEnds >= 0)) {
            finish();
            return;
        }
        loops.first().loop().schedule(this::checkProgress, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void finish() {
        if (stage == ListenerStage.CLOSED) {
            return;
        }
        stage = ListenerStage.CLOSED;
        var cut = new Aborted(
                (int) listener.inFlight().used(), (int) listener.counts().open().used());
        log.info(
                "listener={} stage=closed requestsCut={}{}",
                listener.name(),
                cut.requests(),
                cut.requests() == 0 ? "" : " connectionsCut=" + cut.connections());
        server.close()
                .addListener(_ ->
                        loops.closeConnections().thenRun(() -> loops.shutDown().addListener(_ -> done.complete(cut))));
    }
}
