package tallygate.gateway.payment;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CompanionRule;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.task.AdminStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/**
 * Reports an event that only announces a refund or dispute, if its payment has none of the events that book it. That happens
 * when the webhook is subscribed to the wrong event types. See {@link CompanionRule}.
 */
public final class CompanionEventCheck {
    private static final String FOUND_BY = "companion check";
    private static final DiscrepancyQuery OPEN = new DiscrepancyQuery(
            Set.of(DiscrepancyStatus.OPEN),
            Optional.empty(),
            Optional.of(LedgerFindings.UNBOOKED),
            Long.MAX_VALUE,
            1000);

    private final Function<String, Optional<BoundProvider>> providers;
    private final AdminStore tasks;
    private final LedgerStore ledger;
    private final DiscrepancyStore discrepancies;

    /** @param providers by endpoint name */
    public CompanionEventCheck(
            Function<String, Optional<BoundProvider>> providers,
            AdminStore tasks,
            LedgerStore ledger,
            DiscrepancyStore discrepancies) {
        this.providers = providers;
        this.tasks = tasks;
        this.ledger = ledger;
        this.discrepancies = discrepancies;
    }

    /** Checks a task that is old enough for its companions to have arrived. */
    public void check(TaskId id) {
        tasks.find(id).ifPresent(task -> unmetRule(task).ifPresent(rule -> report(task, rule)));
    }

    /** Resolves the reports of a single event whose companion was merely late. */
    public void resolveLateArrivals() {
        for (DiscrepancyRow row : discrepancies.list(OPEN)) {
            DiscrepancyFinding finding = row.finding();
            boolean isSingle = row.seenAt().equals(row.openedAt());
            if (finding.statement().equals(FOUND_BY)
                    && isSingle
                    && tasks.find(new TaskId(finding.task().orElseThrow()))
                            .filter(task -> unmetRule(task).isEmpty())
                            .isPresent()) {
                discrepancies.explain(
                        finding.source(), finding.reference(), finding.kind(), "the event that books it has arrived");
            }
        }
    }

    private Optional<CompanionRule> unmetRule(TaskRow task) {
        return providers.apply(task.endpoint()).stream()
                .flatMap(provider -> provider.companionRules().stream()
                        .filter(rule -> rule.type().equals(task.eventType()) && hasStatus(task, rule, provider)))
                .filter(rule -> lacksEvent(task, rule.bookedBy()))
                .findFirst();
    }

    /** The status is not stored, so the request is read again. */
    private boolean hasStatus(TaskRow task, CompanionRule rule, BoundProvider provider) {
        return rule.statuses().isEmpty()
                || tasks.content(task.id()).stream()
                        .flatMap(content -> provider.readProven(content.request()).stream())
                        .filter(event -> event.eventId().equals(task.eventId()))
                        .map(PaymentEvent::status)
                        .anyMatch(rule.statuses()::contains);
    }

    private boolean lacksEvent(TaskRow task, Set<String> types) {
        List<String> ids = task.payment().ids();
        return ids.isEmpty()
                || ledger.payments(task.payment().account(task.source()), ids).values().stream()
                        .flatMap(payment -> payment.members().stream())
                        .flatMap(member -> tasks.find(member.task()).stream())
                        .noneMatch(other -> types.contains(other.eventType()));
    }

    private void report(TaskRow task, CompanionRule rule) {
        var finding = new DiscrepancyFinding(
                LedgerFindings.UNBOOKED,
                task.payment().account(task.source()),
                task.endpoint() + " " + task.eventType(),
                FOUND_BY,
                OptionalLong.of(task.id().value()),
                task.bizId(),
                OptionalLong.empty(),
                task.amountMinor(),
                task.currency(),
                "Endpoint %s received events of type %s, but none of the events that book the money: %s. The latest is %s%s. Subscribe the webhook to those types, and backfill them or book the money by hand."
                        .formatted(
                                task.endpoint(),
                                task.eventType(),
                                String.join(", ", new TreeSet<>(rule.bookedBy())),
                                task.eventId(),
                                task.bizId().isEmpty() ? "" : ", for order " + task.bizId()));
        // Events that arrive after an operator has resolved their group start a new one.
        DiscrepancyFinding numbered = finding;
        for (int group = 2; discrepancies.open(numbered) instanceof DiscrepancyStore.Opened.Settled; group++) {
            numbered = LedgerFindings.numbered(finding, group);
        }
    }
}
