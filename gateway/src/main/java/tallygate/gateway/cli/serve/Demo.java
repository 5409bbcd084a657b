package tallygate.gateway.cli.serve;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.KeyPairs;
import tallygate.gateway.cli.support.Secrets;

/** Writes the demo configuration: three endpoints whose keys are generated at the first start and then kept. */
final class Demo {

    private static final Logger log = LoggerFactory.getLogger(Demo.class);
    private static final int RSA_BITS = 2048;

    private final Path folder;
    private final SecureRandom random;

    /** @param dataDir the demo keeps everything in {@code demo} below it, apart from a real installation's files */
    Demo(Path dataDir, SecureRandom random) {
        this.folder = dataDir.resolve("demo");
        this.random = random;
    }

    /** Returns the demo's configuration file, creating it if needed. */
    Path file(int downstreamPort) throws IOException {
        return write(
                yaml("{ kind: http, url: \"http://127.0.0.1:%d/payment-events\", secret: \"${file:receiver.secret}\" }"
                        .formatted(downstreamPort)));
    }

    /** The configuration of the saga demo, which starts a saga for each payment. */
    Path sagaFile(String sagas) throws IOException {
        return write(yaml("{ kind: saga, saga: order-create }\n    events: [\"effect:paid\"]") + sagas);
    }

    /** A failure leaves the demo running, with fewer payments. */
    void playWeek(URI callbacks, DemoDownstream receiver) {
        try {
            String secret = Files.readString(folder.resolve("stripe.secret")).strip();
            new DemoWeek(callbacks.resolve("/callbacks/demo-stripe"), secret, Clock.systemUTC()).play(receiver);
        } catch (IOException e) {
            log.warn("The demo's week of payments is incomplete: {}", e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Path write(String yaml) throws IOException {
        Files.createDirectories(folder);
        secret("stripe.secret", "whsec_" + Secrets.hex(random, 24));
        secret("wechat.apiv3", Secrets.hex(random, 16));
        secret("receiver.secret", "whsec_" + Secrets.hex(random, 24));
        keyPair("wechat");
        keyPair("alipay");
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(file, yaml);
        return file;
    }

    private void secret(String name, String value) throws IOException {
        Path file = folder.resolve(name);
        if (!Files.exists(file)) {
            Secrets.write(file, value);
        }
    }

    private void keyPair(String name) throws IOException {
        if (Files.exists(folder.resolve(name + ".key")) && Files.exists(folder.resolve(name + ".pub"))) {
            return;
        }
        KeyPairs.PemPair pair = KeyPairs.keyPair(random, "RSA", RSA_BITS);
        Files.deleteIfExists(folder.resolve(name + ".key"));
        secret(name + ".key", pair.privateKey());
        Files.writeString(folder.resolve(name + ".pub"), pair.publicKey());
    }

    private String yaml(String handler) {
        return """
            # The demo overwrites this file at every start. For your own configuration, run tallygate init.
            server:
              callbacks: { bind: "127.0.0.1:8080" }
              management: { approvals: "off" }
              drain: { delay: 0s }
            data-dir: %s
            endpoints:
              - name: demo-stripe
                provider: stripe
                secrets: ["${file:stripe.secret}"]
                environment: test
                route: demo
              - name: demo-wechat
                provider: wechatpay-v3
                api-v3-key: ${file:wechat.apiv3}
                public-keys: { PUB_KEY_ID_0000000000000000000000000001: "${file:wechat.pub}" }
                test-private-key: ${file:wechat.key}
                route: demo
              - name: demo-alipay
                provider: alipay
                public-key: ${file:alipay.pub}
                test-private-key: ${file:alipay.key}
                route: demo
            routes:
              demo:
                handler: %s
            """.formatted(ConfigFiles.scalar(folder.toAbsolutePath()), handler);
    }
}
