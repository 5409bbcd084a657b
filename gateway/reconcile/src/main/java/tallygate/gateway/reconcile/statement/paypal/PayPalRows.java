package tallygate.gateway.reconcile.statement.paypal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;

/** Classifies and identifies PayPal transactions for both of its report layouts. */
final class PayPalRows {
    /** Conversions, deposits, card use, bonuses, authorisations, holds and their releases. */
    private static final Pattern NON_PAYMENT = Pattern.compile("T(0[235-9]|1[03-7]|2[0-2])\\d\\d|T11(0[1-589]|1[01])");

    private PayPalRows() {}

    /** By transaction event code. A debited payment or a credited refund is the merchant's own purchase. */
    static RowKind kind(String code, boolean isCredit) {
        return switch (code) {
            case "T1107" -> isCredit ? RowKind.OTHER : RowKind.REFUND;
            case "T1106" -> isCredit ? RowKind.CHARGEBACK_REVERSED : RowKind.REVERSED;
            case "T1201", "T1202" -> isCredit ? RowKind.CHARGEBACK_REVERSED : RowKind.CHARGEBACK;
            case String _ when code.startsWith("T00") -> isCredit ? RowKind.PAY : RowKind.OTHER;
            case String _ when code.startsWith("T01") -> RowKind.FEE;
            case String _ when code.startsWith("T04") -> RowKind.PAYOUT;
            default -> NON_PAYMENT.matcher(code).matches() ? RowKind.OTHER : RowKind.UNKNOWN;
        };
    }

    static RowIds ids(RowKind kind, String id, String original, String order) {
        return new RowIds(id, original, order, "", kind == RowKind.CHARGEBACK_REVERSED ? List.of() : kind.effects(id));
    }

    /** For a row of unknown kind: the effects that its webhook may have. */
    static RowIds candidateIds(boolean isCredit, String id, String original, String order) {
        return isCredit
                ? RowIds.of(id, original, order, "paid:" + id)
                : RowIds.of(id, original, order, "refunded:" + id, "charged-back:" + id);
    }

    /** The columns that correspond to the callbacks' order fields. */
    static List<String> orderColumns(ReadContext context, String custom, String invoice) {
        return context.expected().options().orderKeys("custom", "invoice").stream()
                .map(key -> key.startsWith("custom") ? custom : key.startsWith("invoice") ? invoice : key)
                .toList();
    }

    /** Subscription payments and payments under a billing agreement. */
    static boolean isRecurring(String code) {
        return code.equals("T0002") || code.equals("T0003");
    }

    /** A withdrawal takes any part of the balance, so it is a payout without rows. */
    static Settlement settlement(RowKind kind, String id, BigDecimal net, String currency, OptionalLong balanceMinor) {
        return new Settlement(
                Optional.of(net), currency, kind == RowKind.PAYOUT && net.signum() < 0 ? id : "", balanceMinor);
    }
}
