package tallygate.gateway.order;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.encryption.CustomerDigests;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.task.TaskId;

/**
 * Finds the payments of a customer, given a customer id or e-mail address, by the arrival of the latest event that
 * names the customer. Table {@code payment_customer} holds only keyed hashes (<em>digests</em>) of those values, so the
 * text is hashed with each key that the table uses.
 */
public final class CustomerSearch {
    private static final Logger log = LoggerFactory.getLogger(CustomerSearch.class);

    private static final String NEXT_KEY =
            "SELECT hash_key FROM payment_customer FORCE INDEX (k_digest) WHERE hash_key > ? ORDER BY hash_key LIMIT 1";
    private static final String TASKS = """
        SELECT task_id FROM payment_customer FORCE INDEX (k_digest)
         WHERE hash_key = ? AND digest = ? AND task_id < ?
         ORDER BY task_id DESC
         LIMIT ?
        """;
    private static final MultiRowSql DIGESTS =
            MultiRowSql.of("SELECT task_id, digest FROM payment_customer WHERE task_id IN ((…))", "?");

    /** @param next present if earlier tasks remain */
    record Result(List<Payment> payments, OptionalLong next) {}

    private final JdbcSession session;
    private final CustomerDigests digests;
    private final Set<Long> wanted = new HashSet<>();

    private CustomerSearch(JdbcSession session, CustomerDigests digests) {
        this.session = session;
        this.digests = digests;
    }

    /** @param before a task id */
    static Result run(JdbcSession session, CustomerDigests digests, String text, long before, int limit)
            throws SQLException {
        var search = new CustomerSearch(session, digests);
        List<TaskId> tasks = search.tasks(text, before, limit + 1);
        List<TaskId> page = tasks.stream().limit(limit).toList();
        List<Payment> payments = CustomerIndex.paymentsOf(session, page).stream()
                .flatMap(payment -> payment.periods().stream())
                .filter(payment -> !Collections.disjoint(payment.taskIds(), page))
                .toList();
        return new Result(
                search.withoutListed(payments, before),
                tasks.size() > limit ? OptionalLong.of(page.getLast().value()) : OptionalLong.empty());
    }

    /** The latest tasks of the payments and subscriptions that name the customer, newest first, with or without an order. */
    public static List<TaskId> tasksOf(JdbcSession session, CustomerDigests digests, String text, int limit)
            throws SQLException {
        List<TaskId> naming = new CustomerSearch(session, digests).tasks(text, Long.MAX_VALUE, limit);
        return Stream.concat(
                        naming.stream(),
                        CustomerIndex.paymentsOf(session, naming).stream()
                                .flatMap(payment -> payment.taskIds().stream()))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(limit)
                .toList();
    }

    /** Rows have several keys only if encryption was switched on later, or a key was missing for a while. */
    private List<TaskId> tasks(String text, long before, int limit) throws SQLException {
        List<TaskId> tasks = new ArrayList<>();
        for (Optional<Integer> key = keyAfter(-1); key.isPresent(); key = keyAfter(key.get())) {
            try {
                long digest = digests.of(text, key.get());
                wanted.add(digest);
                tasks.addAll(session.prepare(TASKS, key.get(), digest, before, limit)
                        .list(row -> new TaskId(row.getLong("task_id"))));
            } catch (UnreadableException e) {
                log.warn("the search leaves out the customers of payload key {}: {}", key.get(), e.getMessage());
            }
        }
        tasks.sort(Comparator.comparingLong(TaskId::value).reversed());
        return tasks;
    }

    private Optional<Integer> keyAfter(int key) throws SQLException {
        return session.prepare(NEXT_KEY, key).first(row -> row.getInt("hash_key"));
    }

    /** An earlier page has listed a payment if one of its later tasks names the customer too. */
    private List<Payment> withoutListed(List<Payment> payments, long before) throws SQLException {
        List<TaskId> later = payments.stream()
                .flatMap(payment -> payment.taskIds().stream())
                .filter(task -> task.value() >= before)
                .toList();
        Set<TaskId> listed = new HashSet<>();
        Batches.forEach(session, DIGESTS, later, row -> {
            if (wanted.contains(row.getLong("digest"))) {
                listed.add(new TaskId(row.getLong("task_id")));
            }
        });
        return payments.stream()
                .filter(payment -> payment.taskIds().stream().noneMatch(listed::contains))
                .toList();
    }
}
