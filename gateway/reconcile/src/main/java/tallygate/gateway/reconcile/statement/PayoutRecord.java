package tallygate.gateway.reconcile.statement;

import java.time.LocalDate;
import java.util.Optional;

/**
 * What a report says about a payout, apart from its amount, which is a row.
 *
 * @param day on which it leaves the balance
 * @param bankReference identifies it on the bank statement; may be empty
 * @param isWhole a report has listed all of its rows
 */
public record PayoutRecord(String id, String currency, Optional<LocalDate> day, String bankReference, boolean isWhole) {

    /** Keeps what the later record does not state. */
    public PayoutRecord with(PayoutRecord later) {
        return new PayoutRecord(
                id,
                currency,
                later.day.or(() -> day),
                later.bankReference.isEmpty() ? bankReference : later.bankReference,
                isWhole || later.isWhole);
    }
}
