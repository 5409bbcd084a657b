package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.work.TaskTransition;

/**
 * What the end of an attempt writes to {@code async_task} and {@code task_attempt}. {@link #bind} gives the values in
 * the order of {@link WorkSql#TRANSITION}.
 *
 * @param name the attempt's {@code outcome} in {@code task_attempt}
 * @param failures 1 to increment retry_count
 * @param unstarted 1 to decrement attempts
 * @param keepsCrashes 1 to keep the crash count, because the task did not run
 * @param delayMicros until the task is due again, rounded down to whole milliseconds
 * @param outcome the code of a {@link LastOutcome}; -1 keeps the stored one
 * @param error null keeps the stored one
 * @param statusUrl where to poll for the result of an accepted attempt; null for none
 */
record TransitionColumns(
        TaskTransition transition,
        String name,
        int failures,
        int unstarted,
        int keepsCrashes,
        long delayMicros,
        int waitReason,
        int outcome,
        @Nullable ErrorColumns error,
        @Nullable String statusUrl) {

    private static final int UNCHANGED = -1;

    static TransitionColumns of(TaskTransition transition) {
        return switch (transition) {
            case TaskTransition.Done _ ->
                new TransitionColumns(transition, "done", 0, 0, 0, 0, 0, LastOutcome.NONE.code(), null, null);
            case TaskTransition.Retry retry ->
                new TransitionColumns(
                        transition,
                        "retry",
                        1,
                        0,
                        0,
                        micros(retry.delay()),
                        0,
                        retry.outcome().code(),
                        stored(retry.error()),
                        null);
            case TaskTransition.Park park -> {
                WaitReason reason = park.reason();
                int unstarted = reason.isBeforeStart() ? 1 : 0;
                yield new TransitionColumns(
                        transition,
                        "park",
                        0,
                        unstarted,
                        unstarted,
                        micros(park.delay()),
                        reason.code(),
                        UNCHANGED,
                        stored(park.error()),
                        park.statusUrl().isEmpty() ? null : park.statusUrl());
            }
            case TaskTransition.Fail fail ->
                new TransitionColumns(
                        transition, "failed", 0, 0, 0, 0, 0, fail.outcome().code(), stored(fail.error()), null);
            case TaskTransition.Lost lost ->
                new TransitionColumns(
                        transition, "lost", 0, 1, 1, 0, 0, LastOutcome.UNKNOWN.code(), stored(lost.error()), null);
            case TaskTransition.Release _ ->
                new TransitionColumns(transition, "given-back", 0, 1, 1, 0, 0, UNCHANGED, null, null);
        };
    }

    private static long micros(Duration delay) {
        return Math.max(0, delay.toMillis()) * 1000;
    }

    private static ErrorColumns stored(Sentence error) {
        return ErrorColumns.of(error.mapTexts(Masking::cards));
    }

    void bind(Params to) throws SQLException {
        to.add(transition.lease().id().value())
                .add(transition.lease().epoch())
                .add(transition.target().code())
                .add(failures)
                .add(unstarted)
                .add(keepsCrashes)
                .add(delayMicros)
                .add(waitReason)
                .add(outcome)
                .addOrNull(error == null ? null : error.text())
                .addOrNull(error == null ? null : error.sentence())
                .addOrNull(statusUrl);
    }
}
