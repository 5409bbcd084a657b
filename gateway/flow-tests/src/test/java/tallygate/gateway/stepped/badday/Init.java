package tallygate.gateway.stepped.badday;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.imitation.AlipayMessages;

/** The configuration that {@code init} writes for a live shop with Stripe and Alipay, in parts. */
final class Init {
    static final String RECEIVER = "http://127.0.0.1:9/receiver";

    private final Path folder;
    private final String envelope;
    private final String publicUrl;

    Init(Path folder, Providers providers, String alertUrl) throws IOException {
        this.folder = folder;
        this.publicUrl = providers.publicUrl();
        Files.createDirectories(folder.resolve("secrets"));
        secret("stripe.secrets", SteppedGateway.SECRET);
        secret("stripe.api-key", "rk_live_0123456789");
        secret("alipay.public-key", Providers.alipayPublicKey());
        secret("alert-url", alertUrl);
        run("envelope.yaml", "--provider=stripe", "--set=api-url=" + providers.apiUrl(), "--alerts=webhook");
        envelope = run("envelope.yaml", "--provider=alipay", "--set=app-id=" + AlipayMessages.APP);
    }

    void secret(String name, String value) throws IOException {
        Files.writeString(folder.resolve("secrets").resolve(name), value);
    }

    private String run(String file, String... options) throws IOException {
        var words = new ArrayList<>(List.of(
                "init",
                "--production",
                "--forward-to=" + RECEIVER,
                "--public-url=" + publicUrl,
                "--config=" + folder.resolve(file)));
        words.addAll(List.of(options));
        var result = TestCommands.run(words.toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        return Files.readString(folder.resolve(file));
    }

    private static String between(String text, String from, String to) {
        int start = text.indexOf(from) + from.length();
        return text.substring(start, text.indexOf(to, start)) + "\n";
    }

    /** All of it, in the form that {@link SteppedGateway} takes, which has its own ports and database. */
    String whole(String shopUrl) {
        String listener = between(envelope, "  callbacks: {", " }").strip().replaceFirst(", bind: \"[^\"]+\"", "");
        return SteppedGateway.PRODUCTION + "callbacks: { " + listener + " }"
                + envelope.substring(envelope.indexOf("\nendpoints:")).replace(RECEIVER, shopUrl + "/receiver");
    }

    /** Both endpoints feed all the routes. */
    String endpoints(List<String> routes) {
        return SteppedGateway.PRODUCTION + "endpoints:\n"
                + between(envelope, "\nendpoints:\n", "\nroutes:")
                        .replaceAll(
                                "route: \\w+",
                                "route: " + routes.getFirst() + "\n    additional-routes: "
                                        + routes.subList(1, routes.size()));
    }

    String envelopeRoute() {
        return between(envelope, "\nroutes:\n  stripe:\n", "\n  alipay:");
    }

    String originalRoute() throws IOException {
        String original = run(
                "original.yaml", "--provider=alipay", "--set=merchant-id=none", "--format=original", "--alerts=none");
        return between(original, "\nroutes:\n  alipay:\n", "\nstatements:");
    }

    /** Statements, alerts and payload keys. */
    String rest() {
        return envelope.substring(envelope.indexOf("\nstatements:"));
    }
}
