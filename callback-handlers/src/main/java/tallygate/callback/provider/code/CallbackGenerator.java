package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.SampleEvent;
import tallygate.signature.RawRequest;

/**
 * Generates a provider's test callbacks, signed with keys of type {@code K}.
 *
 * @param validKey a key that the endpoint accepts
 * @param unknownKey one that it does not
 * @param signsTime whether the scheme checks a signed timestamp
 * @param tampering how to tamper with the body, where an arbitrary change is not enough
 */
record CallbackGenerator<K>(
        K validKey,
        Supplier<K> unknownKey,
        boolean signsTime,
        Build<K> build,
        Optional<Function<RawRequest, Optional<RawRequest>>> tampering)
        implements CallbackMaker {
    /** Builds and signs one callback. */
    @FunctionalInterface
    interface Build<K> {
        RawRequest make(SampleEvent event, String url, Instant at, K key);
    }

    static <K> CallbackGenerator<K> of(K validKey, Supplier<K> unknownKey, Build<K> build) {
        return new CallbackGenerator<>(validKey, unknownKey, false, build, Optional.empty());
    }

    static CallbackGenerator<Secret> withSecret(Secret secret, Build<Secret> build) {
        return of(secret, secret::forged, build);
    }

    CallbackGenerator<K> signingTime(boolean isChecked) {
        return new CallbackGenerator<>(validKey, unknownKey, isChecked, build, tampering);
    }

    CallbackGenerator<K> withBodyTampering(Function<RawRequest, Optional<RawRequest>> how) {
        return new CallbackGenerator<>(validKey, unknownKey, signsTime, build, Optional.of(how));
    }

    @Override
    public RawRequest genuine(SampleEvent event, String url, Instant at) {
        return build.make(event, url, at, validKey);
    }

    @Override
    public RawRequest forged(SampleEvent event, String url, Instant at) {
        return build.make(event, url, at, unknownKey.get());
    }

    @Override
    public Optional<RawRequest> spoiled(SampleEvent event, String url, Instant at, Spoil how) {
        return how == Spoil.BODY && tampering.isPresent()
                ? tampering.get().apply(genuine(event, url, at))
                : CallbackMaker.super.spoiled(event, url, at, how);
    }

    @Override
    public String toString() {
        return "CallbackGenerator[***]";
    }
}
