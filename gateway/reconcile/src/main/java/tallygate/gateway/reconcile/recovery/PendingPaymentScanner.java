package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Opens an inquiry for each payment that is held or whose last callback was not final. Tasks are scanned only after
 * the schedule's first delay, to give the next callback time.
 */
final class PendingPaymentScanner {
    private static final int SCAN_ROWS = 2_000;
    private static final int STEPS_MAX = 50;

    private final InquiryProcessor.Stores stores;
    private final ProviderClients providerClients;
    private final Supplier<InquiryProcessor.Schedule> schedule;
    private final Consumer<InquiryStore.Candidate> reports;

    /** @param reports receives the events that announce a report */
    PendingPaymentScanner(
            InquiryProcessor.Stores stores,
            ProviderClients providerClients,
            Supplier<InquiryProcessor.Schedule> schedule,
            Consumer<InquiryStore.Candidate> reports) {
        this.stores = stores;
        this.providerClients = providerClients;
        this.schedule = schedule;
        this.reports = reports;
    }

    void find() {
        InquiryProcessor.Schedule delays = schedule.get();
        Set<String> types = new HashSet<>(providerClients.openTypes());
        types.add(InquiryProcessor.REPORT_TYPE);
        for (int step = 0; step < STEPS_MAX; step++) {
            Optional<InquiryStore.Scan> scan =
                    stores.inquiries().scan(types, delays.after(0), delays.until(), SCAN_ROWS);
            if (scan.isEmpty() || scan.get().seen() == 0) {
                scan.ifPresent(stores.inquiries()::advanceCursor);
                return;
            }
            scan.get().candidates().stream()
                    .collect(Collectors.groupingBy(InquiryStore.Candidate::source))
                    .forEach((source, candidates) -> openInquiries(source, candidates, delays));
            stores.inquiries().advanceCursor(scan.get());
        }
    }

    private void openInquiries(
            String source, List<InquiryStore.Candidate> candidates, InquiryProcessor.Schedule delays) {

        Map<String, LocalPayment> ended = stores.tasks()
                .byEffects(
                        source,
                        candidates.stream()
                                .flatMap(candidate -> finalEffects(candidate).stream())
                                .collect(Collectors.toSet()));
        for (InquiryStore.Candidate candidate : candidates) {
            if (candidate.eventType().equals(InquiryProcessor.REPORT_TYPE)) {
                reports.accept(candidate);
                continue;
            }
            // The shop itself has dealt with a refund from before the opening.
            if (isOpenRefund(candidate)
                    && (candidate.paymentId().isEmpty() || OpeningFacts.isOpeningFact(candidate.eventId()))) {
                continue;
            }
            boolean isQueryable = providerClients
                    .state(candidate.endpoint())
                    .filter(query -> candidate.isHeld() || query.openTypes().contains(candidate.eventType()))
                    .isPresent();
            if (isQueryable && finalEffects(candidate).stream().noneMatch(ended::containsKey)) {
                // The first delay has already passed, because the scan skips younger tasks.
                stores.inquiries().open(inquiry(candidate), Duration.ZERO, delays.until());
            }
        }
    }

    private static boolean isOpenRefund(InquiryStore.Candidate candidate) {
        return !candidate.isHeld() && candidate.bizType().equals("refund");
    }

    /** The effects that would conclude a pending payment or refund; none if it has no transaction id. */
    private static List<String> finalEffects(InquiryStore.Candidate candidate) {
        String id = candidate.transaction();
        if (id.isEmpty()) {
            return List.of();
        }
        return candidate.bizType().equals("refund")
                ? List.of("refunded:" + id)
                : List.of("paid:" + id, "captured:" + id);
    }

    private static Inquiry inquiry(InquiryStore.Candidate candidate) {
        List<String> effects = finalEffects(candidate);
        return new Inquiry(
                candidate.source(),
                candidate.isHeld() ? Inquiry.Reason.HELD : Inquiry.Reason.UNFINISHED,
                effects.isEmpty() ? "task:" + candidate.id() : effects.getFirst(),
                candidate.endpoint(),
                isOpenRefund(candidate) ? candidate.paymentId() : candidate.transaction(),
                candidate.bizId(),
                candidate.isHeld() ? candidate.amountMinor() : OptionalLong.empty(),
                candidate.isHeld() ? candidate.currency() : "",
                Optional.of(candidate.id()));
    }
}
