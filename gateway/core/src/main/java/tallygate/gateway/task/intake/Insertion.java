package tallygate.gateway.task.intake;

import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;

/** The result of an insert. Every case refers to a committed row and is acknowledged. */
public sealed interface Insertion {
    /** The committed task for the event. */
    TaskId task();

    /**
     * New and in the requested state. A leased row has epoch 1.
     *
     * @param task differs from the submitted id after an id collision
     */
    record Fresh(TaskId task) implements Insertion {}

    /** New, and waiting in the booking lane. {@code stored} is what the row holds. */
    record Unbooked(NewTask stored) implements Insertion {
        @Override
        public TaskId task() {
            return stored.id();
        }
    }

    /** New, but held by the store or changed since an earlier call. Must not be handed over. */
    record Earlier(TaskId task) implements Insertion {}

    /** The event had been stored before, with the same content. Not to be handed over. */
    record Duplicate(TaskId task) implements Insertion {}

    /** The event had been stored before with other content: a conflict row is committed beside it. */
    record Conflict(TaskId task) implements Insertion {}

    /** New, but another task carries its effect. Only a store that books what it inserts reports this. */
    record EffectTaken(TaskId task, TaskId first) implements Insertion {}

    /** The database rejects the row, so a reduced form was committed as failed. It never runs unchanged. */
    record Quarantined(TaskId task, String why) implements Insertion {}
}
