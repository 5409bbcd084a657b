package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import tallygate.callback.handler.OutcomeProbe.Answer;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.local.DatabaseProbe;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.work.OrderQuery;

/** Tries a route's query on the shop's database. An unreachable database leaves it unproven. */
record ProbeChecks(String route, DatabaseProbeConfig config) {
    static Optional<ProbeChecks> of(RouteConfig route) {
        return route.care().databaseProbe().map(probe -> new ProbeChecks(route.name(), probe));
    }

    ReceiverFinding unknownOrder() {
        return ask(DatabaseProbe.NO_SUCH_ORDER, false);
    }

    /** The running gateway says which order it has delivered last. */
    ReceiverFinding latestOrder(Path configFile) {
        try {
            return latestDelivered(configFile)
                    .map(number -> ask(number, true))
                    .orElseGet(() -> ReceiverFinding.unproven("probe.no-order").about(route));
        } catch (ApiAccess.Unreachable e) {
            return ReceiverFinding.unproven("probe.no-gateway", String.valueOf(e.getMessage()))
                    .about(route);
        }
    }

    private Optional<String> latestDelivered(Path configFile) throws ApiAccess.Unreachable {
        ApiAccess.Response response = ApiAccess.of(configFile)
                .get("/api/v1/tasks?status=success&limit=200&route="
                        + URLEncoder.encode(route, StandardCharsets.UTF_8));
        if (!response.isSuccess()) {
            throw new ApiAccess.Unreachable(response.text());
        }
        return response.body()
                .path("items")
                .valueStream()
                .filter(task -> !task.path("test").asBoolean()
                        && EffectKeys.collects(task.path("effectKey").asText("")))
                .map(task -> task.path("bizId"))
                .map(JsonNode::asText)
                .filter(number -> !number.isEmpty())
                .findFirst();
    }

    private ReceiverFinding ask(String order, boolean isPaid) {
        try (var probe = new DatabaseProbe(route, config, System::nanoTime)) {
            return judge(order, probe.check(order), isPaid).about(route);
        } catch (IllegalArgumentException e) {
            return ReceiverFinding.failed("probe.error", String.valueOf(e.getMessage()))
                    .about(route);
        }
    }

    private static ReceiverFinding judge(String order, DatabaseProbe.Checked checked, boolean isPaid) {
        OrderQuery.Reply reply = checked.reply();
        if (reply.answer() == Answer.UNKNOWN) {
            return checked.isUnreachable()
                    ? ReceiverFinding.unproven("probe.unreachable", reply.detail())
                    : ReceiverFinding.failed("probe.error", reply.detail());
        }
        boolean isYes = reply.answer() == Answer.APPLIED;
        if (isPaid) {
            return isYes
                    ? ReceiverFinding.passed("probe.yes", order)
                    : ReceiverFinding.failed("probe.wrong-no", order, reply.detail());
        }
        return isYes ? ReceiverFinding.failed("probe.wrong-yes", order) : ReceiverFinding.passed("probe.no");
    }
}
