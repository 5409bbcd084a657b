package tallygate.gateway.reconcile;

/** Receives the progress of an import or a run. */
@FunctionalInterface
public interface Progress {
    Progress NONE = (_, _, _) -> {};

    enum Phase {
        QUEUED,
        VALIDATING,
        IMPORTING,
        MATCHING,
        CERTIFYING
    }

    /** @param totalRows 0 if unknown */
    void update(Phase phase, long rows, long totalRows);
}
