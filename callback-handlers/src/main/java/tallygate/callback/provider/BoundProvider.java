package tallygate.callback.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Verifies and parses the callbacks of one endpoint: a provider's definition with that endpoint's credentials.
 * Thread-safe. It does no I/O and never throws for bad input.
 */
public interface BoundProvider {
    /**
     * Verifies and parses a request.
     *
     * @param at the time for the replay window check; empty skips it
     */
    VerificationResult judge(RawRequest request, Optional<Instant> at);

    /** The id of the key whose signature the request has, whatever it says. Empty if no key of the endpoint fits. */
    default Optional<String> signingKey(RawRequest request) {
        return judge(request, Optional.empty()) instanceof VerificationResult.Genuine genuine
                ? Optional.of(genuine.keyId())
                : Optional.empty();
    }

    /** The response that makes the provider retry, usually 503. */
    CallbackResponse tryAgain();

    /**
     * How the provider tells success from failure in the body of a response to this webhook. The test takes the body
     * without a byte order mark and surrounding whitespace.
     *
     * @return empty if the provider reads only the status
     */
    default Optional<Predicate<String>> successTest(RawRequest webhook) {
        return Optional.empty();
    }

    /** The success response that a definition gives to this webhook, although the provider may not insist on it. */
    default Optional<CallbackResponse> definedSuccess(RawRequest webhook) {
        return Optional.empty();
    }

    /**
     * Whether verification takes over about 100 µs (SM2, ECDSA, RSA with decryption) and must run off the event loop.
     */
    boolean isSlow();

    /**
     * Diagnoses a rejection by trying other keys, bodies and URLs. Not for the hot path.
     *
     * @return findings, most likely first; empty if the request is valid or no cause is found
     */
    default List<Finding> explain(RawRequest request, Optional<Instant> at) {
        return List.of();
    }

    /**
     * The events of a rejected request that no stranger can have made, such as one that decrypts with the endpoint's
     * secret key. They may be counted, but never stored, and the request may be a replay. Not for the hot path.
     *
     * @param reason why it was rejected
     * @param at when it arrived
     * @return empty if nothing proves that the provider sent it
     */
    default List<PaymentEvent> readRejected(RawRequest request, Reason reason, Instant at) {
        return List.of();
    }

    /**
     * What a rejected request says, although anyone may have sent it. This tells operators which payments may be
     * missing, and must never be stored as an event. Not for the hot path.
     *
     * @param at when it arrived
     * @return empty if it cannot be parsed or decrypted, or if it names another merchant
     */
    default List<PaymentEvent> readClaimed(RawRequest request, Instant at) {
        return readProven(request);
    }

    /** Generates test callbacks; empty if that needs a private key and none is configured. */
    default Optional<CallbackMaker> maker() {
        return Optional.empty();
    }

    /** The same for callbacks that this gateway is to accept, so it leaves out the keys that are not valid at that time. */
    default Optional<CallbackMaker> makerAt(Instant time) {
        return maker();
    }

    /** Whether the endpoint has a secret with which {@link #asSample} can mark a test callback. */
    default boolean canMarkSamples() {
        return false;
    }

    /**
     * Adds a signed header to a generated callback, so that this endpoint takes its events as tests. Does nothing
     * without a secret.
     */
    default RawRequest asSample(RawRequest request) {
        return request;
    }

    /** Signs stored webhooks again for {@code format: original}. */
    default Resigner resigner() {
        return Resigner.NONE;
    }

    /** Headers in which the provider sends the endpoint's secret itself. They must never be shown. */
    default Set<String> secretHeaders() {
        return Set.of();
    }

    /** The keys this endpoint holds, for expiry alerts and each key's share of traffic. */
    default List<HeldKey> keys() {
        return List.of();
    }

    /** How long the provider retries an unacknowledged callback; zero if undocumented. */
    default Duration retriesFor() {
        return Duration.ZERO;
    }

    /** The provider environment, live or test, that calls this endpoint. */
    default EndpointOptions.Environment environment() {
        return EndpointOptions.Environment.ANY;
    }

    /** The URL that is registered with the provider, if a proxy rewrites it. */
    default Optional<String> publicUrl() {
        return Optional.empty();
    }

    /** The event types that booking needs a subscription to. Empty if the provider has no selection. */
    default List<String> bookingTypes() {
        return List.of();
    }

    /** The merchants that the endpoint accepts; empty for any. */
    default List<String> merchantIds() {
        return List.of();
    }

    /** Formats an ISO 4217 code as the provider's payloads and reports write it, for example in lower case. */
    default String asWritten(String currency) {
        return currency;
    }

    /** Queries payment status; empty if unsupported or without API credentials. */
    default Optional<StateQuery> stateQuery() {
        return Optional.empty();
    }

    /** See {@link StateQuery#fetchesFullEvent}. False without API credentials. */
    default boolean fetchesFullEvent(PaymentEvent signed) {
        return false;
    }

    /** Lists the provider's events; empty if unsupported or without API credentials. */
    default Optional<EventList> eventList() {
        return Optional.empty();
    }

    /** Downloads statements; empty if unsupported or without API credentials. */
    default Optional<StatementSource> statementSource() {
        return Optional.empty();
    }

    /** Downloads signing certificates; empty unless the endpoint enables it. */
    default Optional<CertificateSource> certificateSource() {
        return Optional.empty();
    }

    /**
     * Parses content that is already trusted because it came from the provider's API over TLS.
     *
     * @param request shaped as a callback, without a signature
     * @return empty if the definition does not support this or the content is malformed
     */
    default List<PaymentEvent> readProven(RawRequest request) {
        return List.of();
    }

    /**
     * Whether no event of this provider has an amount, so that a receiver fetches it and books under the effect key.
     */
    default boolean leavesAmountsToReceiver() {
        return false;
    }
}
