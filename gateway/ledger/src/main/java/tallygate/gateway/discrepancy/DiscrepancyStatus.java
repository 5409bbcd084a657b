package tallygate.gateway.discrepancy;

import java.util.Set;

/** The discrepancy lifecycle and its legal transitions. */
public enum DiscrepancyStatus {
    /** Unassigned. */
    OPEN(0),
    /** Assigned. */
    IN_WORK(1),
    /** Resolved by an operator or by later data. */
    RESOLVED(2);

    private final int code;

    DiscrepancyStatus(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** @throws IllegalArgumentException for a number that no version of this program writes */
    public static DiscrepancyStatus of(int code) {
        for (DiscrepancyStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new IllegalArgumentException("unknown discrepancy status code " + code);
    }

    /** The statuses that may follow this one. */
    public Set<DiscrepancyStatus> next() {
        return switch (this) {
            case OPEN -> Set.of(IN_WORK, RESOLVED);
            case IN_WORK -> Set.of(IN_WORK, RESOLVED);
            case RESOLVED -> Set.of(OPEN);
        };
    }
}
