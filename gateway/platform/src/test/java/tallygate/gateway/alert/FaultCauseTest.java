package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

class FaultCauseTest {
    /** Alerts that 0.12.0 stored have only these texts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        no complete answer within 10s | TIMEOUT | unavailable
        no connection: refused | UNREACHABLE | unavailable
        HTTP 502 (empty) | UNREACHABLE | unavailable
        HTTP 504 (9 bytes) | UNREACHABLE | unavailable
        timed out after 5s | UNREACHABLE | unavailable
        Redis cannot be reached: Connection refused | UNREACHABLE | unavailable
        Redis did not respond: Unexpected end of stream. | UNREACHABLE | unavailable
        the broker did not confirm the message: IOException | UNREACHABLE | unavailable
        no metadata for topic t: the brokers are unreachable or the topic does not exist | UNREACHABLE | unavailable
        the brokers rejected the message: TimeoutException | UNREACHABLE | unavailable
        beat: the database is unavailable (error 0, SQLState 08S01) | UNREACHABLE | unavailable
        beat: the server is read-only (error 1290, SQLState HY000) | ERROR | sql-1290
        HTTP 500 (empty) | ERROR | http-500
        permanent: the handler refused: no such member | ERROR | error-27d854ae
        HTTP 404 (empty) | REFUSAL | http-404
        HTTP 302, redirects are not followed | REFUSAL | http-302
        HTTP 200 (4 bytes), which does not match success-when | REFUSAL | http-200
        TLS handshake failed: the server's certificate has expired | CERTIFICATE | certificate
        HTTP 401 (empty); the receiver's clock and the gateway's differ by 7 min, so check NTP | CLOCK | clock
        """)
    void eachStoredTextHasItsCode(String error, FaultCause.Type type, String code) {
        assertThat(of(error)).isEqualTo(new FaultCause(type, code));
    }

    @Test
    void anyOtherErrorHasTheCodeOfItsFirstClause() {
        assertThat(of("IllegalStateException: order 1")).isEqualTo(of("IllegalStateException: order 2"));
        assertThat(of("IllegalStateException: order 1")).isNotEqualTo(of("NullPointerException: order 1"));
    }

    @Test
    void aNewErrorHasOnlyTheCausesThatItsWriterGaveIt() {
        var posing =
                Sentence.of("outcome.receiver-refused.quote", "HTTP 503, no connection (error 1290, SQLState HY000)");

        assertThat(of(posing).type()).isEqualTo(FaultCause.Type.ERROR);
        assertThat(of(posing)).isEqualTo(of(Sentence.of("outcome.receiver-refused.quote", "sold out")));
        assertThat(of(posing)).isNotEqualTo(of(Sentence.of("outcome.broker-refused")));
        assertThat(of(Sentence.of("outcome.exhausted", 3, Sentence.http(404))))
                .isEqualTo(new FaultCause(FaultCause.Type.REFUSAL, "http-404"));
        assertThat(of(Sentence.verbatim("late").causedBy(Cause.TIMEOUT)))
                .isEqualTo(new FaultCause(FaultCause.Type.TIMEOUT, "unavailable"));
    }

    private static FaultCause of(Sentence error) {
        return FaultCause.of(
                new Alert(AlertKind.ROUTE_FAILING, "a", Alert.Severity.CRITICAL, "", Map.of()).withError(error));
    }

    private static FaultCause of(String error) {
        return FaultCause.of(
                new Alert(AlertKind.ROUTE_FAILING, "a", Alert.Severity.CRITICAL, "", Map.of("error", error)));
    }
}
