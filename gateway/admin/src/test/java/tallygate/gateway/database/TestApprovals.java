package tallygate.gateway.database;

import tallygate.gateway.approval.MySqlApprovalStore;
import tallygate.gateway.core.Connections;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;

/** Runs operators' actions on a test database. */
public final class TestApprovals {
    private TestApprovals() {}

    /** An action waits for a second user. */
    public static ApprovalStore required(Connections connections) {
        return new MySqlApprovalStore(
                connections.pool(), connections.cipher(), connections.laneIds(), AdjustmentTasks.NONE, true);
    }

    /** An action is done at once. */
    public static ApprovalStore off(Connections connections) {
        return off(connections, AdjustmentTasks.NONE);
    }

    public static ApprovalStore off(Connections connections, AdjustmentTasks adjustments) {
        return new MySqlApprovalStore(
                connections.pool(), connections.cipher(), connections.laneIds(), adjustments, false);
    }
}
