package tallygate.callback.handler;

import java.net.URI;
import java.time.Duration;

/**
 * Settings of handler kind {@code redis}, which pushes tasks to a list. Redis acknowledges from memory, so the database
 * stays authoritative and lost tasks are pushed again.
 *
 * @param server {@code redis://user:password@host:port/db}, or {@code rediss}
 * @param queue the list that consumers pop from; {@code QUEUE:delay} holds retries scored by due time in seconds,
 *     {@code QUEUE:manual} abandoned messages and {@code QUEUE:results} results
 * @param doneWhen what ends a task
 * @param timeout for a connection and for a response
 */
public record RedisConfig(URI server, String queue, DoneWhen doneWhen, Duration timeout) implements HandlerConfig {
    public RedisConfig {
        if (!"redis".equals(server.getScheme()) && !"rediss".equals(server.getScheme())) {
            throw new IllegalArgumentException("the server's address must begin with redis:// or rediss://");
        }
        if (queue.isBlank()) {
            throw new IllegalArgumentException("a queue needs a name");
        }
    }

    String delaySet() {
        return queue + ":delay";
    }

    String manualList() {
        return queue + ":manual";
    }

    String resultList() {
        return queue + ":results";
    }

    /** Results that were popped but are not stored yet. */
    String processingList() {
        return queue + ":results:taken";
    }
}
