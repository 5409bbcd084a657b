package tallygate.baselines;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import tallygate.loadtest.measure.CpuUse;

/** Rounds of the gateway's own bench, then db-scheduler. */
final class WorkRounds {
    private static final int TASKS = 80_000;
    private static final List<String> OF_BENCH = List.of(
            "work.perSecond",
            "work.databaseMicros",
            "life.ratio",
            "life.handedOver.databaseMicros",
            "intake.writerRatio",
            "intake.costRatio",
            "intakeWide.costRatio",
            "lone.ratio");

    private WorkRounds() {}

    static void run(Arguments given, Children children, Figures figures) throws IOException, InterruptedException {
        for (int round = 0; round < given.number("rounds"); round++) {
            JsonNode bench = result(
                    children,
                    children.tallygate(given.text("url"), "", "bench", "--json", "--seconds", given.text("seconds")));
            JsonNode scheduler = result(
                    children,
                    children.java(
                            SchedulerRun.class,
                            "--url=" + given.text("url"),
                            "--user=" + given.text("user"),
                            "--tasks=" + TASKS,
                            "--database-pid=" + given.text("database-pid")));
            OF_BENCH.forEach(name ->
                    figures.add(name, bench.at("/" + name.replace('.', '/')).asDouble()));
            double rate = scheduler.path("perSecond").asDouble();
            figures.add("scheduler.perSecond", rate);
            figures.add("work.toScheduler", bench.path("work").path("perSecond").asDouble() / rate);
            boolean isQuiet = scheduler.path("othersCores").asDouble() <= CpuUse.OTHERS_MAX;
            figures.add("disturbed", isQuiet && bench.path("valid").asBoolean() ? 0 : 1);
        }
    }

    private static JsonNode result(Children children, Process process) throws IOException, InterruptedException {
        JsonNode result = children.printed(process);
        process.waitFor();
        System.out.println(result); // console
        return result;
    }
}
