package tallygate.chaos;

import java.io.IOException;
import java.nio.file.Path;
import tallygate.defences.SourcePatch;

/** A safeguard that the chaos tests remove: its source is patched, compiled and loaded into a packaged gateway by {@link PatchAgent}. */
public enum Defence {
    ACKNOWLEDGE_ONLY_AFTER_COMMIT(
            "I1",
            "gateway/core:gateway/ingest/commit/GroupCommitter",
            "            handleStoreFailure(batch, e);\n            return;",
            "            committed = batch.tasks().stream()"
                    + ".<Insertion>map(task -> new Insertion.Fresh(task.id())).toList();"),
    LEASE_FENCING(
            "I3",
            "gateway/core:gateway/task/store/WorkSql",
            "         WHERE status = {task.processing} AND (id, lease_epoch) IN ((…), (0, 0))\n"
                    + "        \"\"\", \"(?, ?)\");\n\n"
                    + "    /**\n     * All transitions",
            "         WHERE status = {task.processing} AND (id, 0 * lease_epoch) IN ((…), (0, 0))\n"
                    + "        \"\"\", \"(?, 0 * ?)\");\n\n"
                    + "    /**\n     * All transitions"),
    UNIQUE_KEY("I1", "", "", ""),
    STABLE_IDEMPOTENCY_KEY(
            "I3",
            "gateway/core:gateway/worker/dispatch/IdempotencyKey",
            "brought.isEmpty() ? task.eventId() : brought);",
            "brought.isEmpty() ? task.eventId() : brought) + \"-\" + System.nanoTime();"),
    AUDIT_IN_THE_SAME_TRANSACTION(
            "I4",
            "gateway/core:gateway/task/store/MySqlAdminStore",
            "        AuditSql.write(session, actor, new AuditSql.Entry(action, \"task\", id.toString(), before.line(),"
                    + " line, reason));",
            "        try { AuditSql.write(session, actor, new AuditSql.Entry(action, \"task\", id.toString(),"
                    + " before.line(), line, reason)); } catch (SQLException e) { assert e != null; }");

    private final String invariant;
    private final String type;
    private final String from;
    private final String to;

    Defence(String invariant, String type, String from, String to) {
        this.invariant = invariant;
        this.type = type;
        this.from = from;
        this.to = to;
    }

    /** The invariant that the checker must report as violated without this safeguard. */
    String invariant() {
        return invariant;
    }

    /** The JVM option that removes this safeguard; empty if it is removed in the database. */
    String without(Path folder) throws IOException {
        return type.isEmpty() ? "" : AgentJar.option(folder, PatchAgent.class, "$1") + patch().compile(folder);
    }

    public SourcePatch patch() {
        return SourcePatch.of(type, from, to);
    }
}
