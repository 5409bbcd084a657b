package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EventList;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.routing.OpeningFacts;

/** Fetches events that gap checks leave alone because they are older than the account's opening. Safe to repeat. */
public final class Backfill {
    private static final int SHOWN_MAX = 100;

    /** An event that the provider lists and the gateway has not stored. */
    public record MissingEvent(
            String eventId, String eventType, String bizId, String effect, OptionalLong amountMinor, String currency) {}

    /**
     * The result of a preview or a run.
     *
     * @param since later than requested if the provider keeps no older events
     * @param events the first 100 missing events
     * @param error why the list could not be read to its end
     */
    public record BackfillReport(
            Instant since,
            Instant until,
            boolean applied,
            long missing,
            List<MissingEvent> events,
            Optional<String> error) {}

    /** A parameter is not usable. */
    public static final class InvalidRequestException extends Exception {
        private static final long serialVersionUID = 1L;
        private final String field;

        InvalidRequestException(String field, String message) {
            super(message);
            this.field = field;
        }

        public String field() {
            return field;
        }
    }

    private final GapCheck gaps;
    private final Supplier<Map<String, Account.Target>> accounts;
    private final AdminStore auditLog;
    private final InstantSource clock;

    /** @param accounts those whose provider lists its events, by name */
    public Backfill(
            GapCheck gaps, Supplier<Map<String, Account.Target>> accounts, AdminStore auditLog, InstantSource clock) {
        this.gaps = gaps;
        this.accounts = accounts;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** @param apply false only reports what is missing */
    public BackfillReport run(String account, Instant since, Optional<Instant> until, boolean apply, Actor actor)
            throws InvalidRequestException, InterruptedException {
        Account.Target target = accounts.get().get(account);
        Optional<EventList> list = Optional.ofNullable(target).flatMap(gaps::eventList);
        if (target == null || list.isEmpty()) {
            throw new InvalidRequestException(
                    "account",
                    "must be one with API credentials whose provider lists its events: "
                            + accounts.get().keySet());
        }
        EventList.Span span = span(list.get(), since, until);
        if (apply) {
            auditLog.audit(actor, "event-backfill", "account", account, span.since() + " to " + span.until());
        }
        List<MissingEvent> shown = new ArrayList<>();
        AtomicLong missing = new AtomicLong();
        gaps.forgetWebhooks();
        GapCheck.Checked result = gaps.compare(account, target, list.get(), span, found -> {
            PaymentEvent event = found.event();
            if (!OpeningFacts.isOpeningFact(event.eventId()) && missing.incrementAndGet() <= SHOWN_MAX) {
                shown.add(new MissingEvent(
                        event.eventId(),
                        event.eventType(),
                        event.bizId(),
                        event.effect().map(PaymentEvent.Effect::key).orElse(""),
                        event.amountMinor(),
                        event.currency()));
            }
            return apply && gaps.listedEvents().recover(account, target, found);
        });
        return new BackfillReport(
                span.since(),
                span.until(),
                apply,
                missing.get(),
                shown,
                result instanceof GapCheck.Checked.Failed failure
                        ? Optional.of(failure.why().english())
                        : Optional.empty());
    }

    private EventList.Span span(EventList list, Instant since, Optional<Instant> until) throws InvalidRequestException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Instant oldest = now.minus(list.retention()).plus(GapCheck.SETTLE);
        Instant latest = now.minus(GapCheck.SETTLE);
        Instant from = since.isBefore(oldest) ? oldest : since;
        Instant to = until.filter(latest::isAfter).orElse(latest);
        if (!from.isBefore(to)) {
            throw new InvalidRequestException(
                    "since",
                    "must be before until, and the range must overlap " + oldest + " to " + latest
                            + ". The last five minutes are left to the provider's webhooks");
        }
        return new EventList.Span(from, to);
    }
}
