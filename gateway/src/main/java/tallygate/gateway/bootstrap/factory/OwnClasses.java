package tallygate.gateway.bootstrap.factory;

import java.util.List;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.config.LocalHandlerConfig;

/** The user's classes that a configuration runs in the gateway's process. */
public final class OwnClasses {
    private OwnClasses() {}

    /** The names of the local handlers and the local saga steps. */
    public static List<String> of(GatewayConfig config) {
        Stream<String> handlers = config.routes().values().stream()
                .flatMap(route -> route.handler() instanceof LocalHandlerConfig local
                        ? Stream.of(local.className())
                        : Stream.of());
        return Stream.concat(handlers, LocalSteps.classNames(config.sagas()).stream())
                .toList();
    }
}
