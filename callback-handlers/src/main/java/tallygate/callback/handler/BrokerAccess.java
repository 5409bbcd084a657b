package tallygate.callback.handler;

import com.rabbitmq.client.AuthenticationFailureException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import tallygate.callback.Sentence;

/**
 * Whether the gateway can use a broker. A check sends no message, and creates nothing.
 *
 * @param missing what the broker says is missing or wrong, in the words that deliveries would have as their error
 * @param unchecked why the check did not finish
 */
public record BrokerAccess(List<Sentence> missing, Optional<String> unchecked) {
    private static final BrokerAccess GRANTED = new BrokerAccess(List.of(), Optional.empty());

    /** Logs in to RabbitMQ. */
    public static BrokerAccess check(AmqpConfig config) {
        try {
            AmqpLinks.factory(config).newConnection("tallygate check").abort();
            return GRANTED;
        } catch (AuthenticationFailureException _) {
            return refused(Sentence.of("outcome.broker-login"));
        } catch (IOException | TimeoutException e) {
            return unreachable(AmqpTopology.reason(e));
        }
    }

    /** Logs in to Redis, and reads the length of the queue. */
    public static BrokerAccess check(RedisConfig config) {
        try (RedisClient client = RedisQueue.client(config)) {
            client.llen(config.queue());
            return GRANTED;
        } catch (JedisException e) {
            return e instanceof JedisDataException error && !RedisHandler.isTransient(error)
                    ? refused(RedisQueue.reason(e))
                    : unreachable(RedisQueue.reason(e));
        }
    }

    private static BrokerAccess refused(Sentence why) {
        return new BrokerAccess(List.of(why), Optional.empty());
    }

    private static BrokerAccess unreachable(Sentence why) {
        return new BrokerAccess(List.of(), Optional.of(why.english()));
    }
}
