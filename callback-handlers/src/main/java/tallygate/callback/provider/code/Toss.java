package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * Toss Payments (Korea): payout and seller events are signed, deposits carry their payment's secret, and all others are
 * unsigned and need confirmation (docs.tosspayments.com, webhook events).
 */
record Toss(List<HmacKey> keys, List<Secret> depositSecrets) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Set<String> SIGNED = Set.of("payout.changed", "seller.changed");
    private static final String DEPOSIT = "DEPOSIT_CALLBACK";
    private static final String SIGNATURE = "tosspayments-webhook-signature";
    private static final String TIME = "tosspayments-webhook-transmission-time";
    static final String ID = "tosspayments-webhook-transmission-id";
    private static final String SCHEME = "v1:";

    static final ProviderDefinition DEFINITION = Definition.partlySigned(
            "toss",
            "Toss Payments",
            List.of(
                    CredentialKey.optional(
                            "security-keys",
                            Kind.SECRETS,
                            "security keys of payouts and sellers; all are valid at once"),
                    CredentialKey.optional(
                            "secrets", Kind.SECRETS, "secrets of payments into virtual accounts (DEPOSIT_CALLBACK)")),
            Toss::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Secret> securityKeys = reader.secrets("security-keys");
        var scheme = new Toss(securityKeys.stream().map(HmacKey::sha256).toList(), reader.secrets("secrets"));
        Optional<CallbackMaker> maker =
                securityKeys.stream().findFirst().map(secret -> CallbackGenerator.withSecret(secret, Toss::generate));
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(request.body());
        String type = notification.scalarAt("/eventType");
        Optional<String> id = Require.optionalHeader(request, ID);
        if (SIGNED.contains(type) || !request.headerValues(SIGNATURE).isEmpty()) {
            String key = signedBy(request);
            return new VerificationResult.Genuine(
                    List.of(TossEvents.entity(notification, request.body(), id)), "", key, RESPONSES.success());
        }
        if (type.equals(DEPOSIT) && !depositSecrets.isEmpty()) {
            Secret secret = depositSecret(notification);
            return new VerificationResult.Genuine(
                    List.of(TossEvents.deposit(notification, request.body(), id)),
                    "",
                    secret.id(),
                    RESPONSES.success());
        }
        PaymentEvent claimed = TossEvents.claim(notification, request.body());
        String hint = claimed.providerTxnId().isEmpty() ? claimed.eventId() : claimed.providerTxnId();
        return new VerificationResult.NeedsConfirmation(hint, List.of(claimed), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(request.body());
        Optional<String> id = Require.optionalHeader(request, ID);
        return List.of(
                notification.scalarAt("/eventType").equals(DEPOSIT)
                        ? TossEvents.deposit(notification, request.body(), id)
                        : TossEvents.entity(notification, request.body(), id));
    }

    private String signedBy(RawRequest request) throws VerificationException {
        String header = Require.header(request, SIGNATURE, Reason.SIGNATURE_MISSING);
        String time = Require.header(request, TIME, Reason.TIMESTAMP_MISSING);
        if (!header.startsWith(SCHEME)) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "the signature does not begin with " + SCHEME);
        }
        List<byte[]> candidates = new ArrayList<>();
        for (String part : header.substring(SCHEME.length()).split(",")) {
            WireText.BASE64.decode(part.strip()).ifPresent(candidates::add);
        }
        if (candidates.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "no signature is base64");
        }
        byte[] suffix = (":" + time).getBytes(StandardCharsets.UTF_8);
        return Require.signer(
                        keys,
                        key -> key.hmac().matchesAny(candidates, request.body(), suffix),
                        "none of " + keys.size() + " security keys matches any of " + candidates.size() + " signatures")
                .id();
    }

    private Secret depositSecret(JsonValue notification) throws VerificationException {
        String received = notification.scalarAt("/secret").isEmpty()
                ? Require.signature(notification, "/data/secret")
                : notification.scalarAt("/secret");
        byte[] bytes = received.getBytes(StandardCharsets.UTF_8);
        return Require.signer(
                depositSecrets,
                secret -> MessageDigest.isEqual(secret.bytes(), bytes),
                "the deposit carries none of the configured secrets");
    }

    private static RawRequest generate(SampleEvent event, String url, Instant at, Secret secret) {
        String body = TossEvents.sample(event, at);
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        byte[] signature = HmacKey.sha256(secret).hmac().of(bytes, (":" + at).getBytes(StandardCharsets.UTF_8));
        return TestRequests.json(
                url,
                List.of(
                        new Header(TIME, at.toString()),
                        new Header("tosspayments-webhook-transmission-retried-count", "" + (event.delivery() - 1)),
                        new Header(ID, event.eventId()),
                        new Header(SIGNATURE, SCHEME + WireText.BASE64.encode(signature))),
                body);
    }
}
