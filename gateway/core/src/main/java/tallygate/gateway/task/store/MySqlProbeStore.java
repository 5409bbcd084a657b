package tallygate.gateway.task.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.work.ProbeStore;

/** Stores in {@code task_probe} the questions whether a delivery took effect. One node at a time claims each. */
public final class MySqlProbeStore implements ProbeStore {
    private record Taken(TaskId task, Cause cause, int asked, int reopened) {}

    private final Transactor transactor;

    public MySqlProbeStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public List<Probe> claim(String route, int limit, Duration again) {
        if (limit < 1 || limit > MultiRowSql.MAX) {
            throw new IllegalArgumentException("1..256 probes are taken at a time, asked for " + limit);
        }
        return transactor.transaction("take probes", session -> {
            List<Taken> taken = session.prepare(ProbeSql.DUE, route, limit)
                    .list(row -> new Taken(
                            new TaskId(row.getLong("task_id")),
                            cause(row.getInt("cause")),
                            row.getInt("asked"),
                            row.getInt("reopened")));

            Batches.updateAll(
                    session, ProbeSql.CLAIM, taken.stream().map(Taken::task).toList(), again);
            List<Probe> probes = new ArrayList<>();
            for (Taken probe : taken) {
                for (TaskRow task : TaskRows.read(session.prepare(AdminSql.FIND, probe.task()))) {
                    probes.add(new Probe(task, probe.cause(), probe.asked(), probe.reopened()));
                }
            }
            return probes;
        });
    }

    private static Cause cause(int code) {
        return Stream.of(Cause.values())
                .filter(cause -> cause.code() == code)
                .findFirst()
                .orElse(Cause.FAILED);
    }

    @Override
    public void postpone(TaskId task, Duration delay) {
        transactor.update("probe later", ProbeSql.POSTPONE, delay, task);
    }

    @Override
    public void settle(TaskId task, Answer answer, Sentence detail, boolean isReopened) {
        var stored = ErrorColumns.of(detail);
        transactor.transaction("settle probe", session -> {
            if (isReopened) {
                session.update(ProbeSql.COUNT_REOPENING, task);
            }
            boolean isForgotten = answer == Answer.APPLIED && session.update(ProbeSql.DELETE, task) == 1;
            return isForgotten
                    ? 1
                    : session.update(ProbeSql.SETTLE, answer.code(), stored.text(), stored.sentence(), task);
        });
    }

    @Override
    public boolean isProbing(TaskId task) {
        return transactor.read("is probed", session -> ProbeScheduler.isPending(session, task));
    }

    @Override
    public Optional<Known> find(TaskId task) {
        return transactor.read(
                "find probe",
                session -> session.prepare(ProbeSql.FIND, task)
                        .first(row -> new Known(
                                cause(row.getInt("cause")),
                                Answer.of(row.getInt("answer")),
                                row.getInt("asked"),
                                row.getString("detail"))));
    }
}
