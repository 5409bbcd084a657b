package tallygate.gateway.admin.api;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.operations.OperatorAction.DeliverMissing;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.task.AdminStore;

/** A period's figures, payouts and workbook, the export of discrepancies, and the delivery of a missing payment. */
public final class BooksApi {
    private final StatementService statements;
    private final PeriodReports reports;
    private final DiscrepancyStore discrepancies;
    private final ApprovalStore approvals;
    private final AdminStore auditLog;

    public BooksApi(
            StatementService statements,
            PeriodReports reports,
            DiscrepancyStore discrepancies,
            ApprovalStore approvals,
            AdminStore auditLog) {
        this.statements = statements;
        this.reports = reports;
        this.discrepancies = discrepancies;
        this.approvals = approvals;
        this.auditLog = auditLog;
    }

    /** @param ledgerComplete false while the history of an earlier version is being entered */
    public record PeriodView(
            String account,
            String from,
            String through,
            boolean complete,
            boolean ledgerComplete,
            long openDiscrepancies,
            List<DayView> days,
            List<CurrencyView> currencies,
            List<PayoutView> payouts) {}

    /** @param status complete, incomplete or no-statement */
    public record DayView(String day, String status, long openDiscrepancies, List<String> reasons) {}

    /** Signed decimals in major units, by figure: collected, refunded and disputed; for the statement also fees, other, adjustments, net and payouts. */
    public record CurrencyView(String currency, Map<String, String> ledger, Map<String, String> statement) {
        static CurrencyView of(PeriodReport.Figures figures) {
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
            String detail) {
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
                    payout.sentence().in(language));
        }
    }

    /**
     * @param amount that reached the bank, in major units, such as 74.50
     * @param currency needed only if the payout has several
     */
    public record BankAmount(String amount, Optional<String> currency) {}

    /** @param approval its id; it is done already if approvals are switched off */
    public record DeliveryRequested(String approval) {}

    public List<AdminRoute> routes() {
        return List.of(
                periodRoute("/api/v1/books/{account}", "books.get", this::show).responseType(PeriodView.class),
                periodRoute(
                                "/api/v1/books/{account}/export",
                                "books.export",
                                call -> export(call, StatementsApi.language(call)))
                        .query("format", "xlsx, or csv for a zip of the sheets; default xlsx")
                        .query(
                                "sheet",
                                "only this one: summary, entries, statement, fees, payouts, discrepancies or days")
                        .responseType(AdminRoute.Workbook.class),
                AdminRoute.post(
                                "/api/v1/books/{account}/payouts/{payout}",
                                Permission.RECONCILE,
                                "books.payout",
                                call -> {
                                    BankAmount body = call.body(BankAmount.class);
                                    return AdminResponse.ok(PayoutView.of(
                                            enterAmount(call, body.amount(), body.currency()), Language.ENGLISH));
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
        return AdminRoute.get(pattern, Permission.READ, summary, action)
                .query("month", "such as 2026-03")
                .query("from", "the first day, instead of a month")
                .query("through", "the last day")
                .query("lang", StatementsApi.LANG);
    }

    public Account account(AdminRequest call) {
        return statements
                .account(call.path("account"))
                .orElseThrow(() -> StatementsApi.unknownAccount(call.path("account")));
    }

    public static Period period(AdminRequest call) {
        return call.query("month")
                .map(month -> Period.of(YearMonth.from(StatementsApi.day(month + "-01"))))
                .orElseGet(() -> StatementsApi.period(call.query("from").orElse(""), call.query("through")));
    }

    private AdminResponse show(AdminRequest call) {
        PeriodReport report = reports.of(account(call), period(call));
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
                report.currencies().stream().map(CurrencyView::of).toList(),
                report.payouts().stream()
                        .map(payout -> PayoutView.of(payout, language))
                        .toList()));
    }

    public AdminResponse export(AdminRequest call, Language language) {
        PeriodReport report = reports.of(account(call), period(call));
        List<Spreadsheets.Sheet> all = new ReportSheets(reports, language).of(report);
        List<Spreadsheets.Sheet> sheets = all.stream()
                .filter(sheet -> call.query("sheet").map(sheet.code()::equals).orElse(true))
                .toList();
        if (sheets.isEmpty()) {
            throw ProblemException.badRequest(
                    "sheet",
                    "error.one-of",
                    all.stream().map(Spreadsheets.Sheet::code).collect(Collectors.joining(", ")));
        }
        String format = call.query("format").orElse("xlsx");
        if (!List.of("xlsx", "csv").contains(format)) {
            throw ProblemException.badRequest("format", "error.one-of", "xlsx, csv");
        }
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
    public Payout enterAmount(AdminRequest call, String amount, Optional<String> currency) {
        Payout payout = payout(call, currency);
        int decimals = Amounts.decimals(payout.currency());
        if (!amount.strip().matches("-?\\d{1,14}" + (decimals == 0 ? "" : "(\\.\\d{1," + decimals + "})?"))) {
            throw ProblemException.badRequest("amount", "error.invalid-amount", decimals);
        }
        reports.enterBankAmount(
                account(call), payout, Amounts.minor(new BigDecimal(amount.strip()), payout.currency()), call.actor());
        StatementsApi.start(() -> statements.run(call.path("account"), Period.of(payout.day()), false))
                .ifPresent(job -> job.await(Duration.ofSeconds(5)));
        return payout(call, Optional.of(payout.currency()));
    }

    /** @return the id of the approval request */
    public long requestDelivery(AdminRequest call, Optional<Integer> version, String reason) {
        DiscrepancyRow row =
                discrepancies.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-discrepancy"));
        if (version.isEmpty() || reason.isBlank()) {
            throw ProblemException.badRequest(version.isEmpty() ? "version" : "reason", "error.required");
        }
        DiscrepancyFinding finding = row.finding();
        if (row.version() != version.get()
                || row.status() == DiscrepancyStatus.RESOLVED
                || finding.delivery() != DiscrepancyFinding.Delivery.AVAILABLE) {
            throw ProblemException.conflict("error.not-deliverable", row.id());
        }
        long minor = finding.theirsMinor().orElse(0);
        return approvals.request(
                new DeliverMissing(
                        row.id(),
                        minor,
                        LocalizedText.of(
                                "effect.deliver",
                                finding.reference(),
                                Amounts.text(minor, finding.currency()),
                                finding.bizId().isEmpty() ? "–" : finding.bizId())),
                call.actor(),
                reason);
    }
}
