package tallygate.gateway.admin.console;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.imports.StatementJob;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.signature.Header;

/** Console pages for uploading and previewing statements, following jobs and downloading certificates. */
public final class UploadPages {
    /** Longer jobs get a progress page. */
    private static final Duration WAIT = Duration.ofSeconds(5);

    private final Views views;
    private final StatementService statementService;
    private final StatementStore statements;

    public UploadPages(Views views, StatementService statementService, StatementStore statements) {
        this.views = views;
        this.statementService = statementService;
        this.statements = statements;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/statements/upload", Permission.RECONCILE, this::form),
                AdminRoute.post("/statements/upload", Permission.RECONCILE, this::upload)
                        .uploads(),
                AdminRoute.get("/statements/jobs/{job}", Permission.RECONCILE, this::job),
                AdminRoute.post("/statements/jobs/{job}/import", Permission.RECONCILE, this::confirm),
                AdminRoute.post("/statements/remove", Permission.RECONCILE, this::remove),
                AdminRoute.post("/statements/run", Permission.RECONCILE, this::run),
                AdminRoute.get("/statements/certificates/{day}/{endpoint}", Permission.READ, this::certificate));
    }

    private AdminResponse form(AdminRequest call) {
        return views.page(
                call,
                "upload",
                Map.of(
                        "accounts",
                        List.copyOf(statementService.accounts()),
                        "text",
                        StatementPages.messages(views.context(call))));
    }

    private AdminResponse upload(AdminRequest call) {
        Map<String, String> fields = call.upload().fields();
        var upload = new StatementService.Upload(
                period(Optional.ofNullable(fields.get("day")), Optional.ofNullable(fields.get("through"))),
                "",
                fields.getOrDefault("sha1", "").strip(),
                call.actor().name(),
                fields.containsKey("replace"));
        var step = call.query("preview").isPresent() || upload.period().isEmpty()
                ? StatementService.Step.PREVIEW
                : StatementService.Step.IMPORT_AND_RUN;
        return follow(
                call,
                StatementsApi.start(() -> statementService.upload(
                                fields.getOrDefault("account", ""),
                                upload,
                                step,
                                call.upload().content()::saveIn))
                        .orElseThrow(UploadPages::unknownAccount));
    }

    private AdminResponse confirm(AdminRequest call) {
        return follow(
                call,
                StatementsApi.start(() -> statementService.confirm(
                                call.path("job"),
                                period(call.form("day"), call.form("through")),
                                call.actor().name()))
                        .orElseThrow(() -> ProblemException.notFound(Sentence.verbatim(
                                StatementPages.messages(views.context(call)).get("preview.gone")))));
    }

    private AdminResponse run(AdminRequest call) {
        return follow(
                call,
                StatementsApi.start(() -> statementService.run(
                                call.requiredField("account"),
                                StatementsApi.period(call.requiredField("day"), call.form("through")),
                                false))
                        .orElseThrow(UploadPages::unknownAccount));
    }

    private AdminResponse remove(AdminRequest call) {
        List<String> digestAndAccount = List.of(call.requiredField("file").split(" ", 2));
        var removal = new StatementsApi.Removal(
                call.form("reason"), call.form("changeClosed").map(Boolean::valueOf));
        StatementJob job = StatementsApi.remove(
                statementService, statements, digestAndAccount.getLast(), digestAndAccount.getFirst(), removal, call);
        return StatementsApi.succeedsWithin(job, WAIT, StatementPages.language(views.context(call)))
                ? Notice.done("notice.file-removed")
                        .showOnFormPage(call, job.reports().isEmpty() ? "/statements" : result(job))
                : progress(call, job);
    }

    private static ProblemException unknownAccount() {
        return ProblemException.badRequest("account", "error.no-statement-settings");
    }

    private static Optional<Period> period(Optional<String> day, Optional<String> through) {
        return day.filter(text -> !text.isEmpty())
                .map(first -> StatementsApi.period(first, through.filter(text -> !text.isEmpty())));
    }

    /**
     * Waits briefly for the job. Redirects to the result if it has reconciled days, and otherwise to the job's page.
     */
    private AdminResponse follow(AdminRequest call, StatementJob job) {
        boolean reconciled = StatementsApi.succeedsWithin(job, WAIT, StatementPages.language(views.context(call)))
                && !job.reports().isEmpty();
        boolean isRepeat = !job.imported().isEmpty() && job.imported().stream().allMatch(file -> file.wasKnown());
        return reconciled
                ? Notice.done(isRepeat ? "notice.file-known" : "notice.reconciled")
                        .showOn(call, result(job))
                : progress(call, job);
    }

    /** Redirects to the job's page. The link names the form's page, to which the user returns if the job fails. */
    private static AdminResponse progress(AdminRequest call, StatementJob job) {
        return AdminResponse.seeOther("/statements/jobs/" + job.id()
                + call.formPage().map(page -> "?back=" + LocalUrls.encode(page)).orElse(""));
    }

    /** One day's certificates, or the figures of a longer period. */
    private static String result(StatementJob job) {
        Period days = new Period(
                job.reports().getFirst().day(), job.reports().getLast().day());
        return days.isOneDay() ? "/statements?day=" + days.first() : BookListings.address(job.account(), "", days);
    }

    /** The job's page: its progress while it runs, and then its result or the preview of its files. */
    private AdminResponse job(AdminRequest call) {
        StatementJob job = StatementsApi.job(statementService, call);
        PageContext page = views.context(call);
        Language language = StatementPages.language(page);
        boolean finished = StatementsApi.succeedsWithin(job, Duration.ZERO, language);
        if (finished && !job.reports().isEmpty()) {
            return follow(call, job);
        }
        Messages text = StatementPages.messages(page);
        if (finished) {
            return job.imported().isEmpty()
                    ? AdminResponse.seeOther("/statements")
                    : views.page(call, "statementPreview", Map.of("job", job, "text", text, "gaps", gaps(job)));
        }
        Map<String, Object> values = Map.of("job", StatementsApi.Job.of(job, language), "text", text);
        return new AdminResponse.Whole(new HttpReply(
                200,
                List.of(new Header("Refresh", "2")),
                "text/html; charset=utf-8",
                views.text(page, "statementProgress", values).getBytes(StandardCharsets.UTF_8)));
    }

    /** The days of the uploaded period that one of the uploaded statement formats does not cover. */
    private static String gaps(StatementJob job) {
        Map<String, Set<LocalDate>> byFormat = job.imported().stream()
                .filter(file -> file.preview().coversDays())
                .collect(Collectors.groupingBy(
                        file -> file.preview().format(),
                        Collectors.flatMapping(file -> file.period().days().stream(), Collectors.toSet())));
        return job.period().orElseThrow().days().stream()
                .filter(day -> byFormat.values().stream().anyMatch(days -> !days.contains(day)))
                .map(LocalDate::toString)
                .collect(Collectors.joining(", "));
    }

    private AdminResponse certificate(AdminRequest call) {
        LocalDate day = StatementsApi.day(call.path("day"));
        StoredCertificate found = statements.certificates(day).stream()
                .filter(one -> one.endpoint().equals(call.path("endpoint")))
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("error.no-certificate", call.path("endpoint"), day));
        String name = "certificate-" + found.endpoint().replaceAll("[^A-Za-z0-9._-]", "_") + "-" + day + ".json";
        return new AdminResponse.Chunked(
                "application/json",
                List.of(
                        new Header("Content-Disposition", "attachment; filename=\"" + name + "\""),
                        new Header("Tallygate-Digest", found.digest())),
                List.of(found.body().getBytes(StandardCharsets.UTF_8)).iterator());
    }
}
