package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.signature.RawRequest;

/**
 * A task to be inserted.
 *
 * @param id generated before the insert, so that the row can be looked up after a lost connection
 * @param source the provider account: the scope of the dedup key
 * @param effectKey see {@link EffectKeys}; empty when the event has no effect
 * @param start its initial state
 */
public record NewTask(
        TaskId id,
        String source,
        String endpoint,
        String provider,
        String route,
        PaymentEvent event,
        String effectKey,
        RawRequest request,
        Start start,
        PaymentInfo payment) {

    private static final Instant OCCURRED_MIN = Instant.parse("1970-01-01T00:00:00Z");
    private static final Instant OCCURRED_MAX = Instant.parse("9999-01-01T00:00:00Z");

    /** The initial state of a task. */
    public sealed interface Start {
        /**
         * Inserted already leased by this node (status 1, epoch 1, attempts 1): handed over in memory after the commit.
         */
        record Leased() implements Start {}

        /** Inserted due at once: any node claims it. */
        record Due() implements Start {}

        /** Inserted pending, due after a while. */
        record Later(Duration in) implements Start {
            public Later {
                if (!in.isPositive()) {
                    throw new IllegalArgumentException("the start delay must be positive, was " + in);
                }
            }
        }

        /** Held until an operator or a confirmation releases it. */
        record Held(Sentence why) implements Start {
            /** A delay long enough to mean never. */
            public static final Duration WAIT = Duration.ofDays(200 * 365);
        }
    }

    /** Whether the event belongs to a payment, so that the ledger decides what its task delivers. */
    public boolean needsBooking() {
        return !payment.event().isFollowUp()
                && (!effectKey.isEmpty()
                        || !payment.ids().isEmpty()
                        || payment.event().announcesMoney());
    }

    /** Whether the event is no test and reports a movement of money, or might have. */
    public boolean mayMoveMoney() {
        return !payment.event().isTest()
                && (payment.event().announcesMoney()
                        || EffectKeys.kind(effectKey)
                                .filter(kind -> kind.sign() != 0)
                                .isPresent());
    }

    /** The task as it is stored until it is booked: it reports its effect but does not carry it yet. */
    public NewTask awaitingBooking() {
        PaymentInfo waiting = payment.enteredAs(payment.ids(), EffectKeys.effect(effectKey), payment.reverses())
                .booking()
                .withAwaitsBooking(true);
        return new NewTask(id, source, endpoint, provider, route, event, "", request, start, waiting);
    }

    /** The provider's time, if the database can store it. */
    public Optional<Instant> occurredAt() {
        return event.occurredAt()
                .filter(at -> at.isAfter(OCCURRED_MIN) && at.isBefore(OCCURRED_MAX))
                .map(at -> at.truncatedTo(ChronoUnit.MILLIS));
    }

    public NewTask withKey(DedupKey key) {
        return new NewTask(
                id,
                key.source(),
                endpoint,
                provider,
                route,
                event.withIds(key.eventId(), event.bizId()),
                effectKey,
                request,
                start,
                payment);
    }

    public NewTask withEffectKey(String key) {
        return new NewTask(id, source, endpoint, provider, route, event, key, request, start, payment);
    }

    public NewTask withPayload(RawRequest stored, byte[] content) {
        return new NewTask(
                id, source, endpoint, provider, route, event.withContent(content), effectKey, stored, start, payment);
    }

    public NewTask asOpeningFact() {
        return new NewTask(
                id, source, endpoint, provider, route, event, effectKey, request, start, payment.asOpeningFact());
    }

    /** Settles {@link EventFacts#isTestUnlessAccountIsLive}. */
    public NewTask asTest(boolean isTest) {
        PaymentInfo settled = isTest ? payment.event().asTest() : payment.with(PaymentFlag.HOLD_IF_LIVE, false);
        return new NewTask(id, source, endpoint, provider, route, event, effectKey, request, start, settled);
    }

    public NewTask held(Sentence why) {
        return new NewTask(
                id, source, endpoint, provider, route, event, effectKey, request, new Start.Held(why), payment);
    }

    /** What the unique index compares, bytewise. */
    public DedupKey key() {
        return new DedupKey(source, event.eventId());
    }

    /** Omits the request, which may contain signatures or personal data. */
    @Override
    public String toString() {
        return "NewTask[id=" + id + ", route=" + route + ", source=" + source + ", eventId=" + event.eventId() + "]";
    }
}
