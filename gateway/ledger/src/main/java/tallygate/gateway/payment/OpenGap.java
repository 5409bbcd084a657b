package tallygate.gateway.payment;

import java.util.OptionalLong;
import tallygate.gateway.ledger.Gap;
import tallygate.gateway.task.TaskId;

/** A {@link Gap} as it is stored until the ledger closes it. */
public record OpenGap(
        String account,
        String eventId,
        Gap.Cause cause,
        String endpoint,
        String type,
        TaskId task,
        String order,
        OptionalLong amountMinor,
        String currency) {

    /** What the gaps of one discrepancy have in common. */
    public String group() {
        return switch (cause) {
            case EXCESS_REFUND -> "excess " + eventId;
            case FIRST_TOTAL, SHORT_OF_TOTAL, LOWERED_TOTAL -> "total " + eventId;
            case VOIDED_REFUND -> "voided refund " + eventId;
            case THIN_EVENT -> endpoint + " thin events";
            case UNKNOWN_TYPE, MONEY_IN, MONEY_OUT -> typeGroup();
        };
    }

    public String typeGroup() {
        return endpoint + " " + type;
    }
}
