package tallygate.gateway.ingest.store;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.NewTask;

/** Makes events collide with what was stored under their account's earlier names. One lookup per insert batch. */
final class RenamedAccounts {
    private RenamedAccounts() {}

    /** Gives each task the earlier event key under which it is already stored, if any. */
    static List<NewTask> match(Transactor database, List<NewTask> tasks) {
        if (tasks.stream().allMatch(task -> task.payment().formerAccounts().isEmpty())) {
            return tasks;
        }
        return database.read("find events of former accounts", session -> {
            Set<StoredRow.Key> events = InsertConflictResolver.byKey(
                            session,
                            tasks.stream()
                                    .flatMap(RenamedAccounts::formerEvents)
                                    .map(StoredRow.Key::of)
                                    .toList())
                    .keySet();

            return tasks.stream()
                    .map(task -> formerEvents(task)
                            .filter(former -> events.contains(StoredRow.Key.of(former)))
                            .findFirst()
                            .orElse(task))
                    .toList();
        });
    }

    private static Stream<NewTask> formerEvents(NewTask task) {
        return task.payment().formerScopes(task.source()).stream()
                .map(source -> task.withKey(new DedupKey(source, task.event().eventId())));
    }
}
