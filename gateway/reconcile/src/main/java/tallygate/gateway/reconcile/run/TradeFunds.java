package tallygate.gateway.reconcile.run;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.FundStore;

/**
 * Looks up a transaction in both daily files of WeChat Pay or Alipay, for the checks that compare them. The <em>trade
 * bill</em> lists payments and refunds, and the <em>fund bill</em> lists the movements of the merchant's balance. The
 * two share the provider's id of the transaction, called {@code business} here.
 */
public final class TradeFunds {
    /** How long a payment may take to reach the balance. */
    public static final Duration DELAY = Duration.ofMinutes(10);

    private static final int CHUNK = 256;

    private final Reconciliation.Stores stores;
    private final Account account;

    public TradeFunds(Reconciliation.Stores stores, Account account) {
        this.stores = stores;
        this.account = account;
    }

    /** Whether a refund's movement has the id of its payment. */
    boolean refundsByPayment() {
        return account.format() == ProviderFormat.ALIPAY;
    }

    /** The id under which the fund bill lists this trade row's money. */
    public String business(StatementRow row) {
        return refundsByPayment() || row.kind() == RowKind.REVERSED
                ? row.ids().payment()
                : row.ids().transaction();
    }

    /** The fund bills' sums for these ids, over all days. */
    public Map<String, Map<RowKind, FundStore.Moved>> moved(Collection<String> businesses) {
        return stores.funds().moved(account.source(), businesses);
    }

    /** The trade bills' sums for these ids, over all days. */
    public Map<String, Map<RowKind, FundStore.Booked>> booked(Collection<String> businesses) {
        return stores.funds().booked(account.source(), businesses, refundsByPayment());
    }

    /** Whether money of this time may reach the balance only in the next day's fund bill. */
    public boolean isJustBeforeMidnight(Instant time) {
        return !account.dayOf(time.plus(DELAY)).equals(account.dayOf(time));
    }

    public boolean hasFundStatement(LocalDate day) {
        return hasStatement(day, true);
    }

    public boolean hasTradeStatement(LocalDate day) {
        return hasStatement(day, false);
    }

    private boolean hasStatement(LocalDate day, boolean isFund) {
        return stores.statements().files(account.source(), day).stream()
                .anyMatch(file -> file.isImported() && file.isFund() == isFund);
    }

    /** Whether a payment or refund of the day is in no fund bill, although it is the merchant's own. */
    boolean lacksMovements(LocalDate day) {
        return stores.statements().pages(account.source(), day, CHUNK).anyMatch(page -> {
            List<StatementRow> due = page.stream()
                    .filter(stored -> !stored.result().equals("reversed")
                            && RowGroup.of(stored).net().signum() != 0)
                    .map(StoredStatementRow::row)
                    .filter(row ->
                            row.kind().isPaymentOrRefund() && !row.details().isOfSubMerchant())
                    .toList();
            List<String> businesses =
                    due.stream().map(this::business).distinct().toList();
            var moved = moved(businesses);
            var booked = booked(businesses);
            return due.stream().anyMatch(row -> {
                FundStore.Moved found =
                        moved.getOrDefault(business(row), Map.of()).get(row.kind());
                FundStore.Booked listed =
                        booked.getOrDefault(business(row), Map.of()).get(row.kind());
                return found == null || (listed != null && found.rows() < listed.rows());
            });
        });
    }
}
