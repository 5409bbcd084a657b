package tallygate.callback.provider.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.RawRequest;

/** An endpoint of a built-in provider, and a callback that it accepts. */
public record ProviderSample(String name, BoundProvider provider, RawRequest request) {
    public static final Optional<Instant> NOW = Optional.of(ProviderFixture.NOW);
    public static final SampleEvent EVENT = ProviderFixture.EVENT;

    /** The body, or the query, for each provider that signs nothing and so has no generator. */
    private static final Map<String, String> UNSIGNED = Map.of(
            "mollie-legacy", "id=tr_d0b0E3EA3v&note=x",
            "linepay", "?transactionId=2026010100698709711&orderId=ORDER-1",
            "gmo-pg",
                    "ShopID=s1&AccessID=A1&OrderID=O1&Status=CAPTURE&Amount=1000&Currency=JPN&TranDate=20260601170000",
            "paypal-ipn",
                    "txn_id=T1&payment_status=Completed&mc_gross=19.95&mc_currency=USD&invoice=INV-1&charset=UTF-8"
                        + "&payer_email=a%40example.com&payment_date=20%3A12%3A59+Jan+13%2C+2009+PST&txn_type=web_accept");

    /** One for each provider of the catalogue, in each of its key modes. */
    public static List<ProviderSample> all() {
        List<SampleEndpoint> endpoints = ConformanceTest.all();
        List<ProviderSample> samples = new ArrayList<>();
        for (String name : ProviderFixture.PROVIDERS.names()) {
            List<ProviderSample> signed = endpoints.stream()
                    .filter(endpoint -> endpoint.provider().equals(name))
                    .map(ProviderFixture::of)
                    .map(fixture -> new ProviderSample(name, fixture.provider(), fixture.request()))
                    .toList();
            samples.addAll(signed.isEmpty() ? List.of(unsigned(name)) : signed);
        }
        return samples;
    }

    private static ProviderSample unsigned(String name) {
        String form = Objects.requireNonNull(UNSIGNED.get(name), name + " needs a sample");
        boolean isQuery = form.startsWith("?");
        var request = new RawRequest(
                isQuery ? "GET" : "POST",
                "https",
                "pay.example.com",
                "/callbacks/shop" + (isQuery ? form : ""),
                List.of(),
                (isQuery ? "" : form).getBytes(UTF_8),
                "");
        return new ProviderSample(
                name, ProviderFixture.of(name, new Credentials(Map.of())).provider(), request);
    }

    /** The callback's content before it is encrypted or signed, in the form that {@link #signed(String)} takes. */
    public String content() {
        String body = new String(request.body(), UTF_8);
        if (BuiltInRecipes.NAMES.contains(name)) {
            return withSignaturePlaceholder(body);
        }
        return provider.judge(request, NOW) instanceof VerificationResult.Genuine genuine
                ? new String(genuine.events().getFirst().content(), UTF_8)
                : body;
    }

    /** A signature in the body is the value that changes with the key. */
    private String withSignaturePlaceholder(String body) {
        RawRequest forged = provider.maker().orElseThrow().forged(EVENT, ProviderFixture.URL, ProviderFixture.NOW);
        String other = new String(forged.body(), UTF_8);
        for (String value : body.split(body.startsWith("{") ? "\"" : "[&=]")) {
            if (!other.contains(value)) {
                return body.replace(value, "${signature}");
            }
        }
        return body;
    }

    /** Some generators ignore the content, and return the usual callback. */
    public Optional<RawRequest> signed(String content) {
        return signed(new SampleEvent(
                "", EVENT.eventId(), 1, EVENT.orderId(), EVENT.transactionId(), EVENT.amountMinor(), "", content));
    }

    /** Empty if the provider signs nothing, or if its generator cannot write this event. */
    public Optional<RawRequest> signed(SampleEvent event) {
        try {
            return provider.maker().map(maker -> maker.genuine(event, ProviderFixture.URL, ProviderFixture.NOW));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
