package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.callback.Sentence;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.bootstrap.factory.AlertChannelFactory;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.cli.drill.LastDrill;
import tallygate.gateway.cli.reconcile.ReconcileMixin;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.database.check.Evidence;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.User;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.reconcile.imports.StatementFetcher;

/** Runs the go-live checks against the configuration and the database. */
@Command(name = "checklist", mixinStandardHelpOptions = true)
public final class ChecklistCommand extends BaseCommand implements Callable<Integer> {
    private static final int UNEXPLAINED_MAX = 10;

    @Mixin
    private ReconcileMixin common;

    @Mixin
    private LanguageOption languageOption = new LanguageOption();

    @Option(names = "--attest", paramLabel = "POINT=TEXT")
    private Map<String, String> attested = new HashMap<>();

    @Option(names = "--test-alerts")
    private boolean testsAlerts;

    @Override
    public Integer call() throws InterruptedException {
        attested.forEach((key, text) -> {
            if (!Attestation.POINTS.contains(key) || text.isBlank()) {
                throw usageError("--attest " + key + "=" + text + ": only "
                        + Attestation.POINTS.stream().sorted().toList()
                        + " can be attested, with a text that says who checked it and how");
            }
        });
        return common.run(database -> {
            List<Checkpoint> points = evaluate(database);
            if (common.asJson()) {
                common.out().println(json(points));
            } else {
                print(points, languageOption.resolve(database.config()));
            }
            return points.stream().noneMatch(Checkpoint::hasFailed) ? Exit.OK : Exit.REFUSED;
        });
    }

    private List<Checkpoint> evaluate(OfflineDatabase database) throws InterruptedException {
        Evidence evidence = database.stores().evidence(Clock.systemUTC());
        AuditChainStore chain = database.stores().auditChain();
        var audit = new CallbackChecks.Audit(chain.verify(), chain.unexplained(UNEXPLAINED_MAX));
        StatementFetcher fetcher = database.reconciliation().fetcher();
        Map<String, Sentence> refusedDownloads = new TreeMap<>();
        database.accounts()
                .feeds()
                .forEach(feed -> fetcher.refusal(feed)
                        .ifPresent(why -> refusedDownloads.put(feed.account().source(), why)));
        List<Checkpoint> points =
                new ArrayList<>(new PaymentChecks(database.config(), database.bindings(), refusedDownloads, attested)
                        .evaluate(database.stores().vault().status()));
        points.add(
                new ReceiverChecks(database.config(), database.bindings()).checkpoint(attested, database::lacksSecret));
        points.add(BookedChecks.routes(database.config(), database.stores().balances(BookingContext.NONE)));
        List<User> users = database.stores().identity().users();
        List<String> operators = users.stream()
                .filter(user -> !user.isDisabled() && user.role() != Role.VIEWER)
                .map(User::name)
                .toList();
        points.addAll(new CallbackChecks(database.config(), evidence, audit, attested)
                .evaluate(LastDrill.read(database.config().dataDir()), operators));
        points.add(AccessChecks.tokens(users, database.stores().tokens().ownership()));
        points.add(MonitoringChecks.publicUrls(database.stores()
                .publicUrls()
                .read(EndpointFactory.publicUrls(database.config(), database.bindings()))));
        points.add(
                testsAlerts
                        ? MonitoringChecks.testHeartbeat(
                                database.config(),
                                database.runtime().outbound(),
                                database.lacksSecret("alerts.heartbeat-url"))
                        : MonitoringChecks.heartbeat(database.config()));
        if (testsAlerts) {
            points.add(MonitoringChecks.testAlerts(
                    AlertChannelFactory.channels(
                            database.config().alerts(), database.runtime().outbound(), Clock.systemUTC()),
                    database.lacksSecret("alerts.channels"),
                    database.runtime().clock().instant()));
        }
        points.addAll(new SagaChecks(database.config(), evidence, attested).evaluate());
        return points;
    }

    private void print(List<Checkpoint> points, Language language) {
        List<String> notApplicable = new ArrayList<>();
        for (Checkpoint point : points) {
            if (point.verdict() == Checkpoint.Verdict.NOT_APPLICABLE) {
                notApplicable.add(point.key());
                continue;
            }
            common.out()
                    .println("[" + point.verdict().words().in(language) + "] " + point.key() + ": "
                            + point.point().in(language));
            common.out().println("    " + point.evidence().in(language));
            if (point.hasFailed() || point.verdict() == Checkpoint.Verdict.ADVISED) {
                common.out().println("    → " + point.remedy().in(language));
            }
        }
        if (!notApplicable.isEmpty()) {
            common.out()
                    .println("[" + Checkpoint.Verdict.NOT_APPLICABLE.words().in(language) + "] "
                            + String.join(", ", notApplicable));
        }
        long open = points.stream().filter(Checkpoint::hasFailed).count();
        var end = Checkpoint.text(
                open == 0 ? "checklist.passed" : "checklist.failed", open, points.size() - notApplicable.size());
        common.out().println(end.in(language));
    }

    private static ObjectNode json(List<Checkpoint> points) {
        ObjectNode all = PlainJson.MAPPER.createObjectNode();
        all.put("held", points.stream().noneMatch(Checkpoint::hasFailed));
        ArrayNode list = all.putArray("points");
        for (Checkpoint point : points) {
            // Programs know three verdicts, and advice must fail none of them.
            boolean isAdvised = point.verdict() == Checkpoint.Verdict.ADVISED;
            Checkpoint.Verdict verdict = isAdvised ? Checkpoint.Verdict.NOT_APPLICABLE : point.verdict();
            ObjectNode one = list.addObject()
                    .put("key", point.key())
                    .put("verdict", verdict.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .put("advised", isAdvised);
            put(one, "point", point.point());
            put(one, "evidence", point.evidence());
            put(one, "todo", point.remedy());
        }
        return all;
    }

    private static void put(ObjectNode one, String name, BilingualText words) {
        one.putObject(name).put("en", words.english()).put("zh", words.chinese());
    }
}
