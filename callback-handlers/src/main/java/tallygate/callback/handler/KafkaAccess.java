package tallygate.callback.handler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import tallygate.callback.Sentence;

/** Checks that the gateway has the topics and rights that it needs. It sends no record and joins no group. */
public final class KafkaAccess {
    /** For each call. The first also connects and logs in, in a process that has just started. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    static final Sentence BAD_CREDENTIALS = Sentence.of("outcome.kafka-login");

    private KafkaAccess() {}

    public static BrokerAccess check(KafkaConfig config) throws InterruptedException {
        List<Sentence> missing = new ArrayList<>();
        try {
            Admin admin = Admin.create(settings(config));
            try {
                checkTopic(admin, config.topic(), AclOperation.WRITE, mayNotWrite(config))
                        .ifPresent(missing::add);
                if (config.doneWhen() instanceof DoneWhen.Result) {
                    checkTopic(admin, config.resultTopic(), AclOperation.READ, mayNotRead(config))
                            .ifPresent(missing::add);
                    checkGroup(admin, config).ifPresent(missing::add);
                }
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (ExecutionException | KafkaException e) {
            if (!(e.getCause() instanceof AuthenticationException)) {
                return new BrokerAccess(List.copyOf(missing), Optional.of(KafkaTopic.reason(e)));
            }
            missing.add(BAD_CREDENTIALS);
        }
        return new BrokerAccess(List.copyOf(missing), Optional.empty());
    }

    private static Map<String, Object> settings(KafkaConfig config) {
        int millis = (int) TIMEOUT.toMillis();
        Map<String, Object> settings = new HashMap<>(config.client());
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, config.servers());
        // Each failed connection is a line in the log.
        settings.put(AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG, millis / 3);
        settings.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, millis / 3);
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis);
        return settings;
    }

    private static Optional<Sentence> checkTopic(Admin admin, String topic, AclOperation needed, Sentence denied)
            throws ExecutionException, InterruptedException {
        try {
            // Null from brokers that do not report it.
            Set<AclOperation> allowed = admin.describeTopics(
                            List.of(topic), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .authorizedOperations();
            return allowed == null || allowed.contains(needed) ? Optional.empty() : Optional.of(denied);
        } catch (ExecutionException e) {
            return switch (e.getCause()) {
                case UnknownTopicOrPartitionException _, InvalidTopicException _ -> Optional.of(noTopic(topic));
                case TopicAuthorizationException _ -> Optional.of(denied);
                case null, default -> throw e;
            };
        }
    }

    /**
     * Brokers list no rights for a group that does not exist yet. Removing a member takes the same right as joining,
     * and changes nothing if there is no such member.
     */
    private static Optional<Sentence> checkGroup(Admin admin, KafkaConfig config)
            throws ExecutionException, InterruptedException {
        var nobody = new MemberToRemove("tallygate-check-no-such-member");
        try {
            admin.removeMembersFromConsumerGroup(
                            config.group(), new RemoveMembersFromConsumerGroupOptions(List.of(nobody)))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupAuthorizationException) {
                return Optional.of(mayNotJoin(config));
            } else if (e.getCause() instanceof TimeoutException) {
                throw e;
            }
        }
        return Optional.empty();
    }

    /** Why the consumer of results has failed. */
    static Sentence causeOf(Throwable failure, KafkaConfig config) {
        return switch (failure) {
            case TopicAuthorizationException _ -> mayNotRead(config);
            case GroupAuthorizationException _ -> mayNotJoin(config);
            case AuthenticationException _ -> BAD_CREDENTIALS;
            default -> Sentence.verbatim(KafkaTopic.reason(failure));
        };
    }

    static Sentence noTopic(String topic) {
        return Sentence.of("outcome.kafka-no-topic", topic);
    }

    static Sentence mayNotWrite(KafkaConfig config) {
        return Sentence.of("outcome.kafka-right-write", config.topic());
    }

    private static Sentence mayNotRead(KafkaConfig config) {
        return Sentence.of("outcome.kafka-right-read", config.resultTopic());
    }

    private static Sentence mayNotJoin(KafkaConfig config) {
        return Sentence.of("outcome.kafka-right-group", config.group());
    }
}
