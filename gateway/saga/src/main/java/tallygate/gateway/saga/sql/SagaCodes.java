package tallygate.gateway.saga.sql;

import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.jdbc.ModuleCodes;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StepStatus;

/** Names the numbers in this module's tables. */
public final class SagaCodes implements ModuleCodes {
    /** {@code compensation_dead_letter.status}, stored as the ordinal. */
    public enum DeadLetter {
        OPEN,
        RESOLVED
    }

    @Override
    public void addTo(Codes codes) {
        codes.add("saga", SagaStatus.values(), SagaStatus::code);
        codes.add("step", StepStatus.values(), StepStatus::code);
        codes.add("letter", DeadLetter.values(), Enum::ordinal);
    }
}
