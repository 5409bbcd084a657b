package tallygate.callback.provider.query;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.read.Decimals;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Builds a day's PayPal settlement report from the transaction search (developer.paypal.com, reporting v1), so that one
 * importer reads both. The report is CSV with amounts in hundredths, marked CR or DR. Each line begins with its type:
 * RH, FH, SH and CH are headers, SB is a transaction, SC and RC are counts, and FF ends the file.
 *
 * The search lags by hours, so a day is fetched only once {@code last_refreshed_datetime} is past its end. A search
 * returns at most 10,000 transactions, so a larger day is read in shorter windows. A retry resumes after the last page
 * written.
 */
final class PayPalTransactions implements StatementSource {
    private static final int PAGE = 500;
    private static final Duration REFRESH = Duration.ofMinutes(30);
    private static final Pattern POSITION = Pattern.compile(
            "page=([0-9]{1,5}) rows=([0-9]{1,8}) bytes=([0-9]{1,12})(?: window=([0-9]{1,6})\\+([0-9]{1,6}))?");
    private static final Pattern TIMESTAMP = Pattern.compile(
            "([0-9]{4})-([0-9]{2})-([0-9]{2})T([0-9]{2}:[0-9]{2}:[0-9]{2})(?:\\.[0-9]+)?(Z|[+-][0-9]{2}:?[0-9]{2})");
    private static final DateTimeFormatter QUERY = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxx", Locale.ROOT);
    private static final List<String> COLUMNS = List.of(
            "Transaction ID",
            "Invoice ID",
            "PayPal Reference ID",
            "PayPal Reference ID Type",
            "Transaction Event Code",
            "Transaction Initiation Date",
            "Transaction Completion Date",
            "Transaction  Debit or Credit",
            "Gross Transaction Amount",
            "Gross Transaction Currency",
            "Fee Debit or Credit",
            "Fee Amount",
            "Fee Currency",
            "Custom Field",
            "Transactional Status");

    /**
     * The resume position.
     *
     * @param start of the search window, in seconds from the start of the day
     * @param length of the window in seconds; it ends with the day at the latest
     */
    private record Position(int page, long rows, long bytes, long start, long length) implements Step {
        static final Position FIRST =
                new Position(1, 0, 0, 0, Duration.ofDays(2).toSeconds());

        static Position of(String token, Path file) throws IOException {
            Matcher parts = POSITION.matcher(token);
            if (!parts.matches() || !Files.exists(file)) {
                return FIRST;
            }
            boolean hasWindow = parts.group(4) != null;
            var found = new Position(
                    Integer.parseInt(parts.group(1)),
                    Long.parseLong(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    hasWindow ? Long.parseLong(parts.group(4)) : FIRST.start,
                    hasWindow ? Long.parseLong(parts.group(5)) : FIRST.length);
            // A shorter file belongs to another node or day, so start over.
            return Files.size(file) >= found.bytes ? found : FIRST;
        }

        String token() {
            return "page=" + page + " rows=" + rows + " bytes=" + bytes + " window=" + start + "+" + length;
        }
    }

    /** The result of reading one page: the next position, or the end of this attempt. */
    private sealed interface Step {}

    private record End(Fetched result) implements Step {}

    /** One search. Both ends are inclusive. */
    private record Window(ZonedDateTime first, ZonedDateTime last, ZonedDateTime lastOfDay) {
        static Window of(Wanted wanted, Position position) {
            ZonedDateTime first = wanted.day().atStartOfDay(wanted.zone()).plusSeconds(position.start());
            ZonedDateTime last = first.plusSeconds(position.length() - 1);
            ZonedDateTime lastOfDay =
                    wanted.day().plusDays(1).atStartOfDay(wanted.zone()).minusSeconds(1);
            return new Window(first, last.isBefore(lastOfDay) ? last : lastOfDay, lastOfDay);
        }

        long seconds() {
            return Duration.between(first, last).toSeconds() + 1;
        }
    }

    private final Api api;
    private final AccessTokenCache tokens;

    PayPalTransactions(Api api, AccessTokenCache tokens) {
        this.api = api;
        this.tokens = tokens;
    }

    @Override
    public Duration readyAfter() {
        return Duration.ofHours(6);
    }

    @Override
    public Fetched fetch(Wanted wanted, Path into, QueryTools tools) throws IOException, InterruptedException {
        Step step = Position.of(wanted.going(), into);
        while (step instanceof Position position) {
            step = switch (tokens.current(tools)) {
                case AccessTokenCache.Grant.None none -> new End(Downloads.failed(none.why()));
                case AccessTokenCache.Grant.Token token ->
                    page(Window.of(wanted, position), position, into, tools, token);
            };
        }
        return ((End) step).result();
    }

    private Step page(Window window, Position position, Path into, QueryTools tools, AccessTokenCache.Grant.Token token)
            throws IOException, InterruptedException {
        String resource = "/v1/reporting/transactions?start_date=" + Api.encoded(QUERY.format(window.first()))
                + "&end_date="
                + Api.encoded(QUERY.format(window.last())) + "&fields=transaction_info&page_size=" + PAGE + "&page="
                + position.page();
        OutboundRequest request = api.withBearer(token.text()).get(resource).within(ApiResult.PAGE_LIMITS);
        return switch (ApiResult.send(request, tools)) {
            case ApiResult.Failure failure
            when failure.needsOperator() -> {
                tokens.invalidate();
                yield new End(new Fetched.Failed(
                        Sentence.of("outcome.query.check-search", failure.why()), true, Optional.empty()));
            }
            case ApiResult.Failure failure ->
                new End(new Fetched.NotYet(
                        failure.why(), position.token(), failure.notBefore().orElse(Duration.ofMinutes(5))));
            case ApiResult.Response response -> {
                try {
                    yield read(response, window, position, into);
                } catch (UnreadableException | ArithmeticException | NumberFormatException e) {
                    yield new End(Fetched.Failed.later(
                            Sentence.of("outcome.query.paypal-unreadable", Sentence.status(response.status()), e)));
                }
            }
        };
    }

    private static Step read(ApiResult.Response response, Window window, Position position, Path into)
            throws UnreadableException, IOException {
        JsonValue page = response.json();
        String error = ApiJson.errorCode(page.scalarAt("/name"));
        if (error.equals("RESULTSET_TOO_LARGE") && position.page() == 1 && window.seconds() > 1) {
            return new Position(1, position.rows(), position.bytes(), position.start(), window.seconds() / 2);
        }
        if (!response.isSuccess()) {
            return new End(Fetched.Failed.later(
                    Sentence.of("outcome.query.named-code", "PayPal", Sentence.status(response.status()), error)));
        }
        boolean coversDay = Moments.iso(zoned(page.scalarAt("/last_refreshed_datetime")))
                .filter(refreshed -> refreshed.isAfter(window.lastOfDay().toInstant()))
                .isPresent();
        if (!coversDay) {
            return new End(new Fetched.NotYet(Sentence.of("outcome.query.paypal-search"), "", REFRESH));
        }
        StringBuilder text = new StringBuilder();
        if (position.bytes() == 0) {
            text.append("\"RH\",\"\",\"A\",\"\",\"011\"\n\"FH\",\"01\"\n");
            line(text, "SH", Stream.of("", "", page.scalarAt("/account_number"), ""));
            line(text, "CH", COLUMNS.stream());
        }
        List<JsonValue> details = page.member("transaction_details").elements();
        for (JsonValue detail : details) {
            row(text, detail);
        }
        long rows = position.rows() + details.size();
        boolean endsWindow = position.page() >= Integer.parseInt(page.scalarAt("/total_pages"));
        boolean endsDay = endsWindow && window.last().equals(window.lastOfDay());
        if (endsDay) {
            line(text, "SC", Stream.of(Long.toString(rows)));
            line(text, "RC", Stream.of(Long.toString(rows)));
            line(text, "FF", Stream.of(""));
        }
        long bytes = write(into, position.bytes(), text.toString());
        if (endsDay) {
            return new End(new Fetched.Whole(""));
        }
        // The next window may be longer, so that one busy minute does not split the rest of the day.
        return endsWindow
                ? new Position(1, rows, bytes, position.start() + window.seconds(), window.seconds() * 2)
                : new Position(position.page() + 1, rows, bytes, position.start(), position.length());
    }

    /** Writes at the last good position, overwriting the output of an interrupted attempt. */
    private static long write(Path file, long at, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(at);
            channel.position(at);
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            return channel.position();
        }
    }

    private static void row(StringBuilder text, JsonValue detail) throws UnreadableException {
        String info = "/transaction_info/";
        BigDecimal gross = Decimals.parse(detail.scalarAt(info + "transaction_amount/value"));
        String feeText = detail.scalarAt(info + "fee_amount/value");
        BigDecimal fee = feeText.isEmpty() ? BigDecimal.ZERO : Decimals.parse(feeText);
        String code = detail.scalarAt(info + "transaction_event_code");
        String status = detail.scalarAt(info + "transaction_status");
        String at = timestamp(detail.scalarAt(info + "transaction_initiation_date"));
        line(
                text,
                "SB",
                Stream.of(
                        detail.scalarAt(info + "transaction_id"),
                        detail.scalarAt(info + "invoice_id"),
                        detail.scalarAt(info + "paypal_reference_id"),
                        detail.scalarAt(info + "paypal_reference_id_type"),
                        code,
                        at,
                        at,
                        gross.signum() < 0 ? "DR" : "CR",
                        hundredths(gross),
                        detail.scalarAt(info + "transaction_amount/currency_code"),
                        fee.signum() > 0 ? "CR" : "DR",
                        feeText.isEmpty() ? "" : hundredths(fee),
                        detail.scalarAt(info + "fee_amount/currency_code"),
                        detail.scalarAt(info + "custom_field"),
                        reportStatus(status)));
    }

    /** The importer decides whether a pending (P) or denied (D) row has moved money. */
    private static String reportStatus(String status) {
        return status.equals("P") || status.equals("D") ? status : "";
    }

    private static String hundredths(BigDecimal major) {
        return major.abs().movePointRight(2).toBigIntegerExact().toString();
    }

    private static String timestamp(String text) throws UnreadableException {
        Matcher timestamp = TIMESTAMP.matcher(text);
        if (!timestamp.matches()) {
            throw ApiJson.missing("transaction_initiation_date");
        }
        String offset =
                timestamp.group(5).equals("Z") ? "+0000" : timestamp.group(5).replace(":", "");
        return timestamp.group(1) + "/" + timestamp.group(2) + "/" + timestamp.group(3) + " " + timestamp.group(4) + " "
                + offset;
    }

    /** PayPal writes {@code +0000}, without a colon. */
    private static String zoned(String text) {
        return text.matches(".*[+-][0-9]{4}")
                ? text.substring(0, text.length() - 2) + ":" + text.substring(text.length() - 2)
                : text;
    }

    private static void line(StringBuilder text, String type, Stream<String> fields) {
        text.append('"').append(type).append("\",");
        text.append(fields.map(field -> "\"" + field.replace("\"", "\"\"").replaceAll("[\\r\\n]", " ") + "\"")
                .collect(Collectors.joining(",")));
        text.append('\n');
    }
}
