package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.task.work.ProbeStore;

final class MemoryProbes implements ProbeStore {
    private final MemoryTasks tasks;
    private final Map<TaskId, Entry> entries = new LinkedHashMap<>();

    MemoryProbes(MemoryTasks tasks) {
        this.tasks = tasks;
    }

    private static final class Entry {
        Cause cause = Cause.DONE;
        Instant due = Instant.EPOCH;
        int asked;
        int reopened;
        Answer answer = Answer.OPEN;
        String detail = "";
    }

    synchronized void note(TaskId task, Cause cause, Duration delay) {
        Entry entry = entries.computeIfAbsent(task, _ -> new Entry());
        entry.cause = cause;
        entry.due = tasks.now().plus(delay);
        entry.asked = 0;
        entry.answer = Answer.OPEN;
        entry.detail = "";
    }

    synchronized boolean isProbing() {
        return entries.values().stream().anyMatch(entry -> entry.answer == Answer.OPEN);
    }

    @Override
    public synchronized List<Probe> claim(String route, int limit, Duration again) {
        List<Probe> taken = new ArrayList<>();
        entries.forEach((id, entry) -> {
            TaskRow row = tasks.find(id).orElseThrow().view();
            boolean isDue = entry.answer == Answer.OPEN && !entry.due.isAfter(tasks.now());
            if (isDue && row.route().equals(route) && taken.size() < limit) {
                taken.add(new Probe(row, entry.cause, entry.asked, entry.reopened));
                entry.due = tasks.now().plus(again);
                entry.asked++;
            }
        });
        return taken;
    }

    @Override
    public synchronized void postpone(TaskId task, Duration delay) {
        Entry entry = entries.get(task);
        if (entry != null && entry.answer == Answer.OPEN) {
            entry.due = tasks.now().plus(delay);
        }
    }

    @Override
    public synchronized void settle(TaskId task, Answer answer, Sentence detail, boolean isReopened) {
        Entry entry = entries.get(task);
        if (entry != null && isReopened) {
            entry.reopened++;
        }
        if (entry == null || entry.answer != Answer.OPEN || entry.asked == 0) {
            return;
        }
        if (answer == Answer.APPLIED && entry.cause == Cause.DONE) {
            entries.remove(task);
            return;
        }
        entry.answer = answer;
        entry.detail = detail.english();
    }

    @Override
    public synchronized boolean isProbing(TaskId task) {
        Entry entry = entries.get(task);
        return entry != null && entry.cause == Cause.FAILED && entry.answer == Answer.OPEN;
    }

    @Override
    public synchronized Optional<Known> find(TaskId task) {
        return Optional.ofNullable(entries.get(task))
                .map(entry -> new Known(entry.cause, entry.answer, entry.asked, entry.detail));
    }
}
