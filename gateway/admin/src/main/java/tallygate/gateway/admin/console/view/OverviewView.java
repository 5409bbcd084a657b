package tallygate.gateway.admin.console.view;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.admin.api.AlertsApi;
import tallygate.gateway.alert.AlertKind.Runbook;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.RecentDeliveries;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.publicurl.UrlStatus;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.TaskCounts;

/**
 * What the console's start page shows, as read at one moment.
 *
 * @param rejections the payments and refunds whose webhook failed verification, and that were not stored since
 * @param recent this node's latest delivery results
 * @param noticedTokens the tokens of users whom the identity provider has lately demoted
 */
public record OverviewView(
        TaskCounts counts,
        OperationsStore.Waiting waiting,

        List<EndpointService.EndpointUse> endpoints,
        List<LaneView> routes,
        List<RejectedPayments.Missing> rejections,

        List<AlertsApi.AlertView> alerts,
        List<Incident> incidents,
        RecentDeliveries recent,
        List<UrlStatus> publicUrls,
        List<AccessToken> noticedTokens) {
    /** Webhooks are reported as arriving for this long after the last one. */
    private static final Duration EVIDENCE = Duration.ofMinutes(10);

    private static final Duration LATE = Duration.ofMinutes(1);

    /** A status message with a link to its details. */
    public record Verdict(String tone, String title, String text, String link) {
        /** The CSS class of its icon. */
        public String sign() {
            return switch (tone) {
                case "fault" -> "failed";
                case "wait" -> "warn";
                case "good" -> "success";
                default -> "idle";
            };
        }
    }

    /** The route whose due tasks have waited longest, if they are late. */
    Optional<TaskCounts.Age> late() {
        return counts.oldestDue().stream()
                .max(Comparator.comparing(TaskCounts.Age::due))
                .filter(age -> age.due().compareTo(LATE) > 0);
    }

    /** Whether webhooks arrive, deliveries go out and the books agree. Each is called good only on evidence. */
    public List<Verdict> verdicts(PageContext context, Attention attention, List<Coverage> coverage) {
        CoverageSummary books = CoverageSummary.of(context, coverage);
        boolean booksDiffer = attention.concerns(Runbook.RECONCILIATION);
        String discrepancies = waiting.discrepancies() == 0
                ? context.text("reconciliation.no-open-discrepancies")
                : context.text("todo.discrepancies", context.number(waiting.discrepancies()));
        return List.of(
                webhooks(context, !rejections.isEmpty() || attention.concerns(Runbook.WEBHOOKS, Runbook.DATABASE)),
                deliveries(
                        context,
                        attention.concerns(Runbook.DELIVERIES, Runbook.BACKLOG, Runbook.DATABASE, Runbook.SAGAS)),
                booksDiffer
                        ? new Verdict(
                                "wait",
                                context.text("overview.books-trouble"),
                                waiting.discrepancies() == 0 ? books.title() : discrepancies,
                                "/books")
                        : new Verdict(books.tone(), books.title(), discrepancies, "/books"));
    }

    /** This node's recent share of failures. While a route is failing, a dash is shown instead of 0%. */
    public String failureRate() {
        return recent.failedPercent()
                .filter(_ -> recent.failed() > 0 || routes.stream().noneMatch(LaneView::isFailing))
                .map(percent -> percent + "%")
                .orElse("–");
    }

    /** A line for each public URL, those first that are not verified. */
    public List<Verdict> urlChecks(PageContext context) {
        return publicUrls.stream()
                .sorted(Comparator.comparing(UrlStatus::isVerified))
                .map(status -> new Verdict(
                        status.isVerified() ? "good" : status.isFailing() ? "fault" : "",
                        status.url().shown(),
                        describe(context, status),
                        ""))
                .toList();
    }

    private static String describe(PageContext context, UrlStatus status) {
        String error = status.error().in(context.alertWording().language());
        return status.passedAt()
                .map(at -> status.isFailing()
                        ? context.text("overview.url-failing", context.ago(at), error)
                        : context.text("overview.url-passed", context.ago(at)))
                .orElseGet(() -> error.isEmpty()
                        ? context.text("overview.url-unchecked")
                        : context.text("overview.url-not-verified", error));
    }

    public String meanDelay(PageContext context) {
        return recent.meanDelay()
                .map(delay -> delay.toSeconds() < 10
                        ? context.text("duration.millis", context.number(delay.toMillis()))
                        : context.span(delay))
                .orElse("–");
    }

    private Optional<Instant> lastWebhook() {
        return endpoints.stream().flatMap(use -> use.last().stream()).max(Instant::compareTo);
    }

    private Verdict webhooks(PageContext context, boolean needsAttention) {
        String text = lastWebhook()
                .map(at -> context.text("overview.last-webhook", context.ago(at)))
                .orElse(context.text("overview.no-webhooks-hint"));
        if (needsAttention || publicUrls.stream().anyMatch(UrlStatus::isFailing)) {
            return new Verdict("wait", context.text("overview.webhooks-trouble"), text, "/endpoints");
        }
        if (lastWebhook().filter(at -> at.plus(EVIDENCE).isAfter(context.now())).isPresent()) {
            return new Verdict("good", context.text("overview.webhooks-accepted"), text, "/endpoints");
        }
        if (!publicUrls.isEmpty() && publicUrls.stream().allMatch(UrlStatus::isVerified)) {
            return new Verdict("good", context.text("overview.webhooks-can-arrive"), text, "/endpoints");
        }
        return new Verdict(
                "",
                context.text(lastWebhook().isEmpty() ? "overview.no-webhooks" : "overview.no-recent-webhooks"),
                text,
                "/endpoints");
    }

    private Verdict deliveries(PageContext context, boolean needsAttention) {
        String pending = count(context, TaskStatus.PENDING);
        String text = context.text("overview.backlog", pending, count(context, TaskStatus.FAILED));
        if (needsAttention) {
            return new Verdict("wait", context.text("overview.deliveries-trouble"), text, "/lanes");
        }
        return pending.equals("0")
                ? new Verdict(recent.done() == 0 ? "" : "good", context.text("overview.none-waiting"), text, "/tasks")
                : new Verdict("", context.text("overview.some-waiting"), text, "/tasks?status=pending");
    }

    /** Leaves out the events that are not booked yet, since they may turn out to be siblings. */
    private String count(PageContext context, TaskStatus status) {
        List<TaskCounts.Count> found = counts.counts().stream()
                .filter(count -> count.status() == status && !count.route().equals(TaskCounts.BOOKING))
                .toList();
        return context.number(found.stream().mapToInt(TaskCounts.Count::rows).sum())
                + (found.stream().anyMatch(TaskCounts.Count::isCapped) ? "+" : "");
    }
}
