package tallygate.config;

import java.util.ArrayList;
import java.util.List;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;

/** The result of reloading a running configuration. */
public sealed interface Reloading {
    /**
     * The reload can be applied.
     *
     * @param running the new reloadable values, combined with the old ones that need a restart
     */
    record Ready(Loading.Loaded running, ReloadPlan plan) implements Reloading {}

    /** A new value conflicts with a running one that needs a restart, so nothing changes. */
    record Refused(List<Problem> problems) implements Reloading {
        public Refused {
            problems = List.copyOf(problems);
        }
    }

    static Reloading of(Loading.Loaded running, Loading.Loaded next) {
        List<Problem> problems = new ArrayList<>();
        CrossChecks.retriesOutlastingDedup(
                        next.config().routes(), running.config().dedup())
                .forEach((path, text) -> problems.add(needsRestart(path, text)));
        CrossChecks.orderingConflicts(running.config().server(), next.config().routes())
                .forEach(conflict -> problems.add(needsRestart(conflict.path(), conflict.text())));
        if (!problems.isEmpty()) {
            return new Refused(problems);
        }
        // The password of another user or server waits for the restart with them.
        EffectiveConfig applied =
                running.config().database().hasAccountOf(next.config().database())
                        ? next.effective()
                        : next.effective().withDatabasePasswordOf(running.effective());
        ReloadPlan plan = running.effective().planTo(applied);
        List<ReloadPlan.Change> restart = new ArrayList<>(plan.restart());
        restart.addAll(applied.planTo(next.effective()).live());
        var mixed = new Loading.Loaded(
                running.config().withLivePartsOf(next.config()),
                running.effective().reloaded(applied),
                next.warnings());
        return new Ready(mixed, new ReloadPlan(plan.live(), restart));
    }

    private static Problem needsRestart(String path, String text) {
        return new Problem(path, Origin.NOWHERE, text + "; changing that limit needs a restart");
    }
}
