package tallygate.gateway.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.cli.verify.VerdictText;
import tallygate.gateway.ledger.Money;

/** How commands format API responses. */
class CommandTextTest {
    private static final String WHY = "no key signed these bytes";
    private static final String FINDING = "none of 2 keys fits any form of it";

    private static JsonNode json(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    private static JsonNode refused(String detailThen) throws JsonProcessingException {
        return json("""
            {'request': {'id': 1, 'arrivedAt': '2026-11-30T08:00:00Z', 'endpoint': 'shop', 'remoteAddress': '10.0.0.9',
                         'reason': 'signature-mismatch', 'detail': '%s', 'result': ''},
             'verdict': {'endpoint': 'shop', 'valid': false, 'reason': 'signature-mismatch',
                         'detail': '%s; no-key-fits: %s',
                         'findings': [{'cause': 'no-key-fits', 'detail': '%s'}], 'ack': {'status': 401, 'body': ''}}}
            """.formatted(detailThen, WHY, FINDING, FINDING));
    }

    @Test
    void explainsARejectionOnce() throws JsonProcessingException {
        assertThat(RejectedCommand.explained(refused(WHY)))
                .containsOnlyOnce(WHY)
                .containsOnlyOnce(FINDING)
                .contains("signature-mismatch\nwith the current keys: REFUSED signature-mismatch")
                .endsWith("\n  response 401");
    }

    @Test
    void showsTheOriginalReasonIfItDiffers() throws JsonProcessingException {
        assertThat(RejectedCommand.explained(refused("the endpoint had one key")))
                .contains("signature-mismatch: the endpoint had one key")
                .containsOnlyOnce(WHY);
    }

    @ParameterizedTest
    @CsvSource({"\"\"", "null"})
    void printsNoEmptyLineForAValidRequest(String detail) throws JsonProcessingException {
        assertThat(VerdictText.of(
                        "r.json", json("{'valid': true, 'reason': '', 'detail': %s, 'events': []}".formatted(detail))))
                .isEqualTo("r.json: GENUINE");
    }

    @Test
    void aLaneNamesItsPausedVersions() throws JsonProcessingException {
        JsonNode lane = json("""
            {'route': 'orders', 'status': 'version-paused', 'isPaused': false, 'pausedVersions':
              [{'version': '3f9c', 'since': '2026-11-30T08:00:00Z', 'by': 'tallygate', 'why': 'refused 100 in a row'}],
             'nodes': [{'node': 'a', 'running': 1, 'limit': 8, 'waiting': 0, 'breaker': 'closed'}]}
            """);
        assertThat(RoutesCommand.line(lane))
                .contains(
                        "ROUTE   STATUS",
                        "orders  paused (handler version)",
                        "version 3f9c paused by tallygate since 2026-11-30T08:00:00Z: refused 100 in a row")
                .doesNotContain("active");
    }

    @Test
    void namesAnOpenCircuitBreaker() throws JsonProcessingException {
        assertThat(RoutesCommand.line(json("{'route': 'orders', 'status': 'breaker-open',"
                        + " 'nodes': [{'breaker': 'closed'}, {'breaker': 'open'}]}")))
                .contains("orders  circuit breaker open");
    }

    @Test
    void alignsColumnsAndKeepsEachItemOnOneLine() throws JsonProcessingException {
        JsonNode items = json("[{'bizId': '订单', 'amountMinor': 1099, 'currency': 'USD'}, {'bizId': 'a\\n"
                + "b', 'amountMinor': 500, 'currency': 'JPY'}, {}]");
        assertThat(new Table().fields("bizId").amount(Money::text).rows(items).lines())
                .containsExactly("ORDER  AMOUNT", "订单   USD 10.99", "a b    JPY 500", "-      -");
    }

    @Test
    void chinesePunctuationTakesTwoColumns() {
        assertThat(Table.align(List.of(List.of("甲，乙。", "1"), List.of("a", "2"))).lines())
                .containsExactly("甲，乙。  1", "a         2");
    }
}
