package tallygate.simulations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.catalog.Providers;

/**
 * The test endpoints and their signing keys. They are generated once into a folder, with an {@code endpoints.yaml} for
 * configuring an external gateway.
 */
final class Shop {
    /** Stripe and Adyen: HMAC. WeChat Pay v3: RSA and AES-GCM. Alipay: RSA over a form. WeChat Pay v3 SM: SM2 and SM4-GCM. */
    enum Provider {
        STRIPE("stripe", "stripe"),
        ADYEN("adyen", "stripe"),
        WECHAT("wechatpay-v3", "wechatpay"),
        ALIPAY("alipay", "alipay"),
        WECHAT_SM("wechatpay-v3-sm", "wechatpay");

        /** Name of the provider's definition. */
        final String definition;
        /** Name of its retry schedule. */
        final String resendPlan;

        Provider(String definition, String resendPlan) {
            this.definition = definition;
            this.resendPlan = resendPlan;
        }

        String endpoint() {
            return "load-" + definition;
        }
    }

    private static final Providers PROVIDERS = Providers.builtIn();

    private final Path folder;

    private Shop(Path folder) {
        this.folder = folder;
    }

    /** Loads the folder, generating its files if necessary. */
    static Shop in(Path folder, Instant now) {
        var shop = new Shop(folder);
        if (!Files.exists(folder.resolve("endpoints.yaml")) || !Files.exists(folder.resolve("adyen.secret"))) {
            shop.make(now);
        }
        shop.writeEndpoints();
        return shop;
    }

    /** The entries of {@code endpoints:}. */
    String endpoints() {
        return read("endpoints.yaml");
    }

    Path endpointsFile() {
        return folder.resolve("endpoints.yaml");
    }

    /** The endpoint as the gateway has it. Only Alipay's has the private key, its sole secret for marking tests. */
    BoundProvider endpoint(Provider provider) {
        return bind(provider, Map.of());
    }

    CallbackMaker signer(Provider provider) {
        Map<String, Credentials.Value> privateKey = switch (provider) {
            case STRIPE, ADYEN, ALIPAY -> Map.of();
            case WECHAT -> Map.of("test-private-key", text("wechat.key"));
            case WECHAT_SM -> Map.of("test-private-key", text("wechat-sm.key"));
        };
        return bind(provider, privateKey).maker().orElseThrow();
    }

    private BoundProvider bind(Provider provider, Map<String, Credentials.Value> privateKey) {
        var values = new TreeMap<>(privateKey);
        switch (provider) {
            case STRIPE -> values.put("secrets", text("stripe.secret"));
            case ADYEN -> values.put("secrets", text("adyen.secret"));
            case WECHAT -> {
                values.put("api-v3-key", text("wechat.apiv3"));
                values.put("public-keys", new Credentials.Value.TextMap(Map.of("PUB_KEY_ID_LOAD", read("wechat.pub"))));
            }
            case ALIPAY -> {
                values.put("public-key", text("alipay.pub"));
                values.put("test-private-key", text("alipay.key"));
            }
            case WECHAT_SM -> {
                values.put("api-v3-key", text("wechat-sm.apiv3"));
                values.put(
                        "certificates",
                        new Credentials.Value.TextMap(Map.of(read("wechat-sm.serial"), read("wechat-sm.crt"))));
            }
        }
        return switch (PROVIDERS.bind(provider.definition, provider.endpoint(), new Credentials(values))) {
            case Binding.Bound bound -> bound.provider();
            case Binding.Refused refused ->
                throw new IllegalStateException("the keys in " + folder + " do not fit " + provider.definition + ": "
                        + refused.problems() + "; delete the folder to make new ones");
        };
    }

    private void make(Instant now) {
        KeyPair wechat = Keys.rsa();
        KeyPair alipay = Keys.rsa();
        KeyPair sm = Keys.sm2();
        var certificate = Keys.certificate(sm, now);
        String serial = certificate.getSerialNumber().toString(16).toUpperCase(Locale.ROOT);
        write("stripe.secret", "whsec_" + Keys.hex(24));
        write("adyen.secret", Keys.hex(32));
        write("wechat.apiv3", Keys.hex(16));
        write("wechat.pub", Keys.pem(wechat.getPublic()));
        write("wechat.key", Keys.pkcs8(wechat.getPrivate()));
        write("alipay.pub", Keys.pem(alipay.getPublic()));
        write("alipay.key", Keys.pkcs8(alipay.getPrivate()));
        write("wechat-sm.apiv3", Keys.hex(16));
        write("wechat-sm.serial", serial);
        write("wechat-sm.crt", Keys.pem(certificate));
        write("wechat-sm.key", Keys.pkcs8(sm.getPrivate()));
    }

    private void writeEndpoints() {
        write("endpoints.yaml", """
              - { name: load-stripe, provider: stripe, secrets: ["${file:%1$s/stripe.secret}"], environment: test, route: load }
              - { name: load-adyen, provider: adyen, secrets: ["${file:%1$s/adyen.secret}"], capture: none, environment: test, route: load }
              - name: load-wechatpay-v3
                provider: wechatpay-v3
                api-v3-key: ${file:%1$s/wechat.apiv3}
                public-keys: { PUB_KEY_ID_LOAD: "${file:%1$s/wechat.pub}" }
                environment: test
                route: load
              - name: load-alipay
                provider: alipay
                merchant-id: none
                public-key: ${file:%1$s/alipay.pub}
                test-private-key: ${file:%1$s/alipay.key}
                environment: test
                route: load
              - name: load-wechatpay-v3-sm
                provider: wechatpay-v3-sm
                api-v3-key: ${file:%1$s/wechat-sm.apiv3}
                certificates: { "%2$s": "${file:%1$s/wechat-sm.crt}" }
                environment: test
                route: load
            """.formatted(folder.toAbsolutePath(), read("wechat-sm.serial")));
    }

    private Credentials.Value text(String file) {
        return new Credentials.Value.Text(read(file));
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String file, String text) {
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
