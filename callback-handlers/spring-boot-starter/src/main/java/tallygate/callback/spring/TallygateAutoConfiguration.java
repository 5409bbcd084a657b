package tallygate.callback.spring;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;
import tallygate.callback.receiver.Receiver;
import tallygate.callback.receiver.WebhookSecret;

/** Serves every {@link PaymentReceiver} and {@link SagaParticipant} to requests that {@code tallygate.secret} has signed. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public class TallygateAutoConfiguration {
    private static final int BODY_BYTES_MAX = 32 << 20;

    @Bean
    RouterFunction<ServerResponse> tallygateEndpoints(
            ListableBeanFactory beans,
            Environment environment,
            PlatformTransactionManager manager,
            DataSource database) {
        var secret = new WebhookSecret(environment.getRequiredProperty("tallygate.secret"));
        var receiver = new Receiver(secret, Clock.systemUTC());
        var transactions = new Transactions(manager, database);
        var routes = new Routes(secret);
        for (String name : beans.getBeanNamesForType(Object.class, false, false)) {
            Class<?> type = beans.getType(name, false);
            if (type != null && AnnotationUtils.isCandidateClass(type, PaymentReceiver.class)) {
                receivers(type)
                        .forEach((method, marked) -> routes.add(
                                marked.value(),
                                new ReceiverEndpoint(
                                                () -> beans.getBean(name),
                                                method,
                                                marked.everyEvent(),
                                                receiver,
                                                transactions)::respond));
            }
        }
        for (SagaParticipant participant :
                beans.getBeansOfType(SagaParticipant.class).values()) {
            var endpoint = new ParticipantEndpoint(participant, transactions);
            routes.add(participant.path(), endpoint::respond);
            routes.add(participant.path() + "/undo", endpoint::respond);
        }
        return routes.all;
    }

    private static Map<Method, PaymentReceiver> receivers(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<PaymentReceiver>)
                method -> AnnotatedElementUtils.findMergedAnnotation(method, PaymentReceiver.class));
    }

    @FunctionalInterface
    private interface Endpoint {
        ServerResponse respond(byte[] verifiedBody) throws IOException;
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
            all = all.andRoute(RequestPredicates.POST(path), request -> {
                byte[] body = request.servletRequest().getInputStream().readNBytes(BODY_BYTES_MAX);
                return secret.hasSigned(
                                request.headers()::firstHeader,
                                body,
                                Clock.systemUTC().instant())
                        ? endpoint.respond(body)
                        : ServerResponse.status(HttpStatus.UNAUTHORIZED).build();
            });
        }
    }
}
