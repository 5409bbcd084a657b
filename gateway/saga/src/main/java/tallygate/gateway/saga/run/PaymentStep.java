package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.signature.LetterCase;

/**
 * Runs the saga step {@code await-payment}, which waits until the order is paid, and {@linkplain #veto stops} later
 * steps if the money has gone back. To the planner, the step is a participant that is still working and wants to be
 * asked again at the deadline, so the saga is released until then. A delivered payment makes the saga due at once.
 */
public final class PaymentStep {
    private static final Logger log = LoggerFactory.getLogger(PaymentStep.class);

    private static final Duration RECHECK_MIN = Duration.ofSeconds(1);
    private static final Duration RECHECK_MAX = Duration.ofSeconds(30);
    private static final Map<String, Pattern> FORMATS =
            Map.of("amount", Pattern.compile("[0-9]{1,18}"), "currency", Pattern.compile("[A-Za-z]{3}"));

    private final SagaPaymentStore store;
    private final Function<String, PaymentFeed> feeds;
    private final RefundVeto refunds;

    /** @param feeds by saga definition name, the routes and accounts from which its payments come */
    public PaymentStep(SagaPaymentStore store, Function<String, PaymentFeed> feeds) {
        this.store = store;
        this.feeds = feeds;
        this.refunds = new RefundVeto(store, feeds);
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

    /** Empty if the call may be made; otherwise the reply that {@link RefundVeto} gives in place of the participant. */
    public Optional<Reply> veto(SagaDefinition definition, SagaSnapshot saga, PlannedCall call) {
        return refunds.veto(definition, saga, call);
    }

    /**
     * How long the saga was held up by a paused route, a pending refund or the gateway's downtime. That does not count
     * against its time limit. The wait for the payment does not count either, so it is left out. Reads the database.
     */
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
                new Reply.Accepted("", left.isPositive() ? left : recheckAfterDeadline(left.negated()));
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

    /** The wait stays open past its deadline while a payment may be on its way. It is checked ever less often then. */
    private static Duration recheckAfterDeadline(Duration overdue) {
        return Duration.ofMillis(Math.clamp(overdue.toMillis() / 4, RECHECK_MIN.toMillis(), RECHECK_MAX.toMillis()));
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
