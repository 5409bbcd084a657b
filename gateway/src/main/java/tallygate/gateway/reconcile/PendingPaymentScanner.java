package tallygate.gateway.reconcile;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Opens an inquiry for each payment that is held or whose last callback was not final. Tasks are scanned only after
 * the schedule's first delay, to give the next callback time.
 */
final class PendingPaymentScanner {
    private static final int WALK_ROWS = 2_000;
    private static final int STEPS_MAX = 50;

    private final InquiryProcessor.Stores stores;
    private final ProviderClients providerClients;
    private final Supplier<InquiryProcessor.Schedule> schedule;
    private final Consumer<InquiryStore.Candidate> announcements;

    /** @param announcements receives the events that announce a report, a refund or a dispute */
    PendingPaymentScanner(
            InquiryProcessor.Stores stores,
            ProviderClients providerClients,
            Supplier<InquiryProcessor.Schedule> schedule,
            Consumer<InquiryStore.Candidate> announcements) {
        this.announcements = announcements;
        this.stores = stores;
        this.providerClients = providerClients;
        this.schedule = schedule;
    }

    void find() {
        InquiryProcessor.Schedule now = schedule.get();
        Set<String> types = new HashSet<>(providerClients.openTypes());
        Set<String> announcing = new HashSet<>(providerClients.announcingTypes());
        announcing.add(InquiryProcessor.REPORT_TYPE);
        types.addAll(announcing);
        for (int step = 0; step < STEPS_MAX; step++) {
            Optional<InquiryStore.Scan> walk = stores.inquiries().scan(types, now.after(0), now.until(), WALK_ROWS);
            if (walk.isEmpty() || walk.get().found().seen() == 0) {
                walk.ifPresent(stores.inquiries()::advanceCursor);
                return;
            }
            walk.get().found().candidates().stream()
                    .collect(Collectors.groupingBy(InquiryStore.Candidate::source))
                    .forEach((source, candidates) -> consider(source, candidates, announcing, now));
            stores.inquiries().advanceCursor(walk.get());
        }
    }

    private void consider(
            String source,
            List<InquiryStore.Candidate> candidates,
            Set<String> announcing,
            InquiryProcessor.Schedule now) {
        Map<String, LocalPayment> ended = stores.tasks()
                .byEffects(
                        source,
                        candidates.stream()
                                .flatMap(candidate -> FinalEffects.of(candidate).stream())
                                .collect(Collectors.toSet()));
        for (InquiryStore.Candidate candidate : candidates) {
            if (announcing.contains(candidate.eventType())) {
                announcements.accept(candidate);
                continue;
            }
            boolean isQueryable = providerClients
                    .state(candidate.endpoint())
                    .filter(query -> candidate.isHeld() || query.openTypes().contains(candidate.eventType()))
                    .isPresent();
            if (isQueryable && FinalEffects.of(candidate).stream().noneMatch(ended::containsKey)) {
                // The first delay has already passed, because the scan skips younger tasks.
                stores.inquiries().open(FinalEffects.inquiry(candidate), Duration.ZERO, now.until());
            }
        }
    }
}
