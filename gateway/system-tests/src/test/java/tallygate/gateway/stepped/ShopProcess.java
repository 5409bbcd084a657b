package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import tallygate.callback.handler.WebhookSigner;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** The example shop as a process, with {@code ShopAdditions} and with the manual's controller at {@code /printed}. */
final class ShopProcess {
    static final Path SHOP = Repository.root().resolve("callback-handlers/example-shop");
    static final Duration START_MAX = Duration.ofMinutes(2);

    private final int port = TestPorts.next();
    private final Path folder;
    private final String classPath;
    private final Map<String, String> environment = new HashMap<>();
    private Process process;

    ShopProcess(Path folder) throws IOException {
        this.folder = folder;
        try (Stream<Path> jars = Files.list(SHOP.resolve("target/lib"));
                InputStream additions = ShopProcess.class.getResourceAsStream("ShopAdditions.java.txt")) {
            classPath = Stream.concat(Stream.of(folder.resolve("classes"), SHOP.resolve("target/classes")), jars)
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
            Files.copy(additions, folder.resolve("ShopAdditions.java"));
        }
        Files.writeString(
                folder.resolve("PaymentController.java"),
                "package tallygate.example;\n"
                        + Repository.text(Path.of("docs/examples/PaymentController.java"))
                                .replace("javax.servlet", "jakarta.servlet")
                                .replace("/payments", "/printed")
                                .replace("return jdbc.query", "ShopAdditions.ask(jdbc, order); return jdbc.query")
                                .replaceFirst(
                                        "(?s)return jdbc.update.*?;",
                                        "return ShopAdditions.add(jdbc, \"book\", event.bizId(),"
                                                + " event.deltaMinor());"));
        var errors = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-parameters",
                        "--release",
                        "17",
                        "-cp",
                        classPath,
                        "-d",
                        folder.resolve("classes").toString(),
                        folder.resolve("ShopAdditions.java").toString(),
                        folder.resolve("PaymentController.java").toString());
        assertThat(exit).as(errors.toString(UTF_8)).isZero();
    }

    /** The shop's own {@code tallygate.yaml}. */
    String gatewayConfig() throws IOException {
        return Files.readString(SHOP.resolve("tallygate.yaml"))
                .replaceAll("\\$\\{env:\\w+}", "SECRET")
                .replace(":9000", ":" + port);
    }

    void start(String url, String user, String password, String schema) throws IOException {
        Path log = folder.resolve("shop.log");
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        "tallygate.example.ExampleShop",
                        "--server.port=" + port)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "DB_URL",
                        url,
                        "DB_USER",
                        user,
                        "DB_PASSWORD",
                        password,
                        "DB_SCHEMA",
                        schema,
                        "TALLYGATE_SECRET",
                        SteppedGateway.SECRET));
        builder.environment().putAll(environment);
        process = builder.start();
        await().atMost(START_MAX)
                .failFast(() ->
                        assertThat(process.isAlive()).as(Files.readString(log)).isTrue())
                .ignoreException(ConnectException.class)
                .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }

    /** From its next start, it reports orders to this management URL. With an empty token it reports none. */
    void reportTo(String url, String token) {
        environment.putAll(Map.of("GATEWAY_URL", url, "GATEWAY_TOKEN", token));
    }

    /** Takes effect at its next start. */
    void rename(String application) {
        environment.put("SPRING_APPLICATION_NAME", application);
    }

    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    /** Switches these on and the others off: {@code handler}, {@code wrapper} and {@code wall}. */
    void setHabits(String... habits) throws IOException {
        for (String habit : List.of("handler", "wrapper", "wall")) {
            Files.deleteIfExists(folder.resolve(habit));
        }
        for (String habit : habits) {
            Files.createFile(folder.resolve(habit));
        }
    }

    /** Delivers a payment of 100 with the key {@code paid:ORDER}. */
    int pay(String path, String order) throws Exception {
        return deliver(path, "paid:" + order, order, 100);
    }

    int deliver(String path, String key, String order, long delta) throws Exception {
        return post(path, """
            {"idempotencyKey":"%s","bizId":"%s","effect":{"deltaMinor":%d,"currency":"USD"}}\
            """.formatted(key, order, delta), SteppedGateway.SECRET)
                .statusCode();
    }

    /** Like {@link #pay}, as the gateway sends it after an attempt whose response it has missed. */
    int retry(String path, String order) throws Exception {
        return post(path, """
            {"idempotencyKey":"paid:%1$s","bizId":"%1$s","autoRetry":true,"effect":{"deltaMinor":100}}\
            """.formatted(order), SteppedGateway.SECRET).statusCode();
    }

    int perform(String path, String order) throws Exception {
        return post(path, """
            {"requestId":"%1$s:s1","bizId":"%1$s"}\
            """.formatted(order), SteppedGateway.SECRET).statusCode();
    }

    int compensate(String path, String order) throws Exception {
        return post(path + "/undo", """
            {"requestId":"%1$s:c1","compensates":"%1$s:s1","bizId":"%1$s"}\
            """.formatted(order), SteppedGateway.SECRET).statusCode();
    }

    HttpResponse<String> probe(String path, String key, String secret) throws Exception {
        return post(path, """
            {"questions":[{"taskId":"1","idempotencyKey":"%s"}]}\
            """.formatted(key), secret);
    }

    boolean isApplied(String path, String key) throws Exception {
        String body = probe(path, key, SteppedGateway.SECRET).body();
        assertThat(body).matches("\\{\"answers\":\\[\\{\"taskId\":\"1\",\"applied\":(true|false)}]}");
        return body.contains("true");
    }

    /** Asks about each order, with the key {@code paid:ORDER}. */
    HttpResponse<String> probeOrders(String path, String secret, String... orders) throws Exception {
        String questions = IntStream.range(0, orders.length)
                .mapToObj(i -> """
                    {"taskId":"q%d","idempotencyKey":"paid:%2$s","bizId":"%2$s"}\
                    """.formatted(i, orders[i]))
                .collect(Collectors.joining(","));
        return post(path, "{\"questions\":[" + questions + "]}", secret);
    }

    /** Each answer's {@code applied} and {@code balanceMinor}, as in {@code true 100}. */
    List<String> balances(String path, String... orders) throws Exception {
        HttpResponse<String> response = probeOrders(path, SteppedGateway.SECRET, orders);
        assertThat(response.statusCode()).as(log()).isEqualTo(200);
        return new ObjectMapper()
                .readTree(response.body())
                .path("answers")
                .valueStream()
                .map(answer -> answer.get("applied") + " "
                        + (answer.has("balanceMinor") ? answer.get("balanceMinor") : "absent"))
                .toList();
    }

    String log() throws IOException {
        return Files.readString(folder.resolve("shop.log"));
    }

    HttpResponse<String> post(String path, String json, String secret) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
        new WebhookSigner(List.of(secret))
                .headers("msg_1", Instant.now().getEpochSecond(), json.getBytes(UTF_8))
                .forEach(header -> request.header(header.name(), header.value()));
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
