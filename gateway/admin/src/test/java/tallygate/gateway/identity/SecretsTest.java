package tallygate.gateway.identity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The tests of sessions and tokens ask {@link Secrets} for these values, so they would accept any. */
class SecretsTest {
    @Test
    void aFormTokenIsAnHmacUnderTheSessionsCookie() {
        // printf form | openssl dgst -sha256 -hmac cookie -binary | basenc --base64url
        assertThat(Secrets.formToken("cookie")).isEqualTo("-fNb0yFOKf8N-Ihf76Z1eqbm-gd2vmbTmTPEzphtlzA");
    }

    @Test
    void aTokenIsStoredAsItsSha256() {
        // printf token | sha256sum
        assertThat(Secrets.digest("token"))
                .isEqualTo("3c469e9d6c5875d37a43f353d4f88e61fcf812c66eee3457465a40b0da4153e0");
    }
}
