package tallygate.gateway.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.Customer;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.CustomerDigests.Digests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.MySqlRejectedStore;

/**
 * For the erasure of a customer's data, finds the events without an order and the rejected requests that name the
 * customer of a payment. It searches the stored requests themselves for the customer's e-mail addresses and ids, so it
 * needs no knowledge of a provider's other events. It takes no locks.
 */
final class CustomerTraces {
    /** A shorter id, such as 42, could as well be an amount. */
    private static final int ID_LENGTH_MIN = 12;

    private static final int PAGE = 200;

    /** What separates values in JSON, XML and forms. */
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\p{Cntrl}\"<>&=,;:/?{}\\[\\]\\\\]+");

    private static final MultiRowSql WITH_CUSTOMER = MultiRowSql.of(
            "SELECT id, customer, " + PayloadRows.COLUMNS
                    + " FROM async_task WHERE payload IS NOT NULL AND customer IS NOT NULL AND id IN ((…))",
            "?");
    private static final String WITHOUT_ORDER = """
        SELECT id, %s
          FROM async_task FORCE INDEX (k_biz)
         WHERE biz_id = '' AND id > ? AND payload IS NOT NULL AND effect_key IS NULL AND effect_of IS NULL
         ORDER BY id
         LIMIT ?
        """.formatted(PayloadRows.COLUMNS);
    private static final MultiRowSql WITH_ORDER_OR_MONEY = MultiRowSql.of(
            "SELECT id FROM async_task WHERE (biz_id <> '' OR effect_key IS NOT NULL) AND id IN ((…))", "?");
    private static final String REJECTED =
            "SELECT * FROM rejected_callback WHERE id > ? AND result NOT LIKE 'genuine%' ORDER BY id LIMIT ?";

    private final JdbcSession session;
    private final PayloadCipher cipher;
    private final Set<String> terms = new HashSet<>();

    CustomerTraces(JdbcSession session, PayloadCipher cipher, TaskId task) throws SQLException {
        this.session = session;
        this.cipher = cipher;
        Batches.forEach(session, WITH_CUSTOMER, CustomerIndex.tasksOfPayment(session, task), this::addTerms);
    }

    /** Only digests of the customer are stored. The terms are the words of the payload that have those digests. */
    private void addTerms(Row row) throws SQLException {
        Digests stored = Digests.of(row.getBytes("customer"));
        try {
            for (String word : words(text(PayloadRows::packed, row)).distinct().toList()) {
                if ((word.contains("@") || word.length() >= ID_LENGTH_MIN)
                        && stored.values().contains(cipher.keys().customers().of(word, stored.key()))) {
                    terms.add(word);
                }
            }
        } catch (UnreadableException e) {
            throw ActionHandler.refused(new TaskId(row.getLong("id")), String.valueOf(e.getMessage()));
        }
    }

    /** The ids of the tasks that name the customer. Leaves out their other payments, which are erased one by one. */
    List<Long> eventsWithoutOrder() throws SQLException {
        List<Long> events = new ArrayList<>();
        for (long id : search(PayloadRows::packed, WITHOUT_ORDER)) {
            Set<TaskId> related = CustomerIndex.tasksOfPayment(session, new TaskId(id));
            if (Batches.list(session, WITH_ORDER_OR_MONEY, related, row -> row.getLong("id"))
                    .isEmpty()) {
                events.add(id);
            }
        }
        return events;
    }

    /** The ids of the rejected requests that name the customer and have not become tasks since. */
    List<Long> rejectedRequests() throws SQLException {
        return search(MySqlRejectedStore.CONTENT::content, REJECTED);
    }

    private List<Long> search(ContentColumn.Reader content, String pageQuery) throws SQLException {
        List<Long> found = new ArrayList<>();
        List<Long> page = List.of(Long.MIN_VALUE);
        while (!terms.isEmpty() && !page.isEmpty()) {
            page = session.prepare(pageQuery, page.getLast(), PAGE).list(row -> {
                String text = text(content, row);
                if (terms.stream().anyMatch(text::contains) && words(text).anyMatch(terms::contains)) {
                    found.add(row.getLong("id"));
                }
                return row.getLong("id");
            });
        }
        return found;
    }

    /** Empty if the row cannot be decrypted, in which case nobody else can read it either. */
    private String text(ContentColumn.Reader content, Row row) throws SQLException {
        try {
            return Customer.normalise(new String(content.read(row, cipher), UTF_8))
                    .replace("%40", "@")
                    .replace("%2b", "+");
        } catch (UnreadableException _) {
            return "";
        }
    }

    private static Stream<String> words(String text) {
        return SEPARATOR.splitAsStream(text);
    }
}
