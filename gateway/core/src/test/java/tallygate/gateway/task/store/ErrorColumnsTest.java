package tallygate.gateway.task.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.ConnectionPool;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.ErrorColumns;

@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ErrorColumnsTest {
    /** Those that a statement asks for. */
    private static final List<Cause> IN_SQL = List.of(
            Cause.RATE_LIMITED,
            Cause.TOO_EARLY,
            Cause.QUERY_REFUSED_WITHOUT_MONEY,
            Cause.QUARANTINED,
            Cause.BOOKING_FAILED,
            Cause.MAY_BE_BOOKED,
            Cause.REFUND_PENDING,
            Cause.ROUTE_PAUSED);

    private final DatabaseSettings settings = TestDatabases.embedded().settings();
    private final ConnectionPool pool = new ConnectionPool(settings, new ConnectionFactory(settings));

    @AfterAll
    void close() {
        pool.close();
    }

    /** Stores the columns, and reads them back. SQL must agree with Java about the cause. */
    private Sentence storeAndRead(ErrorColumns columns) {
        return pool.transaction("test", session -> {
            session.update("DELETE FROM task_attempt");
            session.update(
                    "INSERT INTO task_attempt (task_id, lease_epoch, outcome, error, error_sentence) VALUES (1, 1,"
                            + " 'retry', ?, ?)",
                    columns.text(),
                    columns.sentence());
            Sentence read = session.prepare("SELECT error, error_sentence FROM task_attempt")
                    .first(row -> ErrorColumns.read(row, "error"))
                    .orElseThrow();
            for (Cause cause : IN_SQL) {
                assertThat(session.prepare("SELECT 1 FROM task_attempt WHERE " + ErrorColumns.is("error", cause))
                                .exists())
                        .as(cause.code())
                        .isEqualTo(read.is(cause));
                assertThat(session.prepare("SELECT 1 FROM task_attempt WHERE NOT " + ErrorColumns.is("error", cause))
                                .exists())
                        .as("not " + cause.code())
                        .isEqualTo(!read.is(cause));
            }
            return read;
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        http-429                    | HTTP 429 (empty)
                                    | the provider returned HTTP 429
        permanent                   | permanent: HTTP 400 (empty)
        too-early                   | too early: HTTP 425 (empty)
        too-early                   | the order does not exist yet: HTTP 404 (empty)
                                    | has waited longer than 1h, so this counts as an attempt: too early: HTTP 425 (empty)
                                    | Too early
        booked-apart                | booked-apart: the step may have written in another transaction or data source.
        query-refused               | the provider cannot be queried: HTTP 403
        query-refused-without-money | the provider cannot be queried for an event that moves no money: HTTP 403
        quarantined                 | quarantined: insert: the database rejects the data of a row
        booking-failed              | not booked: damaged
        copy-lacks-type             | recovered without its webhook's event type: release it if the route should get it
        copy-lacks-webhook          | recovered by reconciliation, but this route needs the original callback
        may-be-booked               | may be booked already: resolve it if it is, otherwise release it
                                    | held because it may have been booked by hand
        may-be-delivered            | an imported task may have booked it already
        may-be-delivered            | an earlier version delivered this transaction without an effect key
        revoked-key                 | received under a revoked key
        revoked-key                 | on hold: key k is revoked; confirm at the provider, then release
        too-old                     | older than the dedup memory: ask the provider
        timeout                     | no complete answer within 10s
        certificate                 | TLS handshake failed: the server's certificate has expired
        participant-away            | unavailable: HTTP 502
        money-back                  | the payment was refunded or disputed
                                    | the payment was refunded or disputed, says the participant
        restored-money-back         | the money has gone back, but the goods may have left before the restore
        restored-paid-late          | it was paid after its deadline, and may have been rolled back before the restore
        refund-pending              | a pending refund would return all the money
                                    | a pending refund would return all the money of A
        route-paused                | a route that feeds it is paused
        download-misconfigured      | misconfigured: HTTP 401
        download-failing            | failed repeatedly: HTTP 500
        download-refused            | refused: line 3
                                    | unpaid in the shop's database
                                    | unpaid in the shop's database, although the delivery got HTTP 200
        """)
    void aTextHasACauseOnlyInARowWithoutASentence(@Nullable String code, String text) {
        Sentence former = storeAndRead(new ErrorColumns(text, null));
        assertThat(former.cause().code()).isEqualTo(Objects.requireNonNullElse(code, ""));
        assertThat(former.english()).isEqualTo(text);

        Sentence posing = storeAndRead(ErrorColumns.of(Sentence.verbatim(text)));
        assertThat(posing.causes()).isEmpty();
        assertThat(posing.english()).isEqualTo(text);
    }

    @Test
    void aFormerErrorKeepsTheCausesThatItQuotes() {
        assertThat(storeAndRead(new ErrorColumns("retries exhausted (3): too early: HTTP 425 (empty)", null))
                        .causes())
                .containsExactly(Cause.TOO_EARLY, Cause.http(425));
        assertThat(storeAndRead(new ErrorColumns("permanent: booked-apart: the receiver failed", null))
                        .arguments()
                        .getFirst()
                        .cause())
                .isEqualTo(Cause.BOOKED_APART);
    }

    @Test
    void aSentenceComesBackWithItsCausesAndInEachLanguage() {
        Sentence early = Sentence.of("outcome.early", Sentence.http(425)).causedBy(Cause.TOO_EARLY);
        Sentence exhausted = Sentence.of("outcome.exhausted", 3, early);

        assertThat(storeAndRead(ErrorColumns.of(early))).isEqualTo(early);
        assertThat(storeAndRead(ErrorColumns.of(exhausted))).isEqualTo(exhausted);
        assertThat(ErrorColumns.of(exhausted).text()).isEqualTo("retries exhausted (3): too early: HTTP 425");
        assertThat(exhausted.in(Language.CHINESE)).isEqualTo("重试已用尽（3 次）：为时过早：HTTP 425");
    }

    @Test
    void theArgumentsHoldNoMoreThanTheText() {
        Sentence early =
                Sentence.of("outcome.early", "a\nb" + "x".repeat(600) + "tail").causedBy(Cause.TOO_EARLY);

        ErrorColumns columns = ErrorColumns.of(early);

        assertThat(columns.text()).hasSize(512).startsWith("too early: a bx").endsWith("x…");
        assertThat(storeAndRead(columns).english()).isEqualTo(columns.text());
        assertThat(storeAndRead(columns).cause()).isEqualTo(Cause.TOO_EARLY);
    }

    @Test
    void aSentenceOfManyPartsKeepsItsCause() {
        Sentence many = Sentence.EMPTY.causedBy(Cause.TOO_EARLY);
        for (int i = 0; i < 40; i++) {
            many = many.append(Sentence.of("outcome.exhausted", i, Sentence.http(500)));
        }

        assertThat(storeAndRead(ErrorColumns.of(many)).causes()).contains(Cause.TOO_EARLY, Cause.http(500));
    }

    @Test
    void aMessageThatThisVersionLacksShowsInItsStoredEnglishAndKeepsItsCause() {
        Sentence read = storeAndRead(
                new ErrorColumns("not yet", "{\"key\":\"outcome.of-a-later-version\",\"cause\":\"too-early\"}"));

        assertThat(read.in(Language.CHINESE)).isEqualTo("not yet");
        assertThat(read.cause()).isEqualTo(Cause.TOO_EARLY);
    }
}
