package tallygate.gateway.response;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.callback.handler.ResponseForm;
import tallygate.callback.handler.ResponseListener;
import tallygate.callback.provider.BoundProvider;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.SuccessConfig;
import tallygate.gateway.response.ResponseForms.Response;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/**
 * Wraps a route's HTTP handler to notice a 2xx response that may not mean success, such as 200 with an error page.
 * {@link ResponseForms} compares the body's <em>form</em>, its shape without the values that vary, with the route's
 * usual one, and reports an unusual one as <em>doubted</em>. A doubted delivery stays done, because a retry could book
 * twice at a receiver for which that body means success. Once an operator has called the form a failure, the attempt's
 * outcome becomes unknown, and it is retried.
 */
public final class DoubtedSuccesses extends HandlerDecorator implements NonBlockingHandler {
    private final ResponseForms forms;
    private final boolean sendsOriginal;
    private final SuccessConfig successWhen;
    private final Function<String, Optional<BoundProvider>> providers;

    /** @param providers by endpoint name */
    public DoubtedSuccesses(
            Handler http,
            ResponseForms forms,
            HttpHandlerConfig config,
            Function<String, Optional<BoundProvider>> providers) {
        super(http);
        this.forms = forms;
        this.sendsOriginal = config.format() == HttpHandlerConfig.Format.ORIGINAL;
        this.successWhen = config.success();
        this.providers = providers;
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        return forward(delivery, Optional.empty());
    }

    @Override
    public Outcome forward(Delivery delivery, Optional<Predicate<String>> successTest) throws InterruptedException {
        var attempt = new Attempt(delivery, FailedCall.LISTENER.orElse(_ -> {}));
        Outcome outcome =
                ScopedValue.where(FailedCall.LISTENER, attempt).call(() -> delegate.forward(delivery, successTest));
        Optional<Step> judgement = attempt.judgement(outcome, successTest);
        return judgement.isPresent() ? judgement.get().run() : outcome;
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryHandle(
            Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
        return tryForward(delivery, Optional.empty(), cancelled, onFailedCall);
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryForward(
            Delivery delivery,
            Optional<Predicate<String>> successTest,
            CompletionStage<?> cancelled,
            Consumer<FailedCall> onFailedCall) {
        var attempt = new Attempt(delivery, onFailedCall);
        return tryDelegate(
                delivery, successTest, cancelled, attempt, outcome -> attempt.judgement(outcome, successTest));
    }

    /** A plugin may book a movement on any of the events that report it. An envelope says which one to book. */
    private boolean isMovement(Delivery delivery) {
        return !delivery.effectKey().isEmpty()
                || (sendsOriginal && !delivery.relatedEffectKey().isEmpty());
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Success(byte[] body, Supplier<FailedCall> exchange) {}

    /** Keeps the response of one attempt until its outcome is known. */
    private final class Attempt implements ResponseListener {
        private final Delivery delivery;
        private final Consumer<FailedCall> onFailedCall;
        private volatile @Nullable Success success;

        Attempt(Delivery delivery, Consumer<FailedCall> onFailedCall) {
            this.delivery = delivery;
            this.onFailedCall = onFailedCall;
        }

        @Override
        public void accept(FailedCall call) {
            onFailedCall.accept(call);
        }

        @Override
        public boolean acceptsPage() {
            return successWhen.htmlPage().isEmpty()
                    && forms.mayBeSuccess(Responder.route(delivery.route()), ResponseForm.PAGE);
        }

        @Override
        public void acceptSuccess(byte[] body, Supplier<FailedCall> exchange) {
            success = new Success(body, exchange);
        }

        /**
         * The work that decides the outcome, which may block; empty if the outcome stands. Shops respond in many ways to
         * events without money, so those are judged only if the body suggests an error.
         */
        Optional<Step> judgement(Outcome outcome, Optional<Predicate<String>> successTest) {
            Success seen = success;
            if (seen == null
                    || !(outcome instanceof Outcome.Done done)
                    || delivery.isTest()
                    || !(isMovement(delivery) || done.isDoubted())) {
                return Optional.empty();
            }
            // A body that the provider demands says nothing about how the route responds to other providers.
            if (!done.isDoubted() && successTest.filter(test -> !test.test("")).isPresent()) {
                return Optional.empty();
            }
            ResponseForm form = ResponseForm.of(seen.body(), sentValues());
            var response = new Response(
                    Responder.route(delivery.route()),
                    form,
                    form.meaning() == ResponseForm.Meaning.UNKNOWN && !isExpected(form),
                    done.isDoubted(),
                    delivery.source().isEmpty() ? delivery.route() : delivery.source(),
                    () -> new FormStore.Doubt(
                            delivery.taskId(),
                            delivery.handOut(),
                            "",
                            ResponseForms.sample(seen.exchange().get().body())));
            return forms.isKnownSuccess(response)
                    ? Optional.empty()
                    : Optional.of(() -> judge(response, done, seen.exchange()));
        }

        /** Whether the route's setting or the provider's protocol names this form as the success. */
        private boolean isExpected(ResponseForm form) {
            if (form.equals(ResponseForm.PAGE)) {
                return successWhen.acceptsPages();
            }
            return sendsOriginal
                    && providers
                            .apply(delivery.endpoint())
                            .flatMap(provider -> provider.definedSuccess(delivery.request()))
                            .filter(answer ->
                                    ResponseForm.of(answer.body(), sentValues()).equals(form))
                            .isPresent();
        }

        private List<String> sentValues() {
            return List.of(
                    delivery.bizId(),
                    delivery.eventId(),
                    delivery.eventType(),
                    delivery.idempotencyKey(),
                    delivery.currency());
        }

        private Outcome judge(Response response, Outcome.Done done, Supplier<FailedCall> exchange) {
            try {
                if (forms.judge(response) != Verdict.FAILURE) {
                    return done;
                }
            } catch (StoreException e) {
                return new Outcome.Unknown(Sentence.of("outcome.response-not-recorded", e));
            }
            FailedCall call = exchange.get();
            onFailedCall.accept(call);
            return new Outcome.Unknown(Sentence.of("outcome.called-failure", "HTTP " + call.status()));
        }
    }
}
