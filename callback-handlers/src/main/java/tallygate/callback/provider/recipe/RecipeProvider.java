package tallygate.callback.provider.recipe;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Verifies and reads one endpoint's callbacks by a <em>recipe</em>, which is a provider's YAML definition. A provider's
 * challenge to the URL is answered first. Any other request needs a valid signature by one of the recipe's signing
 * schemes (<em>modes</em>). Then its timestamp and merchant are checked, and its events are read.
 */
final class RecipeProvider implements BoundProvider {
    private static final int UNREADABLE_STATUS = 400;

    private static final RawRequest NO_REQUEST = new RawRequest("POST", "https", "", "/", List.of(), new byte[0], "");

    private final Recipe recipe;
    private final Endpoint endpoint;
    private final List<BoundMode> modes;
    private final EventReader reader;
    private final Optional<CallbackMaker> maker;

    RecipeProvider(Recipe recipe, Endpoint endpoint, List<BoundMode> modes, Optional<CallbackMaker> maker) {
        this.recipe = recipe;
        this.endpoint = endpoint;
        this.modes = List.copyOf(modes);
        this.reader = new EventReader(recipe.events());
        this.maker = maker;
    }

    @Override
    public VerificationResult judge(RawRequest request, Optional<Instant> at) {
        Scope scope = new Scope(request, endpoint);
        Optional<CallbackResponse> handshake =
                ResponseRule.find(recipe.responses().handshakes(), scope);
        if (handshake.isPresent()) {
            return new VerificationResult.Handshake(handshake.get());
        }
        try {
            return switch (new Verification(modes).of(scope)) {
                case SignatureResult.Valid signed -> validateAndParse(scope, signed, at);
                case SignatureResult.Invalid invalid ->
                    reject(
                            scope,
                            Condition.anyMatches(recipe.probe(), scope) ? Reason.PROBE : invalid.reason(),
                            invalid.detail());
            };
        } catch (UnreadableException e) {
            return unreadable(scope, e);
        }
    }

    @Override
    public Optional<String> signingKey(RawRequest request) {
        try {
            return new Verification(modes).of(new Scope(request, endpoint)) instanceof SignatureResult.Valid signed
                    ? Optional.of(signed.keyId())
                    : Optional.empty();
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    /** Checks timestamp and merchant, which can be trusted only after the signature. */
    private VerificationResult validateAndParse(Scope scope, SignatureResult.Valid signed, Optional<Instant> at)
            throws UnreadableException {
        scope.parsedSignature(signed.parsedSignature());
        scope.secret(signed.secret());
        Optional<TimeRule> time = signed.mode().time();
        if (time.isPresent() && at.isPresent()) {
            Optional<TimeRule.Fault> fault = time.get().checkWindow(scope, at.get());
            if (fault.isPresent()) {
                return reject(scope, fault.get().reason(), fault.get().detail());
            }
        }
        if (signed.mode().isContradicted(scope)) {
            return reject(scope, Reason.SIGNATURE_MISMATCH, "the body refers to a different object than the signature");
        }
        Optional<String> mismatch = new IdentityCheck(recipe.events()).mismatch(scope);
        if (mismatch.isPresent()) {
            return reject(scope, Reason.MERCHANT_MISMATCH, mismatch.get());
        }
        List<PaymentEvent> events = reader.read(scope, signed.mode().signsBody());
        scope.item(null);
        return new VerificationResult.Genuine(
                events,
                "",
                signed.keyId(),
                ResponseRule.first(recipe.responses().success(), scope));
    }

    private VerificationResult reject(Scope scope, Reason reason, String detail) {
        return new VerificationResult.Refused(
                reason, detail, ResponseRule.first(recipe.responses().refuse(), scope));
    }

    private static VerificationResult unreadable(Scope scope, UnreadableException e) {
        int bytes = scope.request().body().length;
        return new VerificationResult.Refused(
                Reason.BODY_MALFORMED,
                e.getMessage() + ", body of " + bytes + " bytes",
                CallbackResponse.empty(UNREADABLE_STATUS));
    }

    @Override
    public Optional<Predicate<String>> successTest(RawRequest webhook) {
        Scope scope = new Scope(webhook, endpoint);
        scope.innerFrom(recipe.events().inner());
        return recipe.responses().success().stream()
                .flatMap(rule -> rule.ifApplies(scope).map(answer -> rule.successTest(answer, endpoint)).stream())
                .findFirst()
                .flatMap(test -> test);
    }

    @Override
    public Optional<CallbackResponse> definedSuccess(RawRequest webhook) {
        Scope scope = new Scope(webhook, endpoint);
        scope.innerFrom(recipe.events().inner());
        return ResponseRule.find(recipe.responses().success(), scope);
    }

    @Override
    public CallbackResponse tryAgain() {
        return ResponseRule.first(recipe.responses().tryAgain(), new Scope(NO_REQUEST, endpoint));
    }

    @Override
    public boolean isSlow() {
        return modes.stream()
                .anyMatch(bound -> !bound.verifiers().isEmpty() && bound.mode().isSlow());
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        return new RejectionDiagnosis(recipe, endpoint, modes).of(request, at);
    }

    @Override
    public Optional<CallbackMaker> maker() {
        return maker;
    }

    @Override
    public Resigner resigner() {
        return new RecipeResigner(endpoint, modes, maker);
    }

    @Override
    public Set<String> secretHeaders() {
        return modes.stream()
                .map(BoundMode::mode)
                .filter(mode -> mode.algorithm().byDefault() instanceof Algorithm.Equal)
                .flatMap(mode -> mode.form().values().stream())
                .flatMap(
                        source -> source instanceof Sources.HeaderValue(String name) ? Stream.of(name) : Stream.empty())
                .collect(Collectors.toSet());
    }

    @Override
    public List<HeldKey> keys() {
        return modes.stream()
                .flatMap(bound -> bound.verifiers().stream())
                .map(KeyVerifier::key)
                .distinct()
                .toList();
    }

    @Override
    public String asWritten(String currency) {
        return recipe.currencySpelling() == Recipe.Spelling.LOWER ? LetterCase.lower(currency) : currency;
    }

    @Override
    public boolean leavesAmountsToReceiver() {
        return reader.leavesAmountsToReceiver();
    }

    @Override
    public List<PaymentEvent> readProven(RawRequest request) {
        try {
            Scope scope = new Scope(request, endpoint);
            // A platform's API key can list the events of other merchants too.
            return new IdentityCheck(recipe.events()).mismatch(scope).isPresent()
                    ? List.of()
                    : reader.read(scope, true);
        } catch (UnreadableException e) {
            return List.of();
        }
    }
}
