package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.config.GatewayConfig;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.cli.reconcile.ReconcileMixin;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.database.check.Restored;
import tallygate.gateway.json.PlainJson;

/** Reports which events a restored backup may lack, and how to recover them. */
@Command(name = "restore-check", mixinStandardHelpOptions = true)
public final class RestoreCheckCommand implements Callable<Integer> {
    @Mixin
    private ReconcileMixin common;

    @Mixin
    private LanguageOption languageOption = new LanguageOption();

    @Option(names = "--audit-head", paramLabel = "NUMBER")
    private Optional<Long> auditHead = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        return common.run(database -> {
            Restored restored = database.stores().restored();
            List<RestoreGap> gaps = RestoreGap.of(database.config(), database.accounts()::eventRetention, restored);
            long missing = auditHead.isPresent()
                    ? Math.max(0, auditHead.get() - restored.chain().seq())
                    : 0;
            RestoredAccess access = RestoredAccess.read(database.stores());
            if (common.asJson()) {
                common.out().println(access.addTo(json(restored, gaps, missing)));
            } else {
                print(restored, gaps, missing, database.config());
                access.print(common.out(), Messages.of("cli", languageOption.resolve(database.config())));
            }
            return missing == 0 && gaps.stream().allMatch(RestoreGap::recoversAutomatically) ? Exit.OK : Exit.REFUSED;
        });
    }

    private void print(Restored restored, List<RestoreGap> gaps, long missing, GatewayConfig config) {
        Language language = languageOption.resolve(config);
        Messages messages = Messages.of("cli", language);
        PrintWriter out = common.out();
        out.println(messages.get("restore.newest", text(restored.newest()), restored.now()));
        for (RestoreGap gap : gaps) {
            out.println(messages.get(
                    "restore.account",
                    gap.account(),
                    gap.lastEventId().isEmpty() ? "–" : gap.lastEventId(),
                    text(gap.since()),
                    gap.remedy().in(language)));
            if (!gap.forwardingRoutes().isEmpty()) {
                out.println(messages.get("restore.forwarded-again", String.join(", ", gap.forwardingRoutes())));
            }
        }
        Restored.Unfinished unfinished = restored.unfinished();
        out.println(messages.get("restore.resumes", unfinished.pending(), unfinished.leased(), unfinished.sagas()));
        out.println(messages.get(
                auditHead.isPresent() ? "restore.audit-compared" : "restore.audit",
                restored.chain().seq(),
                text(restored.chain().at()),
                missing));
        out.println(messages.get("restore.ids", restored.highest()));
        if (unfinished.waitingCheckouts() > 0 || !config.sagas().definitions().isEmpty()) {
            Messages restore = Messages.of("restore", language);
            out.println(restore.get("sagas.waiting", unfinished.waitingCheckouts()));
            out.println(restore.get("sagas.steps"));
        }
    }

    private static String text(Optional<Instant> at) {
        return at.map(Instant::toString).orElse("–");
    }

    private static ObjectNode json(Restored restored, List<RestoreGap> gaps, long missing) {
        ObjectNode all = PlainJson.MAPPER.createObjectNode();
        restored.newest().ifPresent(at -> all.put("newest", at.toString()));
        all.put("now", restored.now().toString());
        ArrayNode accounts = all.putArray("accounts");
        for (RestoreGap gap : gaps) {
            ObjectNode one = accounts.addObject()
                    .put("account", gap.account())
                    .put("lastEventId", gap.lastEventId())
                    .put("fetch", gap.method().code())
                    .put("byItself", gap.recoversAutomatically());
            gap.since()
                    .ifPresent(at -> one.put("since", at.toString())
                            .put(
                                    "gapSeconds",
                                    Duration.between(at, restored.now()).toSeconds()));
            gap.forwardingRoutes().forEach(one.putArray("forwardedAgain")::add);
            one.putObject("todo")
                    .put("en", gap.remedy().english())
                    .put("zh", gap.remedy().chinese());
        }
        all.putObject("audit")
                .put("lastNumber", restored.chain().seq())
                .put("lastAt", text(restored.chain().at()))
                .put("missing", missing);
        all.putObject("goesOn")
                .put("pending", restored.unfinished().pending())
                .put("leased", restored.unfinished().leased())
                .put("sagas", restored.unfinished().sagas())
                .put("waitingCheckouts", restored.unfinished().waitingCheckouts());
        ObjectNode numbers = all.putObject("highestNumbers");
        restored.highest().forEach(numbers::put);
        return all;
    }
}
