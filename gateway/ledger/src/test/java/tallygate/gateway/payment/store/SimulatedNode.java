package tallygate.gateway.payment.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.callback.Cause;
import tallygate.callback.LedgerEffect;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.payment.Booker;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.Deliveries;
import tallygate.signature.RawRequest;

/** A gateway without threads: the real intake store, booker and work store, and the attempts that are under way. */
final class SimulatedNode implements HandOver {
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Set<String> ROUTES = Set.of("orders", "orders-v2", SimulatedRoutes.ADDITIONAL);

    /** How an attempt ends. */
    enum Response {
        DONE,
        REFUSED,
        REFUSED_FOR_GOOD,
        APPLIED_BUT_LOST,
        APPLIED_BUT_FAILED,
        TIMED_OUT,
        NEVER_STARTED
    }

    private final LedgerStoreRig rig;
    private final IntakeStore intake;
    private final PaymentStore payments;
    private final Function<String, SimulatedReceiver> receivers;
    private final RuntimeContext runtime =
            new RuntimeContext(Clock.systemUTC(), System::nanoTime, new SplittableRandom(0), new SimpleMeterRegistry());
    private final List<LeasedTask> running = new ArrayList<>();
    private final List<LeasedTask> starting = new ArrayList<>();
    private Function<LeasedTask, Optional<Outcome>> screen = _ -> Optional.empty();
    private Consumer<LeasedTask> afterCall = _ -> {};
    private Booker booker;
    private boolean hasCapacity;
    private Duration balanceDelay = Duration.ZERO;

    SimulatedNode(LedgerStoreRig rig, PaymentStore payments, Function<String, SimulatedReceiver> receivers) {
        this.rig = rig;
        this.intake = rig.connections().shopIntake(rig.ids()::next);
        this.payments = payments;
        this.receivers = receivers;
        this.booker = newBooker();
    }

    /** From now on, its routes have a query for balances. */
    void probeBalances(Duration after) {
        balanceDelay = after;
    }

    /** @param screen runs when an attempt starts, and gives its outcome if the receiver is not to be called */
    void aroundCalls(Function<LeasedTask, Optional<Outcome>> screen, Consumer<LeasedTask> afterCall) {
        this.afterCall = afterCall;
        this.screen = screen;
    }

    private Booker newBooker() {
        return new Booker(payments, payments, new Booker.Delivery(this, 1, LEASE), runtime);
    }

    /** Returns the tasks that are new. */
    List<NewTask> receive(PaymentEvent event, EventRouting routing, boolean isHeld) {
        return receive(SimulatedRoutes.ACCOUNT, List.of(event), routing, isHeld);
    }

    /** One request, whose body has a line for each event. */
    List<NewTask> receive(String account, List<PaymentEvent> events, EventRouting routing, boolean isHeld) {
        String body =
                events.stream().map(event -> new String(event.content(), UTF_8)).collect(Collectors.joining("\n"));
        var request = new RawRequest("POST", "https", "", "/", List.of(), body.getBytes(UTF_8), "");
        var origin = events.size() == 1
                ? EventRouting.Origin.SINGLE
                : EventRouting.Origin.batch("batch-" + rig.ids().next(), false, false);
        List<NewTask> tasks = events.stream()
                .flatMap(event -> routing.route(account, event, origin).stream())
                .sorted(Comparator.comparing(routed -> routed.payment().route().isOnAdditionalRoute()))
                .map(routed -> new NewTask(
                        rig.ids().next(),
                        routed.source(),
                        account,
                        "stripe",
                        routed.route(),
                        routed.event(),
                        routed.effectKey(),
                        request,
                        isHeld ? new NewTask.Start.Held(Sentence.verbatim("too old")) : new NewTask.Start.Due(),
                        routed.payment()))
                .sorted(Comparator.comparing(NewTask::key))
                .toList();
        List<NewTask> stored = new ArrayList<>();
        List<Insertion> inserted = intake.insert(tasks, 1, LEASE);
        for (int i = 0; i < tasks.size(); i++) {
            if (inserted.get(i).task().equals(tasks.get(i).id())) {
                stored.add(tasks.get(i));
            }
            if (inserted.get(i) instanceof Insertion.Unbooked unbooked) {
                booker.add(List.of(unbooked.stored()));
            }
        }
        return stored;
    }

    /** @param handsOver whether booking leases the deliveries to this node */
    void bookQueue(boolean handsOver) {
        hasCapacity = handsOver;
        booker.flush();
        start();
    }

    private void start() {
        for (LeasedTask task : starting) {
            Optional<Outcome> skipped = screen.apply(task);
            if (skipped.isEmpty()) {
                running.add(task);
            } else if (!skipped.get().equals(LeasedHandler.ENDED_WITHOUT_CALL)) {
                rig.work().apply(List.of(withoutCall(task.lease(), skipped.get())));
            }
        }
        starting.clear();
    }

    private static TaskTransition withoutCall(Lease lease, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done _ -> new TaskTransition.Done(lease);
            case Outcome.Park park ->
                new TaskTransition.Park(lease, Duration.ofHours(1), WaitReason.EARLY, park.reason());
            case Outcome.Permanent failure -> new TaskTransition.Fail(lease, LastOutcome.REFUSED, failure.error());
            default -> throw new AssertionError(outcome);
        };
    }

    /** Returns whether there was anything to do. */
    boolean claim(int limit) {
        List<LeasedTask> claimed = rig.work().claim(WorkStore.Scan.DUE, ROUTES, limit, 1, LEASE, true);
        starting.addAll(claimed);
        start();
        return !running.isEmpty() || !claimed.isEmpty();
    }

    void takeOverExpiredLeases() {
        starting.addAll(rig.work().claim(WorkStore.Scan.EXPIRED, ROUTES, 100, 1, LEASE, true));
        start();
    }

    /** Describes what happened; empty if no attempt is running. */
    String respond(int choice, Response response) {
        if (running.isEmpty()) {
            return "";
        }
        LeasedTask task = running.remove(choice % running.size());
        afterCall.accept(task);
        assertThat(rig.work().apply(List.of(transition(task, response))))
                .as("lost leases")
                .isEmpty();
        return response + " " + task.route() + " " + task.eventId() + " "
                + task.effect().map(LedgerEffect::deltaMinor).orElse(0L) + " on " + task.bizId();
    }

    void completeAll() {
        while (!running.isEmpty()) {
            respond(0, Response.DONE);
        }
    }

    private TaskTransition transition(LeasedTask task, Response response) {
        Lease lease = task.lease();
        Duration later = Duration.ofHours(1);
        boolean reachesReceiver = response == Response.DONE
                || response == Response.APPLIED_BUT_LOST
                || response == Response.APPLIED_BUT_FAILED;
        if (reachesReceiver && !receivers.apply(task.route()).receive(Deliveries.of(task))) {
            return new TaskTransition.Park(
                    lease,
                    later,
                    WaitReason.EARLY,
                    Sentence.of("outcome.early", "no such order").causedBy(Cause.TOO_EARLY));
        }
        return switch (response) {
            case DONE ->
                task.movesLiveMoney()
                        ? new TaskTransition.Done(lease, balanceDelay, "", true)
                        : new TaskTransition.Done(lease);
            case REFUSED -> new TaskTransition.Retry(lease, later, LastOutcome.REFUSED, Sentence.verbatim("429"));
            case REFUSED_FOR_GOOD -> new TaskTransition.Fail(lease, LastOutcome.REFUSED, Sentence.verbatim("400"));
            case APPLIED_BUT_LOST, TIMED_OUT ->
                new TaskTransition.Retry(lease, later, LastOutcome.UNKNOWN, Sentence.verbatim("timeout"));
            case APPLIED_BUT_FAILED -> new TaskTransition.Fail(lease, LastOutcome.UNKNOWN, Sentence.verbatim("500"));
            case NEVER_STARTED -> new TaskTransition.Release(lease);
        };
    }

    /** Loses the queue, and the results of the running attempts. */
    void crash(boolean receiverApplies) {
        if (receiverApplies) {
            running.forEach(task -> receivers.apply(task.route()).receive(Deliveries.of(task)));
        }
        running.clear();
        booker = newBooker();
    }

    @Override
    public boolean reserve(String route) {
        return hasCapacity;
    }

    @Override
    public void release(String route) {}

    @Override
    public void give(List<LeasedTask> tasks, Duration sinceLease) {
        starting.addAll(tasks);
    }

    @Override
    public void wake() {}
}
