package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.identity.Role;
import tallygate.gateway.stepped.badday.Console;

/** A search for an e-mail address puts it into no URL, which a proxy would log. */
@Tag("slow")
class AddressSearchTest {
    private static final Pattern URLS = Pattern.compile("(href|action|type=\"hidden\" name=\"\\w+\" value)=\"[^\"]*\"");

    private SteppedGateway gateway;

    @BeforeEach
    void sell(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: log } } }
            """);
        gateway.stripe(
                "shop",
                gateway.payment("A-77", 2490)
                        .replace("\"currency\"", "\"receipt_email\": \"mei@shop.test\", \"currency\""));
        gateway.runUntilIdle();
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void theConsoleRedirectsToALinkThatOnlyItsSessionCanRead() {
        var console = new Console(gateway);
        for (String name : new String[] {"mei", "nobody"}) {
            String link = console.press("/", "Search", "q=" + name + "%40shop.test");
            gateway.addNode();
            String page = console.get(link + "&state=paid").body();

            assertThat(link).startsWith("/payments?q=").doesNotContain("shop.test");
            assertThat(page.contains("A-77")).isEqualTo(name.equals("mei"));
            assertThat(page).contains("value=\"" + name + "@shop.test\"");
            assertThat(URLS.matcher(page).results().map(found -> found.group()))
                    .isNotEmpty()
                    .noneMatch(url -> url.contains("shop.test"));

            var other = new Console(gateway, "not-" + name, Role.ADMIN);
            other.signIn();
            assertThat(other.get(link).body()).contains("Search again").doesNotContain("A-77", "shop.test");
        }
        assertThat(console.press("/", "Search", "q=A-7")).isEqualTo("/payments?q=A-7");
    }

    @Test
    void theApiAndTheCommandSendItInTheBody() throws Exception {
        assertThat(gateway.post("/api/v1/payments/search", "{\"q\": \"mei@shop.test\"}")
                        .json()
                        .at("/items/0/orderId")
                        .asText())
                .isEqualTo("A-77");
        assertThat(gateway.command("payments", "list", "mei@shop.test").out()).contains("A-77");
        assertThat(gateway.log()).doesNotContain("shop.test");
    }
}
