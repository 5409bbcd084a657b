package tallygate.callback.provider.query;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Downloads a day's activity, payouts and balances from Stripe (docs.stripe.com/reports/api). Report runs are
 * asynchronous, so a retry polls the existing run. Needs a live key that may write reports.
 */
final class StripeReports implements StatementSource {
    private static final Set<String> FILE_HOSTS = Set.of("files.stripe.com");
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
    private static final Duration NO_DATA_YET = Duration.ofMinutes(30);
    private static final List<String> COLUMNS = List.of(
            "balance_transaction_id",
            "created_utc",
            "currency",
            "gross",
            "fee",
            "net",
            "reporting_category",
            "source_id",
            "charge_id",
            "payment_intent_id",
            "customer_facing_amount",
            "customer_facing_currency");

    private static final String PAYOUTS = "payouts";
    private static final String BALANCE = "balance";
    private static final String PAYOUT_ROWS = "payout-rows";

    private final Api api;
    private final List<String> orderFields;

    StripeReports(Api api, List<String> orderFields) {
        this.api = api;
        this.orderFields = orderFields;
    }

    /** The last exists only for accounts with automatic payouts. */
    @Override
    public List<String> supplements() {
        return List.of(PAYOUTS, BALANCE, PAYOUT_ROWS);
    }

    /** Data are prepared twice a day. */
    @Override
    public Duration readyAfter() {
        return Duration.ofHours(12);
    }

    @Override
    public Fetched fetch(Wanted wanted, Path into, QueryTools tools) throws IOException, InterruptedException {
        boolean isRequested = wanted.going().matches("frr_[A-Za-z0-9_]{1,200}");
        OutboundRequest request = isRequested
                ? api.get("/v1/reporting/report_runs/" + Api.encoded(wanted.going()))
                : api.postForm("/v1/reporting/report_runs", runParameters(wanted));
        return Downloads.read(
                ApiResult.send(request, tools), "Stripe", response -> handleResponse(response, wanted, into, tools));
    }

    private String runParameters(Wanted wanted) {
        long from = wanted.day().atStartOfDay(wanted.zone()).toEpochSecond();
        long to = wanted.day().plusDays(1).atStartOfDay(wanted.zone()).toEpochSecond();
        List<String> movements = Stream.concat(
                        COLUMNS.stream(),
                        (orderFields.isEmpty() ? Stream.of("order_id", "orderId") : orderFields.stream())
                                .map(field -> "payment_metadata[" + field.replaceFirst(".*[./]", "") + "]")
                                .distinct())
                .toList();
        record Report(String type, List<String> columns) {}
        Report report = switch (wanted.kind()) {
            case PAYOUTS ->
                new Report(
                        "payouts.itemized.3",
                        List.of(
                                "payout_id",
                                "effective_at_utc",
                                "currency",
                                "gross",
                                "fee",
                                "net",
                                "reporting_category",
                                "balance_transaction_id",
                                "payout_status",
                                "trace_id"));
            case BALANCE -> new Report("balance.summary.1", List.of());
            case PAYOUT_ROWS ->
                new Report(
                        "payout_reconciliation.itemized.5",
                        Stream.concat(
                                        Stream.of("automatic_payout_id", "automatic_payout_effective_at_utc"),
                                        movements.stream())
                                .toList());
            default -> new Report("balance_change_from_activity.itemized.3", movements);
        };
        Stream<String> fixed = Stream.of(
                "report_type=" + report.type(),
                "parameters%5Binterval_start%5D=" + from,
                "parameters%5Binterval_end%5D=" + to);
        Stream<String> columns =
                report.columns().stream().map(column -> "parameters%5Bcolumns%5D%5B%5D=" + Api.encoded(column));
        return Stream.concat(fixed, columns).collect(Collectors.joining("&"));
    }

    private Fetched handleResponse(ApiResult.Response response, Wanted wanted, Path into, QueryTools tools)
            throws UnreadableException, IOException, InterruptedException {
        JsonValue run = response.json();
        String id = run.scalarAt("/id");
        if (!response.isSuccess() || id.isEmpty()) {
            Sentence why = Sentence.of(
                    "outcome.query.named-code",
                    "Stripe",
                    Sentence.status(response.status()),
                    run.scalarAt("/error/code"));
            return wanted.going().isEmpty() && response.status() == 400
                    ? new Fetched.NotYet(Sentence.of("outcome.query.stripe-no-data", why), "", NO_DATA_YET)
                    : new Fetched.NotYet(
                            Sentence.of(
                                    "outcome.query.stripe-report",
                                    Sentence.status(response.status()),
                                    run.scalarAt("/error/code")),
                            "",
                            POLL_INTERVAL);
        }
        return switch (run.scalarAt("/status")) {
            case "succeeded" -> download(run.scalarAt("/result/url"), wanted, into, tools);
            case "failed" -> new Fetched.NotYet(Sentence.of("outcome.query.stripe-run"), "", NO_DATA_YET);
            default -> new Fetched.NotYet(Sentence.of("outcome.query.stripe-generating"), id, POLL_INTERVAL);
        };
    }

    private Fetched download(String link, Wanted wanted, Path into, QueryTools tools)
            throws IOException, InterruptedException {
        Optional<Destination> file = file(link);
        if (file.isEmpty()) {
            return Fetched.Failed.later(Sentence.of("outcome.query.stripe-host"));
        }
        OutboundRequest request = api.withHeaders(OutboundRequest.get(file.get()));
        return Downloads.into(into, request, wanted.bytesMax(), tools).orElse(new Fetched.Whole(""));
    }

    /** The API key is sent only to Stripe or the configured API address. */
    private Optional<Destination> file(String link) {
        Optional<String> apiResource = api.resourceOf(link);
        if (apiResource.isPresent()) {
            return apiResource.map(api::at);
        }
        try {
            URI url = URI.create(link);
            boolean isStripeHost = !api.isConfigured()
                    && "https".equals(url.getScheme())
                    && url.getHost() != null
                    && FILE_HOSTS.contains(url.getHost());
            return isStripeHost ? Optional.of(new Destination.Listed(url, FILE_HOSTS)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
