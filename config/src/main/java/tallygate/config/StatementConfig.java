package tallygate.config;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.UnfitException;

/**
 * Reconciliation settings for one provider account.
 *
 * @param merchants empty accepts any merchant number
 * @param statesMerchants false if the endpoints' merchants apply instead
 * @param zone empty uses the format's default
 * @param poolBills statements that may omit a payment before it is reported; empty uses the format's default
 * @param orderPrefix of the shop's order numbers; rows without it belong to another system
 * @param folder the watched folder, if any
 * @param discrepanciesMax the limit per run
 * @param csv for {@code format: csv} only
 * @param journal the names of the journal's accounts that are set, by role
 */
public record StatementConfig(
        String account,
        String format,
        List<String> merchants,
        boolean statesMerchants,
        Optional<ZoneId> zone,
        Optional<Integer> poolBills,
        String orderPrefix,
        Recover recover,
        int recoverMax,
        Optional<Path> folder,
        Fetch fetch,
        int discrepanciesMax,
        Fees fees,
        Optional<CsvConfig> csv,
        Reading reading,
        Map<String, String> journal) {

    /** How to interpret ambiguous values. */
    public record Reading(
            String dateOrder,
            String decimalSeparator,
            List<String> nonPaymentKinds,
            String currency,
            Optional<Charset> charset) {}

    /** Whether to recover a transaction that has no webhook. */
    public enum Recover {
        /** Left to an operator. */
        NEVER,
        /** Recovered if the provider's API confirms it. */
        ASK,
        /** Recovered from the statement alone. */
        STATEMENT
    }

    /**
     * Statement downloads.
     *
     * @param isOn statements are downloaded if an endpoint has the keys
     * @param isStated the configuration sets {@code fetch}
     * @param after the delay from the end of the day; empty uses the provider's default
     * @param days how far back missing statements are fetched
     */
    public record Fetch(boolean isOn, boolean isStated, Optional<Duration> after, int days) {
        public boolean isRequested() {
            return isOn && isStated;
        }
    }

    /**
     * The agreed fees.
     *
     * @param percent a decimal number; empty disables the fee check
     */
    public record Fees(Optional<String> percent, int fixedMinor) {}

    /** The built-in formats are named after their providers. */
    public static final List<String> FORMATS =
            List.of("wechat", "alipay", "unionpay", "stripe", "paypal", "adyen", "square", "mollie", "razorpay", "csv");

    private static final Key<String> FORMAT = Key.of("statement.format", Kinds.choice(FORMATS));
    private static final Key<List<String>> MERCHANTS =
            Key.optional("statement.merchants", Kinds.list(Kinds.line(100), 0, 100));
    private static final Key<ZoneId> ZONE = Key.optional(
            "statement.zone",
            Kinds.text(StatementConfig::zone, ZoneId::getId, BilingualText.of("statement.zone.format"), "^.+$"));
    private static final Key<Integer> POOL_BILLS = Key.optional("statement.pool-bills", Kinds.integer(1, 60));
    private static final Key<String> ORDER_PREFIX = Key.optional("statement.order-prefix", Kinds.line(60));
    private static final Key<Recover> RECOVER =
            Key.of("statement.recover", Kinds.choice(Recover.class)).or("ask");
    private static final Key<Integer> RECOVER_MAX =
            Key.of("statement.recover-max", Kinds.integer(0, 100_000)).or("100");
    private static final Key<Path> FOLDER = Key.optional(
            "statement.folder",
            Kinds.text(StatementConfig::folder, Path::toString, BilingualText.of("statement.folder.format"), "^.+$"));

    private static final Key<String> FETCH = Key.optional("statement.fetch", Kinds.choice(List.of("on", "off")));
    private static final Key<Duration> FETCH_AFTER = Key.optional("statement.fetch-after", Kinds.duration("0s", "3d"));
    private static final Key<Integer> FETCH_DAYS =
            Key.of("statement.fetch-days", Kinds.integer(1, 90)).or("7");
    private static final Key<Integer> DISCREPANCIES_MAX =
            Key.of("statement.discrepancies-max", Kinds.integer(1, 1_000_000)).or("1000");
    private static final Key<String> FEE_PERCENT = Key.optional(
            "statement.fee-percent",
            Kinds.text(
                    StatementConfig::percent,
                    text -> text,
                    BilingualText.of("statement.fee-percent.format"),
                    "^[0-9]{1,2}(\\.[0-9]{1,4})?$"));
    private static final Key<Integer> FEE_FIXED =
            Key.of("statement.fee-fixed", Kinds.integer(0, 1_000_000)).or("0");

    private static final Key<Charset> CHARSET = Key.optional("statement.charset", CsvConfig.CHARSET.kind());
    private static final Key<String> DATE_ORDER = Key.of(
                    "statement.date-order", Kinds.choice(List.of("auto", "day-first", "month-first")))
            .or("auto");
    private static final Key<String> DECIMAL_SEPARATOR = Key.of(
                    "statement.decimal-separator", Kinds.choice(List.of("auto", "point", "comma")))
            .or("auto");
    private static final Key<List<String>> NON_PAYMENT_KINDS = Key.of(
                    "statement.non-payment-kinds", Kinds.list(Kinds.line(64), 0, 100))
            .or("[]");

    private static final Key<String> CURRENCY =
            Key.optional("statement.currency", Kinds.choice(List.of("USD", "CAD", "AUD", "GBP", "EUR", "JPY")));

    private static final List<Key<String>> JOURNAL = Stream.of(
                    "balance", "bank", "sales", "refunds", "disputes", "fees", "other")
            .map(role -> Key.of("journal." + role, Kinds.line(100)).orAbsent(BilingualText.of("journal.default")))
            .toList();

    static final Group GROUP = Group.of(
                    "statements.ACCOUNT",
                    "statement.section",
                    FORMAT,
                    MERCHANTS,
                    ZONE,
                    POOL_BILLS,
                    ORDER_PREFIX,
                    RECOVER,
                    RECOVER_MAX,
                    FOLDER,
                    FETCH,
                    FETCH_AFTER,
                    FETCH_DAYS,
                    DISCREPANCIES_MAX,
                    FEE_PERCENT,
                    FEE_FIXED,
                    CHARSET,
                    DATE_ORDER,
                    DECIMAL_SEPARATOR,
                    NON_PAYMENT_KINDS,
                    CURRENCY)
            .with(
                    Group.Branch.one("csv", CsvConfig.GROUP),
                    Group.Branch.one(
                            "journal",
                            Group.of("statements.ACCOUNT.journal", "journal.section")
                                    .plus(JOURNAL)));

    static Optional<StatementConfig> from(String account, Section section) {
        Optional<String> format = section.required(FORMAT);
        boolean isCsv = format.equals(Optional.of("csv"));
        if (isCsv != section.isWritten("csv")) {
            section.problem("csv", isCsv ? "is missing; it names the columns" : "is allowed only with format: csv");
        }
        Optional<CsvConfig> csv =
                isCsv && section.isWritten("csv") ? Optional.of(section.one("csv", CsvConfig::from)) : Optional.empty();
        Optional<List<String>> merchants = section.optional(MERCHANTS);
        Optional<ZoneId> zone = section.optional(ZONE);
        Optional<Integer> poolBills = section.optional(POOL_BILLS);
        String orderPrefix = section.optional(ORDER_PREFIX).orElse("");
        Recover recover = section.value(RECOVER);
        int recoverMax = section.value(RECOVER_MAX);
        Optional<Path> folder = section.optional(FOLDER);
        Optional<String> stated = section.optional(FETCH);
        boolean isFetched = stated.map("on"::equals).orElse(folder.isEmpty() && !isCsv);
        Fetch fetch =
                new Fetch(isFetched, stated.isPresent(), section.optional(FETCH_AFTER), section.value(FETCH_DAYS));
        int discrepanciesMax = section.value(DISCREPANCIES_MAX);
        Fees fees = new Fees(section.optional(FEE_PERCENT), section.value(FEE_FIXED));
        Reading reading = new Reading(
                section.value(DATE_ORDER),
                section.value(DECIMAL_SEPARATOR),
                section.value(NON_PAYMENT_KINDS),
                section.optional(CURRENCY).orElse(""),
                section.optional(CHARSET)
                        .or(() -> csv.map(CsvConfig::charset).filter(named -> !named.equals(StandardCharsets.UTF_8))));
        Map<String, String> journal = section.one("journal", StatementConfig::journal);
        if (fees.percent().isEmpty()) {
            section.warnUnused("without fee-percent; for a flat fee write fee-percent: 0", "fee-fixed");
        }
        if (!fetch.isOn()) {
            section.warnUnused("unless fetch is on", "fetch-days");
        }
        return format.map(word -> new StatementConfig(
                account,
                word,
                List.copyOf(merchants.orElse(List.of())),
                merchants.isPresent(),
                zone,
                poolBills,
                orderPrefix,
                recover,
                recoverMax,
                folder,
                fetch,
                discrepanciesMax,
                fees,
                csv,
                reading,
                journal));
    }

    private static Map<String, String> journal(Section section) {
        Map<String, String> names = new TreeMap<>();
        JOURNAL.forEach(key -> section.optional(key).ifPresent(name -> names.put(key.name(), name)));
        return names;
    }

    private static String percent(String text) {
        if (!text.matches("[0-9]{1,2}(\\.[0-9]{1,4})?")) {
            throw new UnfitException("is not a valid percentage");
        }
        return text;
    }

    private static Path folder(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException _) {
            throw new UnfitException("is not a path");
        }
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException _) {
            throw new UnfitException("is not a time zone");
        }
    }
}
