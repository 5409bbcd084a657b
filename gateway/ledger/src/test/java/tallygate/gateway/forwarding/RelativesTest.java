package tallygate.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.store.KnownRefusals;

/**
 * The tables of {@link Relatives}. A case lists tasks in their order of arrival, with the ids 1, 2 and so on. Words say
 * how each differs from a plugin's task for order A-1 that is prompt, pending and due.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class RelativesTest {
    private Connection connection;
    private JdbcSession session;
    private int lastId;

    @BeforeAll
    void open() throws SQLException {
        connection = TestDatabases.embedded().connect();
        connection.setAutoCommit(true);
        session = new JdbcSession(connection);
        execute("SET timestamp = 1800000000");
    }

    @BeforeEach
    void empty() throws SQLException {
        execute("DELETE FROM async_task");
        execute("DELETE FROM task_attempt");
        lastId = 0;
    }

    @AfterAll
    void close() throws SQLException {
        connection.close();
    }

    /** The last task is the new one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        running, new                            | false
        pending, new                            | false
        held, new                               | false
        other-order pi_1, new of-pi_1           | false
        other-order of-pi_1, new pi_1           | false
        other-order, new                        | true
        other-route, new                        | true
        new                                     | true
        done, new                               | true
        long, new                               | true
        new invoice                             | false
        new invoice late                        | false
        done, new late                          | false
        long older, new late                    | false
        done older, new late                    | true
        done envelope, new late                 | true
        new late                                | true
        """)
    void inOrder(String tasks, boolean isLeased) throws SQLException {
        store(tasks);
        var last = new TaskId(lastId);

        assertThat(Relatives.inOrder(session, Map.of(last, PaymentInfo.NONE)))
                .isEqualTo(isLeased ? Set.of(last) : Set.of());
    }

    /** The first task's attempt has ended. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        done, parked other-route                | ''
        done, parked other-order                | ''
        done, done, running, held, retrying     | ''
        done, parked, parked                    | 2
        done, parked refused, parked, parked    | 2 3
        done, parked unwanted, parked, parked   | 2 3
        done, retrying, parked                  | 3
        done, pending                           | 2
        done, long, parked                      | 52
        """)
    void nextAfter(String tasks, String woken) throws SQLException {
        store(tasks);
        var refusals = new KnownRefusals();
        refusals.set("shop", Set.of("reminder"));

        assertThat(Relatives.nextAfter(session, List.of(new TaskId(1)), refusals).stream()
                        .map(id -> Long.toString(id.value()))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(woken);
    }

    private void store(String tasks) throws SQLException {
        List<String> rows = new ArrayList<>();
        Map<String, Object> columns = Map.of();
        for (String task : tasks.split(", ")) {
            for (int i = task.startsWith("long") ? 50 : 1; i > 0; i--) {
                columns = columns(++lastId, task);
                rows.add(columns.values().stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")")));
            }
            if (task.contains("refused")) {
                execute("INSERT INTO task_attempt (task_id, lease_epoch, outcome, refusal_status) VALUES (" + lastId
                        + ", 1, 'retry', 400)");
            }
        }
        execute("INSERT INTO async_task (" + String.join(", ", columns.keySet()) + ") VALUES "
                + String.join(", ", rows));
    }

    private static Map<String, Object> columns(int id, String task) {
        Set<String> words = Set.of(task.split(" "));
        boolean isDone = words.contains("done") || words.contains("long");
        TaskStatus status =
                isDone ? TaskStatus.SUCCESS : words.contains("running") ? TaskStatus.PROCESSING : TaskStatus.PENDING;
        WaitReason wait = words.contains("held")
                ? WaitReason.HELD
                : words.contains("parked") ? WaitReason.ORDER : WaitReason.NONE;
        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put("id", id);
        columns.put("event_id", "'e" + id + "'");
        columns.put("route", words.contains("other-route") ? "'books'" : "'shop'");
        columns.put("biz_id", words.contains("other-order") ? "'B-2'" : "'A-1'");
        columns.put("provider_txn_id", words.contains("pi_1") ? "'pi_1'" : "''");
        columns.put("payment_ref", words.contains("of-pi_1") ? "'pi_1'" : "NULL");
        columns.put(
                "event_type",
                words.contains("invoice") ? "'invoice.paid'" : words.contains("unwanted") ? "'reminder'" : "'updated'");
        columns.put("occurred_at", minutesAgo(words.contains("older") ? 20 : words.contains("late") ? 10 : 0));
        columns.put("next_retry_time", minutesAgo(words.contains("retrying") ? -5 : 0));
        columns.put("status", status.code());
        columns.put("wait_reason", wait.code());
        columns.put("lease_epoch", isDone || words.contains("refused") ? 1 : 0);
        columns.put("payment_flags", PaymentFlag.ORIGINAL_FORMAT.when(!words.contains("envelope")));
        return columns;
    }

    private static String minutesAgo(int minutes) {
        return "UTC_TIMESTAMP(3) - INTERVAL " + minutes + " MINUTE";
    }

    private void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
