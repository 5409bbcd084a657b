package tallygate.gateway.task.intake;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;

/** Stores tasks that the merchant submits. Idempotent by event id; returns after the commit. */
public final class TaskSubmissionService {
    private final IntakeStore store;
    private final Supplier<TaskId> ids;
    private final Supplier<Set<String>> routes;

    /**
     * @param store must be thread-safe
     * @param routes names of the routes of this node's configuration
     */
    public TaskSubmissionService(IntakeStore store, Supplier<TaskId> ids, Supplier<Set<String>> routes) {
        this.store = store;
        this.ids = ids;
        this.routes = routes;
    }

    /** The result of a submission. */
    public sealed interface Result {
        /** Committed. */
        record Stored(TaskId task) implements Result {}

        /** The event id is known with the same content: nothing new. */
        record Known(TaskId task) implements Result {}

        /** The event id is known with other content, which is kept as a conflict and not run. */
        record Conflict(TaskId task) implements Result {}

        /** Validation failed. Nothing was written. */
        record Refused(List<SubmittedTask.Problem> problems) implements Result {
            public Refused {
                problems = List.copyOf(problems);
            }
        }
    }

    /** @throws StoreException if the task may not be stored; retrying is safe */
    public Result submit(SubmittedTask submitted) {
        List<SubmittedTask.Problem> problems = new ArrayList<>(submitted.problems());
        if (!submitted.route().isEmpty() && !routes.get().contains(submitted.route())) {
            problems.add(new SubmittedTask.Problem(
                    "route",
                    "is not configured on this node; known: " + String.join(", ", new TreeSet<>(routes.get()))));
        }
        if (!problems.isEmpty()) {
            return new Result.Refused(problems);
        }
        NewTask task = new NewTask(
                ids.get(),
                submitted.source(),
                "",
                "",
                submitted.route(),
                event(submitted),
                "",
                new RawRequest("", "", "", "", List.of(), submitted.payload(), ""),
                submitted.in().isZero() ? new NewTask.Start.Due() : new NewTask.Start.Later(submitted.in()),
                PaymentInfo.NONE);
        return switch (store.insert(List.of(task), 0, Duration.ofSeconds(30)).getFirst()) {
            case Insertion.Fresh(TaskId id) -> new Result.Stored(id);
            case Insertion.Earlier(TaskId id) -> new Result.Stored(id);
            case Insertion.Unbooked(NewTask stored) -> new Result.Stored(stored.id());
            case Insertion.Duplicate(TaskId id) -> new Result.Known(id);
            case Insertion.Conflict(TaskId id) -> new Result.Conflict(id);
            case Insertion.EffectTaken(TaskId id, TaskId _) -> new Result.Known(id);
            case Insertion.Quarantined(TaskId id, String _) -> new Result.Known(id);
        };
    }

    private static PaymentEvent event(SubmittedTask submitted) {
        return new PaymentEvent(
                submitted.eventId(),
                submitted.eventType(),
                submitted.bizType(),
                submitted.bizId(),
                "",
                "",
                submitted.amountMinor(),
                submitted.currency(),
                "",
                Optional.empty(),
                Optional.empty(),
                digest(submitted),
                submitted.payload());
    }

    /** Covers everything the handler receives, with each field length-prefixed. */
    private static byte[] digest(SubmittedTask submitted) {
        MessageDigest digest = HashAlgorithm.SHA256.newDigest();
        String amount = submitted.amountMinor().isPresent()
                ? Long.toString(submitted.amountMinor().getAsLong())
                : "";
        for (String part : List.of(
                submitted.route(),
                submitted.eventType(),
                submitted.bizType(),
                submitted.bizId(),
                amount,
                submitted.currency())) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            digest.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
            digest.update(bytes);
        }
        return digest.digest(submitted.payload());
    }
}
