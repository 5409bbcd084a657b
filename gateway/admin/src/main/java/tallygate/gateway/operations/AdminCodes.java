package tallygate.gateway.operations;

import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.jdbc.ModuleCodes;

/** Names the numbers in this module's tables. */
public final class AdminCodes implements ModuleCodes {
    /** {@code bulk_item.state}, stored as the ordinal. */
    public enum BulkItem {
        WAITING,
        SENT,
        DONE,
        FAILED,
        SKIPPED
    }

    /** {@code key_revocation.status}, stored as the ordinal. */
    public enum Revocation {
        RUNNING,
        DONE
    }

    @Override
    public void addTo(Codes codes) {
        codes.add("approval", Approval.State.values(), Enum::ordinal);
        codes.add("job", BulkJob.State.values(), Enum::ordinal);
        codes.add("item", BulkItem.values(), Enum::ordinal);
        codes.add("revocation", Revocation.values(), Enum::ordinal);
    }
}
