package tallygate.gateway.cli.support;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tallygate.config.GatewayLocation;
import tallygate.config.text.Decoding;
import tallygate.config.text.Language;
import tallygate.gateway.json.PlainJson;

/** A management API client that finds the gateway by its configuration file, or by URL and token file. */
public final class ApiAccess {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    @Option(names = "--config", paramLabel = "FILE")
    private Optional<Path> config = Optional.empty();

    @Option(names = "--url", paramLabel = "URL")
    private Optional<URI> url = Optional.empty();

    @Option(names = "--token-file", paramLabel = "FILE")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(names = "--json")
    private boolean isJson;

    private @Nullable GatewayLocation location;

    /** A client for the gateway on this machine that uses this configuration. */
    public static ApiAccess of(Path config) {
        ApiAccess access = new ApiAccess();
        access.config = Optional.of(config);
        return access;
    }

    public static ApiAccess of(URI url, Path tokenFile) {
        ApiAccess access = new ApiAccess();
        access.url = Optional.of(url);
        access.tokenFile = Optional.of(tokenFile);
        return access;
    }

    public boolean isJson() {
        return isJson;
    }

    public record Response(int status, JsonNode body) {
        public boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        /** The exit code for an error response. */
        public int exit() {
            return switch (status) {
                case 400, 404, 415, 422 -> Exit.DATA;
                case 401, 403, 409 -> Exit.REFUSED;
                default -> Exit.UNAVAILABLE;
            };
        }

        public String text() {
            return body.path("title").asText("HTTP " + status) + ": "
                    + body.path("detail").asText("");
        }
    }

    /** The gateway cannot be located, does not respond, or refuses a call that the command depends on. */
    public static final class Unreachable extends Exception {
        private static final long serialVersionUID = 1;
        final int exit;

        public Unreachable(String message) {
            this(message, Exit.UNAVAILABLE);
        }

        Unreachable(String message, int exit) {
            super(message);
            this.exit = exit;
        }
    }

    public Response get(String path) throws Unreachable {
        return send(request(path).GET());
    }

    /**
     * Copies a successful response to the writer as it arrives.
     *
     * @return on success, the Content-Disposition header as the field {@code disposition}
     */
    public Response download(String path, Writer out) throws Unreachable {
        return exchange(request(path).GET(), (client, request) -> {
            HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            try (var body = new InputStreamReader(response.body(), StandardCharsets.UTF_8)) {
                if (response.statusCode() != 200) {
                    return new Response(response.statusCode(), PlainJson.MAPPER.readTree(body));
                }
                body.transferTo(out);
            }
            String disposition =
                    response.headers().firstValue("Content-Disposition").orElse("");
            return new Response(200, PlainJson.MAPPER.valueToTree(Map.of("disposition", disposition)));
        });
    }

    /** Sends a POST with a fresh idempotency key. */
    public Response post(String path, Map<String, ?> body) throws Unreachable {
        return send(
                jsonPost(path, body).header("Idempotency-Key", UUID.randomUUID().toString()));
    }

    /**
     * Streams a file as the request body.
     *
     * @throws IOException when there is no such file, or it is a folder
     */
    public Response upload(String path, Path file) throws Unreachable, IOException {
        if (!Files.exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "Is a directory");
        }
        return send(request(path)
                .timeout(LONG_TIMEOUT)
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofFile(file)));
    }

    /** Sends a POST for a long-running, idempotent operation. */
    public Response postLongRunning(String path, Map<String, ?> body) throws Unreachable {
        return send(jsonPost(path, body).timeout(LONG_TIMEOUT));
    }

    private HttpRequest.Builder jsonPost(String path, Map<String, ?> body) throws Unreachable {
        String json = PlainJson.MAPPER.valueToTree(body).toString();
        return request(path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json));
    }

    private HttpRequest.Builder request(String path) throws Unreachable {
        URI base = url.isPresent() ? url.get() : locate().management();
        if (!isHttp(base)) {
            throw new Unreachable(message("option.not-http", "--url"));
        }
        URI target = base.resolve(path);
        Path file = tokenFile.isPresent() ? tokenFile.get() : locate().dataDir().resolve("management-token");
        try {
            String token = Decoding.utf8(Files.readAllBytes(file)).strip();
            return HttpRequest.newBuilder(target)
                    .timeout(TIMEOUT)
                    .header("Authorization", "Bearer " + token)
                    .header("Tallygate-Language", !isJson && Terminal.language() == Language.CHINESE ? "zh" : "en");
        } catch (IOException | IllegalArgumentException _) { // the latter would quote the token
            throw new Unreachable(message("api.no-token", file));
        }
    }

    private GatewayLocation locate() throws Unreachable {
        if (location == null) {
            location = ConfigFiles.locate(config.orElseGet(ConfigFiles::standard));
        }
        return location;
    }

    /** A command for the same gateway, ready to paste. */
    String command(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of(arguments));
        config.ifPresent(file -> words.addAll(List.of("--config", file)));
        url.ifPresent(base -> words.addAll(List.of("--url", base)));
        tokenFile.ifPresent(file -> words.addAll(List.of("--token-file", file)));
        return Terminal.command(words.toArray());
    }

    public static boolean isHttp(URI url) {
        return url.getHost() != null
                && url.getPort() <= 65_535
                && url.toString().matches("(?i)https?://.*");
    }

    public static String noResponse(URI url, IOException cause) {
        return message(
                "api.no-response",
                url.resolve("/"),
                cause instanceof JsonProcessingException
                        ? message("api.not-json")
                        : Objects.requireNonNullElse(cause.getMessage(), message("api.no-connection")));
    }

    private static Response send(HttpRequest.Builder builder) throws Unreachable {
        return exchange(builder, (client, request) -> {
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.headers().firstValue("Content-Type").orElse("").startsWith("text/plain")
                    && (response.statusCode() >= 400 || request.uri().getPath().endsWith("/reload"))) {
                String detail = new String(response.body(), StandardCharsets.UTF_8).strip();
                return new Response(response.statusCode(), PlainJson.MAPPER.valueToTree(Map.of("detail", detail)));
            }
            JsonNode body = response.body().length == 0
                    ? PlainJson.MAPPER.createObjectNode()
                    : PlainJson.MAPPER.readTree(response.body());
            return new Response(response.statusCode(), body);
        });
    }

    private interface Exchange {
        Response run(HttpClient client, HttpRequest request) throws IOException, InterruptedException;
    }

    private static Response exchange(HttpRequest.Builder builder, Exchange exchange) throws Unreachable {
        HttpRequest request = builder.version(HttpClient.Version.HTTP_1_1).build();
        try (HttpClient client = client(request.uri())) {
            return exchange.run(client, request);
        } catch (IOException e) {
            throw new Unreachable(noResponse(request.uri(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unreachable("interrupted");
        }
    }

    /** Setting up TLS takes a sixth of a command's time, so a client for plain HTTP gets a context that can do nothing. */
    private static HttpClient client(URI target) {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(TIMEOUT);
        if (target.getScheme().equalsIgnoreCase("http")) {
            client.sslContext(new SSLContext(null, null, "none") {}).sslParameters(new SSLParameters());
        }
        return client.build();
    }
}
