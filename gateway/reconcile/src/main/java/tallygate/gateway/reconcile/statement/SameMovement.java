package tallygate.gateway.reconcile.statement;

import java.time.Duration;

/**
 * Decides whether two statement rows that share an id are one movement, so that overlapping exports do not count it
 * twice. If they are, the import merges them, and otherwise it stores both.
 *
 * <p>The rows must agree in amount, currency and direction, and in kind unless one is a provisional or unrecognised
 * form of the other. Within one table, their times must be equal too. Rows of one kind from different tables may differ
 * in time, except for money that goes back in a custom table without refund numbers: two refunds of 10.00 under their
 * payment's id are one only if they are less than a minute apart.
 */
public final class SameMovement {
    /** Exports and spreadsheets drop seconds. */
    private static final Duration PRECISION = Duration.ofMinutes(1);

    private SameMovement() {}

    /**
     * @param inSameTable both rows are in one table, which writes the time of a movement in one way
     * @param format the code of the statement format
     */
    public static boolean test(StatementRow one, StatementRow other, boolean inSameTable, String format) {
        // Providers give each refund and dispute an id of its own. A custom table may use that of its payment.
        boolean hasOwnIds = !format.equals("csv");
        boolean hasCompleted = format.equals(ProviderFormat.PAYPAL.code())
                && !inSameTable
                && (isProvisionalFormOf(one, other) || isProvisionalFormOf(other, one));
        // One of the imports may not have understood the row.
        boolean isReread = hasOwnIds
                && !inSameTable
                && (one.kind() == RowKind.UNKNOWN || isUnknownFormOf(other, one))
                && one.occurredAt().equals(other.occurredAt());
        if ((one.kind() != other.kind() && !isReread && !hasCompleted)
                || one.grossMinor() != other.grossMinor()
                || !one.currency().equals(other.currency())
                || (one.kind() == RowKind.UNKNOWN
                        && other.kind() == RowKind.UNKNOWN
                        && !one.status().equals(other.status()))
                || differ(one.details().movement(), other.details().movement())
                || (one.kind() != RowKind.PAY
                        && differ(one.ids().refund(), other.ids().refund()))
                || areOpposite(one, other)) {
            return false;
        }
        Duration apart = Duration.between(one.occurredAt(), other.occurredAt()).abs();
        if (inSameTable) {
            return apart.toMillis() == 0;
        }
        boolean isIdentified = hasOwnIds
                || one.kind().sign() >= 0
                || !(one.ids().refund().isEmpty() || other.ids().refund().isEmpty());
        return isIdentified || apart.compareTo(PRECISION) < 0;
    }

    /** A row that has moved the balance while it was pending, or under an unknown name, gets its real kind in another report. */
    public static boolean isProvisionalFormOf(StatementRow provisional, StatementRow completed) {
        return provisional.kind() == RowKind.OTHER
                && provisional.settlement().net().isPresent()
                && (completed.kind().sign() != 0
                        || completed.kind() == RowKind.PAYOUT
                        || completed.kind() == RowKind.FEE);
    }

    /** One report may give an unknown name to a type that another has explained by its code. */
    public static boolean isUnknownFormOf(StatementRow unknown, StatementRow understood) {
        return unknown.kind() == RowKind.UNKNOWN
                && unknown.settlement().net().isPresent()
                && understood.settlement().net().isPresent();
    }

    /** For rows of one amount. PayPal gives a failed withdrawal and its reversal the same id. */
    public static boolean areOpposite(StatementRow one, StatementRow other) {
        return one.settlement().net().isPresent()
                && other.settlement().net().isPresent()
                && one.signedMinor() != other.signedMinor();
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }
}
