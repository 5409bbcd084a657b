package tallygate.callback.provider.query;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;

/**
 * Downloads Adyen's settlement detail reports (docs.adyen.com, reporting, automatic download). A
 * {@code REPORT_AVAILABLE} notification names the report. The URL is built from that name rather than taken from the
 * notification, so the API key is sent only to Adyen.
 */
final class AdyenReports implements StatementSource {
    /** Names can include a date or an identifier. A format that the importer cannot read raises an alert there. */
    private static final Pattern SETTLEMENT = Pattern.compile("(?i)[\\w .-]*settlement_details?_report[\\w .-]*");

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "adyen",
            List.of(
                    QueryDefinition.secret(
                            "report-api-key", "the API key of a report user: settlement reports are fetched with it"),
                    QueryDefinition.plain("report-account", "the merchant account whose reports are fetched")),
            keys -> {
                Api api = keys.api("https://ca-live.adyen.com", "https://ca-test.adyen.com");
                return keys.has("report-api-key", "report-account")
                        ? Queries.NONE.with(new AdyenReports(
                                api.withHeader("X-API-Key", keys.text("report-api-key")), keys.text("report-account")))
                        : Queries.NONE;
            });

    private final Api api;
    private final String account;

    AdyenReports(Api api, String account) {
        this.api = api;
        this.account = account;
    }

    @Override
    public Duration readyAfter() {
        return Duration.ZERO;
    }

    @Override
    public boolean isByDay() {
        return false;
    }

    /** Batch numbers repeat across merchant accounts. The notification's event id ends with its account. */
    @Override
    public boolean isOwnReport(String eventId) {
        return eventId.endsWith(":REPORT_AVAILABLE:true") || eventId.endsWith(":REPORT_AVAILABLE:true:" + account);
    }

    @Override
    public Fetched fetch(Wanted wanted, Path into, QueryTools tools) throws IOException, InterruptedException {
        if (!SETTLEMENT.matcher(wanted.report()).matches()) {
            return new Fetched.NothingThatDay(Sentence.of("outcome.query.adyen-report", wanted.report()));
        }
        OutboundRequest request = api.get(
                "/reports/download/MerchantAccount/" + Api.encoded(account) + "/" + Api.encoded(wanted.report()));
        return Downloads.into(into, request, wanted.bytesMax(), tools).orElse(new Fetched.Whole(""));
    }
}
