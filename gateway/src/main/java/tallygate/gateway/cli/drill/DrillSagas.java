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
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.saga.SagaAdminStore;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStarter;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StartResult;

/**
 * Saga exercises: each action and compensation meets service, database, network and orchestrator faults, then the ledgers are
 * checked.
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
    private final MySqlStores stores;
    private final DrillResults results;
    private final RandomGenerator random;
    private final SagaStarter starter;
    private final String run;
    private int orders;
    /** Sagas that have started and are not known to have ended. */
    private final Set<SagaId> uncounted = new LinkedHashSet<>();

    private long completed;
    private int byHand;

    /** @param run makes business ids unique to this run */
    DrillSagas(DrillRig rig, MySqlStores stores, DrillResults results, RandomGenerator random, String run) {
        this.rig = rig;
        this.stores = stores;
        this.results = results;
        this.random = random;
        this.run = run;
        this.starter = new SagaStarter(stores.sagas(), stores.definitions());
    }

    /** What is done while the exercise's sagas run. */
    @FunctionalInterface
    private interface Fault {
        void inject() throws IOException, InterruptedException;
    }

    private static final Fault NOTHING = () -> {};

    List<DrillExercise> all() {
        List<DrillExercise> all = new ArrayList<>();
        add(all, "nothing fails", FORWARD, NOTHING, NOTHING, SagaStatus.COMPLETED);
        for (String step : STEPS) {
            forward(all, step);
            backward(all, step);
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

    private void forward(List<DrillExercise> all, String step) {
        add(all, step + " refuses", FORWARD, mode(step, Mode.REFUSE), NOTHING, SagaStatus.COMPENSATED);
        add(all, step + " stands still", FORWARD, mode(step, Mode.HANG), NOTHING, SagaStatus.COMPENSATED);
        add(all, step + " loses its answers", FORWARD, mode(step, Mode.LOSE), NOTHING, SagaStatus.COMPLETED);
        add(all, step + " answers late", FORWARD, late(step), NOTHING);
        add(all, step + " runs each request twice", FORWARD, mode(step, Mode.TWICE), NOTHING, SagaStatus.COMPLETED);
        add(all, step + "'s process is killed (-9) and started again", FORWARD, late(step), () -> killService(step));
        add(all, step + "'s tables are locked", FORWARD, NOTHING, () -> lock(step));
    }

    /** Payment is undone in the saga in which it comes first. */
    private void backward(List<DrillExercise> all, String step) {
        boolean isLast = step.equals(STEPS.getLast());
        String saga = isLast ? REVERSED : FORWARD;
        String refuses = isLast ? STEPS.getFirst() : STEPS.getLast();
        back(
                all,
                step + " cannot be undone until a person has it tried again",
                saga,
                step,
                refuses,
                Mode.FAIL,
                NOTHING);
        back(all, step + " stands still while it is undone", saga, step, refuses, Mode.HANG, NOTHING);
        back(all, step + " loses the answers to its compensation", saga, step, refuses, Mode.LOSE, NOTHING);
        back(all, step + " runs each compensation twice", saga, step, refuses, Mode.TWICE, NOTHING);
        back(
                all,
                step + "'s process is killed (-9) while it is undone",
                saga,
                step,
                refuses,
                Mode.LATE,
                () -> killService(step));
    }

    private void back(
            List<DrillExercise> all, String name, String saga, String step, String refuses, Mode mode, Fault action) {
        Fault fault = () -> {
            rig.setBehavior(refuses, Mode.REFUSE, Mode.OK);
            rig.setBehavior(step, Mode.OK, mode);
        };
        add(all, name, saga, fault, action, SagaStatus.COMPENSATED);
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

    /** @param wanted the required final status; without one, any is accepted if the ledgers agree */
    private void add(
            List<DrillExercise> all, String name, String saga, Fault fault, Fault action, SagaStatus... wanted) {
        all.add(new DrillExercise(name, () -> exercise(saga, fault, action, wanted)));
    }

    private String exercise(String type, Fault fault, Fault action, SagaStatus... wanted)
            throws IOException, InterruptedException {
        fault.inject();
        List<SagaId> sagas = new ArrayList<>();
        for (int i = 0; i < SAGAS; i++) {
            sagas.add(begin(type));
            uncounted.add(sagas.getLast());
        }
        action.inject();
        awaitAll(sagas);
        for (String step : STEPS) {
            rig.setBehavior(step, Mode.OK, Mode.OK);
        }
        int retried = retryManually(sagas);
        Map<SagaStatus, Integer> ends = new EnumMap<>(SagaStatus.class);
        for (SagaId saga : sagas) {
            SagaStatus status = status(saga);
            ends.merge(status, 1, Integer::sum);
            results.check(Invariant.SAGA_ENDS, status.isFinal(), "saga " + saga + " is " + status);
            if (wanted.length > 0) {
                results.check(
                        Invariant.OUTCOME_AS_EXPECTED,
                        List.of(wanted).contains(status),
                        "saga " + saga + " is " + status + " and not " + List.of(wanted));
            }
        }
        count();
        checkLedgers();
        return ends + ", by hand " + retried + ", books of " + completed + " orders";
    }

    /** Sagas of an aborted exercise are counted once they end, so that the ledgers agree again. */
    private void count() {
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
        count();
    }

    private SagaId begin(String type) {
        String order = run + "-" + ++orders;
        return switch (starter.begin(type, order, order, new JsonValue.Nothing())) {
            case StartResult.Fresh fresh -> fresh.saga().id();
            case StartResult.Known known -> known.id();
            case StartResult.Busy busy ->
                throw new IllegalStateException("saga " + busy.holder() + " is already running");
            case StartResult.TaskLost _ ->
                throw new IllegalStateException("a saga without a task cannot lose a task lease");
        };
    }

    private SagaStatus status(SagaId saga) {
        return stores.sagaAdmin().find(saga).map(SagaAdminStore.Row::status).orElseThrow();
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
        int made = retryDeadLetters(sagas);
        awaitAll(sagas);
        if (made > 0) {
            long audited = stores.admin().auditLog(Long.MAX_VALUE, 1_000).stream()
                    .filter(row -> row.action().equals("saga-retry"))
                    .count();
            results.check(
                    Invariant.HAND_IS_AUDITED, audited == byHand, byHand + " retries, " + audited + " audit rows");
        }
        return made;
    }

    private int retryDeadLetters(List<SagaId> sagas) {
        int made = 0;
        for (SagaAdminStore.Letter letter : stores.sagaAdmin().deadLetters(true, 1_000)) {
            if (sagas.contains(letter.saga())
                    && stores.sagaAdmin().retry(letter.requestId(), DRILL, "the drill repaired " + letter.step())
                            == SagaAdminStore.ActionResult.MADE) {
                made++;
            }
        }
        byHand += made;
        return made;
    }

    /** Late requests may still be in flight, so the ledgers must converge and then stay consistent. */
    private void checkLedgers() throws IOException, InterruptedException {
        Map<String, Long> wanted =
                Map.of("open", completed, "frozen", completed, "used", completed, "charged", completed * PRICE);
        Map<String, Long> books = rig.ledgers();
        for (int look = 0; look < 100 && !books.entrySet().containsAll(wanted.entrySet()); look++) {
            TimeUnit.MILLISECONDS.sleep(50);
            books = rig.ledgers();
        }
        results.check(
                Invariant.BOOKS_AGREE,
                books.entrySet().containsAll(wanted.entrySet()),
                completed + " completed orders, books " + books);
    }
}
