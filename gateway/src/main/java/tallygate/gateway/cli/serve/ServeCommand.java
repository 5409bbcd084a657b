package tallygate.gateway.cli.serve;

import static tallygate.gateway.cli.support.Terminal.message;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Exit;

/** Runs the gateway until it is told to stop. */
@Command(name = "serve", mixinStandardHelpOptions = true)
public final class ServeCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE")
    private Optional<Path> config = ConfigFiles.own();

    @Option(names = "--demo", arity = "0..1", fallbackValue = "week", paramLabel = "week|saga")
    private Optional<DemoKind> demo = Optional.empty();

    @Option(names = "--paused")
    private boolean isPaused;

    /** What the demo shows. */
    enum DemoKind {
        WEEK,
        SAGA
    }

    @Override
    public Integer call() throws InterruptedException {
        var runner = new ServerRunner(out(), err(), isPaused);
        boolean isNamed = spec.commandLine().getParseResult().hasMatchedOption("--config");
        if (config.isEmpty() || (demo.isPresent() && !isNamed)) {
            return runner.runDemo(demo);
        }
        if (demo.isPresent()) {
            err().println(message("serve.demo-ignored"));
        }
        if (Distribution.isImage() && Files.notExists(config.get())) {
            return fail(Exit.CONFIG, message("serve.image-unconfigured", config.get()));
        }
        return runner.run(config.get(), ConfigFiles.environment(config.get()));
    }
}
