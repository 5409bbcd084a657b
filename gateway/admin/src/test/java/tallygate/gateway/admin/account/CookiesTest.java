package tallygate.gateway.admin.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

class CookiesTest {
    private static RawRequest request(String scheme, Header... headers) {
        return new RawRequest("GET", scheme, "a", "/", List.of(headers), new byte[0], "127.0.0.1");
    }

    @Test
    @Tag("T-28")
    void tlsCookiesAreSecureAndHostBound() {
        assertThat(Cookies.set(request("https"), "v").value())
                .isEqualTo("__Host-tallygate=v; Path=/; HttpOnly; SameSite=Lax; Secure");
        assertThat(Cookies.set(request("http"), "v").value()).isEqualTo("tallygate=v; Path=/; HttpOnly; SameSite=Lax");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        X-Forwarded-Proto | https                              | true
        X-Forwarded-Proto | HTTPS, http                        | true
        X-Forwarded-Proto | http                               | false
        Origin            | https://console.shop.test          | true
        Origin            | http://https.shop.test             | false
        X-Forwarded-Proto | http, https                        | false
        Forwarded         | for=192.0.2.60;proto=https;by=edge | true
        Forwarded         | proto=http, for=edge;proto=https   | false
        """)
    void cookiesAreSecureBehindATlsProxyAndKeepTheirNames(String header, String value, boolean isSecure) {
        RawRequest request = request("http", new Header(header, value));
        String flags = "; Path=/; HttpOnly; SameSite=Lax" + (isSecure ? "; Secure" : "");

        assertThat(Cookies.set(request, "v").value()).isEqualTo("tallygate=v" + flags);
        assertThat(Cookies.setAttempt(request, "v").value()).isEqualTo("tallygate-sign-in=v" + flags + "; Max-Age=600");
    }

    @Test
    @Tag("T-28")
    void ignoresUnprefixedCookiesOverTls() {
        var planted = new Header("Cookie", "tallygate=planted");
        assertThat(Cookies.session(request("https", planted))).isEmpty();
        assertThat(Cookies.session(request("http", planted))).contains("planted");
        assertThat(Cookies.session(request("https", new Header("Cookie", "a=b; __Host-tallygate=ours"))))
                .contains("ours");
    }
}
