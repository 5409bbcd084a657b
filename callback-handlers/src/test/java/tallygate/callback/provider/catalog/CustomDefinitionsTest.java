package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.VerificationResult;

/** Custom provider definitions. */
class CustomDefinitionsTest {
    private static final String ACME = """
        name: acme-pay
        title: Acme Pay
        keys:
          secrets: { kind: secrets, required: true, meaning: the shared secret }
        verify:
          signature: { from: "header:X-Acme-Signature", encoding: hex }
          content: "{body}"
          algorithm: hmac-sha256
        events:
          id: json:/id
          type: json:/type
          amount: { value: "json:/amount", currency: "text:EUR", unit: minor }
        samples:
          headers: { X-Acme-Signature: "${signature}" }
          body: '{"id":"${event}","type":"${type}","amount":${amount}}'
          defaults: { type: paid }
        """;

    private static Providers loaded(String file, String yaml) {
        return switch (Providers.withFiles(Map.of(file, yaml))) {
            case Providers.Loading.Loaded loaded -> loaded.providers();
            case Providers.Loading.Broken broken ->
                throw new AssertionError(broken.complaints().toString());
        };
    }

    private static List<String> complaints(String yaml) {
        return switch (Providers.withFiles(Map.of("own.yaml", yaml))) {
            case Providers.Loading.Loaded _ -> List.of();
            case Providers.Loading.Broken broken -> broken.complaints();
        };
    }

    @Test
    void generatesAndVerifiesCustomCallbacks() {
        Credentials secret = new Credentials(Map.of("secrets", new Credentials.Value.Text("s3cret")));
        Binding binding = loaded("own.yaml", ACME).bind("acme-pay", "shop", secret);
        assertThat(binding).isInstanceOf(Binding.Bound.class);
        ProviderFixture fixture = new ProviderFixture(((Binding.Bound) binding).provider());
        VerificationResult.Genuine genuine = fixture.genuine(fixture.request());
        assertThat(genuine.events().getFirst().amountMinor()).hasValue(12_300);
        assertThat(fixture.provider()
                        .judge(
                                fixture.maker().forged(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW),
                                Optional.empty()))
                .isInstanceOf(VerificationResult.Refused.class);
    }

    @Test
    void reportsAllErrorsWithFileLineAndPath() {
        String broken = ACME.replace("encoding: hex", "encodng: hex")
                .replace("algorithm: hmac-sha256", "algorithm: hmac-sha3")
                .replace("json:/type", "jsn:/type");
        assertThat(complaints(broken))
                .anySatisfy(
                        line -> assertThat(line).startsWith("own.yaml:6: verify.signature.encodng: is an unknown key"))
                .anySatisfy(line -> assertThat(line).startsWith("own.yaml:8: verify.algorithm: 'hmac-sha3'"))
                .anySatisfy(line -> assertThat(line).startsWith("own.yaml:11: events.type: 'jsn:/type' is neither"));
    }

    /** A recipe is read when its name is first asked for, so its file's name must be its name. */
    @Test
    void providerNamesMatchRegistry() {
        Providers all = Providers.builtIn();

        assertThat(all.names())
                .allSatisfy(
                        name -> assertThat(all.named(name).orElseThrow().name()).isEqualTo(name));
    }

    @Test
    void rejectsDuplicateProviderName() {
        assertThat(complaints(ACME.replace("acme-pay", "stripe")))
                .containsExactly("own.yaml:1: name: 'stripe' is taken by another provider; choose another name");
    }

    @Test
    void reportsLineOfInvalidYaml() {
        assertThat(complaints("name: acme\ntitle: ["))
                .hasSize(1)
                .first()
                .asString()
                .startsWith("own.yaml:");
        assertThat(complaints("")).containsExactly("own.yaml:1: the file is empty; set at least one key");
        assertThat(complaints("- a\n- b")).containsExactly("own.yaml:1: a definition is a mapping of keys to values");
    }

    @Test
    void requiresErrorStatusForRejections() {
        assertThat(complaints(ACME + "answers:\n  refuse: { status: 200 }\n"))
                .anySatisfy(line -> assertThat(line).contains("answers.refuse: must be 400 or higher"));
    }

    @Test
    void rejectsDuplicateYamlKey() {
        assertThat(complaints("name: a\nname: b\n"))
                .containsExactly("own.yaml:2: name is written twice, first on line 1; remove one of them");
    }

    private static final String FORM = """
        name: epay
        title: Own
        keys: { secrets: { kind: secrets, required: true, meaning: the secret } }
        verify: { signature: { from: "form:sign" }, content: "{form:data}", algorithm: hmac-sha256 }
        events: { inner: "form:data", id: "inner:/id" }
        samples:
          headers: { Content-Type: application/x-www-form-urlencoded }
          body: "sign=${signature}&data=%7B%22id%22:%22${event}%22%7D"
        """;

    @Test
    void infersTheBodyFormatAndKeepsItsNameWhenThatBecomesBuiltIn() {
        Providers providers = loaded("own.yaml", FORM);
        var bound = (Binding.Bound)
                providers.bind("epay", "shop", new Credentials(Map.of("secrets", new Credentials.Value.Text("s"))));
        ProviderFixture fixture = new ProviderFixture(bound.provider());

        assertThat(providers.named("epay").orElseThrow().title()).isEqualTo("Own");
        assertThat(fixture.genuine(fixture.request()).events().getFirst().eventId())
                .isEqualTo(ProviderFixture.EVENT.eventId());
    }

    @Test
    void rejectsADefinitionThatCannotReadItsPayload() {
        assertThat(complaints(FORM.replace("events: {", "events: { body: json,")))
                .singleElement()
                .asString()
                .contains("samples: events cannot read the sample");
        assertThat(complaints(FORM.replace("inner: \"form:data\",", "")))
                .singleElement()
                .asString()
                .contains("events.inner: is missing");
        assertThat(complaints(FORM.replace("${event}", "${evnt}")))
                .singleElement()
                .asString()
                .contains("has no value 'evnt'");
    }
}
