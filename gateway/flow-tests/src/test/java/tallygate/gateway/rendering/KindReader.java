package tallygate.gateway.rendering;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.admin.api.DiscrepanciesApi;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.AlertMessage;
import tallygate.gateway.alert.AlertText;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.PastedAdvice;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Role;
import tallygate.project.Repository;

/**
 * Reads an alert or a discrepancy as people do: in the console in both languages, in the API and in a channel's
 * message.
 */
final class KindReader implements AutoCloseable {
    private static final String CONSOLE = "https://console.example";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d+[|}]");
    private static final Pattern PAGE_LINK = Pattern.compile("<a [^>]*href=\"(/[^\"#]*)");
    private static final Pattern MESSAGE_LINK = Pattern.compile(Pattern.quote(CONSOLE) + "(/\\S*)");
    private static final long NODE = Long.MAX_VALUE;
    private static final String HOME = "tallygate.home";
    private static int readers;

    private final String homeBefore = System.getProperty(HOME);
    private final boolean hasTestsRows;
    private final AdminRig rig;
    private final Browser browser;
    private final Set<String> followed = new HashSet<>();

    /** @param database the one in which the test ran, if it had one */
    KindReader(Optional<TestDatabase> database) throws IOException {
        System.setProperty(HOME, homeWithManual().toString());
        hasTestsRows = database.isPresent();
        rig = new AdminRig("", database.orElseGet(TestDatabases::embedded));
        browser = rig.signIn("kind-reader-" + ++readers, Role.ADMIN);
    }

    /** The console reads runbooks from the distribution, which {@code mvn test} does not build. */
    private static Path homeWithManual() throws IOException {
        Path home = Path.of("target", "manual-" + ProcessHandle.current().pid());
        Path manual = Files.createDirectories(home.resolve("config")).resolve("docs");
        if (!Files.isSymbolicLink(manual)) {
            Files.createSymbolicLink(manual, Repository.path("docs"));
        }
        return home;
    }

    void store(DiscrepancyFinding finding) {
        rig.stores().discrepancies().open(finding);
    }

    /** The newest of the kind, resolved or not. */
    List<DiscrepancyRow> stored(String kind) {
        return rig.stores()
                .discrepancies()
                .list(new DiscrepancyQuery(Set.of(), Optional.empty(), Optional.of(kind), Long.MAX_VALUE, 1));
    }

    void read(Alert alert) {
        rig.stores()
                .alertLedger(NODE)
                .exchange(List.of(new AlertLedger.Aged(alert, Duration.ZERO)), List.of(), _ -> false, false);
        assertThat(api("/api/v1/alerts")).contains("\"kind\":\"" + alert.kind() + "\"");
        for (Language language : Language.values()) {
            choose(language);
            var wording = new AlertWording(language);
            assertThat(Messages.of("alerts", language).has("incident." + alert.kind()))
                    .as("%s has a text in %s", alert.kind(), language)
                    .isTrue();
            assertThat(wording.title(alert.kind())).isNotEqualTo(alert.kind());
            assertFactsHaveLabels(alert, wording);
            PastedAdvice.assertSurvives(alert, language);

            String message = new AlertText("node", Optional.of(URI.create(CONSOLE)), language, ZoneOffset.UTC)
                    .body(AlertMessage.of(List.of(alert), List.of(alert), 0, Instant.EPOCH));
            assertThat(message).doesNotContainPattern(PLACEHOLDER).containsPattern(MESSAGE_LINK);
            follow(MESSAGE_LINK, message);

            page("/");
            String list = page("/alerts");
            String link = AlertKind.pageOf(alert.kind(), alert.subject(), alert.facts());
            assertThat(list.replace("&amp;", "&")).as("%s is listed", alert).contains("<p><a href=\"" + link + "\">");
            follow(PAGE_LINK, list);
        }
        rig.change("DELETE FROM alert_open WHERE incarnation = ?", NODE);
    }

    private static void assertFactsHaveLabels(Alert alert, AlertWording wording) {
        Messages messages = Messages.of("alerts", wording.language());
        List<String> unlabelled = alert.facts().keySet().stream()
                .filter(name -> !wording.facts(Map.of(name, "shown")).isEmpty()
                        && !messages.has("fact." + name.replace(' ', '_')))
                .toList();
        assertThat(unlabelled)
                .as("facts of %s without a label in %s", alert.kind(), wording.language())
                .isEmpty();
    }

    void read(DiscrepancyRow row) {
        String kind = row.finding().kind();
        String filter = "?show=all&kind=" + kind;
        String status =
                DiscrepanciesApi.DiscrepancyView.of(row, Language.ENGLISH).status();
        for (Language language : Language.values()) {
            choose(language);
            assertThat(Messages.of("console", language).has("discrepancy-kind." + DiscrepancyKind.shownAs(kind)))
                    .as("%s has a label in %s", kind, language)
                    .isTrue();
            String lang = "&lang=" + language.locale().getLanguage();
            assertThat(api("/api/v1/discrepancies?status=" + status + "&kind=" + kind + lang))
                    .contains("\"id\":\"" + row.id() + "\"");
            assertThat(page("/discrepancies" + filter)).contains("/discrepancies/" + row.id());
            follow(PAGE_LINK, page("/discrepancies/" + row.id()));
        }
    }

    /** Opens the finding afresh, sees it on each of its orders, gives the answer that closes it, and finds it again. */
    void accept(DiscrepancyFinding raised) {
        var finding = DiscrepancyFinding.of(
                        raised.kind(), "again-" + ++readers, raised.reference(), raised.statement(), raised.sentence())
                .about(raised.task(), raised.bizId())
                .withAmounts(raised.oursMinor(), raised.theirsMinor(), raised.currency())
                .alsoAbout(raised.otherOrders().stream());
        DiscrepancyStore store = rig.stores().discrepancies();
        String path = "/discrepancies/" + store.open(finding).id();
        List<String> orders = Stream.concat(Stream.of(finding.bizId()), finding.otherOrders().stream())
                .filter(order -> !order.isEmpty())
                .limit(5)
                .map(LocalUrls::encode)
                .toList();
        choose(Language.ENGLISH);
        for (String order : orders) {
            assertThat(page("/order?orderId=" + order)).contains(path + "\"");
            assertThat(page("/discrepancies?order=" + order)).contains(path + "\"");
            assertThat(api("/api/v1/order?orderId=" + order)).contains("\"" + finding.source() + "\"");
        }

        assertThat(page(path)).containsPattern(path + "/(resolve|answer)").doesNotContain(">Resolve<");
        Browser.location(browser.post(path + "/resolve", Map.of("version", "0", "reason", "checked")));

        assertThat(store.open(finding)).isInstanceOf(DiscrepancyStore.Opened.Settled.class);
        orders.forEach(
                order -> assertThat(page("/discrepancies?order=" + order)).doesNotContain(path + "\""));
    }

    private void choose(Language language) {
        String tag = language == Language.CHINESE ? "zh-Hans" : "en";
        Browser.location(
                browser.post("/account", Map.of("language", tag, "theme", "dark", "zone", "UTC", "keys", "off")));
        followed.clear();
    }

    private String api(String target) {
        var reply = rig.get(target);
        assertThat(reply.status()).as(target).isEqualTo(200);
        assertThat(AdminRig.body(reply)).as(target).doesNotContainPattern(PLACEHOLDER);
        return AdminRig.body(reply);
    }

    /** The page's content without its menu, whose links are the same everywhere. */
    private String page(String target) {
        followed.add(target);
        rig.advanceClock(Duration.ofMillis(50)); // refills the rate limit
        var reply = browser.get(target);
        if (reply.status() == 303) {
            return page(Browser.location(reply));
        }
        String html = AdminRig.body(reply);
        if (reply.status() != 404 || !isOutOfReach(target)) {
            assertThat(reply.status()).as(target).isEqualTo(200);
        }
        String content = html.substring(html.indexOf("<main")).replaceAll("(?s)<nav.*?</nav>", "");
        assertThat(content).as(target).doesNotContainPattern(PLACEHOLDER);
        return content;
    }

    /**
     * Whether the page shows an object that this reader cannot have: one of the test's configuration, or a row of a
     * test without a database. {@code AlertLinksTest} follows such links to objects that exist.
     */
    private boolean isOutOfReach(String target) {
        return target.matches("/(endpoints|lanes)/[\\w-]+")
                || !hasTestsRows && target.matches("/(tasks|sagas)/\\w+(/order)?");
    }

    private void follow(Pattern links, String text) {
        for (var link : links.matcher(text).results().toList()) {
            String target = link.group(1).replace("&amp;", "&");
            if (!followed.contains(target)) {
                page(target);
            }
        }
    }

    @Override
    public void close() {
        if (homeBefore == null) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, homeBefore);
        }
        rig.close();
    }
}
