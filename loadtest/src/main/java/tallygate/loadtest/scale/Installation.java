package tallygate.loadtest.scale;

import java.time.Duration;

/**
 * Parameters of a modelled installation. Costs are CPU microseconds from {@code tallygate bench}.
 *
 * @param gatewayMicros gateway cost per webhook, including delivery
 * @param rowMicros database cost per inserted row
 * @param commitMicros database cost per commit
 * @param workMicros database cost of booking, claiming and completing a task
 * @param sync the duration of a log sync, shared by all waiting commits
 * @param roundTrip between gateway and database
 * @param batchRows the maximum rows per commit
 */
public record Installation(
        int nodes,
        int nodeCores,
        double gatewayMicros,
        int databaseCores,
        double rowMicros,
        double commitMicros,
        double workMicros,
        Duration sync,
        Duration roundTrip,
        int batchRows) {
    public Installation {
        if (nodes < 1 || nodes > 64 || nodeCores < 1 || databaseCores < 1 || batchRows < 1) {
            throw new IllegalArgumentException("expected 1..64 nodes and positive core and row counts; got " + nodes
                    + " nodes, " + nodeCores + " and " + databaseCores + " cores, " + batchRows + " rows");
        }
        if (!(gatewayMicros > 0 && rowMicros > 0 && commitMicros >= 0 && workMicros >= 0)) {
            throw new IllegalArgumentException("gateway and row costs must be positive, and other costs not negative");
        }
        if (sync.isNegative() || roundTrip.isNegative()) {
            throw new IllegalArgumentException("sync and round-trip times must not be negative");
        }
    }

    public Installation withNodes(int number) {
        return new Installation(
                number,
                nodeCores,
                gatewayMicros,
                databaseCores,
                rowMicros,
                commitMicros,
                workMicros,
                sync,
                roundTrip,
                batchRows);
    }
}
