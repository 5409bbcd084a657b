package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Adapts the {@link Scheme} of a provider that is implemented in Java, with one endpoint's keys, to
 * {@link BoundProvider}. It turns the scheme's exceptions into rejections with the response that the provider expects.
 *
 * @param maker generates test callbacks; empty if the endpoint has no key to sign them
 * @param isSlow whether verification must run off the event loop
 * @param spelling how the provider writes a currency code
 */
record CodedProvider(
        Scheme scheme,
        Responses responses,
        List<HeldKey> keys,
        Optional<CallbackMaker> maker,
        boolean isSlow,
        UnaryOperator<String> spelling)
        implements BoundProvider {
    CodedProvider {
        keys = List.copyOf(keys);
    }

    /** A provider that verifies on the event loop, uses alphabetic currency codes and has no test callbacks. */
    static CodedProvider of(Scheme scheme, Responses responses, KeyReader keys) {
        return new CodedProvider(scheme, responses, keys.held(), Optional.empty(), false, UnaryOperator.identity());
    }

    CodedProvider generating(CallbackMaker generator) {
        return generating(Optional.of(generator));
    }

    /** @param generator empty if the endpoint has no key to sign test callbacks with */
    CodedProvider generating(Optional<CallbackMaker> generator) {
        return new CodedProvider(scheme, responses, keys, generator, isSlow, spelling);
    }

    /** A copy that verifies off the event loop. */
    CodedProvider slow() {
        return new CodedProvider(scheme, responses, keys, maker, true, spelling);
    }

    CodedProvider spelling(UnaryOperator<String> written) {
        return new CodedProvider(scheme, responses, keys, maker, isSlow, written);
    }

    @Override
    public VerificationResult judge(RawRequest request, Optional<Instant> at) {
        try {
            return scheme.verify(request, at);
        } catch (VerificationException e) {
            return new VerificationResult.Refused(e.reason(), e.detail(), responses.refused(), e.lacksHeader());
        } catch (UnreadableException e) {
            return new VerificationResult.Refused(
                    Reason.BODY_MALFORMED, String.valueOf(e.getMessage()), responses.refused());
        }
    }

    @Override
    public Resigner resigner() {
        return scheme instanceof Resigner resigner ? resigner : Resigner.NONE;
    }

    @Override
    public Optional<Predicate<String>> successTest(RawRequest webhook) {
        return responses.successTest();
    }

    @Override
    public CallbackResponse tryAgain() {
        return responses.tryAgain();
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        return scheme.explain(request, at);
    }

    @Override
    public List<PaymentEvent> readRejected(RawRequest request, Reason reason, Instant at) {
        try {
            return reason == Reason.PROBE ? List.of() : scheme.readRejected(request, at);
        } catch (VerificationException | UnreadableException _) {
            return List.of();
        }
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at) {
        try {
            return scheme.readClaimed(request, at);
        } catch (VerificationException | UnreadableException _) {
            return List.of();
        }
    }

    @Override
    public String asWritten(String currency) {
        return spelling.apply(currency);
    }

    @Override
    public List<PaymentEvent> readProven(RawRequest request) {
        try {
            return scheme.readProven(request);
        } catch (VerificationException | UnreadableException e) {
            return List.of();
        }
    }

    @Override
    public String toString() {
        return "CodedProvider[" + scheme.getClass().getSimpleName() + "]";
    }
}
