package tallygate.callback.spring;

import java.io.IOException;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;
import tallygate.callback.receiver.WebhookSecret;

/**
 * Serves every {@link PaymentReceiver} and {@link SagaParticipant} to requests that {@code tallygate.secret} has
 * signed.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public class TallygateAutoConfiguration {
    private static final Log log = LogFactory.getLog(TallygateAutoConfiguration.class);
    private static final int BODY_BYTES_MAX = 32 << 20;

    @Bean
    RouterFunction<ServerResponse> tallygateEndpoints(ListableBeanFactory beans, Environment environment) {
        var secret = new WebhookSecret(environment.getRequiredProperty("tallygate.secret"));
        String application = environment.getProperty("spring.application.name", "");
        var routes = new Routes(secret);
        List<BeanMethod<PaymentReceiver>> receivers = BeanMethod.findAll(beans, PaymentReceiver.class);
        Map<String, BalanceMethod> balances = BalanceMethod.byPath(beans, receivers);
        for (BeanMethod<PaymentReceiver> booking : receivers) {
            PaymentReceiver marked = booking.annotation();
            String keys = marked.name().isEmpty() ? application + marked.value() : marked.name();
            var endpoint = new ReceiverEndpoint(
                    booking,
                    balances.get(marked.value()),
                    keys,
                    secret,
                    Transactions.of(beans, marked.transactionManager()));
            routes.add(marked.value(), endpoint::respond);
        }
        for (SagaParticipant participant :
                beans.getBeansOfType(SagaParticipant.class).values()) {
            var endpoint = new ParticipantEndpoint(
                    participant, Transactions.of(beans, participant.transactionManagerName()), ResultWriter.of(beans));
            routes.add(participant.path(), (headers, body) -> endpoint.respond(body));
            routes.add(participant.path() + "/undo", (headers, body) -> endpoint.respond(body));
        }
        return routes.all;
    }

    /** Runs once the managers, templates and mappers exist. */
    @Bean
    SmartInitializingSingleton tallygateDatabaseCheck(ListableBeanFactory beans) {
        return () -> {
            var databases = new DatabaseBeans(beans);
            databases.listenToManagers();
            Stream.concat(
                            BeanMethod.findAll(beans, PaymentReceiver.class).stream()
                                    .map(receiver -> receiver.annotation().transactionManager()),
                            beans.getBeansOfType(SagaParticipant.class).values().stream()
                                    .map(SagaParticipant::transactionManagerName))
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .filter(name ->
                            !databases.isUsed(Transactions.of(beans, name).database()))
                    .forEach(TallygateAutoConfiguration::warnOfUnusedManager);
        };
    }

    private static void warnOfUnusedManager(String name) {
        log.warn("no JdbcTemplate, MyBatis mapper or entity manager uses the data source of the transaction manager '"
                + name + "'. Writes through another data source, such as a routing one above it, commit apart from"
                + " Tallygate's key. Build that manager on the data source that your code uses");
    }

    @FunctionalInterface
    private interface Endpoint {
        Response respond(WebhookSecret.Headers headers, byte[] verifiedBody) throws IOException;
    }

    private static final class Routes {
        private final WebhookSecret secret;
        private final Set<String> paths = new HashSet<>();
        private RouterFunction<ServerResponse> all = request -> Optional.empty();

        Routes(WebhookSecret secret) {
            this.secret = secret;
        }

        void add(String path, Endpoint endpoint) {
            if (!paths.add(path)) {
                throw new IllegalStateException("two receivers or saga participants have the path " + path);
            }
            all = all.andRoute(
                    RequestPredicates.POST(path),
                    request -> respond(path, endpoint, request).send());
        }

        /** Nothing thrown may reach the application's exception handlers, many of which respond with 200. */
        private Response respond(String path, Endpoint endpoint, ServerRequest request) {
            try {
                byte[] body = request.servletRequest().getInputStream().readNBytes(BODY_BYTES_MAX);
                WebhookSecret.Headers headers = request.headers()::firstHeader;
                return secret.hasSigned(headers, body, Clock.systemUTC().instant())
                        ? endpoint.respond(headers, body)
                        : new Response(HttpStatus.UNAUTHORIZED.value());
            } catch (Throwable failure) {
                log.error("POST " + path + " failed; Tallygate will retry", failure);
                return new Response(HttpStatus.INTERNAL_SERVER_ERROR.value());
            }
        }
    }
}
