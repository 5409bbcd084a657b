package tallygate.gateway.task.work;

import java.util.List;

/** The name under which each local route, present or former, has last stored its idempotency keys. */
public interface HandlerNames {
    record Name(String route, String className, String name) {}

    /** Newest route first. */
    List<Name> ofClass(String className);

    void record(Name name);
}
