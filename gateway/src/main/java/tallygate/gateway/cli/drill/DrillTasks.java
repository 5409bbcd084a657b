package tallygate.gateway.cli.drill;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.cli.drill.DrillResults.Invariant;
import tallygate.gateway.database.Database;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskQuery;

/** Webhook exercises: receiver outages and hangs, duplicates, forgeries, and worker and database crashes. */
final class DrillTasks {
    private static final int CALLBACKS = 10;
    /** Few, because every attempt waits for its timeout. */
    private static final int CALLBACKS_WHILE_HANGING = 3;

    private static final int RETRIES = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Actor DRILL = new Actor("drill", "cli");

    private final DrillRig rig;
    private final Database database;
    private final DrillResults results;
    private final Clock clock;
    private final String run;
    private int events;

    /** @param run makes event ids unique to this run */
    DrillTasks(DrillRig rig, Database database, DrillResults results, Clock clock, String run) {
        this.rig = rig;
        this.database = database;
        this.results = results;
        this.clock = clock;
        this.run = run;
    }

    List<DrillExercise> all() {
        return List.of(
                new DrillExercise("the receiver of tasks is away until a person settles them", this::receiverDown),
                new DrillExercise(
                        "the receiver of tasks stands still until a person has them tried again", this::receiverHangs),
                new DrillExercise("callbacks come many times", this::duplicates),
                new DrillExercise("forged callbacks come among genuine ones", this::forgeries),
                new DrillExercise("the worker is killed (-9) in the middle of its tasks", this::workerKilled),
                new DrillExercise("the worker is stopped for longer than its lease", this::workerStopped),
                new DrillExercise("the database is killed and started again under callbacks", this::databaseKilled));
    }

    private String nextEvent() {
        return run + "-e" + ++events;
    }

    private int send(String event) throws InterruptedException {
        return rig.sendCallback(StripeEvent.paid(event, DrillRig.SECRET, clock.instant()));
    }

    private List<String> sendAll() throws InterruptedException {
        return sendAll(CALLBACKS);
    }

    /** @return those that were acknowledged */
    private List<String> sendAll(int callbacks) throws InterruptedException {
        List<String> acknowledged = new ArrayList<>();
        for (int i = 0; i < callbacks; i++) {
            String event = nextEvent();
            if (send(event) == 200) {
                acknowledged.add(event);
            }
        }
        return acknowledged;
    }

    private List<TaskRow> rows(String event) {
        try {
            return database.admin().list(TaskQuery.newest(10).ofEventId(event));
        } catch (StoreException e) {
            return List.of();
        }
    }

    private boolean areAll(List<String> events, TaskStatus status) {
        return events.stream().allMatch(event -> {
            List<TaskRow> rows = rows(event);
            return rows.size() == 1 && rows.getFirst().status() == status;
        });
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() - end < 0) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private void check(List<String> acknowledged, TaskStatus expected) {
        results.check(Invariant.STORED_ONCE, !acknowledged.isEmpty(), "no webhook was acknowledged");
        for (String event : acknowledged) {
            List<TaskRow> rows = rows(event);
            results.check(Invariant.STORED_ONCE, rows.size() == 1, "event " + event + " has " + rows.size() + " rows");
            boolean isEnded = rows.size() == 1 && rows.getFirst().status() == expected;
            results.check(Invariant.TASK_ENDS, isEnded, "event " + event + " is not " + expected + ": " + rows);
        }
    }

    private void checkEffects(int before, int expected) {
        int effects = rig.receiver().effects() - before;
        results.check(Invariant.EFFECT_ONCE, effects == expected, effects + " effects of " + expected + " tasks");
    }

    private void awaitDeliveredOnce(List<String> acknowledged, int effectsBefore) throws InterruptedException {
        await(() -> areAll(acknowledged, TaskStatus.SUCCESS));
        check(acknowledged, TaskStatus.SUCCESS);
        checkEffects(effectsBefore, acknowledged.size());
    }

    private String receiverDown() throws IOException, InterruptedException {
        int before = rig.receiver().effects();
        rig.receiver().stop();
        List<String> acknowledged = sendAll();
        int tries = awaitFailed(acknowledged);
        int settled = changeManually(acknowledged, TaskStatus.COMPENSATED, "resolved by the drill");
        rig.receiver().start();
        check(acknowledged, TaskStatus.COMPENSATED);
        checkEffects(before, 0);
        return acknowledged.size() + " failed after " + tries + " retries, resolved manually " + settled;
    }

    /** The receiver hangs until retries are exhausted; then it recovers and an operator retries the tasks. */
    private String receiverHangs() throws InterruptedException {
        int before = rig.receiver().effects();
        rig.receiver().setBehavior(DrillReceiver.Behavior.HANG);
        List<String> acknowledged = sendAll(CALLBACKS_WHILE_HANGING);
        int tries = awaitFailed(acknowledged);
        checkEffects(before, 0);
        rig.receiver().setBehavior(DrillReceiver.Behavior.NORMAL);
        int reopened = changeManually(acknowledged, TaskStatus.PENDING, "the drill repaired the receiver");
        awaitDeliveredOnce(acknowledged, before);
        return acknowledged.size() + " failed after " + tries + " retries, delivered after a manual retry " + reopened;
    }

    /** @return the lowest retry count */
    private int awaitFailed(List<String> acknowledged) throws InterruptedException {
        await(() -> areAll(acknowledged, TaskStatus.FAILED));
        int tries = acknowledged.stream()
                .flatMap(event -> rows(event).stream())
                .mapToInt(TaskRow::retryCount)
                .min()
                .orElse(0);
        results.check(Invariant.TASK_ENDS, tries == RETRIES, "failed after " + tries + " retries and not " + RETRIES);
        return tries;
    }

    /**
     * Changes failed tasks as an operator would, with an audit entry each.
     *
     * @return their number
     */
    private int changeManually(List<String> events, TaskStatus to, String reason) {
        Set<String> moved = new HashSet<>();
        for (String event : events) {
            for (TaskRow row : rows(event)) {
                var change = new StateChange(row.id(), TaskStatus.FAILED, to, DRILL, reason);
                if (database.admin().change(change) instanceof ChangeResult.Made) {
                    moved.add(row.id().toString());
                }
            }
        }
        long audited = database.admin().auditLog(Long.MAX_VALUE, 1_000).stream()
                .filter(row ->
                        row.actor().name().equals(DRILL.name()) && row.reason().equals(reason))
                .filter(row -> moved.contains(row.objectId()))
                .count();
        results.check(
                Invariant.HAND_IS_AUDITED,
                audited == moved.size() && moved.size() == events.size(),
                moved.size() + " of " + events.size() + " changed manually, " + audited + " audit rows");
        return moved.size();
    }

    private String forgeries() throws InterruptedException {
        int before = rig.receiver().effects();
        List<String> acknowledged = new ArrayList<>();
        List<String> forged = new ArrayList<>();
        int refused = 0;
        for (int i = 0; i < CALLBACKS; i++) {
            String event = nextEvent();
            forged.add(event);
            refused += rig.sendCallback(StripeEvent.paid(event, "whsec_forged", clock.instant())) == 401 ? 1 : 0;
            acknowledged.addAll(sendAll(1));
        }
        awaitDeliveredOnce(acknowledged, before);
        boolean isNothingStored = forged.stream().allMatch(event -> rows(event).isEmpty());
        results.check(
                Invariant.FORGED_REFUSED,
                refused == forged.size() && isNothingStored,
                refused + " of " + forged.size() + " forgeries were refused, nothing stored of them: "
                        + isNothingStored);
        return acknowledged.size() + " genuine done, " + refused + " forged refused";
    }

    private String duplicates() throws InterruptedException {
        int before = rig.receiver().effects();
        List<String> acknowledged = sendAll();
        int repeats = 0;
        for (int round = 0; round < 4; round++) {
            for (String event : acknowledged) {
                repeats += send(event) == 200 ? 1 : 0;
            }
        }
        awaitDeliveredOnce(acknowledged, before);
        results.check(
                Invariant.STORED_ONCE,
                repeats == 4 * acknowledged.size(),
                repeats + " of " + 4 * acknowledged.size() + " repeats were acknowledged");
        return acknowledged.size() + " events, " + repeats + " repeats acknowledged";
    }

    private String workerKilled() throws IOException, InterruptedException {
        int before = rig.receiver().effects();
        int calls = rig.receiver().calls();
        rig.receiver().setBehavior(DrillReceiver.Behavior.SLOW);
        List<String> acknowledged = sendAll();
        await(() -> rig.receiver().calls() > calls);
        rig.gateway().kill();
        rig.receiver().setBehavior(DrillReceiver.Behavior.NORMAL);
        rig.gateway().restart();
        rig.gateway().awaitReady();
        awaitDeliveredOnce(acknowledged, before);
        return acknowledged.size() + " tasks done in " + (rig.receiver().calls() - calls) + " calls";
    }

    /** The worker's leases expire while it is suspended; its in-flight tasks must not take effect twice. */
    private String workerStopped() throws IOException, InterruptedException {
        int before = rig.receiver().effects();
        int calls = rig.receiver().calls();
        rig.receiver().setBehavior(DrillReceiver.Behavior.SLOW);
        List<String> acknowledged = sendAll();
        await(() -> rig.receiver().calls() > calls);
        rig.gateway().suspend();
        TimeUnit.MILLISECONDS.sleep(DrillRig.LEASE.plusSeconds(2).toMillis());
        rig.receiver().setBehavior(DrillReceiver.Behavior.NORMAL);
        rig.gateway().resume();
        awaitDeliveredOnce(acknowledged, before);
        return acknowledged.size() + " tasks done in " + (rig.receiver().calls() - calls) + " calls";
    }

    private String databaseKilled() throws IOException, InterruptedException {
        int before = rig.receiver().effects();
        List<String> acknowledged = new ArrayList<>(sendAll());
        rig.crashDatabase();
        List<String> refused = new ArrayList<>();
        long end = System.nanoTime() + TIMEOUT.toNanos();
        int accepted = 0;
        // Send until the database is back, resending rejected webhooks as providers do.
        while (accepted < CALLBACKS && System.nanoTime() - end < 0) {
            String event = refused.isEmpty() ? nextEvent() : refused.removeFirst();
            if (send(event) == 200) {
                acknowledged.add(event);
                accepted++;
            } else {
                refused.add(event);
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        rig.gateway().awaitReady();
        awaitDeliveredOnce(acknowledged, before);
        return acknowledged.size() + " acknowledged and done, " + refused.size() + " still refused at the end";
    }
}
