package tallygate.gateway.cli.serve;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a callback on SIGHUP. The unsupported {@code sun.misc.Signal} is loaded reflectively, so a JVM without it still
 * starts.
 */
final class SighupHandler {
    private static final Logger log = LoggerFactory.getLogger(SighupHandler.class);

    private SighupHandler() {}

    @SuppressWarnings("ReferenceEquality") // a proxy is equal to itself only
    static void listen(Runnable reload) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            InvocationHandler onSignal = (proxy, method, arguments) -> switch (method.getName()) {
                case "handle" -> {
                    Thread.ofVirtual().name("reload").start(reload);
                    yield null;
                }
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> "reload on SIGHUP";
            };
            Object proxy =
                    Proxy.newProxyInstance(SighupHandler.class.getClassLoader(), new Class<?>[] {handler}, onSignal);
            Object previous = signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), proxy);
            // The JVM installs no handler for a signal that was ignored when it started.
            if (handler.getField("SIG_IGN").get(null).equals(previous)) {
                log.warn("SIGHUP will not reload the configuration: this process was started with it ignored, "
                        + "for example by nohup. Use tallygate reload.");
            }
        } catch (ReflectiveOperationException e) {
            log.warn("This JVM cannot handle SIGHUP ({}); use tallygate reload", e.toString());
        }
    }
}
