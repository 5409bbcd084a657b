package tallygate.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerKeysTest {
    private static String route(String handler) {
        return "routes: { r: { handler: { " + handler + " } } }";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "headers: { Content-Length: 1 } | cannot set Content-Length",
                "headers: { A: \"x\\ny\" } | not a valid header value",
                "headers: { a: 1, A: 2 } | twice",
                "auth: { username: u } | go together",
                "auth: { username: u, password: p, bearer: t } | cannot be combined",
                "auth: { bearer: t }, headers: { authorization: x } | conflicts",
                "tls: {} | needs an https",
                "proxy: \"socks5://p:1\" | does not begin with http"
            })
    void rejectsUnusableClientSettings(String keys, String problem) {
        assertThat(Yaml.problems(route("kind: http, url: 'http://order_service/', " + keys)))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void neverPrintsCredentials() {
        var loaded = Yaml.loaded(
                route("kind: http, url: 'http://a/', headers: { K: s3cret }, auth: { bearer: s3cret }, proxy:"
                        + " 'http://u:s3cret@p'"));
        assertThat(loaded.config().toString() + loaded.effective().settings()).doesNotContain("s3cret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: redis, url: \"redis://shop_redis_1\", queue: q, done-when: published, result-wait: 1s |"
                        + " result-wait",
                "kind: amqp, url: \"amqp://shop_rabbit_1\", queue: q, declare: nobody, retry-delay: 1s | retry-delay"
            })
    void warnsAboutUnusedHandlerKeys(String handler, String key) {
        assertThat(Yaml.warnings(route(handler)))
                .anyMatch(line -> line.contains(key) && line.contains("has no effect"));
    }

    @Test
    void warnsAboutKeysOfAnotherParticipantKind() {
        assertThat(Yaml.warnings("sagas: { participants: { p: { kind: kafka, servers: 'k:1', topic: t, queue: q, url:"
                        + " 'http://a' } } }"))
                .filteredOn(line -> line.contains("has no effect with kind: kafka"))
                .hasSize(2);
    }
}
