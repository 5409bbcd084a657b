package tallygate.gateway.saga;

import java.util.EnumSet;
import java.util.Set;

/** The saga lifecycle and its legal transitions. The codes are stored in the database. */
public enum SagaStatus {
    /** Stored; no step was sent. It may wait for the lock of its business id. */
    CREATED(0),
    RUNNING(1),
    COMPLETED(2),
    /** Committed before the first compensation is sent. The saga never runs forward again. */
    COMPENSATING(3),
    COMPENSATED(4),
    /** At least one compensation is dead-lettered and needs an operator. */
    COMPENSATION_FAILED(5);

    private final int code;

    SagaStatus(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** @throws IllegalArgumentException for an unknown code */
    public static SagaStatus of(int code) {
        for (SagaStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new IllegalArgumentException("no saga status has the code " + code);
    }

    /** The automatic transitions. Operators have others; see {@code SagaAdminStore}. */
    public Set<SagaStatus> next() {
        return switch (this) {
            case CREATED -> EnumSet.of(RUNNING, COMPENSATING);
            case RUNNING -> EnumSet.of(COMPLETED, COMPENSATING);
            case COMPENSATING -> EnumSet.of(COMPENSATED, COMPENSATION_FAILED);
            case COMPLETED, COMPENSATED, COMPENSATION_FAILED -> EnumSet.noneOf(SagaStatus.class);
        };
    }

    /** @throws IllegalStateException if the transition is illegal, which is a bug */
    public SagaStatus to(SagaStatus target) {
        if (target != this && !next().contains(target)) {
            throw new IllegalStateException("saga " + this + " -> " + target + " is not a legal transition");
        }
        return target;
    }

    /** True if only an operator can make it continue. */
    public boolean isEnded() {
        return next().isEmpty();
    }

    /** True once its compensations have ended, well or not. */
    public boolean isRolledBack() {
        return this == COMPENSATED || this == COMPENSATION_FAILED;
    }

    /** True if its effects can no longer change. Other sagas must be shown as in progress. */
    public boolean isFinal() {
        return this == COMPLETED || this == COMPENSATED;
    }
}
