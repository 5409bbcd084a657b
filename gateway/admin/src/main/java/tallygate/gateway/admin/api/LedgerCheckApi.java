package tallygate.gateway.admin.api;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.query.VerifyCursor;
import tallygate.gateway.payment.store.LedgerCheckStore;
import tallygate.gateway.payment.store.LedgerCheckStore.Difference;
import tallygate.gateway.payment.store.LedgerStore;

/**
 * Checks on request that each stored payment agrees with its events, ledger entries and tasks, and rebuilds a payment
 * that does not. A full check takes several calls, each of which returns a cursor for the next.
 */
public final class LedgerCheckApi {
    private static final Parameter<LocalDate> FROM =
            Parameter.of("from", ValueType.DAY, "only payments with an event on or after this day; default: all");
    private static final Parameter<LocalDate> THROUGH =
            Parameter.of("through", ValueType.DAY, "only payments with an event up to this day; default: all");
    private static final Parameter<VerifyCursor> AFTER =
            Parameter.of("after", ValueType.cursor(VerifyCursor::parse), "next of the previous call");

    /** One call ends after the page that passes one of these, and names where the next goes on. */
    private static final Duration CALL_TIME = Duration.ofSeconds(3);

    private static final int DIFFERENCES_MAX = 200;

    /**
     * A part of the check, which reads all payments, then all rows of ledger_entry, then all tasks.
     *
     * @param payments how many this call has checked
     * @param entries how many rows of ledger_entry it has traced to their payments
     * @param complete false while the tasks of an earlier version are still being entered into the ledger
     * @param next pass it as after to go on; absent at the end
     */
    public record LedgerVerification(
            long payments, long entries, boolean complete, List<DifferingPayment> differences, Optional<String> next) {}

    /**
     * A payment that does not add up.
     *
     * @param payment its key, account:id
     * @param isDamaged false if a rebuild would change nothing, as when only a shop may differ
     */
    public record DifferingPayment(String payment, String orderId, List<String> details, boolean isDamaged) {
        static DifferingPayment of(Difference difference) {
            return new DifferingPayment(
                    difference.payment(),
                    difference.order(),
                    difference.details().stream().map(Sentence::english).toList(),
                    difference.isDamage());
        }
    }

    /**
     * @param payment its key, as the check names it
     * @param orderId the order that the check names with it
     * @param dryRun true to get the preview only
     */
    public record PaymentRebuild(
            String payment,
            Optional<String> orderId,
            @Input(Input.Rule.NOT_EMPTY) Optional<Boolean> dryRun,
            String reason) {}

    /**
     * @param differences what differs after this call; empty if the payment adds up, or will once the entries are
     *     booked
     * @param netBefore the sum of its rows, as text
     * @param entries new ones that its events call for; they are booked after the rebuild
     * @param refusal why nothing was requested
     * @param executed false for a preview or a refusal, and while the approval is open
     */
    public record RebuiltPayment(
            List<DifferingPayment> differences,
            String netBefore,
            String netAfter,
            List<AdjustmentsApi.PreviewedEntry> entries,
            Optional<String> refusal,
            Optional<Long> approval,
            boolean executed) {}

    private final LedgerCheckStore check;
    private final LedgerStore ledger;
    private final ApprovalStore approvals;
    private final InstantSource clock;

    public LedgerCheckApi(LedgerCheckStore check, LedgerStore ledger, ApprovalStore approvals, InstantSource clock) {
        this.check = check;
        this.ledger = ledger;
        this.approvals = approvals;
        this.clock = clock;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/ledger/verify", Permission.READ, "ledger.verify", this::verify)
                        .query(FROM, THROUGH, LedgerQuery.ZONE, AFTER)
                        .responseType(LedgerVerification.class),
                AdminRoute.post("/api/v1/ledger/rebuild", Permission.OPERATE, "ledger.rebuild", this::rebuild)
                        .body(PaymentRebuild.class)
                        .responseType(RebuiltPayment.class)
                        .requiringConfirmation());
    }

    private AdminResponse verify(AdminRequest call) {
        Period period = period(call);
        Instant end = clock.instant().plus(CALL_TIME);
        long payments = 0;
        long entries = 0;
        Map<String, DifferingPayment> differences = new LinkedHashMap<>();
        Optional<VerifyCursor> next = call.get(AFTER).or(() -> Optional.of(VerifyCursor.start(clock.instant())));
        while (next.isPresent()
                && differences.size() < DIFFERENCES_MAX
                && !clock.instant().isAfter(end)) {
            LedgerCheckStore.Verified part = check.verify(next.get(), period);
            payments += part.payments();
            entries += part.entries();
            part.differences().forEach(found -> differences.put(found.payment(), DifferingPayment.of(found)));
            next = part.next();
        }
        return AdminResponse.ok(new LedgerVerification(
                payments,
                entries,
                ledger.state() == LedgerState.COMPLETE,
                List.copyOf(differences.values()),
                next.map(VerifyCursor::text)));
    }

    private static Period period(AdminRequest call) {
        ZoneId zone = call.get(LedgerQuery.ZONE).orElse(ZoneOffset.UTC);
        var period = new Period(
                call.get(FROM).map(day -> day.atStartOfDay(zone).toInstant()).orElse(Period.ALWAYS.from()),
                call.get(THROUGH)
                        .map(day -> day.plusDays(1).atStartOfDay(zone).toInstant())
                        .orElse(Period.ALWAYS.until()));
        if (!period.from().isBefore(period.until())) {
            throw ProblemException.badRequest("through", "ledger.reversed-period");
        }
        return period;
    }

    /**
     * Previews the rebuild, and requests it unless this is a dry run or the preview refuses. Responds 202 while the
     * request awaits a second user.
     */
    private AdminResponse rebuild(AdminRequest call) {
        PaymentRebuild wanted = call.body(PaymentRebuild.class);
        var action = new OperatorAction.RebuildPayment(
                LedgerApi.id("payment", wanted.payment()), wanted.orderId().orElse(""));
        RebuildPreview preview = check.previewRebuild(action.payment(), action.order());
        Optional<Long> approval =
                wanted.dryRun().orElse(false) || preview.refusal().isPresent()
                        ? Optional.empty()
                        : Optional.of(approvals.request(action, call.actor(), wanted.reason()));
        boolean isExecuted = approval.isPresent() && !approvals.isRequired();
        // After a rebuild, entries that booking is about to add no longer count as a difference.
        List<DifferingPayment> left = check
                .check(action.payment(), action.order())
                .filter(found -> !isExecuted
                        || !PaymentCheck.withoutDueEntries(found.details()).isEmpty())
                .map(DifferingPayment::of)
                .stream()
                .toList();
        return AdminResponse.json(
                approval.isPresent() && !isExecuted ? 202 : 200,
                new RebuiltPayment(
                        left,
                        preview.netBefore(),
                        preview.netAfter(),
                        preview.due().stream()
                                .map(AdjustmentsApi.PreviewedEntry::of)
                                .toList(),
                        preview.refusal(),
                        approval,
                        isExecuted));
    }
}
