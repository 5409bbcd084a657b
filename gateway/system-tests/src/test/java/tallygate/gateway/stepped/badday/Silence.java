package tallygate.gateway.stepped.badday;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static tallygate.gateway.stepped.badday.Channel.names;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.stepped.SteppedGateway.Response;

/** One row of {@link SilenceTableTest} for one shop: twenty minutes of a fault, and its repair. */
final class Silence {
    enum Shop {
        /** Customers pay all the time. */
        BUSY,
        /** Five payments a day. The fault begins at night, and the next customer comes six minutes into it. */
        QUIET
    }

    /** Below a node's lease, so that neither node takes the other for gone. */
    private static final Duration SHORT_STEP = ofSeconds(25);

    /** The last ones reach the next gap check. */
    private static final List<Integer> RECOVERY_SECONDS = List.of(6, 20, 60, 60, 60, 120, 300, 20, 600, 20, 80);

    private final SilentFault fault;
    private final Shop shop;
    private final Installation site;
    private final FailingDatabase database;
    private final Channel channel;
    private final SoftAssertions softly = new SoftAssertions();

    private Silence(SilentFault fault, Shop shop, Installation site, FailingDatabase database) {
        this.fault = fault;
        this.shop = shop;
        this.site = site;
        this.database = database;
        this.channel = site.onCall;
    }

    private interface Script {
        void run(Silence silence) throws Exception;
    }

    static void play(Path folder, SilentFault fault, Shop shop) throws Exception {
        run(folder, fault, shop, Silence::play);
    }

    static void play(Path folder, SilentFault fault, Form form) throws Exception {
        run(folder, fault, Shop.BUSY, silence -> silence.play(form));
    }

    private static void run(Path folder, SilentFault fault, Shop shop, Script script) throws Exception {
        try (FailingDatabase failing = switch (fault) {
                    case READ_ONLY_DATABASE -> new FailingDatabase.ReadOnly(folder.resolve("server"));
                    case FULL_DISK -> new FailingDatabase.Full();
                    default -> null;
                };
                var site = new Installation(
                        folder, failing == null ? TestDatabases.embedded() : failing.database(), fault)) {
            script.run(new Silence(fault, shop, site, failing));
        }
    }

    private void play() throws Exception {
        site.open();
        if (shop == Shop.QUIET) {
            site.step(ofHours(15));
        } else {
            sell();
        }
        site.step(ofSeconds(20));
        site.checkAllIsWell(softly, "before the fault");
        softly.assertThat(channel.messages()).as("messages before the fault").isEmpty();

        try {
            meetFault();
            repair();
        } catch (AssertionError stop) {
            softly.fail(stop.getMessage(), stop);
        }
        softly.assertAll();
    }

    private void play(Form form) throws Exception {
        site.open();
        // A dead channel shows only when there is something to say.
        site.setShopDown(fault == SilentFault.DEAD_CHANNEL);
        form.play(new Form.Stage() {
            private boolean wasRepaired;

            @Override
            public void setFault(boolean isOn) throws Exception {
                Silence.this.setFault(isOn);
                if (fault == SilentFault.DEAD_CHANNEL && form == Form.RETURNING && isOn && wasRepaired) {
                    // The shop's recovery is the next thing to say.
                    site.setShopDown(false);
                }
                wasRepaired |= !isOn;
            }

            @Override
            public void step(Duration time, boolean isSale) throws Exception {
                site.step(time);
                if (isSale) {
                    sell();
                }
            }
        });
        if (fault == SilentFault.DEAD_CHANNEL) {
            // It harms nobody while a retry gets the message through.
            Form.check(
                    softly,
                    fault + " " + form,
                    channel,
                    alert -> kind(alert).equals(fault.kind),
                    site.chat.raised().isEmpty() ? 1 : 0,
                    2);
        } else {
            Form.check(softly, fault + " " + form, channel, _ -> true, 1, fault.stopsWrites() ? 4 : 2);
        }

        setFault(false);
        site.setShopDown(false);
        for (int minutes : List.of(1, 1, 1, 5, 10, 11, 11, 11, 11)) {
            site.step(ofMinutes(minutes));
            sell();
        }
        site.step(ofMinutes(1));
        softly.assertThat(site.unfinished()).as("open after the repair").isEmpty();
        softly.assertThat(channel.story(_ -> true).getLast()).startsWith(Channel.RESOLVED);
        softly.assertAll();
    }

    private void setFault(boolean isOn) throws Exception {
        if (fault.isInFront() && fault != SilentFault.UNKNOWN_NAME) {
            site.setProxyFaulty(isOn);
        } else if (fault == SilentFault.DEAD_CHANNEL) {
            site.chat.setDead(isOn);
        } else if (fault.stopsWrites()) {
            database.setFailing(isOn);
        } else if (isOn) {
            begin();
        } else {
            end();
        }
    }

    private void meetFault() throws Exception {
        begin();
        live(6);
        if (fault == SilentFault.OTHER_CONFIGURATION) {
            checkOverview("after six minutes");
            softly.assertThat(channel.messages())
                    .as("messages while it may be a rollout")
                    .isEmpty();
        } else if (shop == Shop.BUSY || fault.showsWithoutWebhooks()) {
            checkMessages("after six minutes");
            checkOverview("after six minutes");
        }

        sell();
        // Until a rollout's 15 minutes are over, or rejections have lasted five minutes, or a gap check has run.
        live(
                switch (fault) {
                    case OTHER_CONFIGURATION -> 11;
                    case WRONG_CLOCK -> 7;
                    default -> 5;
                });
        checkMessages("before the restart");
        if (fault == SilentFault.RELAPSE) {
            site.setProxyFaulty(false);
            sell();
            site.setProxyFaulty(true);
        }

        // No node can start without writing to the database.
        if (fault.stopsWrites()) {
            site.stopNode();
        } else {
            site.restartNode(site.config);
            live(1);
            site.restartNode(fault == SilentFault.OTHER_CONFIGURATION ? otherConfig() : site.config);
        }
        int heartbeats = site.heartbeats();
        live(5);
        checkMessages("after the restart");
        checkOverview("after the restart");
        softly.assertThat(names(channel.resolved()))
                .as("resolved during the fault")
                .isEmpty();
        softly.assertThat(site.heartbeats() > heartbeats)
                .as("the heartbeat goes on during the fault")
                .isEqualTo(!fault.stopsWrites());
    }

    private void begin() throws Exception {
        switch (fault) {
            case WRONG_PATH, ANOTHER_SITE, RELAPSE, REDIRECT, CHANGED_BODY, EXPIRED_CERTIFICATE, UNTRUSTED_PROXY ->
                site.setProxyFaulty(true);
            case UNKNOWN_NAME -> TestNames.remove(Installation.HOST);
            case DEAD_CHANNEL -> {
                site.chat.setDead(true);
                site.setShopDown(true);
            }
            case WRONG_CLOCK -> site.setClockError(ofMinutes(7));
            case READ_ONLY_DATABASE, FULL_DISK -> database.setFailing(true);
            case OTHER_CONFIGURATION -> site.restartNode(otherConfig());
        }
    }

    private void end() throws Exception {
        switch (fault) {
            case WRONG_PATH, ANOTHER_SITE, RELAPSE, REDIRECT, CHANGED_BODY, EXPIRED_CERTIFICATE ->
                site.setProxyFaulty(false);
            case UNTRUSTED_PROXY -> site.gateway.reload(site.config.replace("127.0.0.1/32", "127.0.0.2/32"));
            case UNKNOWN_NAME -> TestNames.add(Installation.HOST);
            case DEAD_CHANNEL -> {
                site.chat.setDead(false);
                site.setShopDown(false);
            }
            case WRONG_CLOCK -> site.setClockError(Duration.ZERO);
            case READ_ONLY_DATABASE, FULL_DISK -> {
                database.setFailing(false);
                site.addNode();
            }
            case OTHER_CONFIGURATION -> site.gateway.reload(site.config);
        }
    }

    private String otherConfig() {
        return site.config.replace("    handler:", "    retry: { schedule: [1s, 1m, 1h] }\n    handler:");
    }

    private void sell() throws Exception {
        if (shop == Shop.BUSY) {
            site.providers.sell(site.trueTime());
        } else {
            site.providers.sellOne(site.trueTime());
        }
        site.sendWebhooks();
    }

    private void live(int minutes) throws Exception {
        for (int i = 0; i < minutes; i++) {
            if (fault == SilentFault.OTHER_CONFIGURATION) {
                site.gateway.step(SHORT_STEP);
                site.gateway.step(SHORT_STEP);
                site.gateway.step(ofMinutes(1).minus(SHORT_STEP.multipliedBy(2)));
            } else {
                site.gateway.step(ofMinutes(1));
            }
            if (shop == Shop.BUSY) {
                site.providers.sell(site.trueTime());
            }
            site.sendWebhooks();
        }
    }

    private void checkMessages(String when) {
        List<JsonNode> alerts = channel.raised();
        if (fault == SilentFault.DEAD_CHANNEL) {
            List<JsonNode> aboutShop = alerts.stream()
                    .filter(alert -> !kind(alert).matches(fault.kind))
                    .toList();
            softly.assertThat(aboutShop.stream().map(Silence::words))
                    .as("messages about the shop %s: %s", when, names(aboutShop))
                    .hasSize(1)
                    .allMatch(words -> words.matches("(?s).*\\b502\\b.*"));
            alerts = alerts.stream().filter(alert -> !aboutShop.contains(alert)).toList();
        }
        // Without the database, the nodes cannot agree on which of them sends the message.
        softly.assertThat(names(alerts)).as("messages %s", when).hasSizeBetween(1, fault.stopsWrites() ? 2 : 1);
        for (JsonNode alert : alerts) {
            softly.assertThat(kind(alert)).as("the alert %s", when).matches(fault.kind);
            for (String word : fault.words) {
                softly.assertThat(words(alert)).as("the words %s", when).containsPattern("(?i)" + word);
            }
            if (kind(alert).equals("endpoint-unreachable")) {
                String url = site.providers.publicUrl() + "/callbacks/";
                softly.assertThat(words(alert)).as("the URLs %s", when).contains(url + "stripe", url + "alipay");
            }
        }
    }

    private static String kind(JsonNode alert) {
        return alert.path("kind").asText();
    }

    /** Leaves out the kind and the runbook's link, which would name a cause that the text does not. */
    private static String words(JsonNode alert) {
        return alert.path("subject").asText() + ": " + alert.path("text").asText() + " " + alert.path("facts");
    }

    private void checkOverview(String when) {
        if (fault.stopsWrites()) {
            // Signing in is a write, so this is the session from before the fault.
            Response page = site.console.get("/");
            if (page.status() == 503) {
                softly.assertThat(page.body()).as("the error page %s", when).containsIgnoringCase("database");
                return;
            }
        }
        Overview overview = site.overview();
        softly.assertThat(overview.needsAttention())
                .as("Needs attention %s", when)
                .doesNotContain("No open items");
        if (fault.stopsWebhooks()) {
            softly.assertThat(overview.isGreenAboutWebhooks())
                    .as("green on the overview %s", when)
                    .isFalse();
        } else {
            softly.assertThat(overview.needsAttention())
                    .as("Needs attention %s", when)
                    .containsPattern("(?i)" + fault.words.getFirst());
        }
    }

    /** Nobody does more than remove the cause. The providers' retries and the gap check bring what is missing. */
    private void repair() throws Exception {
        List<String> raised = names(channel.raised());
        int heartbeats = site.heartbeats();
        end();
        for (int seconds : RECOVERY_SECONDS) {
            site.step(ofSeconds(seconds));
            if (site.unfinished().isEmpty() && !channel.resolved().isEmpty()) {
                break;
            }
        }
        // The overview lists rejections for an hour after it first showed them. An alert that comes back shows too.
        site.overview();
        site.step(ofMinutes(61));
        sell();
        site.step(ofMinutes(1));

        site.checkAllIsWell(softly, "after the repair");
        softly.assertThat(names(channel.raised()))
                .as("all messages, after the repair")
                .isEqualTo(raised);
        // A node that has left cannot resolve its own message.
        if (fault.stopsWrites()) {
            softly.assertThat(names(channel.resolved()))
                    .as("resolutions")
                    .hasSizeBetween(1, raised.size())
                    .isSubsetOf(raised);
        } else {
            softly.assertThat(names(channel.resolved())).as("resolutions").containsExactlyInAnyOrderElementsOf(raised);
        }
        softly.assertThat(site.heartbeats()).as("heartbeats after the repair").isGreaterThan(heartbeats);
    }
}
