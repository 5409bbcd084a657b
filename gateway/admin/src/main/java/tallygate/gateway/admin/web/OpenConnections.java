package tallygate.gateway.admin.web;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Makes room for a new connection by closing the one that has waited longest for a request, or for the rest of one.
 * Strangers therefore cannot keep a probe out by holding connections. Only the listener's one thread may call it.
 */
final class OpenConnections {
    private final int max;
    private final SequencedSet<Channel> waiting = new LinkedHashSet<>();
    private int open;

    OpenConnections(int max) {
        this.max = max;
    }

    void add(Channel connection) {
        if (++open > max && !waiting.isEmpty()) {
            var _ = waiting.removeFirst().close();
        }
        waiting.add(connection);
        var _ = connection.closeFuture().addListener(_ -> {
            open--;
            waiting.remove(connection);
        });
    }

    /** Its request is being worked on. */
    void markBusy(Channel connection) {
        waiting.remove(connection);
    }

    void markWaiting(Channel connection) {
        if (connection.isOpen()) {
            waiting.addLast(connection);
        }
    }
}
