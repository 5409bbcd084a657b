package tallygate.callback.handler;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import tallygate.callback.Cause;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;

/** Pushes tasks to a Redis list and completes them with their consumers' results. */
final class RedisHandler implements Handler {
    private final RedisConfig config;
    private final HandlerTools tools;
    private final AwaitedResults results;
    private final RedisQueue queue;

    RedisHandler(RedisConfig config, HandlerTools tools) {
        this.config = config;
        this.tools = tools;
        this.results = new AwaitedResults(tools);
        this.queue = new RedisQueue(config, results);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        try (AwaitedResults.PendingResult awaited = results.await(delivery)) {
            queue.push(EnvelopeJson.of(delivery, awaitsResults() ? tools.token(delivery) : ""));
            return awaited.afterPublishing(config.doneWhen(), "pushed");
        } catch (JedisAccessControlException e) {
            return new Outcome.Misconfigured(Sentence.of("outcome.redis-login"));
        } catch (JedisDataException e) {
            // An error reply, so nothing was pushed. READONLY and OOM are transient; WRONGTYPE and NOPERM are not.
            return isTransient(e)
                    ? new Outcome.Retry(Sentence.of("outcome.redis-error", RedisQueue.reason(e)), Optional.empty())
                    : new Outcome.Misconfigured(Sentence.of("outcome.redis-error", RedisQueue.reason(e)));
        } catch (JedisException e) {
            return isNotSent(e)
                    ? new Outcome.Retry(
                            Sentence.of("outcome.redis-away", RedisQueue.reason(e))
                                    .causedBy(Cause.UNREACHABLE),
                            Optional.empty())
                    : new Outcome.Unknown(Sentence.of("outcome.redis-silent", RedisQueue.reason(e))
                            .causedBy(Cause.UNREACHABLE));
        }
    }

    static boolean isTransient(JedisDataException e) {
        return Stream.of("READONLY", "OOM", "LOADING", "MISCONF", "BUSY")
                .anyMatch(String.valueOf(e.getMessage())::startsWith);
    }

    /** The client attaches each address's connection failure as a suppressed exception. */
    private static boolean isNotSent(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException || cause instanceof UnknownHostException) {
                return true;
            }
            if (cause.getSuppressed().length > 0
                    && Arrays.stream(cause.getSuppressed()).allMatch(RedisHandler::isNotSent)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Map<String, Double> readings() {
        var readings = new HashMap<>(queue.depths());
        // Each result reaches only one node, but every node sees the list advance.
        if (!readings.isEmpty() && queue.hasAdvanced()) {
            results.noteActivity();
        }
        readings.put("consumer.activity", (double) results.activity());
        if (awaitsResults()) {
            readings.putAll(results.readings());
        }
        return readings;
    }

    @Override
    public boolean awaitsResults() {
        return config.doneWhen() instanceof DoneWhen.Result;
    }

    @Override
    public void close() {
        queue.close();
    }
}
