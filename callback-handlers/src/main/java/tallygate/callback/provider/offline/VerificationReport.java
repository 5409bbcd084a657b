package tallygate.callback.provider.offline;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.EndpointOptions.Environment;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Formats a verification result as one line of JSON, without secrets, bodies or signatures. */
public final class VerificationReport {
    private VerificationReport() {}

    /** Verifies a request and diagnoses a rejection. */
    public static String of(String endpoint, BoundProvider provider, RawRequest request, Optional<Instant> at) {
        return of(endpoint, provider, request, at, Map.of());
    }

    /**
     * Verifies a request and diagnoses a rejection.
     *
     * @param others further endpoints, tried to find the key that signed it
     */
    public static String of(
            String endpoint,
            BoundProvider provider,
            RawRequest request,
            Optional<Instant> at,
            Map<String, BoundProvider> others) {
        Json json = new Json().text("endpoint", endpoint);
        switch (provider.judge(request, at)) {
            case VerificationResult.Genuine genuine -> {
                json.raw("valid", "true").text("reason", "").text("detail", "");
                events(
                        json,
                        Stream.concat(genuine.events().stream(), genuine.probes().stream())
                                .toList(),
                        provider);
                json.text("decrypted", genuine.decrypted()).text("keyId", genuine.keyId());
                answer(json, genuine.success());
            }
            case VerificationResult.Refused refused -> {
                List<Finding> findings = new ArrayList<>(findOtherEndpoints(request, provider, others));
                findings.addAll(provider.explain(request, at));
                json.raw("valid", "false")
                        .text("reason", refused.reason().code())
                        .text("detail", detail(refused.detail(), findings));
                events(json, List.of(), provider);
                findings(json, findings);
                json.text("decrypted", "");
                answer(json, refused.answer());
            }
            case VerificationResult.NeedsConfirmation hint -> {
                json.raw("valid", "null")
                        .text("reason", Reason.NEEDS_CONFIRMATION.code())
                        .text("detail", "the notification must be confirmed by querying the provider");
                events(json, hint.claimed(), provider);
                json.text("decrypted", "");
                answer(json, hint.answer());
            }
            case VerificationResult.Handshake handshake -> {
                json.raw("valid", "true").text("reason", "").text("detail", "handshake");
                events(json, List.of(), provider);
                json.text("decrypted", "");
                answer(json, handshake.answer());
            }
        }
        return json.end();
    }

    private static List<Finding> findOtherEndpoints(
            RawRequest request, BoundProvider addressed, Map<String, BoundProvider> others) {
        return others.entrySet().stream()
                .filter(other ->
                        other.getValue().judge(request, Optional.empty()) instanceof VerificationResult.Genuine)
                .map(other -> acceptedElsewhere(addressed, other.getKey(), other.getValue()))
                .toList();
    }

    private static Finding acceptedElsewhere(BoundProvider addressed, String name, BoundProvider other) {
        boolean isOtherMode = addressed.environment() != other.environment() && other.environment() != Environment.ANY;
        return isOtherMode
                ? new Finding(
                        Finding.Cause.WRONG_MODE,
                        "it is valid for endpoint " + name + ", which is for "
                                + LetterCase.lower(other.environment().name())
                                + ": the provider's other environment calls this URL")
                : new Finding(
                        Finding.Cause.WRONG_KEY,
                        "it is valid for endpoint " + name
                                + ": the sender uses that endpoint's key, or calls the wrong URL");
    }

    /** For a request that could not be verified at all. */
    public static String unjudged(String endpoint, String why) {
        return new Json()
                .text("endpoint", endpoint)
                .raw("valid", "false")
                .text("reason", Reason.CONFIG.code())
                .text("detail", why)
                .raw("events", "[]")
                .text("decrypted", "")
                .end();
    }

    private static String detail(String detail, List<Finding> findings) {
        StringBuilder out = new StringBuilder(detail);
        findings.forEach(finding -> out.append("; ").append(finding));
        return out.toString();
    }

    private static void findings(Json json, List<Finding> findings) {
        json.array(
                "findings",
                findings.stream()
                        .map(finding -> new Json()
                                .text("cause", finding.cause().code())
                                .text("detail", finding.detail())
                                .end()));
    }

    private static void events(Json json, List<PaymentEvent> events, BoundProvider provider) {
        json.array("events", events.stream().map(event -> event(event, provider)));
    }

    private static String event(PaymentEvent event, BoundProvider provider) {
        Json json = new Json()
                .text("eventId", event.eventId())
                .text("eventType", event.eventType())
                .text("bizType", event.bizType())
                .text("orderId", event.bizId())
                .text("providerTxnId", event.providerTxnId())
                .text("amount", event.amount());
        json.raw(
                "amountMinor",
                event.amountMinor().isPresent()
                        ? Long.toString(event.amountMinor().getAsLong())
                        : "null");
        String effectKey = event.effect().map(PaymentEvent.Effect::key).orElse("");
        return json.text("currency", provider.asWritten(event.currency()))
                .text("status", event.status())
                .text("occurredAt", event.occurredAt().map(Instant::toString).orElse(""))
                .text("effectKey", event.amountMinor().isPresent() ? effectKey : "")
                .text("effectWithoutAmount", event.amountMinor().isPresent() ? "" : effectKey)
                .text(
                        "announces",
                        LetterCase.lower(
                                event.facts().announcement().direction().name()))
                .text("paymentId", event.facts().paymentId())
                .text(
                        "amountBasis",
                        LetterCase.lower(event.facts().basis().name()).replace('_', '-'))
                .raw("test", Boolean.toString(event.facts().mode() == PaymentFacts.Mode.TEST))
                .text("hold", event.hold())
                .end();
    }

    private static void answer(Json json, CallbackResponse answer) {
        json.raw(
                "ack",
                new Json()
                        .raw("status", Integer.toString(answer.status()))
                        .text("contentType", answer.contentType())
                        .text("body", new String(answer.body(), StandardCharsets.UTF_8))
                        .end());
    }

    /** Builds a JSON object. Empty strings are written as null. */
    private static final class Json {
        private final StringJoiner members = new StringJoiner(",", "{", "}");

        Json text(String name, String value) {
            return raw(name, value.isEmpty() ? "null" : JsonWriter.quoted(value));
        }

        Json array(String name, Stream<String> elements) {
            return raw(name, elements.collect(Collectors.joining(",", "[", "]")));
        }

        Json raw(String name, String value) {
            members.add(JsonWriter.quoted(name) + ":" + value);
            return this;
        }

        String end() {
            return members.toString();
        }
    }
}
