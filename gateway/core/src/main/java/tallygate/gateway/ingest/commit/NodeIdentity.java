package tallygate.gateway.ingest.commit;

import tallygate.gateway.task.TaskIds;

/**
 * The id generator for this node's current node lease.
 *
 * @param owner the node's incarnation, written to the rows that it leases
 */
public record NodeIdentity(TaskIds ids, long owner) {}
