package tallygate.gateway.admin.api;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction.DeliverMissing;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.books.Settled;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.signature.LetterCase;

/**
 * The API for an account's month end: a period's figures, payouts and workbook, the balances and bank amounts that
 * finance enters, and closing the period. It also exports discrepancies, and requests the delivery of a payment that
 * only a statement lists. The console's pages call the public methods too.
 */
public final class BooksApi {
    private static final Parameter<YearMonth> MONTH = Parameter.of(
            "month",
            ValueType.of(Sentence.of("error.not-a-month"), YearMonth::parse)
                    .filter(month -> month.getYear() >= 2000 && month.getYear() < 3000),
            "such as 2026-03");
    private static final Parameter<LocalDate> FROM =
            Parameter.of("from", ValueType.STATEMENT_DAY, "the first day, instead of a month");
    private static final Parameter<LocalDate> THROUGH =
            Parameter.of("through", ValueType.STATEMENT_DAY, "the last day");
    private static final Parameter<String> FORMAT = Parameter.of(
            "format", ValueType.oneOf("xlsx", "csv"), "xlsx, or csv for a zip of the sheets; default xlsx");
    private static final Parameter<String> SHEET = Parameter.text(
            "sheet",
            "only this one: summary, journal, in-transit, accepted, entries, statement, fees, "
                    + "payouts, discrepancies, days, sources or later");

    /**
     * @param complete every day is reconciled completely, and no balance differs unless an operator has accepted that
     * @param ledgerComplete false while the history of an earlier version is being entered
     * @param settled what the period did to the balance at the provider, by currency
     * @param inTransit the first 1,000 items that explain the differences between statement and ledger, and the rest as
     *     sums
     * @param accepted the differences that remain because an operator has resolved their discrepancies
     * @param closing absent until the period is closed
     */
    public record PeriodView(
            String account,
            String from,
            String through,
            boolean complete,
            boolean ledgerComplete,
            long openDiscrepancies,
            List<DayView> days,
            List<CurrencyView> currencies,
            List<PayoutView> payouts,
            List<SettledView> settled,
            List<InTransitView> inTransit,
            List<DiscrepanciesApi.DiscrepancyView> accepted,
            Optional<ClosingView> closing) {}

    /**
     * @param figures signed decimals in major units, from opening to closing; an unknown one is left out
     * @param status of the balance: agrees, differs or unchecked
     */
    public record SettledView(String currency, Map<String, String> figures, String status, String detail) {
        static SettledView of(Settled settled, Language language) {
            Map<String, String> figures = new LinkedHashMap<>();
            settled.lines()
                    .forEach((code, amount) -> amount.ifPresent(known -> figures.put(code, known.toPlainString())));
            return new SettledView(
                    settled.currency(),
                    figures,
                    settled.balance().status().code(),
                    settled.balance().sentence().in(language));
        }
    }

    public record InTransitView(
            Optional<String> day,
            String order,
            String transaction,
            String figure,
            String amount,
            String currency,
            String detail) {}

    /** @param totals as they were at closing */
    public record ClosingView(
            String closedBy,
            Instant closedAt,
            Map<String, String> totals,
            List<ReportStore.LaterEntry> laterEntries,
            List<String> laterFiles) {}

    /** Decimals in major units. One that is left out is removed. */
    public record EnteredBalances(String currency, Optional<String> opening, Optional<String> closing) {}

    /** @param detection what finds a lost webhook by itself: event-list, statements or none */
    public record CoverageView(String account, Optional<String> lastCompleteDay, String detection) {}

    private final StatementService statements;
    private final PeriodReports reports;
    private final DiscrepancyStore discrepancies;
    private final ApprovalStore approvals;
    private final AdminStore auditLog;
    private final InstantSource clock;

    public BooksApi(
            StatementService statements,
            PeriodReports reports,
            DiscrepancyStore discrepancies,
            ApprovalStore approvals,
            AdminStore auditLog,
            InstantSource clock) {
        this.statements = statements;
        this.reports = reports;
        this.discrepancies = discrepancies;
        this.approvals = approvals;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    public static AdminRoute coverageRoute(Supplier<List<Coverage>> coverage) {
        return AdminRoute.get(
                        "/api/v1/books",
                        Permission.READ,
                        "books.list",
                        _ -> AdminResponse.list(coverage.get().stream()
                                .map(one -> new CoverageView(
                                        one.account(),
                                        one.lastCompleteDay().map(LocalDate::toString),
                                        one.detection().code()))
                                .toList()))
                .lists(CoverageView.class);
    }

    /** @param status complete, incomplete or no-statement */
    public record DayView(String day, String status, long openDiscrepancies, List<String> reasons) {}

    /**
     * Signed decimals in major units, by figure: collected, refunded and disputed; for the statement also fees, other,
     * adjustments, net and payouts. An unknown figure is left out.
     */
    public record CurrencyView(String currency, Map<String, String> ledger, Map<String, String> statement) {
        static CurrencyView of(PeriodReport report, PeriodReport.Figures figures) {
            Map<String, String> ledger = new LinkedHashMap<>();
            Map<String, String> statement = new LinkedHashMap<>();
            Category.booked()
                    .forEach(category ->
                            ledger.put(category.code(), figures.ledger(category).toPlainString()));
            Stream.of(Category.values())
                    .forEach(category -> statement.put(
                            category.code(), figures.statement(category).toPlainString()));
            statement.put("adjustments", figures.adjustments().toPlainString());
            statement.put("net", figures.net().toPlainString());
            for (Settled settled : report.settled()) {
                if (settled.currency().equals(figures.currency())) {
                    List.of("fees", "net", "payouts")
                            .forEach(code -> statement.compute(
                                    code,
                                    (_, _) -> settled.lines()
                                            .getOrDefault(code, Optional.empty())
                                            .map(BigDecimal::toPlainString)
                                            .orElse(null)));
                }
            }
            return new CurrencyView(figures.currency(), ledger, statement);
        }
    }

    /**
     * Amounts are signed decimals in major units.
     *
     * @param status explained, differs or unchecked
     * @param expected the sum of the parts
     * @param amount what reached the bank, if known
     */
    public record PayoutView(
            String id,
            String day,
            String currency,
            String status,
            Map<String, String> parts,
            String expected,
            Optional<String> amount,
            String detail,
            String bankReference) {
        static PayoutView of(Payout payout, Language language) {
            Map<String, String> parts = new LinkedHashMap<>();
            payout.parts()
                    .forEach((category, amount) -> parts.put(
                            category.code(),
                            Amounts.scaled(amount, payout.currency()).toPlainString()));
            parts.put("carried", payout.carried().toPlainString());
            return new PayoutView(
                    payout.id(),
                    payout.day().toString(),
                    payout.currency(),
                    payout.status().code(),
                    parts,
                    payout.expected().toPlainString(),
                    payout.amount()
                            .map(amount ->
                                    Amounts.scaled(amount, payout.currency()).toPlainString()),
                    payout.sentence().in(language),
                    payout.record().bankReference());
        }
    }

    /**
     * @param amount that reached the bank, in major units, such as 74.50
     * @param currency needed only if the payout has several
     * @param day on which it was paid out, if no report says
     */
    public record BankAmount(
            String amount, Optional<String> currency, Optional<String> day, Optional<String> bankReference) {}

    /** @param approval its id; it is done already if approvals are switched off */
    public record DeliveryRequested(String approval) {}

    public List<AdminRoute> routes() {
        return List.of(
                periodRoute("/api/v1/books/{account}", "books.get", this::show).responseType(PeriodView.class),
                periodRoute(
                                "/api/v1/books/{account}/export",
                                "books.export",
                                call -> export(call, StatementsApi.language(call)))
                        .query(FORMAT, SHEET)
                        .responseType(AdminRoute.Workbook.class),
                withPeriod(AdminRoute.post(
                                "/api/v1/books/{account}/balances", Permission.RECONCILE, "books.balances", call -> {
                                    enterBalances(call, call.body(EnteredBalances.class));
                                    return show(call);
                                }))
                        .body(EnteredBalances.class)
                        .responseType(PeriodView.class),
                withPeriod(AdminRoute.post(
                                "/api/v1/books/{account}/close", Permission.RECONCILE, "books.close", call -> {
                                    close(call, Optional.empty());
                                    return show(call);
                                }))
                        .previewedBy("GET /api/v1/books/{account}")
                        .responseType(PeriodView.class),
                AdminRoute.post(
                                "/api/v1/books/{account}/payouts/{payout}",
                                Permission.RECONCILE,
                                "books.payout",
                                call -> {
                                    BankAmount body = call.body(BankAmount.class);
                                    return AdminResponse.ok(PayoutView.of(enterAmount(call, body), Language.ENGLISH));
                                })
                        .body(BankAmount.class)
                        .responseType(PayoutView.class),
                AdminRoute.post(
                                "/api/v1/discrepancies/{id}/deliver",
                                Permission.RECONCILE,
                                "discrepancies.deliver",
                                call -> {
                                    DiscrepanciesApi.Step step = call.body(DiscrepanciesApi.Step.class);
                                    return AdminResponse.json(
                                            202,
                                            new DeliveryRequested(Long.toString(requestDelivery(
                                                    call,
                                                    step.version(),
                                                    step.reason().orElse("")))));
                                })
                        .body(DiscrepanciesApi.Step.class)
                        .responseType(DeliveryRequested.class));
    }

    private static AdminRoute periodRoute(String pattern, String summary, AdminRoute.Action action) {
        return withPeriod(AdminRoute.get(pattern, Permission.READ, summary, action));
    }

    private static AdminRoute withPeriod(AdminRoute route) {
        return route.query(MONTH, FROM, THROUGH, StatementsApi.LANG);
    }

    public Account account(AdminRequest call) {
        return statements
                .account(call.path("account"))
                .orElseThrow(() -> StatementsApi.unknownAccount(call.path("account")));
    }

    public static Period period(AdminRequest call) {
        Optional<Period> month = call.get(MONTH).map(Period::of);
        if (month.isEmpty()) {
            return StatementsApi.period(
                    call.get(FROM).orElseThrow(() -> ProblemException.badRequest(MONTH.name(), "error.no-period")),
                    call.get(THROUGH));
        }
        if (!call.get(FROM).stream().allMatch(month.get().first()::equals)
                || !call.get(THROUGH).stream().allMatch(month.get().last()::equals)) {
            throw ProblemException.badRequest(MONTH.name(), "error.month-with-days");
        }
        return month.get();
    }

    private AdminResponse show(AdminRequest call) {
        PeriodReport report = reports.refresh(account(call), period(call));
        Language language = StatementsApi.language(call);
        return AdminResponse.ok(new PeriodView(
                report.account().source(),
                report.period().first().toString(),
                report.period().last().toString(),
                report.isComplete(),
                report.isLedgerComplete(),
                report.openDiscrepancies(),
                report.days().stream()
                        .map(day -> new DayView(
                                day.day().toString(),
                                day.status().code(),
                                day.openDiscrepancies(),
                                day.reasons().stream()
                                        .map(reason -> reason.in(language))
                                        .toList()))
                        .toList(),
                report.currencies().stream()
                        .map(figures -> CurrencyView.of(report, figures))
                        .toList(),
                report.payouts().stream()
                        .map(payout -> PayoutView.of(payout, language))
                        .toList(),
                report.settled().stream()
                        .map(settled -> SettledView.of(settled, language))
                        .toList(),
                reports.inTransit(report, 1000).stream()
                        .map(item -> new InTransitView(
                                item.day().map(LocalDate::toString),
                                item.order(),
                                item.transaction(),
                                item.figure().code(),
                                item.amount().toPlainString(),
                                item.currency(),
                                item.reason().in(language)))
                        .toList(),
                report.accepted().stream()
                        .map(row -> DiscrepanciesApi.DiscrepancyView.of(row, language))
                        .toList(),
                report.closing().map(closing -> closing(report, closing))));
    }

    private ClosingView closing(PeriodReport report, ReportStore.Closing closing) {
        Map<String, String> totals = new LinkedHashMap<>();
        closing.totals().forEach((figure, amount) -> totals.put(figure, amount.toPlainString()));
        return new ClosingView(
                closing.closedBy(),
                closing.closedAt(),
                totals,
                reports.laterEntries(report),
                reports.laterFiles(report).stream()
                        .map(ReportStore.SourceFile::name)
                        .toList());
    }

    /**
     * Stores the totals of a complete period, so that later changes can be shown against them. Closing prevents no
     * later booking, and may be repeated.
     *
     * @param version the {@link #version} that the user's page showed; 409 if it has changed. The API passes none
     */
    public void close(AdminRequest call, Optional<String> version) {
        reports.checkSums(account(call), period(call));
        PeriodReport report = reports.refresh(account(call), period(call));
        if (!report.isComplete() || !report.isLedgerComplete()) {
            throw ProblemException.conflict(
                    "error.not-closable", report.completeDays(), report.days().size());
        }
        if (version.filter(seen -> !seen.equals(version(report))).isPresent()) {
            throw ProblemException.conflict("error.period-changed");
        }
        reports.store().close(report.account().source(), report.period(), report.totals(), call.actor());
    }

    /**
     * Changes with the period's totals and with each closing, so that nobody closes figures that their page did not
     * show.
     */
    public static String version(PeriodReport report) {
        return Secrets.digest(
                new TreeMap<>(report.totals()) + " " + report.closing().map(ReportStore.Closing::closedAt));
    }

    /** Stores the balances and reconciles the period's last day, which checks them. */
    public void enterBalances(AdminRequest call, EnteredBalances entered) {
        String source = account(call).source();
        Period period = period(call);
        String currency = LetterCase.upper(
                Objects.requireNonNullElse(entered.currency(), "").strip());
        if (!Amounts.isCurrency(currency)) {
            throw ProblemException.badRequest("currency", "error.invalid-currency");
        }
        List<StatedBalance> balances = new ArrayList<>();
        entered.opening()
                .filter(text -> !text.isBlank())
                .ifPresent(text -> balances.add(new StatedBalance(
                        period.first(),
                        false,
                        StatedBalance.Origin.ENTERED,
                        currency,
                        minor("opening", text, currency))));
        entered.closing()
                .filter(text -> !text.isBlank())
                .ifPresent(text -> balances.add(new StatedBalance(
                        period.last(),
                        true,
                        StatedBalance.Origin.ENTERED,
                        currency,
                        minor("closing", text, currency))));
        reports.store().enterBalances(source, period, currency, balances, call.actor());
        DiscrepancyMoves.runAgain(statements, source, Period.of(period.last()));
    }

    /** Also reads an amount as the console prints it, such as {@code 1,097.78}. */
    public static long minor(String field, @Nullable String amount, String currency) {
        int decimals = Amounts.decimals(currency);
        String typed = amount == null
                ? ""
                : amount.strip().replace('−', '-').replaceFirst("^" + Pattern.quote(currency) + "\\s*", "");
        // With three decimals, 1,500 may mean one and a half.
        String grouped = decimals == 3 ? "" : "|[1-9]\\d{0,2}(,\\d{3}){1,3}";
        if (!typed.matches("-?(\\d{1,14}" + grouped + ")" + (decimals == 0 ? "" : "(\\.\\d{1," + decimals + "})?"))) {
            throw ProblemException.badRequest(field, "error.invalid-amount", decimals);
        }
        return Amounts.minor(new BigDecimal(typed.replace(",", "")), currency);
    }

    public AdminResponse export(AdminRequest call, Language language) {
        PeriodReport report = reports.refresh(account(call), period(call));
        List<Spreadsheets.Sheet> all = new ReportSheets(reports, language).of(report, clock.instant());
        List<Spreadsheets.Sheet> sheets = all.stream()
                .filter(sheet -> call.get(SHEET).map(sheet.code()::equals).orElse(true))
                .toList();
        if (sheets.isEmpty()) {
            throw ProblemException.badRequest(
                    "sheet",
                    "error.one-of",
                    all.stream().map(Spreadsheets.Sheet::code).collect(Collectors.joining(", ")));
        }
        String format = call.get(FORMAT).orElse("xlsx");

        auditLog.audit(
                call.actor(),
                "books-export",
                "account",
                report.account().source(),
                report.period().toString());
        String name = report.account().source() + "_" + report.period().first() + "_"
                + report.period().last();
        return format.equals("csv") ? Spreadsheets.csv(name, sheets) : Spreadsheets.xlsx(name, sheets);
    }

    public AdminResponse exportDiscrepancies(AdminRequest call, Set<DiscrepancyStatus> statuses, Language language) {
        return Spreadsheets.csv(
                "discrepancies",
                List.of(new ReportSheets(reports, language).discrepancies(DiscrepanciesApi.query(call, statuses))));
    }

    public Payout payout(AdminRequest call, Optional<String> currency) {
        return reports.payouts(account(call)).find(Set.of(call.path("payout"))).stream()
                .filter(payout ->
                        currency.map(payout.currency()::equalsIgnoreCase).orElse(true))
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("error.no-payout"));
    }

    /** Stores the amount and reconciles the payout's day, which opens or resolves its discrepancy. */
    public Payout enterAmount(AdminRequest call, BankAmount entered) {
        Payout payout = payout(call, entered.currency());
        LocalDate day = entered.day()
                .filter(text -> !text.isBlank() && !payout.isWithdrawal())
                .map(StatementsApi::day)
                .orElse(payout.day());
        var record = new PayoutRecord(
                payout.id(),
                payout.currency(),
                Optional.of(day),
                entered.bankReference().orElse("").strip(),
                false);
        reports.store()
                .enterBankAmount(
                        call.path("account"),
                        record,
                        minor("amount", entered.amount(), payout.currency()),
                        call.actor());
        DiscrepancyMoves.runAgain(statements, call.path("account"), Period.of(day));
        return payout(call, Optional.of(payout.currency()));
    }

    /**
     * Asks for approval to book and deliver a discrepancy's missing payment from its statement row.
     *
     * @return the id of the approval request
     */
    public long requestDelivery(AdminRequest call, Optional<Integer> version, String reason) {
        DiscrepancyRow row =
                discrepancies.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-discrepancy"));
        if (version.isEmpty()) {
            throw ProblemException.badRequest("version", "error.required");
        }
        DiscrepancyFinding finding = row.finding();
        if (row.version() != version.get()
                || row.status() == DiscrepancyStatus.RESOLVED
                || finding.delivery() != DiscrepancyFinding.Delivery.AVAILABLE) {
            throw ProblemException.conflict("error.not-deliverable", row.id());
        }
        return approvals.request(deliveryOf(row), call.actor(), reason);
    }

    public static DeliverMissing deliveryOf(DiscrepancyRow missing) {
        DiscrepancyFinding finding = missing.finding();
        long minor = finding.theirsMinor().orElse(0);
        return new DeliverMissing(
                missing.id(),
                minor,
                Sentence.of(
                        "effect.deliver",
                        finding.reference(),
                        Amounts.text(minor, finding.currency()),
                        finding.bizId().isEmpty() ? "–" : finding.bizId()));
    }
}
