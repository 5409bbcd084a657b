package tallygate.simulations;

import static io.gatling.javaapi.core.CoreDsl.ByteArrayBody;
import static io.gatling.javaapi.core.CoreDsl.asLongAs;
import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.doIf;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.pause;
import static io.gatling.javaapi.core.CoreDsl.scenario;
import static io.gatling.javaapi.http.HttpDsl.http;
import static io.gatling.javaapi.http.HttpDsl.status;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.OpenInjectionStep;
import io.gatling.javaapi.core.PopulationBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.core.Simulation;
import io.gatling.javaapi.http.HttpProtocolBuilder;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import tallygate.loadtest.provider.ResendPlan;
import tallygate.signature.RawRequest;

/**
 * Each Gatling user is one event, retried on its provider's schedule until acknowledged. Arrivals do not depend on
 * response times.
 */
abstract class CallbackSimulation extends Simulation {
    private static final String ACKNOWLEDGED = "acknowledged";
    private static final String ATTEMPT = "attempt";
    private static final String EVENT = "event";
    private static final String SIGNED = "signed";

    final Load load = Load.asked();
    final Rig rig = Rig.start();

    private final String run = Long.toString(Instant.now().toEpochMilli(), 36).toUpperCase(Locale.ROOT);

    @Override
    public void after() {
        rig.close();
    }

    final HttpProtocolBuilder protocol() {
        return http.baseUrl(rig.base())
                .shareConnections()
                .maxConnectionsPerHost(256)
                .disableWarmUp()
                .disableCaching();
    }

    /** Sends valid events, each until it is acknowledged or runs out of retries. */
    final PopulationBuilder events(Shop.Provider provider, OpenInjectionStep... arrivals) {
        Feed feed = new Feed(rig.shop(), provider, rig.base(), 1, run);
        ResendPlan plan = ResendPlan.of(provider.resendPlan).scaled(1 / load.hurry());
        ChainBuilder send = asLongAs(session -> goesOn(session, plan))
                .on(delivery(provider, feed), again(plan))
                .exec(givenUp(provider));
        return wholePayments(provider.definition, feed, send, arrivals);
    }

    /** Sends several copies of each event, without retries. */
    final PopulationBuilder deliveries(Shop.Provider provider, int copies, OpenInjectionStep... arrivals) {
        Feed feed = new Feed(rig.shop(), provider, rig.base(), copies, run);
        return wholePayments(provider.definition + " x" + copies, feed, delivery(provider, feed), arrivals);
    }

    /** Finishes the last payment after the arrivals have ended, so that no refund lacks its payment. */
    private static PopulationBuilder wholePayments(
            String name, Feed feed, ChainBuilder send, OpenInjectionStep... arrivals) {
        ChainBuilder sendNext = exec(session -> session.set(EVENT, feed.next(Instant.now()))
                        .set(ATTEMPT, 0)
                        .set(ACKNOWLEDGED, false))
                .exec(send);
        return scenario(name)
                .exec(sendNext)
                .injectOpen(arrivals)
                .andThen(scenario(name + " last payment")
                        .exec(asLongAs(_ -> feed.isWithinPayment()).on(sendNext))
                        .injectOpen(atOnceUsers(1)));
    }

    private ChainBuilder delivery(Shop.Provider provider, Feed feed) {
        HttpRequestActionBuilder request = http(provider.definition)
                .post(session -> session.<RawRequest>get(SIGNED).target())
                .body(ByteArrayBody(session -> session.<RawRequest>get(SIGNED).body()))
                // Providers retry a 503; any other error status is a failure.
                .check(status().in(200, 204, 503).saveAs("status"));
        for (String name : feed.headerNames(Instant.now())) {
            request = request.header(
                    name,
                    session ->
                            session.<RawRequest>get(SIGNED).headerValues(name).getFirst());
        }
        ChainBuilder sign = exec(session -> session.set(SIGNED, feed.sign(session.get(EVENT), Instant.now())));
        return sign.exec(request).exec(session -> {
            boolean acknowledged = !session.isFailed() && session.getInt("status") < 300;
            if (acknowledged) {
                rig.acknowledged(session.get(EVENT));
            }
            return session.set(ACKNOWLEDGED, acknowledged)
                    .set(ATTEMPT, session.getInt(ATTEMPT) + 1)
                    .markAsSucceeded();
        });
    }

    private static boolean goesOn(Session session, ResendPlan plan) {
        return !session.getBoolean(ACKNOWLEDGED)
                && session.getInt(ATTEMPT) <= plan.delays().size();
    }

    private static ChainBuilder again(ResendPlan plan) {
        List<Duration> delays = plan.delays();
        return pause(session -> {
            int failed = session.getInt(ATTEMPT);
            return session.getBoolean(ACKNOWLEDGED) || failed > delays.size() ? Duration.ZERO : delays.get(failed - 1);
        });
    }

    /** Adds a failing request to the report when a provider gives up, since that would lose a payment. */
    private static ChainBuilder givenUp(Shop.Provider provider) {
        return doIf(session -> !session.getBoolean(ACKNOWLEDGED))
                .then(exec(http(provider.definition + " gave up")
                        .get("/callbacks/gave-up")
                        .check(status().is(200))));
    }
}
