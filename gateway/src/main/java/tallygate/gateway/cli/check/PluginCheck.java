package tallygate.gateway.cli.check;

import static tallygate.gateway.cli.check.ReceiverFinding.failed;
import static tallygate.gateway.cli.check.ReceiverFinding.passed;
import static tallygate.gateway.cli.check.ReceiverFinding.unproven;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.callback.Delivery;
import tallygate.callback.handler.DeliveryMark;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.handler.TrialDelivery;
import tallygate.callback.provider.BoundProvider;
import tallygate.gateway.forwarding.HarmlessWebhook;

/**
 * Tests a shop behind a route with {@code format: original}, by sending it a harmless webhook with a wrong signature
 * and then with a correct one. The check passes if the route counts the correct one as delivered and would retry the
 * wrong one. It is unproven if the shop responds alike to both, or if only the provider can sign.
 */
final class PluginCheck {
    /** Only such a body is compared and shown. A longer one is a page, whose differences mean nothing. */
    private static final Pattern WORDS = Pattern.compile("[\\p{L} _.,:!\\[\\]-]{0,40}");

    private PluginCheck() {}

    /**
     * @param doubts204 the route finds out by itself that the shop refuses with 204
     * @param mayBePrefix the endpoint has a path of its own, whose rest is appended to the route's URL
     */
    static ReceiverFinding run(
            HttpConfig route,
            HandlerTools tools,
            BoundProvider provider,
            HarmlessWebhook webhook,
            boolean doubts204,
            boolean mayBePrefix)
            throws InterruptedException {
        TrialDelivery forged = send(route, tools, provider, webhook.forged());
        if (forged.status() == 0) {
            return failed("no-response", forged.summary());
        }
        Optional<Delivery> signed = webhook.signed();
        TrialDelivery genuine = signed.isPresent() ? send(route, tools, provider, signed.get()) : forged;
        if (genuine.status() == 0) {
            return failed("no-response", genuine.summary());
        }
        if (genuine.status() == DeliveryMark.LOOP_STATUS) {
            return failed("plugin.loop");
        }
        if (mayBePrefix && Set.of(404, 405).contains(genuine.status()) && forged.status() == genuine.status()) {
            return unproven("plugin.prefix", shown(genuine));
        }
        if (Set.of(301, 302, 303, 307, 308, 404, 405, 502, 503, 504).contains(genuine.status())
                && forged.status() == genuine.status()) {
            return failed("wrong-url", shown(genuine));
        }
        if (signed.isPresent() && !genuine.isDone() && genuine.status() / 100 == 2 && genuine.isHtmlPage()) {
            return failed("plugin.page", shown(genuine));
        }
        if (signed.isEmpty()) {
            return unproven(forged.isDone() ? "plugin.unsigned-accepted" : "plugin.unsigned-refused", shown(forged));
        }
        return compare(genuine, forged, route.format().success(), doubts204);
    }

    private static TrialDelivery send(HttpConfig route, HandlerTools tools, BoundProvider provider, Delivery webhook)
            throws InterruptedException {
        return TrialDelivery.send(route, tools, webhook, provider.successTest(webhook.request()));
    }

    /** If the shop tells the two apart but the route misreads its responses, the finding suggests a success rule. */
    private static ReceiverFinding compare(
            TrialDelivery genuine, TrialDelivery forged, HttpConfig.SuccessWhen success, boolean doubts204) {
        boolean isRefusalRetried = !forged.isDone() || (doubts204 && forged.status() == 204 && genuine.status() != 204);
        if (genuine.isDone() && isRefusalRetried) {
            return passed("plugin.proven", shown(genuine), shown(forged));
        }
        boolean differInStatus = genuine.status() != forged.status();
        boolean differInWords = !words(genuine).isEmpty()
                && !words(forged).isEmpty()
                && !words(genuine).equals(words(forged));
        if (!differInStatus && !differInWords) {
            return unproven(genuine.isDone() ? "plugin.both-accepted" : "plugin.both-refused", shown(genuine));
        }
        boolean isUnlistedSuccess =
                genuine.status() / 100 == 2 && !success.statuses().contains(genuine.status());
        if (genuine.isDone() || (differInStatus && isUnlistedSuccess)) {
            String rule = differInStatus ? "status: " + genuine.status() : "body: \"" + words(genuine) + "\"";
            return failed("plugin.set-success-when", shown(genuine), shown(forged), "success-when: { " + rule + " }");
        }
        return forged.isDone()
                ? failed("plugin.refusal-is-success", shown(forged))
                : unproven("plugin.event-declined", shown(genuine), shown(forged));
    }

    private static String words(TrialDelivery response) {
        return WORDS.matcher(response.body()).matches() ? response.body() : "";
    }

    private static String shown(TrialDelivery response) {
        return "HTTP " + response.status() + (words(response).isEmpty() ? "" : " \"" + words(response) + "\"")
                + response.redirectNote();
    }
}
