package tallygate.gateway.http;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * At the connection limit, evicts an idle connection to admit a new one, preferably from the same event loop. This
 * keeps idle or slow clients from locking out everyone else. A connection with a complete request head or an unwritten
 * response is never evicted.
 */
final class ConnectionEvictor {
    private static final Logger log = LoggerFactory.getLogger(ConnectionEvictor.class);

    private final List<LoopState> loops;

    ConnectionEvictor(List<LoopState> loops) {
        this.loops = List.copyOf(loops);
    }

    /**
     * Called on the new connection's event loop.
     *
     * @param then receives, on that loop, whether a slot was freed; another connection may still take it
     */
    void freeSlot(LoopState home, Consumer<Boolean> then) {
        if (evict(home)) {
            then.accept(true);
            return;
        }
        tryNextLoop(home, loops.stream().filter(loop -> loop != home).iterator(), then);
    }

    private static void tryNextLoop(LoopState home, Iterator<LoopState> others, Consumer<Boolean> then) {
        if (!others.hasNext()) {
            on(home, () -> then.accept(false));
            return;
        }
        LoopState other = others.next();
        on(other, () -> {
            if (evict(other)) {
                on(home, () -> then.accept(true));
            } else {
                tryNextLoop(home, others, then);
            }
        });
    }

    private static void on(LoopState loop, Runnable step) {
        try {
            loop.loop().execute(step);
        } catch (RejectedExecutionException e) {
            log.debug("Eviction skipped because the listener is closed", e);
        }
    }

    private static boolean evict(LoopState loop) {
        Optional<Connection> unused = loop.longestUnused();
        unused.ifPresent(connection -> connection.channel().pipeline().fireUserEventTriggered(CloseIdleEvent.EVICTION));
        return unused.isPresent();
    }
}
