package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;

/**
 * Gives a stored webhook a current timestamp and a new signature, so that a shop which checks the provider's timestamp
 * accepts a late delivery. The webhook must first verify with a trusted key. This works for the signing schemes
 * ({@link Mode}) of a YAML definition, or <em>recipe</em>, whose timestamp and signature are in headers.
 *
 * @param maker generates test callbacks; {@link #webhookOf} uses it to sign an event that was fetched from the API
 */
record RecipeResigner(Endpoint endpoint, List<BoundMode> modes, Optional<CallbackMaker> maker) implements Resigner {
    /** Stripe sends at most two signatures while a secret is rolled, and the WooCommerce plugin refuses more. */
    private static final int SIGNATURES_MAX = 2;

    /** Millisecond timestamps have had more digits than this since 1973. */
    private static final int SECONDS_DIGITS_MAX = 11;

    /** The signed content and the secret's encoding that the provider used, where a recipe allows several. */
    private record Variant(Template content, SecretDecoding decoding) {}

    @Override
    public Optional<SignedTime> signedTime(RawRequest request) {
        try {
            for (BoundMode bound : modes) {
                Mode mode = bound.mode();
                Scope scope = scope(request, mode);
                if (!bound.verifiers().isEmpty()
                        && mode.time().isPresent()
                        && mode.when().matches(scope)
                        && !scope.parsedSignature().candidates().isEmpty()) {
                    TimeRule time = mode.time().get();
                    Optional<Duration> window = time.isAlwaysChecked()
                            ? Optional.of(time.window().past())
                            : endpoint.options().tolerance();
                    return time.unit().read(scope.timestamp()).map(at -> new SignedTime(at, window, isPublicKey(mode)));
                }
            }
            return Optional.empty();
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<RawRequest> resign(RawRequest request, Instant now, Keys keys) {
        List<BoundMode> trusted = modes.stream()
                .map(bound -> new BoundMode(bound.mode(), restrictTo(bound.verifiers(), keys.trusted())))
                .toList();
        try {
            return new Verification(trusted).of(new Scope(request, endpoint)) instanceof SignatureResult.Valid valid
                    ? resign(request, valid, now, keys)
                    : Optional.empty();
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    private Optional<RawRequest> resign(RawRequest request, SignatureResult.Valid valid, Instant now, Keys keys)
            throws UnreadableException {
        Mode mode = valid.mode();
        Scope received = scope(request, mode);
        Optional<SignatureHeader> header = SignatureHeader.of(mode.form(), received);
        Optional<Variant> variant = variant(valid, received);
        if (mode.time().isEmpty() || header.isEmpty() || variant.isEmpty() || mode.isContradicted(received)) {
            return Optional.empty();
        }
        TimeRule time = mode.time().get();
        String timestamp = timestamp(time.unit(), received.timestamp(), now);
        Map<String, String> parameters = Map.of();
        RawRequest withTimestamp = request;
        switch (time.source()) {
            case Sources.HeaderValue(String name) -> withTimestamp = request.withHeader(name, timestamp);
            case Sources.SignatureParameter(String name) -> parameters = Map.of(name, timestamp);
            default -> {
                return Optional.empty();
            }
        }
        withTimestamp = withTimestamp.withHeader(
                header.get().name(), header.get().with(valid.parsedSignature().candidates(), parameters));
        List<String> signatures = new ArrayList<>();
        for (Signer signer : signers(valid, variant.get(), keys, header.get().holdsSeveral())) {
            signatures.add(mode.text().encode(signer.sign(mode, variant.get().content(), scope(withTimestamp, mode))));
        }
        return signatures.isEmpty()
                ? Optional.empty()
                : Optional.of(withTimestamp.withHeader(
                        header.get().name(), header.get().with(signatures, parameters)));
    }

    /** Writes the current time with the precision of the received timestamp. */
    private static String timestamp(TimeUnit unit, String received, Instant now) {
        boolean isSeconds = unit.kind() == TimeUnit.Kind.AUTO && received.length() <= SECONDS_DIGITS_MAX;
        if (isSeconds) {
            return Long.toString(now.getEpochSecond());
        }
        boolean isWholeSeconds = unit.kind() == TimeUnit.Kind.ISO && !received.contains(".");
        return unit.write(isWholeSeconds ? now.truncatedTo(ChronoUnit.SECONDS) : now);
    }

    private Optional<Variant> variant(SignatureResult.Valid valid, Scope received) throws UnreadableException {
        Mode mode = valid.mode();
        for (Template content : mode.contents()) {
            for (SecretDecoding decoding : mode.keys().decodings()) {
                if (wasUsed(valid, new Variant(content, decoding), received)) {
                    return Optional.of(new Variant(content, decoding));
                }
            }
        }
        return Optional.empty();
    }

    private boolean wasUsed(SignatureResult.Valid valid, Variant variant, Scope received) throws UnreadableException {
        Mode mode = valid.mode();
        List<byte[]> signatures = valid.parsedSignature().candidates().stream()
                .flatMap(text -> mode.text().decode(text).stream())
                .toList();
        if (isPublicKey(mode)) {
            byte[][] content = variant.content().render(received);
            return verifiersOf(mode).stream()
                    .anyMatch(key -> key.check().matches(mode.algorithm().byDefault(), signatures, content));
        }
        byte[] expected = Signer.symmetric(valid.secret(), variant.decoding()).sign(mode, variant.content(), received);
        return KeyVerifier.isAmong(expected, signatures);
    }

    /** The key that signed the request comes last, because some libraries read only the last signature. */
    private List<Signer> signers(SignatureResult.Valid valid, Variant variant, Keys keys, boolean several) {
        Mode mode = valid.mode();
        if (mode.algorithm().byDefault() instanceof Algorithm.Public(PublicKeyAlgorithm scheme)) {
            return keys.own().map(own -> Signer.asymmetric(scheme.maker(own.key()))).stream()
                    .toList();
        }
        boolean namesItsKey = mode.keys().id().isPresent();
        return restrictTo(verifiersOf(mode), keys.current()).stream()
                .map(KeyVerifier::secret)
                .filter(secret -> !namesItsKey || secret.equals(valid.secret()))
                .distinct()
                .sorted(Comparator.comparing(secret -> !secret.equals(valid.secret())))
                .limit(several ? SIGNATURES_MAX : 1)
                .map(secret -> Signer.symmetric(secret, variant.decoding()))
                .toList()
                .reversed();
    }

    @Override
    public Optional<RawRequest> webhookOf(byte[] body, Instant now) {
        Optional<String> url = endpoint.options().publicUrl();
        boolean lacksKeyOrUrl = modes.stream()
                .filter(bound -> !bound.verifiers().isEmpty())
                .map(BoundMode::mode)
                .anyMatch(mode -> isPublicKey(mode)
                        || (url.isEmpty() && mode.contents().getFirst().uses("url")));
        if (lacksKeyOrUrl) {
            return Optional.empty();
        }
        var headerValues = new SampleEvent("", HashAlgorithm.MD5.hex(body), 1, "", "", OptionalLong.empty(), "");
        String called =
                url.orElse("https://localhost/callbacks/" + endpoint.options().endpoint());
        return maker.flatMap(
                generator -> generator.withBody(new String(body, StandardCharsets.UTF_8), headerValues, called, now));
    }

    private Scope scope(RawRequest request, Mode mode) throws UnreadableException {
        Scope scope = new Scope(request, endpoint);
        scope.useMode(mode);
        mode.form().in(scope).ifPresent(scope::parsedSignature);
        return scope;
    }

    private List<KeyVerifier> verifiersOf(Mode mode) {
        return modes.stream()
                .filter(bound -> bound.mode().equals(mode))
                .flatMap(bound -> bound.verifiers().stream())
                .toList();
    }

    private static List<KeyVerifier> restrictTo(List<KeyVerifier> verifiers, Set<String> ids) {
        return verifiers.stream()
                .filter(check -> ids.contains(check.key().id()))
                .toList();
    }

    private static boolean isPublicKey(Mode mode) {
        return mode.algorithm().byDefault() instanceof Algorithm.Public;
    }
}
