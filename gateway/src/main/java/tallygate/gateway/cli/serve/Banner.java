package tallygate.gateway.cli.serve;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.GatewayLocation;
import tallygate.config.text.Language;
import tallygate.config.value.BindAddress;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.FileErrors;
import tallygate.gateway.cli.support.Secrets;
import tallygate.gateway.cli.support.Terminal;

/** What {@code serve} prints once it is ready: the addresses, the first password and, for the demo, commands to try. */
final class Banner {
    private final PrintWriter out;
    private final GatewayConfig config;
    private final URI callbacks;
    private final URI management;

    Banner(PrintWriter out, GatewayConfig config, int callbackPort, int managementPort) {
        this.out = out;
        this.config = config;
        var server = config.server();
        this.callbacks = GatewayLocation.url(
                new BindAddress(server.callbacks().bind().host(), callbackPort),
                server.callbacks().tls().isPresent());
        this.management = GatewayLocation.url(
                new BindAddress(server.management().bind().host(), managementPort),
                server.management().tls().isPresent());
    }

    URI callbacks() {
        return callbacks;
    }

    URI management() {
        return management;
    }

    /** The console comes last, because its password follows. */
    void printAddresses(Path file, boolean isDemo, Optional<String> unpaidOrder) {
        out.println();
        out.println(message("serve.ready"));
        for (EndpointConfig endpoint : config.endpoints()) {
            out.println("  Webhook   " + callbacks + "/callbacks/" + endpoint.name());
        }
        printNextStep(file, isDemo);
        unpaidOrder.ifPresent(order -> printPayCommand(file, order));
        out.println();
        out.println(message("serve.console", management));
        out.flush();
    }

    /** At the first start. Other output than a terminal's ends in a log, and so does all output of a container. */
    void printPassword(String password, boolean isDemo, Path configFile) {
        boolean isTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        if (isDemo || (isTerminal && !Distribution.isImage())) {
            out.println(message("serve.password", password));
            out.flush();
            return;
        }
        Path file = config.dataDir().resolve("admin-password");
        try {
            Files.createDirectories(config.dataDir());
            Files.deleteIfExists(file);
            Secrets.write(file, password + "\n");
            out.println(message("serve.password-file", file));
        } catch (IOException e) {
            out.println("  " + FileErrors.cannotWrite(file, e));
        }
        printPasswordReset(configFile);
    }

    void printPasswordReset(Path file) {
        out.println(message("serve.password-reset", Terminal.command("user", "reset", "admin", "--config", file)));
        out.flush();
    }

    /** Only the demo suggests a sample payment, because a real receiver would book it. */
    private void printNextStep(Path file, boolean isDemo) {
        out.println();
        String tryDemo = Distribution.isImage() ? "serve.try-demo-image" : "serve.try-demo";
        boolean hasSaga = config.routes().containsKey(Demo.SAGA_ROUTE);
        // Only Stripe's payments start the saga.
        String endpoint = Terminal.language() == Language.CHINESE && !hasSaga ? DemoWechat.ACCOUNT : Demo.ACCOUNT;
        out.println(message(isDemo ? tryDemo : "serve.try"));
        out.println("  "
                + (isDemo
                        ? Terminal.command(
                                "sign",
                                "--config",
                                file,
                                "--endpoint",
                                endpoint,
                                // The lifecycle's refund and dispute would roll the payment's saga back.
                                hasSaga ? "--lifecycle=checkout" : "--lifecycle",
                                "--send",
                                callbacks + "/callbacks/" + endpoint)
                        : Terminal.command("deliveries", "list", "--config", file)));
    }

    private void printPayCommand(Path file, String order) {
        out.println(message("serve.try-checkout", order));
        out.println("  "
                + Terminal.command(
                        "sign",
                        "--config",
                        file,
                        "--endpoint",
                        Demo.CHECKOUT_ENDPOINT,
                        "--order",
                        order,
                        "--amount-minor",
                        Demo.CHECKOUT_CENTS,
                        "--currency",
                        "EUR",
                        "--send",
                        callbacks + "/callbacks/" + Demo.CHECKOUT_ENDPOINT));
    }
}
