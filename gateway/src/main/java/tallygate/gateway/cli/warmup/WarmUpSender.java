package tallygate.gateway.cli.warmup;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.gateway.runtime.RuntimeContext;

/** Sends generated requests to loopback ports. It uses the delivery client, so sending warms that up too. */
record WarmUpSender(List<Source> sources, RuntimeContext runtime) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Thread-safe. */
    interface Source {
        /** The requests of one payment or saga. */
        List<HttpCall> next();
    }

    /** Returns when told to, or when a request has failed on every connection. */
    void sendUntil(int connections, BooleanSupplier isDone) {
        var limits = new HttpCalls.Limits(TIMEOUT, TIMEOUT, TIMEOUT, 1024);
        // A client keeps its connections to one server.
        List<HttpCalls> clients = sources.stream()
                .map(_ -> new HttpCalls(limits, ClientOptions.DEFAULT, runtime.nanos()))
                .toList();
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < Math.max(connections, sources.size()); i++) {
                int source = i % sources.size();
                var _ = senders.submit(() -> send(sources.get(source), clients.get(source), isDone));
            }
        } finally {
            clients.forEach(HttpCalls::close);
        }
    }

    /** @return false after a failure */
    private static boolean send(Source source, HttpCalls calls, BooleanSupplier isDone) throws InterruptedException {
        while (!isDone.getAsBoolean()) {
            for (HttpCall request : source.next()) {
                if (!(calls.call(request) instanceof CallResult.Answered response) || response.status() / 100 != 2) {
                    return false;
                }
            }
        }
        return true;
    }
}
