package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.saga.Reply;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.RestoreDoubt;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepInput;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.payment.StartingPayment;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.plan.SendDelay;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.task.EffectKeys;
import tallygate.signature.LetterCase;

/**
 * Runs the saga step {@code await-payment}, which waits until the order is paid, and {@linkplain #veto stops} later
 * steps if the money has gone back. To the planner, the step is a participant that is still working and wants to be
 * asked again at the deadline, so the saga is released until then. A delivered payment makes the saga due at once.
 */
public final class PaymentStep {
    private static final Logger log = LoggerFactory.getLogger(PaymentStep.class);
    /** The stored error of a step that was stopped because its money had gone back. */
    public static final Sentence GONE_BACK =
            Sentence.of("saga-error.money-back").causedBy(Cause.MONEY_BACK);

    private static final Duration RECHECK_MIN = Duration.ofSeconds(1);
    private static final Duration RECHECK_MAX = Duration.ofSeconds(30);
    private static final Map<String, Pattern> FORMATS =
            Map.of("amount", Pattern.compile("[0-9]{1,18}"), "currency", Pattern.compile("[A-Za-z]{3}"));

    private final SagaPaymentStore store;
    private final Function<String, PaymentFeed> feeds;

    /** @param feeds by saga definition name, the routes and accounts from which its payments come */
    public PaymentStep(SagaPaymentStore store, Function<String, PaymentFeed> feeds) {
        this.store = store;
        this.feeds = feeds;
    }

    /** Done once the saga has taken its price, Accepted while it must wait, and Failed if it cannot go on. */
    public Reply check(SagaDefinition definition, SagaSnapshot saga, Step step) {
        try {
            JsonValue context = StepInput.context(definition, saga);
            Optional<String> invalid = invalidPointers(step, context).findFirst();
            if (invalid.isPresent() || saga.bizId().isEmpty()) {
                return new Reply.Failed(Sentence.of("saga-error.no-price", invalid.orElse("bizId")), "");
            }
            Money price = price(step, context);
            return reply(store.check(saga, step, price, feeds.apply(saga.type())), step, price);
        } catch (RuntimeException e) {
            log.warn("saga={} its payment could not be checked, retrying: {}", saga.id(), e.toString());
            return new Reply.Accepted("", RECHECK_MIN);
        }
    }

    /**
     * Fails or delays a step if the saga's money has gone back or may do so, as the last thing before the step is sent.
     * The send is committed by then, so a refund that arrives later finds a step that may have taken effect.
     *
     * <p>The <i>pivot</i>, the step that cannot be undone, is checked before every send; without a pivot, the last
     * stage is. An earlier step is checked only when it is repeated, so a saga that runs smoothly is checked once.
     *
     * @return the reply in place of the participant's; empty if the call is to be made
     */
    public Optional<Reply> veto(SagaDefinition definition, SagaSnapshot saga, PlannedCall call) {
        SagaLogEntry entry = call.entry();
        int last = definition.pivot().orElse(definition.steps().getLast()).stage();
        boolean isLast = call.step().stage() == last;
        boolean isRepeatedBefore = call.step().stage() < last
                && (entry.attempts() > 1 || !entry.error().isEmpty());
        if (call.kind() != PlannedCall.Kind.SEND
                || entry.direction() != Direction.FORWARD
                || !(isLast || isRepeatedBefore)) {
            return Optional.empty();
        }
        try {
            return switch (standing(definition, saga)) {
                case KEPT -> Optional.empty();
                case GONE_BACK -> Optional.of(new Reply.Failed(GONE_BACK, ""));
                case GONE_BACK_AFTER_RESTORE -> Optional.of(RestoreDoubt.MONEY_WENT_BACK.reply());
                case BEING_BOOKED -> Optional.of(SendDelay.BEING_BOOKED.reply());
                case REFUND_PENDING -> isLast ? Optional.of(awaitRefund(saga)) : Optional.empty();
                case UNKNOWN_WHILE_PAUSED -> isLast ? Optional.of(SendDelay.ROUTE_PAUSED.reply()) : Optional.empty();
            };
        } catch (RuntimeException e) {
            log.warn("saga={} its payment could not be checked, retrying: {}", saga.id(), e.toString());
            return Optional.of(SendDelay.UNCHECKED.reply());
        }
    }

    private Reply awaitRefund(SagaSnapshot saga) {
        store.recordRefundWait(saga);
        return SendDelay.REFUND_PENDING.reply();
    }

    /** What has become of the money that the saga awaited, or that started it. KEPT if it has no such money. */
    private SagaPaymentStore.Standing standing(SagaDefinition definition, SagaSnapshot saga) {
        PaymentFeed feed = feeds.apply(saga.type());
        Optional<Step> wait = definition.paymentStep();
        if (wait.isPresent()) {
            return saga.hasStatus(Direction.FORWARD, wait.get(), StepStatus.DONE)
                    ? store.standing(saga, feed)
                    : SagaPaymentStore.Standing.KEPT;
        }
        return StartingPayment.of(saga)
                .filter(payment -> EffectKeys.collects(payment.effectKey()))
                .map(payment -> store.standing(saga, feed, payment))
                .orElseGet(() -> feed.routes().isEmpty() ? SagaPaymentStore.Standing.KEPT : store.standing(saga, feed));
    }

    /** The part of the saga's working time in which it was paused. Reads the database. */
    public Duration pausedTime(SagaDefinition definition, SagaSnapshot saga) {
        Optional<SagaLogEntry> wait =
                definition.paymentStep().flatMap(step -> saga.entry(Direction.FORWARD, step.seq()));
        return store.pausedTime(
                saga,
                feeds.apply(saga.type()),
                wait.map(SagaLogEntry::requestId).orElse(""),
                wait.flatMap(SagaLogEntry::waited).orElse(Duration.ZERO));
    }

    /** The price that the saga is waiting for; empty unless its payment step has begun and is open. */
    public static Optional<Money> awaited(SagaDefinition definition, SagaSnapshot saga) {
        return definition
                .paymentStep()
                .filter(step ->
                        saga.status() == SagaStatus.RUNNING && saga.hasStatus(Direction.FORWARD, step, StepStatus.SENT))
                .flatMap(step -> Optional.of(StepInput.context(definition, saga))
                        .filter(context ->
                                invalidPointers(step, context).findAny().isEmpty())
                        .map(context -> price(step, context)));
    }

    private static Money price(Step step, JsonValue context) {
        return new Money(
                Long.parseLong(input(step, "amount", context)), LetterCase.upper(input(step, "currency", context)));
    }

    private static Reply reply(SagaPaymentStore.Wait wait, Step step, Money price) {
        return switch (wait) {
            case SagaPaymentStore.Wait.Paid(Duration waited) ->
                new Reply.Done(PlainJson.MAPPER
                        .createObjectNode()
                        .put("amountMinor", price.minor())
                        .put("currency", price.currency())
                        .put("waitedMillis", waited.toMillis())
                        .toString());
            case SagaPaymentStore.Wait.Open(Duration left) ->
                new Reply.Accepted(
                        "",
                        left.isPositive()
                                ? left
                                : Duration.ofMillis(Math.clamp(
                                        -left.toMillis() / 4, RECHECK_MIN.toMillis(), RECHECK_MAX.toMillis())));
            case SagaPaymentStore.Wait.InDoubt(RestoreDoubt doubt) -> doubt.reply();
            case SagaPaymentStore.Wait.Expired(Money received) ->
                new Reply.Failed(
                        Sentence.of(
                                "saga-error.unpaid",
                                received.text(),
                                price.text(),
                                step.paymentWait().orElseThrow()),
                        "");
        };
    }

    /** The step's pointers that lead to no whole amount, or to no currency code. */
    public static Stream<String> invalidPointers(Step step, JsonValue context) {
        return FORMATS.entrySet().stream()
                .filter(format -> !format.getValue()
                        .matcher(input(step, format.getKey(), context))
                        .matches())
                .map(format -> step.mapping().input().getOrDefault(format.getKey(), ""))
                .sorted();
    }

    private static String input(Step step, String name, JsonValue context) {
        return StepInput.value(context, step.mapping().input().getOrDefault(name, ""))
                .scalar();
    }
}
