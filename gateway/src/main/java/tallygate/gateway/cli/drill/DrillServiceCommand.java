package tallygate.gateway.cli.drill;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.callback.participant.sample.SampleDatabase;
import tallygate.callback.participant.sample.SampleParticipant;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;

/** One participant of the drill as a process of its own, so that it can be killed. */
@Command(name = "drill-service", hidden = true, description = "One sample service; started by drill.")
public final class DrillServiceCommand extends BaseCommand implements Callable<Integer> {
    static final String PASSWORD_VARIABLE = "TALLYGATE_DRILL_DB_PASSWORD";

    @Parameters(index = "0", description = "order, stock, coupon or payment.")
    private String name;

    @Option(names = "--port", required = true, description = "Loopback port to listen on.")
    private int port;

    @Option(names = "--server", required = true, description = "jdbc:mysql://host:port/")
    private String server;

    @Option(names = "--user", required = true, description = "Database user.")
    private String user;

    @Option(names = "--schema", required = true, description = "Its own schema.")
    private String schema;

    @Option(names = "--without-guard", description = "Apply duplicate requests again.")
    private boolean isUnguarded;

    @Override
    public Integer call() throws InterruptedException {
        String password = System.getenv().getOrDefault(PASSWORD_VARIABLE, "");
        try (SampleParticipant participant =
                SampleParticipant.start(name, port, new SampleDatabase(server, user, password, schema), !isUnguarded)) {
            out().println(participant);
            new CountDownLatch(1).await();
            return Exit.OK;
        } catch (IOException e) {
            return fail(Exit.UNAVAILABLE, e.getMessage());
        }
    }
}
