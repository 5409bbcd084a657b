package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.OutcomeProbe.Answer;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.local.DatabaseProbe;
import tallygate.gateway.local.ShopQuery;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.admin.UncheckedPayments;
import tallygate.gateway.task.work.OrderQuery;
import tallygate.gateway.task.work.ProbeParameter;

/**
 * Tests the SQL query with which a route asks the shop's database whether an order is paid. The query must say no to an
 * invented order, and yes to the latest delivered payment. An unreachable database leaves it unproven.
 *
 * @param balances present if the query returns balances instead, in which case those checks run
 */
record ProbeChecks(String route, DatabaseProbeConfig config, Optional<BalanceChecks> balances) {
    /** Empty also for the embedded database of a gateway that has never run. */
    static Optional<ProbeChecks> of(RouteConfig route, GatewayConfig gateway) {
        return route.dispatch()
                .databaseProbe()
                .filter(probe -> probe.database().url().isPresent()
                        || DatabaseSource.withEmbeddedSchema(probe.database(), gateway)
                                .url()
                                .isPresent())
                .map(probe -> new ProbeChecks(route.name(), probe, BalanceChecks.of(route, gateway)));
    }

    ReceiverFinding unknownOrder() {
        return balances.map(checks -> checks.unknownOrder().about(route))
                .orElseGet(() -> ask(BalanceProbe.NO_SUCH_ORDER, false));
    }

    /** Asks about an order that does not exist. A column of UUIDs refuses a number, so it gets a second try. */
    static <T> ShopQuery.Checked<T> invented(Function<String, ShopQuery.Checked<T>> query, Predicate<T> hasFailed) {
        ShopQuery.Checked<T> byNumber = query.apply(BalanceProbe.NO_SUCH_ORDER);
        if (byNumber.isUnreachable() || !hasFailed.test(byNumber.reply())) {
            return byNumber;
        }
        ShopQuery.Checked<T> byUuid = query.apply(BalanceProbe.NO_SUCH_UUID);
        return hasFailed.test(byUuid.reply()) ? byNumber : byUuid;
    }

    /** Tries the latest delivered payment, which the running gateway names, and counts those that cannot be checked. */
    List<ReceiverFinding> latestPayments(Path configFile) throws InterruptedException {
        List<JsonNode> delivered;
        try {
            if (balances.isPresent()) {
                return List.of(balances.get().latestOrders(ApiAccess.of(configFile)));
            }
            delivered = latestDelivered(configFile);
        } catch (ApiAccess.Unreachable e) {
            return List.of(ReceiverFinding.unproven("probe.no-gateway", String.valueOf(e.getMessage()))
                    .about(route));
        }
        List<JsonNode> events = ofLivePayments(delivered);
        if (events.isEmpty()) {
            return List.of(ReceiverFinding.unproven("probe.no-order").about(route));
        }
        List<ReceiverFinding> findings = new ArrayList<>();
        events.stream()
                .map(this::parameterOf)
                .filter(value -> !value.isEmpty())
                .findFirst()
                .ifPresent(latest -> findings.add(ask(latest, true)));
        var unchecked = UncheckedPayments.among(
                ProbeParameter.of(config),
                events.stream()
                        .map(task -> new UncheckedPayments.Event(
                                carrierOf(task), !parameterOf(task).isEmpty())));
        if (unchecked.count() > 0) {
            var text = new BilingualText(unchecked.describe(Language.ENGLISH), unchecked.describe(Language.CHINESE));
            // A shop may take a few payments without an order.
            boolean isUsable = !unchecked.areMost() && !findings.isEmpty();
            findings.add(
                    new ReceiverFinding(isUsable ? ReceiverFinding.Kind.PASSED : ReceiverFinding.Kind.UNPROVEN, text)
                            .about(route));
        }
        return List.copyOf(findings);
    }

    private String parameterOf(JsonNode task) {
        return switch (ProbeParameter.of(config)) {
            case ORDER ->
                task.path("namesOrder").asBoolean(true) ? task.path("bizId").asText("") : "";
            case PAYMENT -> task.path("paymentId").asText("");
        };
    }

    /** Is equal for the events that report one payment. */
    private static String carrierOf(JsonNode task) {
        return task.path(task.hasNonNull("effectOf") ? "effectOf" : "id").asText();
    }

    /** Newest first. */
    private List<JsonNode> latestDelivered(Path configFile) throws ApiAccess.Unreachable {
        ApiAccess.Response response = ApiAccess.of(configFile)
                .get("/api/v1/tasks?status=success&limit=" + UncheckedPayments.LATEST + "&route="
                        + URLEncoder.encode(route, StandardCharsets.UTF_8));
        if (!response.isSuccess()) {
            throw new ApiAccess.Unreachable(response.text());
        }
        return response.body()
                .path("items")
                .valueStream()
                .filter(task -> task.path("status").asText().equals("success")
                        && !task.path("followsCarrier").asBoolean())
                .toList();
    }

    private static List<JsonNode> ofLivePayments(List<JsonNode> delivered) {
        Set<String> payments = delivered.stream()
                .filter(task -> !task.path("test").asBoolean()
                        && EffectKeys.collects(task.path("effectKey").asText("")))
                .map(ProbeChecks::carrierOf)
                .collect(Collectors.toSet());
        return delivered.stream()
                .filter(task -> payments.contains(carrierOf(task)))
                .toList();
    }

    /** @param isPaid whether the query must say yes; false asks about an invented order */
    private ReceiverFinding ask(String order, boolean isPaid) {
        try (var probe = new DatabaseProbe(route, config, System::nanoTime)) {
            ShopQuery.Checked<OrderQuery.Reply> checked =
                    isPaid ? probe.check(order) : invented(probe::check, reply -> reply.answer() == Answer.UNKNOWN);
            return judge(ReceiverFinding.text("probe." + probe.parameter().code(), order), checked, isPaid)
                    .about(route);
        } catch (IllegalArgumentException e) {
            return ReceiverFinding.failed("probe.error", String.valueOf(e.getMessage()))
                    .about(route);
        }
    }

    private static ReceiverFinding judge(
            BilingualText order, ShopQuery.Checked<OrderQuery.Reply> checked, boolean isPaid) {
        OrderQuery.Reply reply = checked.reply();
        if (reply.answer() == Answer.UNKNOWN) {
            return checked.isUnreachable()
                    ? ReceiverFinding.unproven("probe.unreachable", reply.detail())
                    : ReceiverFinding.failed("probe.error", reply.detail());
        }
        boolean isYes = reply.answer() == Answer.APPLIED;
        if (isPaid && reply.isUnclear()) {
            return ReceiverFinding.unproven("probe.unclear", order);
        }
        if (isPaid) {
            return isYes
                    ? ReceiverFinding.passed("probe.yes", order)
                    : ReceiverFinding.failed("probe.wrong-no", order, reply.detail());
        }
        return isYes ? ReceiverFinding.failed("probe.wrong-yes", order) : ReceiverFinding.passed("probe.no");
    }
}
