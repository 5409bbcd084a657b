package tallygate.gateway.cli.drill;

import static tallygate.gateway.cli.drill.DrillRig.STEPS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import tallygate.callback.participant.sample.Mode;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.cli.drill.DrillResults.Invariant;
import tallygate.gateway.database.Database;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.saga.store.StartResult;

/**
 * Saga exercises: each action and compensation meets service, database, network and orchestrator faults, then the
 * ledgers are checked.
 */
final class DrillSagas implements DrillExercise.Restorable {
    /** The standard order saga, and one in which payment comes first so that it can be compensated. */
    static final String FORWARD = "order-create";

    static final String REVERSED = "order-prepaid";

    private static final int SAGAS = 3;
    private static final Duration END_MAX = Duration.ofSeconds(120);
    private static final long PRICE = 100;
    private static final Actor DRILL = new Actor("drill", "cli");

    private final DrillRig rig;
    private final Database database;
    private final DrillResults results;
    private final RandomGenerator random;
    private final SagaStarter starter;
    private final String run;
    private int orders;
    /** Sagas that have started and are not known to have ended. */
    private final Set<SagaId> uncounted = new LinkedHashSet<>();

    private long completed;
    private int manualRetries;

    /** @param run makes business ids unique to this run */
    DrillSagas(DrillRig rig, Database database, DrillResults results, RandomGenerator random, String run) {
        this.rig = rig;
        this.database = database;
        this.results = results;
        this.random = random;
        this.run = run;
        this.starter = new SagaStarter(database.sagas(), database.definitions(), database.arrivals());
    }

    /** A fault, injected either before an exercise starts its sagas or while they run. */
    @FunctionalInterface
    private interface Fault {
        void inject() throws IOException, InterruptedException;
    }

    private static final Fault NOTHING = () -> {};

    List<DrillExercise> all() {
        List<DrillExercise> all = new ArrayList<>();
        add(all, "nothing fails", FORWARD, NOTHING, NOTHING, SagaStatus.COMPLETED);
        for (String step : STEPS) {
            addActionExercises(all, step);
            addCompensationExercises(all, step);
        }
        String forwardStep = STEPS.get(random.nextInt(STEPS.size()));
        String backwardStep = STEPS.get(random.nextInt(STEPS.size() - 1));
        add(
                all,
                "the orchestrator is killed (-9) while " + forwardStep + " runs",
                FORWARD,
                late(forwardStep),
                this::killGateway);
        add(
                all,
                "the orchestrator is killed (-9) while " + backwardStep + " is undone",
                FORWARD,
                () -> {
                    rig.setBehavior("payment", Mode.REFUSE, Mode.OK);
                    rig.setBehavior(backwardStep, Mode.OK, Mode.LATE);
                },
                this::killGateway,
                SagaStatus.COMPENSATED);
        return all;
    }

    private void addActionExercises(List<DrillExercise> all, String step) {
        add(all, step + " refuses", FORWARD, mode(step, Mode.REFUSE), NOTHING, SagaStatus.COMPENSATED);
        add(all, step + " stands still", FORWARD, mode(step, Mode.HANG), NOTHING, SagaStatus.COMPENSATED);
        add(all, step + " loses its answers", FORWARD, mode(step, Mode.LOSE), NOTHING, SagaStatus.COMPLETED);
        add(all, step + " answers late", FORWARD, late(step), NOTHING);
        add(all, step + " runs each request twice", FORWARD, mode(step, Mode.TWICE), NOTHING, SagaStatus.COMPLETED);
        add(all, step + "'s process is killed (-9) and started again", FORWARD, late(step), () -> killService(step));
        add(all, step + "'s tables are locked", FORWARD, NOTHING, () -> lock(step));
    }

    /** Payment is undone in the saga in which it comes first. */
    private void addCompensationExercises(List<DrillExercise> all, String step) {
        boolean isLast = step.equals(STEPS.getLast());
        String saga = isLast ? REVERSED : FORWARD;
        String refusingStep = isLast ? STEPS.getFirst() : STEPS.getLast();
        addCompensation(
                all,
                step + " cannot be undone until a person has it tried again",
                saga,
                step,
                refusingStep,
                Mode.FAIL,
                NOTHING);
        addCompensation(all, step + " stands still while it is undone", saga, step, refusingStep, Mode.HANG, NOTHING);
        addCompensation(
                all, step + " loses the answers to its compensation", saga, step, refusingStep, Mode.LOSE, NOTHING);
        addCompensation(all, step + " runs each compensation twice", saga, step, refusingStep, Mode.TWICE, NOTHING);
        addCompensation(
                all,
                step + "'s process is killed (-9) while it is undone",
                saga,
                step,
                refusingStep,
                Mode.LATE,
                () -> killService(step));
    }

    private void addCompensation(
            List<DrillExercise> all,
            String name,
            String saga,
            String step,
            String refusingStep,
            Mode mode,
            Fault whileRunning) {
        Fault beforeStart = () -> {
            rig.setBehavior(refusingStep, Mode.REFUSE, Mode.OK);
            rig.setBehavior(step, Mode.OK, mode);
        };
        add(all, name, saga, beforeStart, whileRunning, SagaStatus.COMPENSATED);
    }

    private Fault mode(String step, Mode mode) {
        return () -> rig.setBehavior(step, mode, Mode.OK);
    }

    private Fault late(String step) {
        return mode(step, Mode.LATE);
    }

    private void killService(String step) throws IOException, InterruptedException {
        pause(500);
        rig.service(step).kill();
        pause(1_000);
        rig.service(step).restart();
        rig.service(step).awaitReady();
    }

    private void killGateway() throws IOException, InterruptedException {
        pause(2_000);
        rig.gateway().kill();
        rig.gateway().restart();
        rig.gateway().awaitReady();
    }

    private void lock(String step) throws IOException, InterruptedException {
        try (AutoCloseable _ = rig.lockTables(step)) {
            pause(2_000);
        } catch (IOException | InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the lock was not released", e);
        }
    }

    /** Sleeps for a seeded random time. */
    private void pause(int millisMax) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(millisMax / 4, millisMax));
    }

    /** @param expected the required final status; without one, any is accepted if the ledgers agree */
    private void add(
            List<DrillExercise> all,
            String name,
            String saga,
            Fault beforeStart,
            Fault whileRunning,
            SagaStatus... expected) {
        all.add(new DrillExercise(name, () -> exercise(saga, beforeStart, whileRunning, expected)));
    }

    private String exercise(String type, Fault beforeStart, Fault whileRunning, SagaStatus... expected)
            throws IOException, InterruptedException {
        beforeStart.inject();
        List<SagaId> sagas = new ArrayList<>();
        for (int i = 0; i < SAGAS; i++) {
            sagas.add(begin(type));
            uncounted.add(sagas.getLast());
        }
        whileRunning.inject();
        awaitAll(sagas);
        for (String step : STEPS) {
            rig.setBehavior(step, Mode.OK, Mode.OK);
        }
        int retried = retryManually(sagas);
        Map<SagaStatus, Integer> outcomes = new EnumMap<>(SagaStatus.class);
        for (SagaId saga : sagas) {
            SagaStatus status = status(saga);
            outcomes.merge(status, 1, Integer::sum);
            results.check(Invariant.SAGA_ENDS, status.isFinal(), "saga " + saga + " is " + status);
            if (expected.length > 0) {
                results.check(
                        Invariant.OUTCOME_AS_EXPECTED,
                        List.of(expected).contains(status),
                        "saga " + saga + " is " + status + " and not " + List.of(expected));
            }
        }
        countCompleted();
        checkLedgers();
        return outcomes + ", by hand " + retried + ", books of " + completed + " orders";
    }

    /** Sagas of an aborted exercise are counted once they end, so that the ledgers agree again. */
    private void countCompleted() {
        uncounted.removeIf(saga -> {
            SagaStatus status = status(saga);
            completed += status == SagaStatus.COMPLETED ? 1 : 0;
            return status.isFinal();
        });
    }

    /** Finishes the sagas that an aborted exercise left open. */
    @Override
    public void restore() throws InterruptedException {
        List<SagaId> left = List.copyOf(uncounted);
        awaitAll(left);
        retryDeadLetters(left);
        awaitAll(left);
        countCompleted();
    }

    private SagaId begin(String type) {
        String order = run + "-" + ++orders;
        return switch (starter.begin(type, order, order, new JsonValue.Nothing(), () -> false)) {
            case StartResult.Fresh fresh -> fresh.saga().id();
            case StartResult.Known known -> known.id();
            case StartResult.Busy busy ->
                throw new IllegalStateException("saga " + busy.holder() + " is already running");
            case StartResult.Expired _ ->
                throw new IllegalStateException("a saga without a task cannot lose a task lease");
        };
    }

    private SagaStatus status(SagaId saga) {
        return database.sagaAdmin().find(saga).map(SagaAdminStore.Row::status).orElseThrow();
    }

    private void awaitAll(List<SagaId> sagas) throws InterruptedException {
        long end = System.nanoTime() + END_MAX.toNanos();
        while (!sagas.stream().allMatch(saga -> status(saga).isEnded()) && System.nanoTime() - end < 0) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /**
     * Retries dead letters as an operator would.
     *
     * @return their number
     */
    private int retryManually(List<SagaId> sagas) throws InterruptedException {
        int retried = retryDeadLetters(sagas);
        awaitAll(sagas);
        if (retried > 0) {
            long audited = database.admin().auditLog(Long.MAX_VALUE, 1_000).stream()
                    .filter(row -> row.action().equals("saga-retry"))
                    .count();
            results.check(
                    Invariant.HAND_IS_AUDITED,
                    audited == manualRetries,
                    manualRetries + " retries, " + audited + " audit rows");
        }
        return retried;
    }

    private int retryDeadLetters(List<SagaId> sagas) {
        int retried = 0;
        for (SagaAdminStore.Letter letter : database.sagaAdmin().deadLetters(true, 1_000)) {
            if (sagas.contains(letter.saga())
                    && database.sagaAdmin().retry(letter.requestId(), DRILL, "the drill repaired " + letter.step())
                            == SagaAdminStore.ActionResult.MADE) {
                retried++;
            }
        }
        manualRetries += retried;
        return retried;
    }

    /** Late requests may still be in flight, so the ledgers must converge and then stay consistent. */
    private void checkLedgers() throws IOException, InterruptedException {
        Map<String, Long> expected =
                Map.of("open", completed, "frozen", completed, "used", completed, "charged", completed * PRICE);
        Map<String, Long> ledgers = rig.ledgers();
        for (int attempt = 0; attempt < 100 && !ledgers.entrySet().containsAll(expected.entrySet()); attempt++) {
            TimeUnit.MILLISECONDS.sleep(50);
            ledgers = rig.ledgers();
        }
        results.check(
                Invariant.BOOKS_AGREE,
                ledgers.entrySet().containsAll(expected.entrySet()),
                completed + " completed orders, books " + ledgers);
    }
}
