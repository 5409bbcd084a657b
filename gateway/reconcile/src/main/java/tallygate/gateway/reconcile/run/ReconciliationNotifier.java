package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.reconcile.recovery.InquiryProcessor;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.ReportStore;

/** Stores a run's inquiries and raises its alerts. */
public final class ReconciliationNotifier implements Reconciliation.Listener {
    private static final Logger log = LoggerFactory.getLogger(ReconciliationNotifier.class);
    private static final int LOOK_BACK_DAYS = 35;

    private final InquiryStore inquiries;
    private final ReportStore reports;
    private final Alerts alerts;
    private final Supplier<InquiryProcessor.Schedule> schedule;
    private final BooleanSupplier isProduction;

    public ReconciliationNotifier(
            InquiryStore inquiries,
            ReportStore reports,
            Alerts alerts,
            Supplier<InquiryProcessor.Schedule> schedule,
            BooleanSupplier isProduction) {
        this.inquiries = inquiries;
        this.reports = reports;
        this.alerts = alerts;
        this.schedule = schedule;
        this.isProduction = isProduction;
    }

    @Override
    public void scheduleInquiry(Inquiry inquiry) {
        InquiryProcessor.Schedule now = schedule.get();
        inquiries.open(inquiry, now.first().getFirst(), now.until());
    }

    @Override
    public void beyondLimit(Account account, LocalDate day, long notOpened) {
        if (notOpened == 0) {
            // Another node may have reconciled a capped day again.
            Stream<LocalDate> complete =
                    reports.certificates(account.source(), Period.of(day).widened(LOOK_BACK_DAYS, 0)).stream()
                            .filter(StoredCertificate::isComplete)
                            .map(StoredCertificate::day);
            Stream.concat(Stream.of(day), complete)
                    .forEach(each ->
                            alerts.forCause(each.toString()).resolve(AlertKind.DISCREPANCIES_CAPPED, account.source()));
            return;
        }
        int max = account.rules().openedMax();
        log.error(
                "account={} day={} max={} notOpened={} discrepancy limit exceeded; check the account's settings and"
                        + " the file, then run the day again",
                account.source(),
                day,
                max,
                notOpened);
        alerts.forCause(day.toString())
                .raise(new Alert(
                        AlertKind.DISCREPANCIES_CAPPED,
                        account.source(),
                        Alert.Severity.WARNING,
                        "a run found " + notOpened + (notOpened == 1 ? " discrepancy" : " discrepancies")
                                + " more than the " + max + " it may open; check the account's settings and the file",
                        Map.of("day", day.toString(), "not opened", Long.toString(notOpened))));
    }

    @Override
    public void testRowsFound(Account account, LocalDate day, long rows) {
        if (rows == 0 || !isProduction.getAsBoolean()) {
            alerts.resolve(AlertKind.STATEMENT_TEST_ROWS, account.source());
            return;
        }
        alerts.raise(new Alert(
                AlertKind.STATEMENT_TEST_ROWS,
                account.source(),
                Alert.Severity.WARNING,
                rows + (rows == 1 ? " statement row is" : " statement rows are")
                        + " test data; check that the account uses production credentials",
                Map.of("day", day.toString(), "rows", Long.toString(rows))));
    }
}
