package tallygate.callback.provider.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.Subject;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.callback.provider.query.ApiSimulator.Got;
import tallygate.callback.provider.query.ApiSimulator.Reply;
import tallygate.signature.RawRequest;

/** How the API clients treat the providers' errors and limits. */
class ApiErrorsTest {
    private static final Instant DAY = Instant.parse("2026-11-29T00:00:00Z");
    private static final EventList.Span SPAN = new EventList.Span(DAY, DAY.plusSeconds(86_400));
    private static final Map<String, Map<String, String>> KEYS = Map.of(
            "mollie-legacy", Map.of("api-key", "live_1"),
            "stripe", Map.of("secrets", "whsec_1", "api-key", "rk_1"),
            "paypal", Map.of("webhook-id", "w", "client-id", "c", "client-secret", "s", "certificate-download", "on"),
            "square", Map.of("secrets", "k", "access-token", "t", "merchant-id", "OWN"),
            "gocardless", Map.of("secrets", "k", "access-token", "t"),
            "toss", Map.of("api-secret-key", "sk"),
            "adyen", Map.of("secrets", "00".repeat(32), "report-api-key", "k", "report-account", "ShopEU"));

    private final ApiSimulator api = new ApiSimulator();

    @AfterEach
    void close() {
        api.close();
    }

    private BoundProvider provider(String name, Function<Got, Reply> replies) {
        api.answering(got -> got.path().equals("/v1/oauth2/token")
                ? Reply.of("{\"access_token\":\"t\",\"expires_in\":3600}")
                : replies.apply(got));
        return api.bound(name, KEYS.getOrDefault(name, Map.of()));
    }

    private static Found ask(BoundProvider provider, String id) throws InterruptedException {
        return provider.stateQuery().orElseThrow().ask(Subject.of(id, ""), ApiSimulator.tools());
    }

    private static Fetched fetch(BoundProvider provider, String report, Path file) throws Exception {
        var wanted =
                new StatementSource.Wanted("trade", LocalDate.of(2026, 11, 29), ZoneOffset.UTC, report, "", 1 << 20);
        return provider.statementSource().orElseThrow().fetch(wanted, file, ApiSimulator.tools());
    }

    private static String parameter(Got got, String name) {
        return URLDecoder.decode(
                got.resource().replaceAll(".*[?&]" + name + "=([^&]*).*", "$1"), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mollie-legacy | tr_1  | {"status":404,"detail":"No payment exists with token tr_1."}
        mollie-legacy | ord_1 | {"status":404,"detail":"No order exists with token ord_1."}
        stripe        | pyr_1 | {"error":{"code":"resource_missing","message":"No such refund: 'pyr_1'"}}
        paypal        | C1    | {"name":"RESOURCE_NOT_FOUND","details":[{"issue":"INVALID_RESOURCE_ID"}]}
        square        | P1    | {"errors":[{"code":"NOT_FOUND","detail":"Could not find payment with id: P1"}]}
        gocardless    | PM1   | {"error":{"code":404,"errors":[{"reason":"resource_not_found"}]}}
        toss          | pk1   | {"code":"NOT_FOUND_PAYMENT"}
        """)
    void onlyTheProvidersOwnErrorEndsAQuery(String name, String id, String error) throws InterruptedException {
        assertThat(ask(provider(name, _ -> Reply.of(404, error)), id)).isInstanceOf(Found.NoSuch.class);
        for (String other : List.of("", "<h1>Not Found</h1>", "{\"status\":404,\"message\":\"no route\"}")) {
            assertThat(ask(provider(name, _ -> Reply.of(404, other)), id))
                    .isInstanceOfSatisfying(
                            Found.Failed.class,
                            failed -> assertThat(failed.isOurs()).isTrue());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mollie-legacy | tr_1 | {"status":404,"detail":"Payment tr_1 exists, but the wrong mode is used."}
        stripe        | pi_1 | {"error":{"code":"resource_missing","message":"No such payment_intent; a similar object exists in live mode"}}
        """)
    void reportsAKeyOfTheOtherMode(String name, String id, String error) throws InterruptedException {
        assertThat(ask(provider(name, _ -> Reply.of(404, error)), id))
                .isInstanceOfSatisfying(Found.Failed.class, failed -> {
                    assertThat(failed.isOurs()).isTrue();
                    assertThat(failed.why().english()).contains("other mode");
                });
    }

    @Test
    void readsTheOrderNumberOfAMollieOrdersPayment() throws InterruptedException {
        BoundProvider mollie = provider(
                "mollie-legacy",
                got -> Reply.of(
                        got.path().equals("/v2/orders/ord_1")
                                ? "{\"id\":\"ord_1\",\"status\":\"paid\",\"orderNumber\":\"A-1\"}"
                                : "{\"id\":\"tr_1\",\"status\":\"paid\",\"orderId\":\"ord_1\"}"));
        assertThat(((Found.Known) ask(mollie, "tr_1")).events())
                .extracting(PaymentEvent::bizId)
                .containsExactly("A-1");
    }

    @Test
    void skipsListedEventsOfOtherSquareSellers() throws InterruptedException {
        BoundProvider square = provider("square", _ -> Reply.of("{}"));
        square.eventList().orElseThrow().page(SPAN, "", ApiSimulator.tools());
        assertThat(api.questions().getFirst().body()).contains("\"merchant_ids\":[\"OWN\"]");
        Function<String, List<PaymentEvent>> read = seller -> square.readProven(new RawRequest(
                "POST",
                "https",
                "",
                "/",
                List.of(),
                ("{\"event_id\":\"e\",\"merchant_id\":\"" + seller + "\"}").getBytes(StandardCharsets.UTF_8),
                ""));
        assertThat(read.apply("OWN")).hasSize(1);
        assertThat(read.apply("OTHER")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"13000, 100", "90000, 5"})
    void readsLargeStripeEvents(int bytes, int pageSize) throws InterruptedException {
        String event = "{\"id\":\"evt\",\"type\":\"invoice.paid\",\"created\":1,\"pad\":\"" + "x".repeat(bytes) + "\"}";
        BoundProvider stripe = provider(
                "stripe",
                got -> Reply.of(IntStream.range(0, Integer.parseInt(parameter(got, "limit")))
                        .mapToObj(_ -> event)
                        .collect(Collectors.joining(",", "{\"has_more\":true,\"data\":[", "]}"))));
        assertThat(((EventList.Page) stripe.eventList().orElseThrow().page(SPAN, "", ApiSimulator.tools())).events())
                .hasSize(pageSize);
    }

    @Test
    void splitsAPayPalDayThatIsTooLarge(@TempDir Path folder) throws Exception {
        List<Integer> seconds = List.of(0, 1, 2, 3, 4, 5, 21_599, 21_600, 43_199, 43_200, 86_399);
        Function<String, Long> second =
                text -> OffsetDateTime.parse(text, DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxx"))
                                .toEpochSecond()
                        - DAY.getEpochSecond();
        BoundProvider paypal = provider("paypal", got -> {
            List<String> found = seconds.stream()
                    .filter(at -> at >= second.apply(parameter(got, "start_date"))
                            && at <= second.apply(parameter(got, "end_date")))
                    .map(at -> """
                        {"transaction_info":{"transaction_id":"TX%d","transaction_initiation_date":"%s",
                        "transaction_amount":{"currency_code":"USD","value":"1.00"}}}\
                        """.formatted(at, DAY.plusSeconds(at)))
                    .toList();
            return found.size() > 3
                    ? Reply.of(400, "{\"name\":\"RESULTSET_TOO_LARGE\"}")
                    : Reply.of("{\"last_refreshed_datetime\":\"2026-11-30T09:00:00Z\",\"total_pages\":"
                            + Math.min(1, found.size()) + ",\"transaction_details\":[" + String.join(",", found)
                            + "]}");
        });
        assertThat(fetch(paypal, "", folder.resolve("day"))).isEqualTo(new Fetched.Whole(""));
        List<String> lines = Files.readAllLines(folder.resolve("day"));
        assertThat(lines)
                .filteredOn(line -> line.startsWith("\"SB\""))
                .extracting(line -> line.split("\"", -1)[3])
                .isEqualTo(seconds.stream().map(at -> "TX" + at).toList());
        assertThat(lines).containsOnlyOnce("\"FH\",\"01\"", "\"SC\",\"11\"");
    }

    @Test
    void namesPayPalsMissingPermission(@TempDir Path folder) throws Exception {
        assertThat(fetch(provider("paypal", _ -> Reply.of(403, "{}")), "", folder.resolve("day")))
                .isInstanceOfSatisfying(Fetched.Failed.class, failed -> {
                    assertThat(failed.isOurs()).isTrue();
                    assertThat(failed.why().english()).contains("Transaction Search");
                });
    }

    @Test
    void fetchesAdyenReportsOfTheOwnAccountUnderAnyName(@TempDir Path folder) throws Exception {
        BoundProvider adyen = provider("adyen", _ -> Reply.of("rows"));
        String report = "settlement_detail_report_batch_7_2026_11_29.xlsx";
        assertThat(fetch(adyen, report, folder.resolve("report"))).isEqualTo(new Fetched.Whole(""));
        StatementSource source = adyen.statementSource().orElseThrow();
        assertThat(source.isOwnReport(report + ":REPORT_AVAILABLE:true:ShopEU")).isTrue();
        assertThat(source.isOwnReport(report + ":REPORT_AVAILABLE:true:ShopUS")).isFalse();
    }
}
