package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.reconcile.statement.StatementFixtures.wechat;
import static tallygate.gateway.reconcile.statement.StatementFixtures.wechatFund;
import static tallygate.gateway.reconcile.statement.StatementFixtures.wechatMoved;
import static tallygate.gateway.reconcile.statement.StatementFixtures.wechatPaid;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.json.PlainJson;
import tallygate.signature.HashAlgorithm;

/** WeChat Pay's bills through the console's form, and through commands that open the database themselves. */
@Tag("mysql")
class UploadFlowTest {
    private static final String FORM = "application/x-www-form-urlencoded";

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @BeforeEach
    void start() throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            statements: { shop: { format: wechat, recover: never } }
            """).runUntilIdle();
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private static String trade(int day) {
        return wechat(
                List.of(wechatPaid("2026-05-0" + day + " 09:00:00", "42000" + day, "A-" + day, "10.00", "10.00")),
                "1",
                "10.00",
                "0.00",
                "0.00",
                "0.06000",
                "10.00",
                "0.00");
    }

    private static String fund(int day, String paid, String closing) {
        String time = "2026-05-0" + day + " 09:00:00";
        return wechatFund(
                List.of(
                        wechatMoved(time, "42000" + day, "P" + day, "交易", "收入", "10.00 " + paid),
                        wechatMoved(time, "42000" + day, "F" + day, "扣除交易手续费", "支出", "0.06 " + closing)),
                "2",
                "1",
                "10.00",
                "1",
                "0.06");
    }

    private HttpResponse<String> post(String path, String type, String body) throws Exception {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = client.send(
                    HttpRequest.newBuilder(URI.create(gateway.node().managementUrl() + path))
                            .header("Authorization", "Bearer " + SteppedGateway.TOKEN)
                            .header("Content-Type", type)
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            // An account's jobs run in order, so this one returns after the form's.
            gateway.post("/api/v1/statements/shop/2026-01-01/run", "{\"dryRun\":true}");
            return response;
        }
    }

    private HttpResponse<String> upload(String... files) throws Exception {
        String part = "--xXx\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n";
        return post(
                "/statements/upload",
                "multipart/form-data; boundary=xXx",
                IntStream.range(0, files.length)
                        .mapToObj(i -> part.formatted("file; filename=bill" + i + ".csv", files[i]))
                        .collect(Collectors.joining("", part.formatted("account", "shop"), "--xXx--\r\n")));
    }

    private String previewTwoDays() throws Exception {
        return upload(fund(4, "19.94", "19.88"), trade(2), trade(4), fund(2, "10.00", "9.94"))
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    @Test
    void aMonthOfTradeAndFundBillsIsOneUpload() throws Exception {
        String preview = previewTwoDays();
        assertThat(gateway.get(preview).body()).contains("4 files", "missing for these days: 2026-05-03<");

        post(preview + "/import", FORM, "day=2026-05-01&through=2026-05-31");

        JsonNode month =
                gateway.post("/api/v1/books/shop/close?month=2026-05", "{}").json();
        assertThat(month.at("/settled/0/status").asText()).as("%s", month).isEqualTo("agrees");
        assertThat(month.at("/settled/0/figures/closing").asText()).isEqualTo("19.88");
        assertThat(folder.resolve("data/statements/uploads")).isEmptyDirectory();

        String digest = HexFormat.of().formatHex(HashAlgorithm.SHA256.of(trade(2)));
        String removal = "reason=wrong&file=" + digest + "+shop";

        assertThat(post("/statements/remove", FORM, removal).statusCode()).isEqualTo(409);
        post("/statements/remove", FORM, removal + "&changeClosed=true");
        assertThat(gateway.column("SELECT order_no FROM statement_row")).containsExactly("A-4");
    }

    @Test
    void aDayWithoutAFileStaysOpenUnlessThePeriodIsConfirmed() throws Exception {
        post(previewTwoDays() + "/import", FORM, "day=&through=");

        assertThat(gateway.get("/api/v1/books/shop?from=2026-05-02&through=2026-05-04")
                        .json()
                        .path("days")
                        .findValuesAsText("status"))
                .containsExactly("complete", "no-statement", "complete");
    }

    @Test
    void oneRefusedFileRefusesAll() throws Exception {
        assertThat(upload(trade(2), "not a bill").body()).contains("statement-refused", "bill1.csv");
        assertThat(gateway.number("SELECT COUNT(*) FROM statement_file")).isZero();
    }

    private SteppedGateway.CommandResult reconcile(String line, int exit) throws Exception {
        var result = gateway.command(Stream.of(("reconcile " + line).split(" "))
                .map(word -> word.endsWith(".csv") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new));
        assertThat(result.exit()).as("%s", result).isEqualTo(exit);
        return result;
    }

    @Test
    void commandsKeepTheirOutputAndExitCodes() throws Exception {
        Files.writeString(folder.resolve("bill.csv"), trade(2));
        Files.writeString(folder.resolve("bad.csv"), "not a bill");

        assertThat(reconcile("import --account shop bill.csv", 0).out()).contains("bill.csv: 1 rows, 1 new");
        assertThat(reconcile("run --account shop bill.csv", 0).out()).contains("already imported", "COMPLETE");
        JsonNode run = PlainJson.MAPPER.readTree(
                reconcile("run --account shop --day 2026-05-03 --json", 1).out());
        assertThat(run.at("/certificates/0/certificate/day").asText()).isEqualTo("2026-05-03");
        assertThat(reconcile("show", 0).out()).contains("nothing is open");
        reconcile("import --account shop bad.csv", 65);
        reconcile("import --account shop none.csv", 66);
        reconcile("import --account nobody bill.csv", 1);
        reconcile("fetch --account shop --day 2026-05-02", 1);
        reconcile("backfill --account shop --since 2026-05-02T00:00:00Z", 1);
    }
}
