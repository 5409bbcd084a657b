package tallygate.gateway.ingest;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;

/** A base class for store decorators. */
public class ForwardingStore implements IntakeStore {
    private final IntakeStore delegate;

    public ForwardingStore(IntakeStore delegate) {
        this.delegate = delegate;
    }

    @Override
    public List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
        return delegate.insert(batch, owner, lease);
    }

    @Override
    public Insertion quarantine(NewTask task, String why) {
        return delegate.quarantine(task, why);
    }

    @Override
    public List<Insertion> release(List<TaskId> ids, long owner) {
        return delegate.release(ids, owner);
    }

    @Override
    public List<Insertion> find(List<TaskId> ids) {
        return delegate.find(ids);
    }
}
