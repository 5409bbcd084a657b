package tallygate.gateway.cli.serve;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import tallygate.callback.participant.sample.SampleOrder;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.cli.serve.ServeCommand.DemoKind;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.KeyPairs;
import tallygate.gateway.cli.support.Secrets;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.database.Database;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.runtime.StoreException;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SigningKey;

/** The demo: its configuration, the services that its gateway calls, and its history. */
final class Demo implements AutoCloseable {
    static final String ACCOUNT = "demo-stripe";

    /** The route that starts a saga for each payment, under {@code --demo saga}. */
    static final String SAGA_ROUTE = "order";

    /** The endpoint whose payments continue the checkout saga. */
    static final String CHECKOUT_ENDPOINT = "demo-checkout";

    static final int CHECKOUT_CENTS = 4900;

    /** Follows the definitions of {@link SampleOrder#yaml}. */
    private static final String CHECKOUT_SAGA = """
        checkout:
          steps:
            - { name: order, participant: order, action: /create, compensation: /cancel }
            - { name: stock, participant: stock, action: /freeze, compensation: /unfreeze }
            - { name: pay, await-payment: { within: 1d, amount: /payload/amountMinor, currency: /payload/currency } }
            - { name: coupon, participant: coupon, action: /redeem, compensation: /restore }
        """.indent(4);

    /** The gateway gives a payment's webhook a minute before it recovers the payment. */
    private static final Duration WECHAT_PAYMENT_AGE = Duration.ofMinutes(2);

    private static final Logger log = LoggerFactory.getLogger(Demo.class);

    /** Also the data directory, so that a real configuration in the same folder gets a database of its own. */
    private static final Path FOLDER = Path.of("data", "demo");

    private final DemoKind kind;
    private final PrintWriter out;
    private final Clock clock = Clock.systemUTC();
    private final String retried = DemoStripe.retriedOrder(clock.instant());

    /** An order of an earlier day would keep that day from being complete. */
    private final boolean isBookedTwice = DemoStripe.isOfToday(retried, clock.instant());

    private final DemoDownstream receiver;
    private final SampleOrder services;

    Demo(DemoKind kind, PrintWriter out) throws IOException {
        this.kind = kind;
        this.out = out;
        this.receiver = new DemoDownstream(out, retried, isBookedTwice);
        this.services = SampleOrder.listen();
    }

    /** Keeps the address and the password at the end of the output, unless the user has chosen a log level. */
    static void logOnlyWarnings() {
        if (System.getenv("TALLYGATE_LOG_LEVEL") == null
                && LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            List.of(Logger.ROOT_LOGGER_NAME, "tallygate")
                    .forEach(name -> logging.getLogger(name).setLevel(Level.WARN));
            logging.addTurboFilter(new StagedFailureFilter());
        }
    }

    /** Drops the log lines about the staged refusal and the lost webhook. The tour and the console report both. */
    private static final class StagedFailureFilter extends TurboFilter {
        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                ch.qos.logback.classic.Logger logger,
                Level level,
                @Nullable String format,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            if (!level.isGreaterOrEqual(Level.WARN)) {
                return FilterReply.NEUTRAL;
            }
            String values = Arrays.toString(arguments);
            boolean isStaged =
                    DemoDownstream.REFUSED_ORDER.matcher(values).find() || values.contains(DemoWechat.LOST_TRANSACTION);
            return isStaged ? FilterReply.DENY : FilterReply.NEUTRAL;
        }
    }

    /** Writes the configuration and returns its file. The secrets and the opening day are those of the first start. */
    Path configure() throws IOException {
        Files.createDirectories(FOLDER);
        var random = new SecureRandom();
        writeOnce("stripe.secret", "whsec_" + Secrets.hex(random, 24));
        writeOnce("receiver.secret", "whsec_" + Secrets.hex(random, 24));
        writeOnce("payload-key", Secrets.payloadKey(random));
        writeOnce("opened", lastMonth().atDay(1).toString());
        writeOnce(
                "bad-night",
                DemoWeek.lastNight(clock.instant(), ZoneId.systemDefault()).toString());
        configureWechat(random);
        String secret = "${file:receiver.secret}";
        // The saga takes only payments. Their refunds and disputes need the receiver, or they would be reported.
        String sagaRoute =
                "  " + SAGA_ROUTE + ": { handler: { kind: saga, saga: order-create }, events: [\"effect:paid\"] }\n";
        boolean hasSaga = kind == DemoKind.SAGA;
        String yaml = """
            # The demo overwrites this file at every start. For your own configuration, run tallygate init.
            server:
              callbacks: { bind: "127.0.0.1:8080" }
              management: { approvals: "off" }
              drain: { delay: 0s }
            data-dir: %1$s
            privacy: { keys: [{ id: first, key: "${file:payload-key}" }] }
            endpoints:
              - name: %2$s
                provider: stripe
                secrets: ["${file:stripe.secret}"]
                environment: test
                opened: ${file:opened}
                route: demo
                additional-routes: [%3$s]
              - name: %6$s
                account: %2$s
                provider: stripe
                secrets: ["${file:stripe.secret}"]
                environment: test
                opened: ${file:opened}
                route: checkout
                additional-routes: [demo]
              - name: %7$s
                provider: wechatpay-v3
                merchant-id: "%8$s"
                api-v3-key: ${file:wechat.api-v3-key}
                public-keys: { %9$s: "${file:wechat.public-key}" }
                test-private-key: ${file:wechat.private-key}
                merchant-serial: "DE30"
                merchant-private-key: ${file:wechat.private-key}
                api-url: "http://127.0.0.1:%4$d"
                environment: test
                opened: "%10$s"
                route: demo
            statements:
              %2$s: { format: stripe, recover: statement, fetch: "off" }
              %7$s: { format: wechat, fetch: "off" }
            asking: { open-orders: [1s, 30s, 1m, 5m] }
            routes:
              demo:
                handler: { kind: http, url: "http://127.0.0.1:%4$d/payment-events", secret: "%5$s" }
                retry: { schedule: [300ms, 700ms, 4s, 16s, 64s] }
                probe: { url: "http://127.0.0.1:%4$d/probe", after: 1s }
              checkout: { handler: { kind: saga, saga: checkout } }
            """.formatted(
                        ConfigFiles.scalar(FOLDER.toAbsolutePath()),
                        ACCOUNT,
                        hasSaga ? SAGA_ROUTE : "",
                        receiver.port(),
                        secret,
                        CHECKOUT_ENDPOINT,
                        DemoWechat.ACCOUNT,
                        DemoWechat.MERCHANT,
                        DemoWechat.KEY_ID,
                        wechat().opened());
        return Files.writeString(
                FOLDER.resolve("tallygate.yaml"),
                yaml + (hasSaga ? sagaRoute : "") + services.yaml(secret) + CHECKOUT_SAGA);
    }

    /** One RSA key serves as WeChat Pay's and as the merchant's, because generating one is slow. */
    private void configureWechat(SecureRandom random) throws IOException {
        writeOnce("wechat.api-v3-key", Secrets.hex(random, 16));
        if (!Files.exists(FOLDER.resolve("wechat.private-key"))) {
            var pair = KeyPairs.keyPair(random, "RSA", 2048);
            Files.writeString(FOLDER.resolve("wechat.public-key"), pair.publicKey());
            Secrets.write(FOLDER.resolve("wechat.private-key"), pair.privateKey());
        }
        Instant lostAt = clock.instant().minus(WECHAT_PAYMENT_AGE).truncatedTo(ChronoUnit.SECONDS);
        writeOnce("wechat.lost-at", lostAt.toString());
        var key = PublicKeyAlgorithm.RSA_SHA256.maker(SigningKey.read(read("wechat.private-key")));
        receiver.serve(DemoWechatApi.PATH, new DemoWechatApi(wechat(), key, clock));
    }

    private static DemoWechat wechat() throws IOException {
        return new DemoWechat(Instant.parse(read("wechat.lost-at")));
    }

    private YearMonth lastMonth() {
        return YearMonth.now(clock).minusMonths(1);
    }

    private static void writeOnce(String name, String value) throws IOException {
        if (!Files.exists(FOLDER.resolve(name))) {
            Secrets.write(FOLDER.resolve(name), value);
        }
    }

    private static String read(String name) throws IOException {
        return Files.readString(FOLDER.resolve(name)).strip();
    }

    /** Gives the saga's services their schemas, beside that of the gateway. */
    void openServices(DatabaseSettings database) throws IOException {
        String url = database.url();
        services.open(
                url.substring(0, url.lastIndexOf('/') + 1),
                database.username(),
                database.password(),
                "tallygate_demo_");
    }

    /**
     * A failure leaves the demo running, with less history.
     *
     * @return the order whose checkout waits for its payment
     */
    Optional<String> playHistory(
            URI callbacks, URI management, EndpointBindings bindings, Database stores, CountDownLatch stopRequested)
            throws InterruptedException {
        out.println(Terminal.message("serve.demo-history"));
        out.flush();
        var history =
                new DemoHistory(ApiAccess.of(management, FOLDER.resolve("management-token")), clock, stopRequested);
        try {
            history.retryFailures();
            history.acceptDifferences(retried);
            history.playSagas(services);
            if (kind == DemoKind.SAGA) {
                services.lines().forEach(line -> out.println("[demo saga] " + line));
                return Optional.empty();
            }
            var week = new DemoWeek(Instant.parse(read("bad-night")), ZoneId.systemDefault());
            week.store(stores.history(), stores.inventedDeliveries(), clock);
            week.storeIncident(stores.alertLedger(0));
            URI endpoint = callbacks.resolve("/callbacks/" + ACCOUNT);
            var signer = new StripeSigner(read("stripe.secret"));
            CallbackMaker wechatSigner = bindings.provider(DemoWechat.ACCOUNT)
                    .flatMap(BoundProvider::maker)
                    .orElseThrow();
            Path downloads = Files.createDirectories(FOLDER.resolve("statements"));
            // First, so that the query about the open order is made while Stripe's history loads.
            history.playWechat(wechat(), callbacks.resolve("/callbacks/" + DemoWechat.ACCOUNT), wechatSigner);
            String unpaid = history.playCheckout();
            history.playPayments(LocalDate.parse(read("opened")), retried, endpoint, signer, downloads);
            String failed = history.playFailure(endpoint, signer);
            history.reconcileWechat(wechat(), downloads);

            out.println(Terminal.message("serve.demo-queried", DemoWechat.LOST_ORDER));
            if (history.wasRetried(retried)) {
                out.println(
                        Terminal.message(isBookedTwice ? "serve.demo-booked-twice" : "serve.demo-retried", retried));
            }
            out.println(Terminal.message(
                    "serve.demo-tour",
                    failed,
                    DemoStripe.lostOrder(lastMonth()),
                    unpaid,
                    management.resolve("/books/" + ACCOUNT + "?month=" + lastMonth())));
            return Optional.of(unpaid);
        } catch (IOException | ApiAccess.Unreachable | StoreException e) {
            log.warn("The demo's history is incomplete: {}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        services.close();
        receiver.close();
    }
}
