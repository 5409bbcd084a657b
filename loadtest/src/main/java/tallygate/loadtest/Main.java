package tallygate.loadtest;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/** The entry point of the load tools. The first argument selects the command. */
public final class Main {
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 64;

    private static final String HELP = """
        drive       --url U [--url U2] --secret S [--connections 64] [--threads 1] [--warmup 3s] [--duration 10s | --count N]
                    [--rate N] [--seed 1] [--duplicates 0.3] [--forged 0.1] [--body 1024] [--timeout 10s] [--feed N]
                    [--notices 1] [--checkout true] [--watch NAME=PID] [--accepted FILE]   measures throughput and latency
        provider    --url U --secret S --count N [--rate 500] [--plan 1s,2s,4s | wechatpay | alipay | stripe] [--scale 1]
                    [--connections 64] [--seed 1] [--timeout 5s] [--accepted FILE]   retries webhooks until acknowledged
        downstream  [--port 0] [--loops 1] [--answer ok]   simulates a receiver; see PUT /behaviour, GET /sums, GET /events
        Results are one line of JSON. downstream prints {"port":…}, and exits when standard input closes.
            Any option can be set as TALLYGATE_LOADTEST_NAME in the environment. Use that for passwords and secrets.
        """;

    private final PrintStream out;
    private final PrintStream err;
    private final InstantSource clock;
    private final LongSupplier nanos;

    Main(PrintStream out, PrintStream err, InstantSource clock, LongSupplier nanos) {
        this.out = out;
        this.err = err;
        this.clock = clock;
        this.nanos = nanos;
    }

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        var out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        var err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        var main = new Main(out, err, Clock.systemUTC(), System::nanoTime);
        System.exit(main.run(Arrays.asList(arguments), System.getenv()));
    }

    int run(List<String> arguments, Map<String, String> environment) {
        String command = arguments.isEmpty() ? "" : arguments.getFirst();
        try {
            var options =
                    new Options(arguments.isEmpty() ? arguments : arguments.subList(1, arguments.size()), environment);
            switch (command) {
                case "drive" -> new DriveCommand(clock, nanos).run(options, out);
                case "provider" -> ProviderCommand.run(options, out, clock, nanos);
                case "downstream" -> ServerCommands.downstream(options, out, System.in);

                case "query" -> QueryCommand.run(options, out);
                default -> throw new Options.UsageException(HELP);
            }
            return OK;
        } catch (Options.UsageException | IllegalArgumentException e) {
            err.println(e.getMessage());
            return USAGE;
        } catch (IOException | SQLException | IllegalStateException e) {
            err.println(command + " failed: " + e);
            return FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }
}
