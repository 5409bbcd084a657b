package tallygate.gateway.stepped.badday;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.badday.Channel.names;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.SoftAssertions;
import tallygate.blackbox.DatabaseGate;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.project.Repository;

/**
 * One column of the table: a fault meets a shop that keeps selling, and an operator repairs what the alerts name. All
 * destinations get every payment, so their waits in real time overlap.
 */
final class BadDay {
    static final Duration BRIEFLY = Duration.ofSeconds(30);
    static final Duration AN_HOUR = Duration.ofHours(1);

    /** The seconds since the fault began at which the gateway's jobs run, and those at which customers pay. */
    private static final List<Integer> STEPS = List.of(0, 6, 20, 30, 70, 90, 700, 720, 1800, 1820, 3580, 3600);

    private static final List<Integer> SALES = List.of(0, 20, 1800);

    private static final List<Integer> RECOVERY_STEPS = List.of(3, 6, 20, 40, 80, 80, 160, 320, 640, 20, 700, 20, 80);

    private final Fault fault;
    private final Map<Destination, Site> sites = new EnumMap<>(Destination.class);
    private final List<String> routes;
    private final Channel channel = new Channel();
    private final TestDatabase database = TestDatabases.embedded();
    private final DatabaseGate databaseGate = new DatabaseGate(LocalSite.port(database), DatabaseGate.State.OPEN);
    private final SoftAssertions softly = new SoftAssertions();
    private final Providers providers;
    private final Init init;
    private final String config;
    private final SteppedGateway gateway;
    private final Console console;
    private Connection lock;
    private boolean isDatabaseFailing;

    /** @param destinations the first is the endpoints' main route */
    static void play(
            Path folder,
            Fault fault,
            Duration duration,
            List<Destination> destinations,
            Map<Destination, Broker> brokers)
            throws Exception {
        var day = new BadDay(folder, fault, destinations, brokers);
        day.run(folder, () -> day.meetFault(duration));
    }

    static void play(
            Path folder, Fault fault, Form form, List<Destination> destinations, Map<Destination, Broker> brokers)
            throws Exception {
        var day = new BadDay(folder, fault, destinations, brokers);
        day.run(folder, () -> day.meetFault(form));
    }

    private interface Script {
        void run() throws Exception;
    }

    private void run(Path folder, Script script) throws Exception {
        // The console reads the runbooks from the distribution.
        Path manual = Files.createDirectory(folder.resolve("config")).resolve("docs");
        Files.createSymbolicLink(manual, Repository.root().resolve("docs"));
        System.setProperty("tallygate.home", folder.toString());
        try {
            play(script);
        } finally {
            System.clearProperty("tallygate.home");
            Files.delete(manual);
            close();
        }
    }

    private BadDay(Path folder, Fault fault, List<Destination> destinations, Map<Destination, Broker> brokers)
            throws Exception {
        this.fault = fault;
        providers = new Providers(
                "https://pay.example", fault == Fault.API_RESPONDS_403 || fault == Fault.API_RESPONDS_500);
        init = new Init(folder, providers, channel.url());
        routes = destinations.stream().map(Destination::route).toList();
        var text = new StringBuilder(init.endpoints(routes)).append("routes:\n");
        for (Destination destination : destinations) {
            text.append("  ").append(destination.route()).append(":\n");
            if (destination == Destination.LOG) {
                text.append("    handler: { kind: log }\n");
            } else {
                sites.put(destination, open(destination, brokers));
                text.append(sites.get(destination).route(init, fault));
            }
        }
        sites.values().forEach(site -> text.append(site.sections(fault)));
        config = text + init.rest();
        gateway = new SteppedGateway(
                folder, config, fault == Fault.DATABASE_RESTARTS ? database.through(databaseGate.port()) : database);
        if (sites.get(Destination.LOCAL) instanceof LocalSite local) {
            gateway.allowHanging(local::hangingCalls);
        }
        console = new Console(gateway);
    }

    private static Site open(Destination destination, Map<Destination, Broker> brokers) throws Exception {
        return switch (destination) {
            case ENVELOPE, ORIGINAL, SAGA -> new HttpSite(destination);
            case LOCAL -> new LocalSite();
            case REDIS, AMQP, KAFKA -> new BrokerSite(brokers.get(destination));
            case LOG -> throw new IllegalArgumentException("a log has no shop behind it");
        };
    }

    private void play(Script script) throws Exception {
        providers.sell(gateway.now());
        providers.sendWebhooks(gateway);
        recover();
        assertAllAgree("before the fault");
        assertThat(channel.raised()).as("alerts before the fault").isEmpty();

        try {
            script.run();
        } catch (AssertionError stop) {
            softly.fail(stop.getMessage(), stop);
        }
        softly.assertAll();
    }

    private void meetFault(Duration duration) throws Exception {
        console.signIn();
        setFault(true);
        int previous = 0;
        for (int second :
                STEPS.stream().filter(at -> at <= duration.toSeconds()).toList()) {
            gateway.step(Duration.ofSeconds(second - previous));
            previous = second;
            if (SALES.contains(second)) {
                providers.sell(gateway.now());
            }
            sendWebhooks();
        }
        checkTools();
        softly.assertThat(names(channel.resolved()))
                .as("resolved during the fault")
                .isEmpty();
        if (duration.equals(AN_HOUR)) {
            checkNotifications(1);
            if (fault == Fault.WRONG_SECRET) {
                providers.stopRetrying();
            }
        }

        List<JsonNode> alerts = console.openAlerts();
        setFault(false);
        follow(alerts);
        recover();
        checkNotifications(0);
        assertAllAgree("after the repair");
        softly.assertThat(names(channel.resolved())).containsExactlyInAnyOrderElementsOf(names(channel.raised()));
    }

    /** The operator signs in only for the repair, since an older session would be asked for the password again. */
    private void meetFault(Form form) throws Exception {
        form.play(new Form.Stage() {
            @Override
            public void setFault(boolean isOn) throws Exception {
                if (fault == Fault.WRONG_SECRET) {
                    providers.signWith(isOn ? Providers.NEW_SECRET : SteppedGateway.SECRET);
                } else {
                    BadDay.this.setFault(isOn);
                }
            }

            @Override
            public void step(Duration time, boolean isSale) throws Exception {
                gateway.step(time);
                if (isSale) {
                    providers.sell(gateway.now());
                }
                sendWebhooks();
            }
        });
        int least = form == Form.RETURNING ? 1 : 0;
        if (fault.meetsDestination()) {
            sites.keySet().stream()
                    .filter(destination -> destination.canHave(fault))
                    .forEach(destination -> Form.check(
                            softly,
                            fault + " " + form + " " + destination,
                            channel,
                            alert -> concerns(alert, destination),
                            least,
                            2));
        } else {
            Form.check(softly, fault + " " + form, channel, _ -> true, least, 2);
        }

        List<JsonNode> alerts = isDatabaseFailing ? List.of() : console.openAlerts();
        setFault(false);
        follow(alerts);
        recover();
        assertAllAgree("after the repair");
    }

    private void sendWebhooks() throws Exception {
        var sending = new FutureTask<>(() -> {
            providers.sendWebhooks(gateway);
            return true;
        });
        Thread sender = Thread.startVirtualThread(sending);
        // Behind a lock, a webhook is answered at its deadline, which follows the stepped clock.
        while (lock != null && !sender.join(Duration.ofMillis(500))) {
            gateway.clock().pass(Duration.ofSeconds(2));
        }
        sending.get();
        if (isDatabaseFailing) {
            gateway.runDueJobs();
        } else {
            gateway.runUntilIdle();
        }
    }

    private void setFault(boolean isOn) throws Exception {
        switch (fault) {
            case AWAY, RESPONDS_502, HANGS, THROWS, REFUSES_ONE_ORDER -> {
                for (var site : sites.entrySet()) {
                    if (!isOn) {
                        site.getValue().end();
                    } else if (site.getKey().canHave(fault)) {
                        site.getValue().begin(fault);
                    }
                }
            }
            case DATABASE_LOCKED -> {
                setDatabaseFailing(isOn);
                setLock(isOn);
            }
            case DATABASE_RESTARTS -> {
                setDatabaseFailing(isOn);
                databaseGate.be(isOn ? DatabaseGate.State.CLOSED : DatabaseGate.State.OPEN);
            }
            case API_RESPONDS_403 -> providers.apiResponds(isOn ? 403 : 200);
            case API_RESPONDS_500 -> providers.apiResponds(isOn ? 500 : 200);
            case WRONG_SECRET -> {
                providers.signWith(Providers.NEW_SECRET);
                if (!isOn) {
                    init.secret("stripe.secrets", Providers.NEW_SECRET);
                    gateway.reload(config);
                }
            }
        }
    }

    private void setDatabaseFailing(boolean isOn) {
        isDatabaseFailing = isOn;
        gateway.node().scheduler().setConcurrent(isOn);
    }

    private void setLock(boolean isOn) throws SQLException {
        if (!isOn) {
            lock.close();
            lock = null;
            return;
        }
        lock = database.connectAsRoot();
        lock.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        lock.setAutoCommit(false);
        try (var statement = lock.createStatement()) {
            statement.execute("SELECT * FROM async_task FOR UPDATE");
        }
    }

    private void checkTools() throws Exception {
        if (fault == Fault.DATABASE_RESTARTS) {
            softly.assertThat(console.get("/livez").status()).isEqualTo(200);
            softly.assertThat(console.get("/readyz").body()).contains("down");
            softly.assertThat(console.get("/").status()).isEqualTo(503);
            return;
        }
        softly.assertThat(console.brokenPages()).as("broken pages").isEmpty();
        softly.assertThat(console.brokenApiCalls()).as("broken API calls").isEmpty();
        for (String command : List.of("routes list", "jobs causes", "deliveries list", "rejected list")) {
            var result = gateway.command(command.split(" "));
            softly.assertThat(result.exit()).as("%s: %s", command, result.err()).isZero();
        }
    }

    /** Each cause notifies at most once, and names itself. A healthy destination is not mentioned. */
    private void checkNotifications(int atLeast) {
        List<JsonNode> others = new ArrayList<>(channel.raised());
        if (!fault.meetsDestination()) {
            checkCause("the gateway", others, atLeast, gatewayCause());
            return;
        }
        sites.forEach((destination, site) -> {
            if (destination.canHave(fault)) {
                List<JsonNode> own = others.stream()
                        .filter(alert -> concerns(alert, destination))
                        .toList();
                others.removeAll(own);
                checkCause(destination.route(), own, atLeast, site.cause(fault));
            }
        });
        softly.assertThat(others).as("alerts about something else").isEmpty();
    }

    private static boolean concerns(JsonNode alert, Destination destination) {
        String kind = alert.path("kind").asText();
        return alert.path("subject").asText().equals(destination.route())
                || (destination == Destination.SAGA && (kind.startsWith("saga-") || kind.equals("discrepancies-open")));
    }

    private void checkCause(String where, List<JsonNode> alerts, int atLeast, String cause) {
        softly.assertThat(names(alerts)).as("notifications about %s", where).hasSizeBetween(atLeast, 1);
        alerts.stream()
                .findFirst()
                .ifPresent(
                        alert -> softly.assertThat(alert.toString()).as(where).containsPattern("(?i)" + cause));
    }

    private String gatewayCause() {
        return switch (fault) {
            case API_RESPONDS_403 -> "403";
            case API_RESPONDS_500 -> "500";
            case WRONG_SECRET -> "signature|secret";
            default -> "database";
        };
    }

    /** The operator reads the open alerts after each step, and stops when nothing is left. */
    private void recover() throws Exception {
        for (int seconds : RECOVERY_STEPS) {
            gateway.step(Duration.ofSeconds(seconds));
            sendWebhooks();
            follow(console.openAlerts());
            if (unfinished().isEmpty()
                    && channel.raised().size() == channel.resolved().size()) {
                return;
            }
        }
    }

    private void follow(List<JsonNode> alerts) throws IOException {
        var operator = new Operator(gateway, console);
        for (JsonNode alert : alerts) {
            if (!alert.path("facts").has("cause")) {
                operator.follow(
                        alert.path("kind").asText(), alert.path("subject").asText());
                gateway.runDueJobs();
            }
        }
    }

    private List<String> unfinished() throws SQLException {
        List<String> open = new ArrayList<>(names(console.openAlerts()));
        open.addAll(console.openWork());
        console.get("/api/v1/sagas")
                .json()
                .required("items")
                .valueStream()
                .filter(saga -> !saga.path("isFinal").asBoolean())
                .forEach(saga -> open.add(saga.toString()));
        sites.forEach((destination, site) -> {
            if (!site.orders().equals(providers.orders())) {
                open.add("%s has %s of %s".formatted(destination.route(), site.orders(), providers.orders()));
            }
        });
        return open;
    }

    private void assertAllAgree(String when) throws Exception {
        softly.assertThat(unfinished()).as("open %s", when).isEmpty();
        softly.assertThat(gateway.ledger()).as("the ledger %s", when).isEqualTo(providers.orders());
        softly.assertThat(gateway.command("ledger", "verify").exit())
                .as("ledger verify")
                .isZero();
    }

    private void close() throws Exception {
        try (databaseGate;
                channel;
                providers;
                Connection _ = lock) {
            databaseGate.be(DatabaseGate.State.OPEN);
            gateway.close();
            for (Site site : sites.values()) {
                site.close();
            }
        }
    }
}
