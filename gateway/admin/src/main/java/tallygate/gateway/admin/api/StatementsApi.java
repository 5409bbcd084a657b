package tallygate.gateway.admin.api;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.Problem;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.imports.StatementJob;
import tallygate.gateway.reconcile.imports.StatementPreview;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.signature.Header;

/**
 * The API for importing, downloading and removing providers' statements, for reconciling days (a <em>run</em>), and for
 * listing the gateway's queries to providers about payments of unknown outcome.
 *
 * <p>Imports and runs are background jobs. A call normally waits for its job and returns the result. If the job takes
 * too long, or the caller has asked not to wait, it responds 202 with the job to poll.
 */
public final class StatementsApi {
    static final Parameter<String> LANG = Parameter.text("lang", "zh: sentences in Chinese");
    private static final Parameter<LocalDate> THROUGH = Parameter.of(
            "through",
            ValueType.STATEMENT_DAY,
            "the last day of a period that starts with day; a run then lists its results under days");

    private static final Parameter<Boolean> RUN_ASYNC =
            Parameter.flag("async", "true: respond 202 with a job at once instead of after 50 seconds");
    private static final Parameter<Async> UPLOAD_ASYNC = Parameter.of(
            "async",
            new ValueType<>(
                    ValueType.oneOf("true", "false", "import").schema(),
                    Sentence.of("error.one-of", "true, false, import"),
                    StatementsApi::async),
            "true: respond 202 with a job that imports the file and reconciles its days; import: only"
                    + " import it, and respond 202 if that takes over a second");
    private static final Parameter<String> NAME = Parameter.text("name", "file name to display");
    private static final Parameter<String> SHA1 =
            Parameter.text("sha1", "SHA-1 of the uncompressed text, from WeChat Pay's API");
    private static final Parameter<Boolean> DRY_RUN =
            Parameter.flag("dryRun", "true: validate and preview only").as(Parameter.Use.NOT_EMPTY);
    private static final Parameter<Boolean> REPLACE =
            Parameter.of("replace", ValueType.FLAG_WITHOUT_ONE, "true: discard the earlier imports of these days");
    private static final Parameter<LocalDate> DAY = Parameter.of(
                    "day", ValueType.STATEMENT_DAY, "the statement day, such as 2026-03-01")
            .as(Parameter.Use.REQUIRED);
    private static final Parameter<String> ACCOUNT = Parameter.text("account", "filter by account");
    private static final Parameter<Boolean> OPEN = Parameter.flag("open", "true: only open inquiries");

    /** Below the management listener's request timeout. */
    private static final Duration RUN_WAIT = Duration.ofSeconds(50);
    /** Uploads have no request timeout. */
    private static final Duration IMPORT_WAIT = Duration.ofHours(6);

    /** Spares the caller of a small import the polling. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(1);

    private static final Period ALL_DAYS = new Period(LocalDate.EPOCH, LocalDate.of(3000, 1, 1));

    /** What an upload leaves to the background. */
    private enum Async {
        NOTHING,
        IMPORT,
        IMPORT_AND_RUN
    }

    private static Optional<Async> async(String text) {
        return text.equalsIgnoreCase("import")
                ? Optional.of(Async.IMPORT)
                : ValueType.FLAG_WITHOUT_ONE.parse(text).map(isOn -> isOn ? Async.IMPORT_AND_RUN : Async.NOTHING);
    }

    /** @param id of the job that downloads the statement */
    public record FetchRequested(String account, String day, String state, String id) {}

    /** @param rowsKnown rows that the account had already */
    public record Imported(
            String file,
            String sha256,
            long rows,
            long rowsNew,
            long rowsKnown,
            boolean known,
            boolean dryRun,
            StatementPreview preview) {
        public static Imported of(StatementImport.Imported done) {
            return new Imported(
                    done.file(),
                    done.sha256(),
                    done.rows(),
                    done.rowsNew(),
                    done.rowsKnown(),
                    done.wasKnown(),
                    done.dryRun(),
                    done.preview());
        }
    }

    /** @param dryRun match only, without writing or querying the provider */
    public record Wish(@Input(Input.Rule.NOT_EMPTY) Optional<Boolean> dryRun) {}

    /** @param changeClosed required if the file has a day of a closed period */
    public record Removal(Optional<String> reason, Optional<Boolean> changeClosed) {}

    /**
     * The result of a run.
     *
     * @param verdicts row counts by result
     * @param recovered statement rows whose movement was recovered, because its webhook had not come
     * @param pool booked movements that no statement lists yet
     * @param notOpened discrepancies that were not opened, because the account has reached its limit
     * @param certificates the digests of the day's stored results
     * @param reasons why the day is not complete
     */
    public record Run(
            String account,
            String day,
            boolean dryRun,
            boolean complete,
            Map<String, Long> verdicts,
            long recovered,
            long pool,
            long discrepanciesOpened,
            long notOpened,
            List<String> certificates,
            List<String> reasons) {
        public static Run of(RunReport report, Language language) {
            return new Run(
                    report.source(),
                    report.day().toString(),
                    report.dryRun(),
                    report.isComplete(),
                    new TreeMap<>(report.rows()),
                    report.recovered(),
                    report.pool(),
                    report.opened(),
                    report.notOpened(),
                    report.certificates().stream()
                            .map(CompletenessCertificate::digest)
                            .toList(),
                    report.certificates().stream()
                            .flatMap(one -> CompletenessCertificate.reasons(one.json()).stream())
                            .map(reason -> reason.in(language))
                            .distinct()
                            .toList());
        }
    }

    /** The result of a run over several days. */
    public record PeriodRun(String account, String day, String through, boolean complete, List<Run> days) {
        public static PeriodRun of(List<Run> days) {
            return new PeriodRun(
                    days.getFirst().account(),
                    days.getFirst().day(),
                    days.getLast().day(),
                    days.stream().allMatch(Run::complete),
                    days);
        }
    }

    /** @param state reading or taken for a file; wanted, taken, none or given-up for a download */
    public record Statement(
            String account,
            String day,
            String name,
            String state,
            long rows,
            Sentence detail,
            Optional<RowAccounting> accounting,
            Optional<String> sha256) {}

    /**
     * A background import or run.
     *
     * @param state running, done or failed
     * @param day the first day; empty until a file without a requested period has been read
     * @param totalRows of the current phase; 0 if unknown
     * @param run the result for a single day
     * @param runs the result of each day
     * @param refused it failed because of the file, so a retry would fail too
     */
    public record Job(
            String id,
            String account,
            String day,
            String state,
            String phase,
            long rows,
            long totalRows,
            Optional<Imported> imported,
            Optional<Run> run,
            Optional<String> error,
            String through,
            List<Run> runs,
            boolean refused) {
        public static Job of(StatementJob job, Language language) {
            // The state is read first, so that a finished job is never shown without its results.
            String state = !job.isFinished() ? "running" : job.failure().isPresent() ? "failed" : "done";
            List<Run> runs = job.reports().stream()
                    .map(report -> Run.of(report, language))
                    .toList();
            StatementJob.Status status = job.status();
            return new Job(
                    job.id(),
                    job.account(),
                    job.period().map(period -> period.first().toString()).orElse(""),
                    state,
                    status.phase().name().toLowerCase(Locale.ROOT),
                    status.rows(),
                    status.totalRows(),
                    job.imported().stream().findFirst().map(Imported::of),
                    runs.size() == 1 ? Optional.of(runs.getFirst()) : Optional.empty(),
                    job.error().map(error -> error.in(language)),
                    job.period().map(period -> period.last().toString()).orElse(""),
                    runs,
                    job.failure()
                            .filter(BadStatementException.class::isInstance)
                            .isPresent());
        }
    }

    /** A payment of unknown outcome. */
    public record OpenQuestion(
            long id,
            String account,
            String reason,
            String reference,
            String orderId,
            int asked,
            String nextAt,
            String state,
            String answer,
            String detail) {
        static OpenQuestion of(InquiryStore.View view) {
            return new OpenQuestion(
                    view.id(),
                    view.inquiry().source(),
                    view.inquiry().reason().code(),
                    view.inquiry().reference(),
                    view.inquiry().order(),
                    view.attempts(),
                    view.next().toString(),
                    view.state(),
                    view.answer(),
                    view.detail());
        }
    }

    private final StatementService statementService;
    private final StatementStore statements;
    private final FetchStore fetches;
    private final InquiryStore inquiries;

    public StatementsApi(
            StatementService statementService, StatementStore statements, FetchStore fetches, InquiryStore inquiries) {
        this.statementService = statementService;
        this.statements = statements;
        this.fetches = fetches;
        this.inquiries = inquiries;
    }

    public List<AdminRoute> routes() {
        return List.of(
                uploadRoute("/api/v1/statements/{account}", "statements.import-period"),
                uploadRoute("/api/v1/statements/{account}/{day}", "statements.import")
                        .query(THROUGH),
                AdminRoute.get(
                                "/api/v1/statement-jobs/{job}",
                                Permission.RECONCILE,
                                "statements.job",
                                call -> AdminResponse.ok(Job.of(job(statementService, call), language(call))))
                        .query(LANG)
                        .responseType(Job.class),
                AdminRoute.post(
                                "/api/v1/statements/{account}/{day}/run",
                                Permission.RECONCILE,
                                "statements.run",
                                this::run)
                        .query(THROUGH, LANG, RUN_ASYNC)
                        .body(Wish.class)
                        .responseType(Run.class)
                        .orResponds(200, PeriodRun.class)
                        .orResponds(202, Job.class),
                AdminRoute.post(
                                "/api/v1/statements/{account}/{day}/fetch",
                                Permission.RECONCILE,
                                "statements.fetch",
                                this::fetch)
                        .responseType(FetchRequested.class),
                AdminRoute.post(
                                "/api/v1/statement-files/{account}/{sha256}/remove",
                                Permission.RECONCILE,
                                "statements.remove",
                                this::remove)
                        .query(LANG)
                        .body(Removal.class)
                        .responseType(Job.class),
                AdminRoute.get("/api/v1/statements", Permission.READ, "statements.list", this::list)
                        .query(DAY)
                        .lists(Statement.class),
                AdminRoute.get("/api/v1/provider-questions", Permission.READ, "inquiries.list", this::inquiries)
                        .query(ACCOUNT, OPEN)
                        .pages(OpenQuestion.class, Parameter.AFTER_ID));
    }

    private AdminRoute uploadRoute(String pattern, String summary) {
        return AdminRoute.post(pattern, Permission.RECONCILE, summary, this::upload)
                .uploads()
                .query(NAME, SHA1, DRY_RUN, REPLACE, UPLOAD_ASYNC, LANG)
                .responseType(Imported.class)
                .orResponds(202, Job.class);
    }

    /** The language of the sentences in a response. */
    public static Language language(AdminRequest call) {
        return call.get(LANG).orElse("").equals("zh") ? Language.CHINESE : Language.ENGLISH;
    }

    /** @throws ProblemException 400 unless the last day is within a year after the first */
    public static Period period(String first, Optional<String> through) {
        return period(day(first), through.map(text -> THROUGH.type().read("through", text)));
    }

    static Period period(LocalDate from, Optional<LocalDate> through) {
        LocalDate last = through.orElse(from);
        if (last.isBefore(from) || new Period(from, last).isTooLong()) {
            throw ProblemException.badRequest("through", "error.invalid-period");
        }
        return new Period(from, last);
    }

    private AdminResponse upload(AdminRequest call) {
        String account = call.path("account");
        var upload = new StatementService.Upload(
                Optional.ofNullable(call.path().get("day")).map(day -> period(day(day), call.get(THROUGH))),
                call.get(NAME).orElse("api"),
                call.get(SHA1).orElse(""),
                call.actor().name(),
                call.is(REPLACE));
        Async async = call.get(UPLOAD_ASYNC).orElse(Async.NOTHING);
        var step = call.is(DRY_RUN)
                ? StatementService.Step.VALIDATE
                : async == Async.IMPORT_AND_RUN ? StatementService.Step.IMPORT_AND_RUN : StatementService.Step.IMPORT;
        StatementJob job = start(() -> statementService.upload(account, upload, step, folder -> oneFile(call, folder)))
                .orElseThrow(() -> unknownAccount(account));
        Duration wait = async == Async.IMPORT ? SHORT_WAIT : IMPORT_WAIT;
        return async != Async.IMPORT_AND_RUN && succeedsWithin(job, wait, language(call))
                ? AdminResponse.ok(Imported.of(job.imported().getFirst()))
                : accepted(job);
    }

    /** The response describes one file, so a form may hold no more. */
    private static Map<Path, String> oneFile(AdminRequest call, Path folder) throws IOException {
        Map<Path, String> files = call.upload().content().saveIn(folder);
        if (files.size() > 1) {
            throw ProblemException.badRequest("body", "error.several-files", files.size());
        }
        return Map.of(files.keySet().iterator().next(), "");
    }

    private AdminResponse remove(AdminRequest call) {
        Removal removal = call.body(Removal.class);
        StatementJob job =
                remove(statementService, statements, call.path("account"), call.path("sha256"), removal, call);
        return succeedsWithin(job, RUN_WAIT, language(call))
                ? AdminResponse.ok(Job.of(job, language(call)))
                : accepted(job);
    }

    /** Checks and starts the removal of a file, for console and API. */
    public static StatementJob remove(
            StatementService service,
            StatementStore store,
            String account,
            String sha256,
            Removal removal,
            AdminRequest call) {
        String reason = OperatorAction.checkedReason(removal.reason().orElse(""));
        if (store.allFiles(account, ALL_DAYS).stream()
                .noneMatch(file -> file.sha256().equals(sha256))) {
            throw ProblemException.notFound("error.no-statement-file");
        }
        List<Period> closed = store.closedPeriods(account, sha256);
        if (!closed.isEmpty() && !removal.changeClosed().orElse(false)) {
            throw ProblemException.conflict(
                    "error.period-closed",
                    closed.getFirst().first(),
                    closed.getFirst().last());
        }
        return start(() -> service.remove(account, sha256, reason, call.actor()))
                .orElseThrow(() -> unknownAccount(account));
    }

    private static AdminResponse accepted(StatementJob job) {
        return AdminResponse.json(
                202,
                Job.of(job, Language.ENGLISH),
                List.of(new Header("Location", "/api/v1/statement-jobs/" + job.id())));
    }

    public interface JobStarter {
        Optional<StatementJob> start() throws IOException;
    }

    /** Turns a failure to start into a problem response. */
    public static Optional<StatementJob> start(JobStarter starter) {
        try {
            return starter.start();
        } catch (IOException e) {
            throw ProblemException.badRequest("body", "error.unreadable", String.valueOf(e.getMessage()));
        } catch (RejectedExecutionException e) {
            throw new ProblemException(
                    Problem.of(503, "again-later", "Too many jobs", e.getMessage() + "; retry later."));
        }
    }

    /** False if the job is still running. A failure is thrown as its problem response. */
    public static boolean succeedsWithin(StatementJob job, Duration timeout, Language language) {
        if (!job.await(timeout)) {
            return false;
        }
        String error = job.error().map(sentence -> sentence.in(language)).orElse("");
        if (job.failure().isPresent()) {
            throw new ProblemException(failure(job.failure().get() instanceof BadStatementException, error, language));
        }
        return true;
    }

    /** The response for a failed job. */
    public static Problem failure(boolean isRefused, String error, Language language) {
        return isRefused
                ? Problem.of(
                        422, "statement-refused", Sentence.of("job.refused").in(language), error)
                : Problem.of(503, "again-later", "Not finished", error);
    }

    public static StatementJob job(StatementService service, AdminRequest call) {
        return service.job(call.path("job")).orElseThrow(() -> ProblemException.notFound("error.no-statement-job"));
    }

    static ProblemException unknownAccount(String account) {
        return ProblemException.notFound(Sentence.verbatim("Unknown statement account " + account
                + ": it must be configured under statements and used by an endpoint."));
    }

    private AdminResponse run(AdminRequest call) {
        String account = call.path("account");
        boolean dryRun = call.body(Wish.class).dryRun().orElse(false);
        StatementJob job = start(
                        () -> statementService.run(account, period(day(call.path("day")), call.get(THROUGH)), dryRun))
                .orElseThrow(() -> unknownAccount(account));
        if (call.is(RUN_ASYNC) || !succeedsWithin(job, RUN_WAIT, language(call))) {
            return accepted(job);
        }
        List<Run> runs = Job.of(job, language(call)).runs();
        return AdminResponse.ok(call.get(THROUGH).isPresent() ? PeriodRun.of(runs) : runs.getFirst());
    }

    private AdminResponse fetch(AdminRequest call) {
        String account = call.path("account");
        Optional<StatementJob> job = start(() -> statementService.fetch(account, day(call.path("day"))));
        if (job.isEmpty()) {
            throw new ProblemException(Problem.of(
                    422,
                    "not-fetchable",
                    "Cannot be fetched",
                    "Account " + account
                            + " has no endpoint with API credentials for daily statements. Import the file instead."));
        }
        return AdminResponse.json(
                202,
                new FetchRequested(
                        account, call.path("day"), "wanted", job.get().id()));
    }

    private AdminResponse list(AdminRequest call) {
        LocalDate day = call.require(DAY);
        List<Statement> found = new ArrayList<>();
        for (String account : statementService.accounts()) {
            statements
                    .allFiles(account, Period.of(day))
                    .forEach(file -> found.add(new Statement(
                            account,
                            day.toString(),
                            file.name(),
                            file.isImported() ? "taken" : "reading",
                            file.rowsNew() + file.rowsKnown(),
                            Sentence.EMPTY,
                            file.isFund()
                                    ? Optional.empty()
                                    : Optional.of(RowAccounting.of(file, statements.rowTotals(file.id()))),
                            Optional.of(file.sha256()))));
        }
        fetches.ofDay(day)
                .forEach(fetch -> found.add(new Statement(
                        fetch.item().source(),
                        day.toString(),
                        "fetch",
                        fetch.state(),
                        0,
                        fetch.detail(),
                        Optional.empty(),
                        Optional.empty())));
        return AdminResponse.list(found);
    }

    private AdminResponse inquiries(AdminRequest call) {
        int limit = call.limit();
        List<OpenQuestion> found = inquiries.list(call.get(ACCOUNT), call.is(OPEN), call.beforeId(), limit + 1).stream()
                .map(OpenQuestion::of)
                .toList();
        return AdminResponse.ok(Page.of(found, limit, one -> Long.toString(one.id())));
    }

    /** @throws ProblemException 400 if the text is not a date */
    public static LocalDate day(String text) {
        return ValueType.STATEMENT_DAY.read("day", text);
    }
}
