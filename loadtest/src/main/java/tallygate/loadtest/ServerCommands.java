package tallygate.loadtest;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import tallygate.loadtest.downstream.Behaviour;
import tallygate.loadtest.downstream.Downstream;
import tallygate.loadtest.measure.Json;

/** {@code downstream}: a server that exits when standard input closes, so that it is never orphaned. */
final class ServerCommands {
    private ServerCommands() {}

    static void downstream(Options options, PrintStream out, InputStream in)
            throws Options.UsageException, IOException {
        int port = options.number("port", 0);
        int loops = options.number("loops", 1);
        Behaviour first = Behaviour.of(options.text("answer", "ok"));
        options.refuseUnknown();
        try (var downstream = new Downstream(port, loops, first)) {
            out.println(Json.line(Map.of("port", downstream.port())));
            awaitEnd(in);
            out.println(Json.line(downstream.book().sums()));
        }
    }

    private static void awaitEnd(InputStream in) throws IOException {
        while (in.read() >= 0) {
            // Discard input until the end of the stream.
        }
    }
}
