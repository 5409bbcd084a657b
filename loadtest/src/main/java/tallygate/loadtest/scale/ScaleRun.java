package tallygate.loadtest.scale;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;

/**
 * A seeded discrete-event simulation at one rate: Poisson arrivals, a CPU queue and a group-commit writer per node,
 * and shared database cores and log. Not thread-safe.
 */
final class ScaleRun {
    /**
     * The result of a simulation.
     *
     * @param donePerSecond acknowledgements per second after the warm-up
     */
    record Outcome(double donePerSecond, long p50Micros, long p99Micros, Busy busy) {}

    /** Utilization, 0 to 1, of the busiest node's CPU and writer, and of the database's CPU and log. */
    record Busy(double nodes, double writers, double database, double log) {}

    private static final double MICROS = 1e6;
    /** The fraction of the run that is warm-up. */
    private static final double STEADY_AFTER = 0.2;

    private record Event(double at, long order, Runnable action) {}

    private final Installation installation;
    private final double perSecond;
    private final double seconds;
    private final SplittableRandom random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparingLong(Event::order));
    private final Node[] nodes;
    private final double[] databaseCoreFreeAt;
    private final List<Runnable> waitingForLog = new ArrayList<>();
    private final Histogram latency = new Histogram(1, 60_000_000, 3);

    private double now;
    private long order;
    private boolean logBusy;
    private double databaseBusy;
    private double logBusyTime;
    private long done;

    ScaleRun(Installation installation, double perSecond, double seconds, long seed) {
        this.installation = installation;
        this.perSecond = perSecond;
        this.seconds = seconds;
        this.random = new SplittableRandom(seed);
        this.nodes = new Node[installation.nodes()];
        Arrays.setAll(nodes, _ -> new Node());
        this.databaseCoreFreeAt = new double[installation.databaseCores()];
    }

    /** A gateway: callbacks first pass its processors, then wait for its writer. */
    private final class Node {
        private final double[] coreFreeAt = new double[installation.nodeCores()];
        private final ArrayDeque<Double> queue = new ArrayDeque<>();
        private boolean writing;
        private double busy;
        private double writerBusy;

        void arrives() {
            double arrived = now;
            double cost = installation.gatewayMicros() / MICROS;
            busy += cost;
            at(serve(coreFreeAt, cost), () -> {
                queue.add(arrived);
                write();
            });
        }

        private void write() {
            if (writing || queue.isEmpty()) {
                return;
            }
            writing = true;
            double began = now;
            var batch = new ArrayList<Double>();
            while (batch.size() < installation.batchRows() && !queue.isEmpty()) {
                batch.add(queue.poll());
            }
            double half = installation.roundTrip().toNanos() / 2e9;
            at(
                    now + half,
                    () -> execute(
                            batch.size(),
                            () -> at(now + half, () -> {
                                batch.forEach(arrived -> acknowledged(now - arrived));
                                // Delivery also uses database CPU, but after the acknowledgement.
                                charge(batch.size() * installation.workMicros() / MICROS);
                                writerBusy += now - began;
                                writing = false;
                                write();
                            })));
        }
    }

    Outcome run() {
        arrive();
        while (!events.isEmpty() && events.peek().at() <= seconds) {
            Event event = events.poll();
            now = event.at();
            event.action().run();
        }
        double busiestNode = Arrays.stream(nodes).mapToDouble(n -> n.busy).max().orElse(0);
        double busiestWriter =
                Arrays.stream(nodes).mapToDouble(n -> n.writerBusy).max().orElse(0);
        return new Outcome(
                done / (seconds * (1 - STEADY_AFTER)),
                latency.getValueAtPercentile(50),
                latency.getValueAtPercentile(99),
                new Busy(
                        Math.min(1, busiestNode / seconds / installation.nodeCores()),
                        Math.min(1, busiestWriter / seconds),
                        Math.min(1, databaseBusy / seconds / installation.databaseCores()),
                        Math.min(1, logBusyTime / seconds)));
    }

    private void arrive() {
        double gap = -Math.log(1 - random.nextDouble()) / perSecond;
        at(now + gap, () -> {
            nodes[random.nextInt(nodes.length)].arrives();
            arrive();
        });
    }

    private void execute(int rows, Runnable then) {
        double cost = (installation.commitMicros() + rows * installation.rowMicros()) / MICROS;
        databaseBusy += cost;
        at(serve(databaseCoreFreeAt, cost), () -> {
            waitingForLog.add(then);
            sync();
        });
    }

    private void sync() {
        if (logBusy || waitingForLog.isEmpty()) {
            return;
        }
        logBusy = true;
        List<Runnable> group = List.copyOf(waitingForLog);
        waitingForLog.clear();
        double takes = installation.sync().toNanos() / 1e9;
        logBusyTime += takes;
        at(now + takes, () -> {
            logBusy = false;
            group.forEach(Runnable::run);
            sync();
        });
    }

    private void charge(double cost) {
        databaseBusy += cost;
        serve(databaseCoreFreeAt, cost);
    }

    private void acknowledged(double took) {
        if (now < seconds * STEADY_AFTER) {
            return;
        }
        done++;
        latency.recordValue(Math.clamp(Math.round(took * MICROS), 1, 60_000_000));
    }

    /** Assigns the work to the earliest free core and returns its completion time. */
    private double serve(double[] coreFreeAt, double cost) {
        int first = 0;
        for (int i = 1; i < coreFreeAt.length; i++) {
            if (coreFreeAt[i] < coreFreeAt[first]) {
                first = i;
            }
        }
        coreFreeAt[first] = Math.max(coreFreeAt[first], now) + cost;
        return coreFreeAt[first];
    }

    private void at(double time, Runnable action) {
        events.add(new Event(time, order++, action));
    }
}
