package tallygate.callback.provider.catalog;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.explain.VariantCheck;
import tallygate.callback.provider.query.Queries;
import tallygate.callback.provider.recipe.ProviderNotes;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Wraps a bound provider with the endpoint's API clients, event settings and key validity periods. A signature by a key
 * outside its period is rejected unless another valid key matches.
 */
final class EndpointProvider implements BoundProvider {
    private static final int ACCEPTED = 200;
    private static final int REFUSED = 401;

    private final BoundProvider provider;
    private final Rules rules;
    private final Queries queries;
    private final List<HeldKey> keys;
    /** Binds the provider without the keys in these slots; empty when no key is left. */
    private final Function<Set<String>, Optional<BoundProvider>> without;
    /** Stays small: one entry per combination of valid keys. */
    private final Map<Set<String>, Optional<BoundProvider>> bound = new ConcurrentHashMap<>();

    /**
     * Settings other than keys.
     *
     * @param notes the provider's documentation
     * @param samples recognises the header that marks a generated test callback
     */
    record Rules(
            EndpointOptions options,
            KeyValidity validity,
            ProviderNotes notes,
            EventSettings events,
            SampleMark samples) {}

    EndpointProvider(
            BoundProvider provider,
            Rules rules,
            Queries queries,
            Function<Set<String>, Optional<BoundProvider>> without) {
        this.provider = provider;
        this.rules = rules;
        this.queries = queries;
        this.without = without;
        this.keys = provider.keys().stream().map(rules.validity()::applyTo).toList();
    }

    /**
     * Verifies the request. The result is a hint, which a query must confirm, if a signed event lacks data for booking,
     * or if the request is one that this provider sends unsigned. Any other result gets the endpoint's event settings.
     */
    @Override
    public VerificationResult judge(RawRequest request, Optional<Instant> at) {
        VerificationResult result = verify(request, at);
        if (queries.state().isPresent()
                && result instanceof VerificationResult.Genuine genuine
                && genuine.events().size() == 1
                && queries.state().get().completes(genuine.events().getFirst())) {
            // The result may be built from the webhook, so only its own redeliveries can share an inquiry.
            return new VerificationResult.NeedsConfirmation(
                    genuine.events().getFirst().eventId(), genuine.events(), genuine.success());
        }
        if (result instanceof VerificationResult.Refused refused && refused.reason() == Reason.SIGNATURE_MISSING) {
            Optional<PaymentEvent> claim = queries.state().flatMap(query -> query.unsignedClaim(request));
            if (claim.isPresent()) {
                return new VerificationResult.NeedsConfirmation(
                        claim.get().providerTxnId(), List.of(claim.get()), CallbackResponse.empty(ACCEPTED));
            }
        }
        return rules.events().apply(result, rules.samples().isOn(request));
    }

    @Override
    public Optional<String> signingKey(RawRequest request) {
        return provider.signingKey(request);
    }

    @Override
    public boolean canMarkSamples() {
        return rules.samples().hasSecret();
    }

    @Override
    public RawRequest asSample(RawRequest request) {
        return rules.samples().addTo(request);
    }

    private VerificationResult verify(RawRequest request, Optional<Instant> at) {
        VerificationResult judgement = provider.judge(request, at);
        if (rules.validity().isEmpty() || at.isEmpty() || !(judgement instanceof VerificationResult.Genuine genuine)) {
            return judgement;
        }
        Optional<KeyValidity.Period> period = rules.validity().ofId(provider.keys(), genuine.keyId());
        if (period.isEmpty() || period.get().covers(at.get())) {
            return judgement;
        }
        return verifyWithValidKeys(request, at)
                .orElseGet(() -> new VerificationResult.Refused(
                        Reason.KEY_UNKNOWN,
                        "signed with key " + genuine.keyId() + ", which "
                                + period.get().why(at.get()),
                        CallbackResponse.empty(REFUSED)));
    }

    /** During key rotation, some providers sign with both keys. */
    private Optional<VerificationResult> verifyWithValidKeys(RawRequest request, Optional<Instant> at) {
        return withKeysValidAt(at.orElseThrow())
                .map(rest -> rest.judge(request, at))
                .filter(VerificationResult.Genuine.class::isInstance);
    }

    private Optional<BoundProvider> withKeysValidAt(Instant at) {
        Set<String> retired = new TreeSet<>();
        for (HeldKey key : provider.keys()) {
            if (rules.validity().of(key).filter(period -> !period.covers(at)).isPresent()) {
                retired.add(key.slot());
            }
        }
        return retired.isEmpty() ? Optional.of(provider) : bound.computeIfAbsent(retired, without);
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        boolean isGenuine = provider.judge(request, at) instanceof VerificationResult.Genuine;
        return isGenuine && judge(request, at) instanceof VerificationResult.Refused refused
                ? List.of(new Finding(Finding.Cause.WRONG_KEY, refused.detail()))
                : new VariantCheck(provider, rules.options().publicUrl()).of(request, at);
    }

    @Override
    public List<PaymentEvent> readRejected(RawRequest request, Reason reason, Instant at) {
        if (rules.samples().isOn(request)) {
            return List.of();
        }
        // A request that was rejected only for its time or by the endpoint's configuration may have a valid signature.
        // It is then verified again, without the time check.
        boolean mayBeSigned = switch (reason) {
            case TIMESTAMP_EXPIRED, TIMESTAMP_IN_FUTURE -> true;
            // Without a secret, the list of senders may be all that keeps strangers out.
            case CONFIG -> rules.samples().hasSecret();
            default -> false;
        };
        // A retired key proves nothing, since it may have leaked.
        return withKeysValidAt(at)
                .map(valid -> mayBeSigned
                                && valid.judge(request, Optional.empty()) instanceof VerificationResult.Genuine genuine
                        ? genuine.events()
                        : valid.readRejected(request, reason, at))
                .map(rules.events()::apply)
                .orElse(List.of());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at) {
        return rules.events()
                .apply(
                        provider.judge(request, Optional.of(at)) instanceof VerificationResult.Genuine genuine
                                ? genuine.events()
                                : provider.readClaimed(request, at));
    }

    @Override
    public Optional<Predicate<String>> successTest(RawRequest webhook) {
        return provider.successTest(webhook);
    }

    @Override
    public Optional<CallbackResponse> definedSuccess(RawRequest webhook) {
        return provider.definedSuccess(webhook);
    }

    @Override
    public CallbackResponse tryAgain() {
        return provider.tryAgain();
    }

    @Override
    public boolean isSlow() {
        return provider.isSlow();
    }

    @Override
    public Optional<CallbackMaker> maker() {
        return provider.maker();
    }

    @Override
    public Optional<CallbackMaker> makerAt(Instant time) {
        return withKeysValidAt(time).flatMap(BoundProvider::maker).or(provider::maker);
    }

    @Override
    public Resigner resigner() {
        return provider.resigner();
    }

    @Override
    public Set<String> secretHeaders() {
        return provider.secretHeaders();
    }

    @Override
    public List<HeldKey> keys() {
        return keys;
    }

    @Override
    public Duration retriesFor() {
        return rules.notes().retriesFor();
    }

    @Override
    public Optional<String> publicUrl() {
        return rules.options().publicUrl();
    }

    @Override
    public List<String> merchantIds() {
        return rules.options().merchantIds();
    }

    @Override
    public List<String> bookingTypes() {
        return rules.notes().eventsToSubscribe();
    }

    @Override
    public EndpointOptions.Environment environment() {
        return rules.options().environment();
    }

    @Override
    public String asWritten(String currency) {
        return provider.asWritten(currency);
    }

    @Override
    public Optional<StateQuery> stateQuery() {
        return queries.state().map(rules.events()::apply);
    }

    @Override
    public boolean fetchesFullEvent(PaymentEvent signed) {
        return queries.state().isPresent() && queries.state().get().fetchesFullEvent(signed);
    }

    @Override
    public Optional<EventList> eventList() {
        return queries.events();
    }

    @Override
    public Optional<CertificateSource> certificateSource() {
        return queries.certificates();
    }

    @Override
    public Optional<StatementSource> statementSource() {
        return queries.statements();
    }

    @Override
    public boolean leavesAmountsToReceiver() {
        return provider.leavesAmountsToReceiver();
    }

    @Override
    public List<PaymentEvent> readProven(RawRequest request) {
        return rules.events()
                .apply(queries.events()
                        .flatMap(list -> list.read(request.body()))
                        .orElseGet(() -> provider.readProven(request)));
    }

    @Override
    public String toString() {
        return "EndpointProvider[" + rules.options().endpoint() + "]";
    }
}
