package tallygate.gateway.admin.console;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.operations.AuditedDecision;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.task.TaskId;

/** The nodes, the effective configuration and the audit log. */
public final class SystemPages {
    private static final int ROWS = 100;
    private static final Pattern UNEXPLAINED = Pattern.compile("task (\\d+) is (\\w+),.*");

    private final Views views;
    private final OperationsStore operations;
    private final AuditChainStore chain;
    private final Supplier<ConfigSummary> config;
    private final NodeStore nodes;
    private final MeterRegistry meters;

    public SystemPages(
            Views views,
            OperationsStore operations,
            AuditChainStore chain,
            Supplier<ConfigSummary> config,
            NodeStore nodes,
            MeterRegistry meters) {
        this.views = views;
        this.operations = operations;
        this.chain = chain;
        this.config = config;
        this.nodes = nodes;
        this.meters = meters;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/nodes", Permission.READ, this::nodes),
                AdminRoute.get("/settings", Permission.CONFIGURE, this::settings),
                AdminRoute.get(
                                "/api/v1/settings",
                                Permission.CONFIGURE,
                                "system.settings",
                                _ -> AdminResponse.ok(new SettingsView(config.get().settings().stream()
                                        .map(ConfigSummary.Setting::line)
                                        .toList())))
                        .responseType(SettingsView.class),
                AdminRoute.get("/audit", Permission.AUDIT, this::audit),
                AdminRoute.get("/audit/verify", Permission.AUDIT, this::verify));
    }

    /** One line for each value, as {@code key: value}. */
    public record SettingsView(List<String> lines) {}

    private AdminResponse nodes(AdminRequest call) {
        PageContext context = views.context(call);
        List<NodeStore.NodeRow> all = nodes.nodes();
        boolean differs = all.stream()
                        .filter(NodeStore.NodeRow::isAlive)
                        .map(NodeStore.NodeRow::configDigest)
                        .distinct()
                        .count()
                > 1;
        Cell up = differs
                ? Cell.withIcon("warn", context.text("overview.up"), context.text("system.configurations-differ"))
                : Cell.withIcon("good", context.text("overview.up"));
        List<Row> rows = all.stream()
                .map(node -> new Row(
                        node.name(),
                        "",
                        Cell.of(node.name(), node.version() + " · " + context.truncate(node.configDigest(), 8)),
                        node.isAlive()
                                ? up
                                : Cell.withIcon(
                                        "failed", context.text("overview.down"), context.ago(node.heartbeatAt())),
                        Cell.of(context.signed(node.clockSkew().toMillis()) + " ms")))
                .toList();
        Timer acks = meters.find("tallygate.ack.time").timer();
        String lead = acks == null || acks.count() == 0
                ? ""
                : context.text("system.ack-time", Math.round(acks.mean(TimeUnit.MILLISECONDS)));
        Listing list = new Listing(context, context.text("overview.nodes"), lead, rows)
                .columns("common.node", "common.status", "overview.clock-skew")
                .emptyText(context.text("overview.no-node-registered-yet"), "");
        return views.table(call, list);
    }

    private AdminResponse settings(AdminRequest call) {
        PageContext context = views.context(call);
        String wanted = call.query("key").orElse("");
        List<Row> rows = config.get().settings().stream()
                .filter(setting -> setting.key().contains(wanted))
                .sorted(Comparator.comparing(ConfigSummary.Setting::isDefault))
                .map(setting -> setting(context, setting))
                .toList();
        Listing list = new Listing(
                        context,
                        context.text("system.effective-configuration"),
                        context.text("system.settings-lead"),
                        rows)
                .columns("system.setting", "system.setting-value", "common.source")
                .whenEmpty("system.no-such-setting", "system.search-part-key")
                .filter(context.text("system.key-contains"), "key", wanted, List.of());
        return views.table(call, list);
    }

    private static Row setting(PageContext context, ConfigSummary.Setting setting) {
        String origin = setting.isDefault()
                ? context.text("system.default")
                : setting.origin().replaceFirst("^line (\\d+)", context.text("system.line", "$1"));
        return new Row(setting.key(), "", Cell.of(setting.key()), Cell.of(setting.value()), Cell.of(origin));
    }

    private AdminResponse audit(AdminRequest call) {
        PageContext context = views.context(call);
        List<AuditRow> found = operations.audit(new OperationsStore.AuditQuery(
                call.query("actor"),
                call.query("action"),
                call.query("object").map(name -> name.replaceFirst("^delivery:", "task:")),
                call.beforeId(),
                ROWS + 1));
        List<Row> rows = new ArrayList<>();
        for (AuditRow row : found.subList(0, Math.min(ROWS, found.size()))) {
            Optional<AuditedDecision> decision = AuditedDecision.of(row.after());
            Sentence reason = Sentence.verbatim(row.reason());
            rows.add(new Row(
                    Long.toString(row.id()),
                    row.objectType().equals("task")
                                    && TaskId.parse(row.objectId()).isPresent()
                            ? "/tasks/" + row.objectId()
                            : "",
                    Cell.of(
                            context.label("event", AuditedDecision.action(row.action(), decision)),
                            context.label("object", row.objectType()) + " " + context.shortened(row.objectId())),
                    Cell.of(row.actor().name(), row.actor().origin()),
                    Cell.of(context.time(row.at())),
                    decision.map(one -> new Cell(
                                    context.text(one.sentence()),
                                    one.change(),
                                    "",
                                    List.of(),
                                    "/approvals/" + one.request()))
                            .orElse(Cell.of(row.after(), row.before())),
                    Cell.of(context.text(
                            decision.map(one -> one.reasonOf(row.actor().name(), reason))
                                    .orElse(reason))),
                    row.isSealed()
                            ? Cell.withIcon("good", context.text("system.chained"))
                            : Cell.withIcon("idle", context.text("system.pending"))));
        }
        Listing list = new Listing(context, context.text("common.audit"), context.text("system.audit-lead"), rows)
                .columns(
                        "system.action-object",
                        "system.actor-source",
                        "common.time",
                        "system.after-before",
                        "common.reason",
                        "system.chain")
                .whenEmpty("system.no-matching-entries", "system.remove-filter")
                .filter(context.text("system.actor"), "actor", call)
                .filter(
                        context.text("approval.action"),
                        "action",
                        call.query("action").orElse(""),
                        actions(context))
                .filter(context.text("system.object-filter"), "object", call)
                .link(context.text("system.verify-chain"), "/audit/verify")
                .nextPage(
                        found.size() > ROWS
                                ? call.nextPageUrl(found.get(ROWS - 1).id(), "actor", "action", "object")
                                : "");
        return views.table(call, list);
    }

    private static List<Listing.Choice> actions(PageContext context) {
        return context.messages("console").keys().stream()
                .filter(key -> key.startsWith("event.") && key.contains("-"))
                .map(key -> new Listing.Choice(key.substring("event.".length()), context.text(key)))
                .sorted(Comparator.comparing(Listing.Choice::text))
                .toList();
    }

    /** Reads the whole log, which may be slow. */
    private AdminResponse verify(AdminRequest call) {
        PageContext context = views.context(call);
        AuditChainStore.Verdict verdict = chain.verify();
        List<Row> rows = chain.unexplained(ROWS).stream()
                .map(line -> unexplained(context, line))
                .toList();
        Listing list = new Listing(
                        context,
                        context.text("system.audit-chain"),
                        context.text(
                                "system.verified-entries",
                                context.number(verdict.sealed()),
                                verdict.unsealed(),
                                context.time(context.now())),
                        rows)
                .columns("common.task", "common.status", "system.finding")
                .whenEmpty("system.every-task-status-explained", "system.attempts-audited-actions-account")
                .parent(context.text("common.audit"), "/audit");
        return views.table(
                call,
                verdict.firstBreak()
                        .map(found -> list.note(
                                context.text("system.chain-broken-at-entry", found.chainSeq(), found.what()), "fault"))
                        .orElseGet(() -> withChainResult(context, list)));
    }

    /** Tasks may have been edited directly even if the chain is intact; that finding comes first. */
    private static Listing withChainResult(PageContext context, Listing list) {
        String chain = context.text("system.chain-intact-no-entry");
        String count = context.number(list.rows.size()) + (list.rows.size() < ROWS ? "" : "+");
        return list.rows.isEmpty()
                ? list.note(chain, "good")
                : list.note(context.text("system.status-tasks-unexplained-table", count, chain), "fault");
    }

    private static Row unexplained(PageContext context, String line) {
        Matcher task = UNEXPLAINED.matcher(line);
        return task.matches()
                ? new Row(
                        task.group(1),
                        "/tasks/" + task.group(1),
                        Cell.of(task.group(1)),
                        Cell.withIcon(task.group(2), context.status(task.group(2))),
                        Cell.of(context.text("system.no-attempt-audited-action")))
                : new Row("", "", Cell.of(line), Cell.of(""), Cell.of(""));
    }
}
