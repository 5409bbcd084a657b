package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.FailedCall;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.TaskTransition;

/** Group-commits transitions on a dedicated connection, usually with one statement for all successes. */
public final class CompletionTransaction {
    private static final Comparator<TaskTransition> BY_ID =
            Comparator.comparing(transition -> transition.lease().id());

    private final DedicatedConnection connection;
    private final AttemptResponses responses;
    private final ClaimOrder order;

    public CompletionTransaction(DedicatedConnection connection, AttemptResponses responses, ClaimOrder order) {
        this.order = order;
        this.responses = responses;
        this.connection = connection;
    }

    Set<Lease> apply(List<TaskTransition> transitions) {
        check(transitions);
        if (transitions.isEmpty()) {
            return Set.of();
        }
        List<TaskTransition> sorted = transitions.stream().sorted(BY_ID).toList();
        List<TaskTransition> done =
                sorted.stream().filter(TaskTransition.Done.class::isInstance).toList();
        List<TaskTransition> others = sorted.stream()
                .filter(transition -> !(transition instanceof TaskTransition.Done))
                .toList();
        List<TaskTransition> recorded =
                sorted.stream().filter(CompletionTransaction::needsAttemptRow).toList();
        List<TaskTransition> probed =
                sorted.stream().filter(ProbeScheduler::needsProbe).toList();
        boolean isOneStatement = others.isEmpty() && recorded.isEmpty() && probed.isEmpty();
        return connection.run(
                "complete", isOneStatement ? Transactor.Mode.AUTOCOMMIT : Transactor.Mode.TRANSACTION, session -> {
                    Set<Lease> lost = new HashSet<>(writeSuccesses(session, done));
                    lost.addAll(writeOthers(session, others));
                    insertAttempts(session, recorded, lost);
                    ProbeScheduler.schedule(session, probed, lost);
                    return lost;
                });
    }

    private static void check(List<TaskTransition> transitions) {
        if (transitions.size() > MultiRowSql.MAX
                || transitions.stream()
                                .map(transition -> transition.lease().id())
                                .distinct()
                                .count()
                        < transitions.size()) {
            throw new IllegalArgumentException("at most 256 transitions of distinct tasks, got " + transitions.size());
        }
    }

    /** A first-attempt success and a released lease get no attempt row. */
    private static boolean needsAttemptRow(TaskTransition transition) {
        return switch (transition) {
            case TaskTransition.Done done -> done.lease().epoch() > 1;
            case TaskTransition.Release _ -> false;
            case TaskTransition.Retry _, TaskTransition.Park _, TaskTransition.Fail _, TaskTransition.Lost _ -> true;
        };
    }

    private static Set<Lease> writeSuccesses(JdbcSession session, List<TaskTransition> transitions)
            throws SQLException {
        if (transitions.isEmpty()) {
            return Set.of();
        }
        Params params = session.prepare(WorkSql.DONE.atLeast(transitions.size()));
        bindLeases(params, transitions.stream().map(TaskTransition::lease).toList());
        return params.update() == transitions.size() ? Set.of() : findLostLeases(session, transitions);
    }

    private static void bindLeases(Params params, List<Lease> leases) throws SQLException {
        for (int i = 0; i < MultiRowSql.roundUp(leases.size()); i++) {
            Lease lease = leases.get(Math.min(i, leases.size() - 1));
            params.add(lease.id().value()).add(lease.epoch());
        }
    }

    private static Set<Lease> writeOthers(JdbcSession session, List<TaskTransition> transitions) throws SQLException {
        Set<Lease> lost = new HashSet<>();
        int from = 0;
        while (from < transitions.size()) {
            List<TaskTransition> part =
                    transitions.subList(from, from + MultiRowSql.roundDown(transitions.size() - from));
            Params params = session.prepare(WorkSql.TRANSITION.exactly(part.size()));
            for (TaskTransition transition : part) {
                TransitionColumns.of(transition).bind(params);
            }
            if (params.update() != part.size()) {
                lost.addAll(findLostLeases(session, part));
            }
            from += part.size();
        }
        return lost;
    }

    /** A row in the target status with the same epoch was updated by this lease, now or in an in-doubt commit. */
    private static Set<Lease> findLostLeases(JdbcSession session, List<TaskTransition> transitions)
            throws SQLException {
        Map<TaskId, State> states =
                states(session, transitions.stream().map(TaskTransition::lease).toList());
        Set<Lease> lost = new HashSet<>();
        for (TaskTransition transition : transitions) {
            State made =
                    new State(transition.target().code(), transition.lease().epoch());
            if (!made.equals(states.get(transition.lease().id()))) {
                lost.add(transition.lease());
            }
        }
        return lost;
    }

    private record State(int status, int epoch) {}

    private static Map<TaskId, State> states(JdbcSession session, List<Lease> leases) throws SQLException {
        Map<TaskId, State> states = new HashMap<>();
        Batches.forEach(
                session,
                WorkSql.STATES,
                leases.stream().map(Lease::id).toList(),
                row -> states.put(
                        new TaskId(row.getLong("id")), new State(row.getInt("status"), row.getInt("lease_epoch"))));
        return states;
    }

    private void insertAttempts(JdbcSession session, List<TaskTransition> recorded, Set<Lease> lost)
            throws SQLException {
        List<TaskTransition> made = recorded.stream()
                .filter(transition -> !lost.contains(transition.lease()))
                .toList();
        Batches.update(session, WorkSql.ATTEMPT, made, (to, transition) -> {
            TransitionColumns values = TransitionColumns.of(transition);
            ErrorColumns error = Objects.requireNonNullElse(values.error(), ErrorColumns.of(Sentence.EMPTY));
            to.addAll(
                    transition.lease().id(),
                    transition.lease().epoch(),
                    values.name(),
                    values.waitReason(),
                    Math.max(0, values.outcome()),
                    error.text(),
                    error.sentence(),
                    transition
                            .call()
                            .filter(FailedCall::isRefusal)
                            .map(FailedCall::status)
                            .orElse(0));
            responses.bind(to, transition);
        });
    }

    void wakeNext(String route, String bizId) {
        connection.transaction("wake next", session -> {
            Optional<TaskId> next = session.prepare(TaskOrderingSql.NEXT, IdColumns.column(bizId), route)
                    .first(row -> new TaskId(row.getLong("id")));
            return next.isPresent() ? session.update(TaskOrderingSql.WAKE.exactly(1), next.get()) : 0;
        });
    }

    void wakeNext(String route, Set<String> bizIds) {
        connection
                .autocommit(
                        "find waiting keys",
                        session -> Batches.list(
                                session,
                                TaskOrderingSql.WAITING_KEYS,
                                IdColumns.columns(bizIds),
                                row -> row.text("biz_id"),
                                route))
                .forEach(bizId -> wakeNext(route, bizId));
    }

    boolean hasWaiting(int lane, Duration within) {
        return connection.exists("find waiting tasks", TaskOrderingSql.ANY_WAITING, lane, within.toNanos() / 1000);
    }

    boolean wakeRelated(List<TaskId> ended) {
        return connection.autocommit("wake related", session -> {
            Set<TaskId> next = order.nextAfter(session, ended);
            Batches.updateAll(session, TaskOrderingSql.WAKE, next);
            return !next.isEmpty();
        });
    }

    Set<Lease> renew(List<Lease> leases, Duration lease) {
        if (leases.size() > MultiRowSql.MAX) {
            throw new IllegalArgumentException("at most 256 leases, got " + leases.size());
        }
        if (leases.isEmpty()) {
            return Set.of();
        }
        List<Lease> sorted = new ArrayList<>(leases);
        sorted.sort(Comparator.comparing(Lease::id));
        return connection.autocommit("renew", session -> {
            Params params = session.prepare(WorkSql.RENEW.atLeast(sorted.size()));
            params.add(lease.toMillis() * 1000);
            bindLeases(params, sorted);
            if (params.update() == sorted.size()) {
                return Set.of();
            }
            Map<TaskId, State> states = states(session, sorted);
            Set<Lease> lost = new HashSet<>();
            for (Lease held : sorted) {
                State mine = new State(TaskStatus.PROCESSING.code(), held.epoch());
                if (!mine.equals(states.get(held.id()))) {
                    lost.add(held);
                }
            }
            return lost;
        });
    }
}
