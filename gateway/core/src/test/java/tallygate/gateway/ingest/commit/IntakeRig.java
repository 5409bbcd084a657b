package tallygate.gateway.ingest.commit;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.Exchange;
import tallygate.gateway.ingest.RecordingAlerts;
import tallygate.gateway.ingest.RecordingHandOver;
import tallygate.gateway.ingest.TestClock;
import tallygate.gateway.ingest.TextProvider;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** The whole ingest path on one thread, with a stepped committer, a fake clock and an in-memory store. */
public final class IntakeRig {
    public static final String ANYWHERE = "203.0.113.7";

    public final TestClock clock;
    public final InMemoryStore store;
    public final RecordingHandOver workers = new RecordingHandOver(Integer.MAX_VALUE);
    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    public final RecordingAlerts alerts = new RecordingAlerts();
    public final CallbackIntake intake;
    public Optional<NodeIdentity> identity;

    public record Setup(
            TestClock clock, InMemoryStore store, int node, UnaryOperator<IntakeStore> around, IngestLimits limits) {
        public static Setup standard() {
            TestClock clock = new TestClock();
            return new Setup(clock, new InMemoryStore(clock), 1, UnaryOperator.identity(), IngestLimits.standard());
        }

        /** Another node on the same database. */
        public Setup node(int number) {
            return new Setup(clock, store, number, around, limits);
        }

        public Setup around(UnaryOperator<IntakeStore> wrap) {
            return new Setup(clock, store, node, wrap, limits);
        }

        Setup limits(IngestLimits others) {
            return new Setup(clock, store, node, around, others);
        }
    }

    public IntakeRig() {
        this(Setup.standard());
    }

    public IntakeRig(Setup setup) {
        clock = setup.clock;
        store = setup.store;
        identity = Optional.of(new NodeIdentity(new TaskIds(setup.node, 0, clock), 7_000 + setup.node));
        IntakeStore wrapped = setup.around.apply(store);
        intake = new CallbackIntake(
                () -> wrapped,
                store,
                DuplicateStore.NONE,
                workers,
                () -> identity,
                CertificateRequests.NONE,
                new RuntimeContext(clock, clock, new SplittableRandom(1), meters).with(alerts),
                setup.limits,
                RejectionLimits.standard(),
                new EndpointTable(List.of(endpoint("shop"))));
    }

    public static Endpoint endpoint(String name) {
        return endpoint(name, name, "orders");
    }

    public static Endpoint endpoint(String name, String account, String route) {
        return new Endpoint(
                name,
                account,
                "text",
                EventRouting.to(route, false, false),
                new TextProvider(false),
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of());
    }

    public static RawRequest request(String method, String target, String body) {
        return new RawRequest(
                method, "https", "pay.example", target, List.of(), body.getBytes(StandardCharsets.UTF_8), ANYWHERE);
    }

    public Exchange send(RawRequest request) {
        Exchange exchange = new Exchange();
        intake.handle(request, exchange);
        return exchange;
    }

    /** Accepted, and not committed before {@link #work()}. */
    public Exchange post(String body) {
        return send(request("POST", "/callbacks/shop", body));
    }

    /** Sends and lets the writer finish. */
    public Exchange deliver(String body) {
        Exchange exchange = post(body);
        work();
        return exchange;
    }

    /** Steps the writer until it has nothing to do; where it pauses, the clock moves on. */
    public void work() {
        for (GroupCommitter committer : intake.committers()) {
            while (true) {
                long wait = committer.step();
                if (wait > 0 && committer.isIdle()) {
                    break;
                }
                clock.tick(Duration.ofNanos(wait));
            }
        }
    }

    public long step() {
        return intake.committers().getFirst().step();
    }

    public List<TaskRow> rows() {
        return store.rows();
    }

    public double count(String name, String... tags) {
        return meters.get(name).tags(tags).counter().count();
    }
}
