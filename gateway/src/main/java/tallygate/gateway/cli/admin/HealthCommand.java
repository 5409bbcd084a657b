package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;

/** A liveness probe for containers that have no other HTTP client. */
@Command(name = "health", mixinStandardHelpOptions = true)
public final class HealthCommand extends BaseCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Option(names = "--url", paramLabel = "URL")
    private Optional<URI> baseUrl = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE")
    private Optional<Path> config = Optional.of(ConfigFiles.standard()).filter(Files::exists);

    @Override
    public Integer call() throws InterruptedException {
        if (baseUrl.isPresent() || config.isEmpty()) {
            return probe(baseUrl.orElse(URI.create("http://127.0.0.1:8081")));
        }
        try {
            return probe(ConfigFiles.locate(config.get()).management());
        } catch (ApiAccess.Unreachable e) {
            return fail(Exit.CONFIG, e.getMessage());
        }
    }

    private int probe(URI url) throws InterruptedException {
        if (!ApiAccess.isHttp(url)) {
            throw usageError(message("option.not-http", "--url"));
        }
        try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(url.resolve("/livez"))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            out().println(response.body().strip());
            return response.statusCode() == 200 ? Exit.OK : Exit.UNAVAILABLE;
        } catch (IOException e) {
            return fail(Exit.UNAVAILABLE, ApiAccess.noResponse(url, e));
        }
    }
}
