package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.OptionalLong;
import tallygate.callback.EffectKind;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;

/**
 * Reads what a task delivers of the ledger. Booking has copied the entry to its carrier, and the ledger check compares
 * the two.
 */
public final class TaskEffects {
    public static final String COLUMNS = "is_resend, effect_key, amount_minor, currency, payment_flags, payment_facts";

    private TaskEffects() {}

    public static boolean isTest(Row task) throws SQLException {
        return (task.getInt("payment_flags") & PaymentFlag.TEST.when(true)) != 0;
    }

    /** Signed; 0 unless the task carries an entry that its receiver has not accepted yet. A damaged row carries none. */
    public static long deltaMinor(Row task) throws SQLException {
        try {
            PaymentInfo info = PaymentColumns.read(task);
            OptionalLong amount = task.optionalLong("amount_minor");
            int sign = EffectKeys.kind(task.text("effect_key"))
                    .map(EffectKind::sign)
                    .orElse(0);
            return info.booking().isBooked(amount) && !task.getBoolean("is_resend")
                    ? sign * info.booking().countedMinor(amount)
                    : 0;
        } catch (IllegalArgumentException _) {
            return 0;
        }
    }
}
