package tallygate.gateway.reconcile.recovery;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.provider.OrderQuestions;
import tallygate.gateway.provider.OrderQuestions.Status;
import tallygate.gateway.reconcile.ShopOrder;

/**
 * The queue of queries that ask a provider whether an open order has been paid, in case its webhook was lost. Times use
 * the database's clock.
 *
 * <p>A <em>question</em> is one order at one account, and a row of {@code order_question} that {@link OrderQuestions}
 * opens. Its <em>step</em> says how far it is in the configured delays between queries. It is <em>urgent</em> while a
 * saga waits for the answer before rolling back. A <em>turn</em> is one account's batch of queries. All nodes share the
 * time and size of its next turn in {@code order_question_account}, to keep to the provider's rate limit.
 */
public final class OrderQuestionStore {
    /** The time between two turns of an account, whichever nodes take them. */
    public static final Duration TURN = Duration.ofSeconds(1);

    /** The requests of one turn, unless the provider has limited the rate. */
    public static final int TURN_SIZE_MAX = 10;

    /** The most due questions that a turn compares with the ledger at once. Those that are paid cost no query. */
    private static final int SWEEP = 500;

    /** Short enough for another node to repeat an urgent query in time. A query that outlasts it is only made twice. */
    private static final Duration LEASE_TIME = Duration.ofMinutes(1);

    /** How long a saga waits from the first query after its deadline. */
    private static final Duration URGENT_TIME = Duration.ofMinutes(2);

    /** Longer than any pause after a failure, so a longer gap means that nothing was left to ask. */
    private static final Duration FAILURE_GAP = Duration.ofMinutes(20);

    /** A step whose oldest question is overdue by this much has more than the account's pace can take. */
    private static final Duration BACKLOG = Duration.ofMinutes(1);

    private static final Duration KEPT = Duration.ofDays(7);

    /** A few rows for each account, whatever its backlog. */
    private static final MultiRowSql TURNS = MultiRowSql.of(
            """
            SELECT q.source, TIMESTAMPDIFF(MICROSECOND, UTC_TIMESTAMP(3), q.due) AS due_micros,
                   TIMESTAMPDIFF(MICROSECOND, UTC_TIMESTAMP(3), GREATEST(q.due, COALESCE(a.next_turn_time, q.due))) AS micros
              FROM ((…)) q LEFT JOIN order_question_account a ON a.source = q.source
            """,
            """
            SELECT CAST(? AS BINARY) AS source, CAST(LEAST(
                   COALESCE((%1$s {question.urgent} ORDER BY next_ask_time LIMIT 1), %2$s),
                   COALESCE((%1$s {question.scheduled} ORDER BY next_ask_time LIMIT 1), %2$s),
                   COALESCE((SELECT MIN(next_ask_time) FROM order_question_merchant WHERE source = ?), %2$s)) AS DATETIME(3)) AS due
            """.formatted(
                    "SELECT next_ask_time FROM order_question FORCE INDEX (k_next) WHERE source = ? AND status" + " =",
                    "UTC_TIMESTAMP(3) + INTERVAL 1 DAY"),
            " UNION ALL ");

    private static final String TAKE_TURN = """
        INSERT INTO order_question_account (source, next_turn_time, turn_size)
        VALUES (?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, ?)
        ON DUPLICATE KEY UPDATE updated_at = IF(next_turn_time <= UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), updated_at),
          is_odd_turn = IF(next_turn_time <= UTC_TIMESTAMP(3), NOT is_odd_turn, is_odd_turn),
          next_turn_time = IF(next_turn_time <= UTC_TIMESTAMP(3), VALUES(next_turn_time), next_turn_time)
        """;

    private static final String TURN_SIZE =
            "SELECT turn_size, is_odd_turn FROM order_question_account WHERE source = ?";

    private static final String CHARGE = """
        UPDATE order_question_account SET next_turn_time = next_turn_time + INTERVAL (? * ? DIV turn_size) MICROSECOND
         WHERE source = ?
        """;

    private static final String URGENT = dueSql("k_next", "status = {question.urgent}", "");
    private static final String OLDEST = dueSql("k_step", "status = {question.scheduled} AND step = ?", "");
    private static final String NEWEST = dueSql("k_step", "status = {question.scheduled} AND step = ?", "DESC");

    /** The earliest question of the first step after this one that has any. */
    private static final String NEXT_STEP = """
        SELECT step, TIMESTAMPDIFF(MICROSECOND, next_ask_time, UTC_TIMESTAMP(3)) AS overdue_micros
          FROM order_question FORCE INDEX (k_step)
         WHERE source = ? AND status = {question.scheduled} AND step > ?
         ORDER BY step, next_ask_time LIMIT 1
        """;

    /** Before refunds. The test money of a sandbox pays the orders that are asked about there. */
    private static final MultiRowSql COLLECTED = MultiRowSql.of("""
        SELECT order_id, account, currency, SUM(delta_minor) AS collected
          FROM ledger_entry FORCE INDEX (k_order)
         WHERE (NOT is_test OR account = ?) AND order_id IN ((…)) AND kind IN ('paid', 'captured', 'payment-reversed')
         GROUP BY order_id, account, currency
        HAVING collected > 0
        """, "?");

    private static final MultiRowSql END_PAID = MultiRowSql.of("""
        UPDATE order_question FORCE INDEX (PRIMARY) SET status = {question.ended}, is_paid = FALSE, version = version + 1
         WHERE source = ? AND order_no IN ((…)) AND status = {question.scheduled} AND next_ask_time <= UTC_TIMESTAMP(3)
        """, "?");

    private static final String LEASE = """
        UPDATE order_question
           SET version = version + 1, next_ask_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, updated_at = UTC_TIMESTAMP(3),
               urgent_until = LEAST(urgent_until, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
         WHERE order_no = ? AND source = ? AND version = ?
        """;

    private static final String ASKED =
            "asked = asked + 1, asked_at = UTC_TIMESTAMP(3), answer = ?, detail = ?, updated_at = UTC_TIMESTAMP(3)";

    private static final String ANSWER = """
        UPDATE order_question
           SET %s, status = ?, step = GREATEST(step, ?), failures = ?, is_paid = is_paid AND status <> {question.ended},
               next_ask_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE order_no = ? AND source = ? AND version = ?
        """.formatted(ASKED);

    /** Not fenced: a report that has ended the queries meanwhile does not undo the payment. Step 0 comes first. */
    private static final String AWAIT_WEBHOOK = """
        UPDATE order_question
           SET %s, status = {question.scheduled}, step = 0, failures = 0, is_paid = TRUE, version = version + 1,
               next_ask_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE order_no = ? AND source = ? AND status <> {question.urgent}
        """.formatted(ASKED);

    private static final String NAMED = "SELECT source FROM order_question WHERE order_no = ? AND is_named";

    private static final String REPORTED = "SELECT status FROM told_order WHERE order_no = ? AND file_id = 0";

    /** The versions of a provider's API, such as wechatpay-v2 and wechatpay-v3, share its transaction ids. */
    private static final String AT_ANOTHER_ACCOUNT = """
        SELECT 1 FROM async_task FORCE INDEX (k_txn)
         WHERE provider_txn_id = ? AND SUBSTRING_INDEX(source, '@', 1) <> ?
           AND SUBSTRING_INDEX(provider, '-', 1) = SUBSTRING_INDEX(?, '-', 1)
           AND (effect_key IS NOT NULL OR payment_flags & {flag.awaits_booking} <> 0)
         LIMIT 1
        """;

    private static final String SUCCEEDED = """
        UPDATE order_question_account SET failing_since = NULL, failed_at = NULL, turn_size = LEAST(turn_size + 1, ?)
         WHERE source = ?
        """;

    private static final String FAILED = """
        UPDATE order_question_account
           SET failing_since = IF(failed_at > UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND, failing_since, UTC_TIMESTAMP(3)),
               failed_at = UTC_TIMESTAMP(3)
         WHERE source = ?
        """;

    private static final String SLOW_DOWN = """
        UPDATE order_question_account
           SET turn_size = GREATEST(turn_size DIV 2, 1), updated_at = UTC_TIMESTAMP(3),
               next_turn_time = GREATEST(next_turn_time, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
         WHERE source = ?
        """;

    private static final String FAILING = """
        SELECT source FROM order_question_account
         WHERE failing_since <= failed_at - INTERVAL ? MICROSECOND AND failed_at > UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    private static final String COUNT_RECOVERED = """
        UPDATE order_question_account
           SET recovered = IF(%1$s, recovered, 0) + ?, recovered_since = IF(%1$s, recovered_since, UTC_TIMESTAMP(3))
         WHERE source = ?
        """.formatted("recovered_since > CAST(? AS DATETIME(3))");

    private static final String RECOVERED = "SELECT recovered FROM order_question_account WHERE source = ?";

    private static final String RECORD = """
        INSERT INTO order_question (order_no, source, endpoint, status, next_ask_time, asked, asked_at, answer, detail)
        VALUES (?, ?, ?, {question.ended}, UTC_TIMESTAMP(3), 1, UTC_TIMESTAMP(3), ?, ?)
        ON DUPLICATE KEY UPDATE asked = asked + 1, asked_at = VALUES(asked_at), answer = VALUES(answer),
          detail = VALUES(detail), updated_at = UTC_TIMESTAMP(3)
        """;

    private static final String OF_ORDER = """
        SELECT source, asked, asked_at, answer, detail, IF(status = {question.ended}, NULL, next_ask_time) AS next_time
          FROM order_question WHERE order_no = ? ORDER BY source
        """;

    private static final String EXPIRE = """
        DELETE FROM order_question WHERE updated_at < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND ORDER BY updated_at LIMIT ?
        """;

    /**
     * A leased question about an order at one account.
     *
     * @param version fences off its writes once it is leased again, or the shop or a saga has changed it
     * @param step the index of the delay that has passed
     * @param failures of the last queries, in a row
     * @param urgentFor how much longer a saga waits for the answer; empty if none has to
     * @param isReported the shop has reported the order as open
     * @param isPaid an earlier query has left its payment to the webhook
     */
    public record Question(
            String order,
            String account,
            String endpoint,
            int version,
            int step,
            int failures,
            Optional<Duration> urgentFor,
            boolean isReported,
            boolean isPaid) {}

    /** What becomes of a question after its query. */
    public sealed interface Next {
        /** It stays ahead of the others, and its saga goes on waiting. */
        record Urgent(Duration delay) implements Next {}

        record Scheduled(Duration delay, int step) implements Next {}

        /** Neither the shop's report nor other money ends it before its payment is booked. */
        record AwaitWebhook(Duration delay) implements Next {}

        record Ended() implements Next {}
    }

    /**
     * The queries about an order at one account, for display.
     *
     * @param answer the code of the last {@link OrderAnswer.Kind}; empty before the first
     * @param next empty once they have ended
     */
    public record View(
            String account,
            int queries,
            Optional<Instant> askedAt,
            String answer,
            String detail,
            Optional<Instant> next) {}

    /**
     * @param perSecond the requests that the account may make
     * @param paidFor the requests for which the account's next turn has been put off
     */
    public record Turn(List<Question> questions, int perSecond, int paidFor) {}

    private record Due(Question question, Optional<Money> total, boolean isNamed) {}

    private record Pace(int size, boolean isOddTurn) {}

    private record Step(int number, Duration overdue) {}

    private record Collected(String order, String account, Money amount) {}

    private final Transactor transactor;

    public OrderQuestionStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** By account, the time until its next turn, for those that have a question or a proof due within the horizon. */
    public Map<String, Duration> turns(Set<String> accounts, Duration horizon) {
        return transactor.read("find due order queries", session -> {
            Map<String, Duration> turns = new HashMap<>();
            for (List<byte[]> part : Batches.parts(IdColumns.columns(accounts))) {
                Params params = session.prepare(TURNS.exactly(part.size()));
                for (byte[] source : part) {
                    params.addAll(source, source, source, source);
                }
                params.forEach(row -> {
                    if (micros(row.getLong("due_micros")).compareTo(horizon) <= 0) {
                        turns.put(row.text("source"), micros(row.getLong("micros")));
                    }
                });
            }
            return turns;
        });
    }

    private static String dueSql(String index, String condition, String direction) {
        return """
            SELECT order_no, endpoint, amount_minor, currency, version, step, failures, is_reported, is_named, is_paid,
                   IF(status = {question.urgent}, TIMESTAMPDIFF(MICROSECOND, UTC_TIMESTAMP(3), urgent_until), NULL) AS urgent_micros
              FROM order_question FORCE INDEX (%s)
             WHERE source = ? AND %s AND next_ask_time <= UTC_TIMESTAMP(3)
             ORDER BY next_ask_time %s LIMIT ?
            """.formatted(index, condition, direction);
    }

    private static Duration micros(long micros) {
        return Duration.ofNanos(micros * 1_000);
    }

    /**
     * Takes the account's turn; empty if it is too early or another node has. Ends the due questions whose money is
     * booked, and leases as many of the others as the pace allows: the urgent ones, then the orders' first queries, then
     * their second, and so on.
     */
    public Optional<Turn> takeTurn(String account, int requestsPerOrder) {
        byte[] source = IdColumns.column(account);
        return transactor.transaction("lease order queries", session -> {
            if (session.update(TAKE_TURN, source, TURN, TURN_SIZE_MAX) == 0) {
                return Optional.empty();
            }
            Pace pace = session.prepare(TURN_SIZE, source)
                    .one(row -> new Pace(row.getInt("turn_size"), row.getBoolean("is_odd_turn")));
            int size = pace.size();
            int orders = Math.max(1, size / requestsPerOrder);
            List<Question> leased = lease(session, due(session.prepare(URGENT, source, orders), account));
            for (Optional<Step> step = stepAfter(session, source, -1);
                    step.isPresent() && leased.size() < orders;
                    step = stepAfter(session, source, step.get().number())) {
                if (!step.get().overdue().isNegative()) {
                    leased.addAll(leaseStep(session, account, step.get(), orders - leased.size(), pace.isOddTurn()));
                }
            }
            // In advance, so that no other node takes a turn while this one is still asking.
            int requests = leased.isEmpty() ? size : Math.max(size, requestsPerOrder);
            charge(session, account, requests - size);
            return Optional.of(new Turn(leased, size, requests));
        });
    }

    private static Optional<Step> stepAfter(JdbcSession session, byte[] source, int step) throws SQLException {
        return session.prepare(NEXT_STEP, source, step)
                .first(row -> new Step(row.getInt("step"), micros(row.getLong("overdue_micros"))));
    }

    /** In a backlog, every other turn takes the newest questions, since their customers are still waiting. */
    private static List<Question> leaseStep(
            JdbcSession session, String account, Step step, int wanted, boolean isOddTurn) throws SQLException {
        boolean takesNewest = step.overdue().compareTo(BACKLOG) > 0 && isOddTurn;
        List<Question> leased = new ArrayList<>();
        // Reads more only while the orders that it finds are paid.
        for (int limit = wanted;
                leased.size() < wanted && limit > 0;
                limit = limit == SWEEP ? 0 : Math.min(SWEEP, limit * 8)) {
            List<Due> due = due(
                    session.prepare(takesNewest ? NEWEST : OLDEST, IdColumns.column(account), step.number(), limit),
                    account);
            leased.addAll(lease(
                    session,
                    endPaid(session, account, due).stream()
                            .limit(wanted - leased.size())
                            .toList()));
            if (due.size() < limit) {
                break;
            }
        }
        return leased;
    }

    private static List<Question> lease(JdbcSession session, List<Due> due) throws SQLException {
        List<Question> leased = new ArrayList<>();
        for (Due one : due) {
            Question question = one.question();
            if (session.update(
                            LEASE,
                            LEASE_TIME,
                            URGENT_TIME,
                            IdColumns.column(question.order()),
                            IdColumns.column(question.account()),
                            question.version() - 1)
                    == 1) {
                leased.add(question);
            }
        }
        return leased;
    }

    /** Puts the account's next turn off, for requests that a turn has made beyond those paid for. */
    public void charge(String account, int requests) {
        if (requests > 0) {
            transactor.autocommit("charge order queries", session -> charge(session, account, requests));
        }
    }

    private static int charge(JdbcSession session, String account, int requests) throws SQLException {
        return requests > 0 ? session.update(CHARGE, requests, TURN, IdColumns.column(account)) : 0;
    }

    /** For how long the oldest first query has been due; not positive if none is. */
    public Duration firstQueriesOverdue(String account) {
        return transactor.read(
                "find overdue order queries",
                session -> stepAfter(session, IdColumns.column(account), -1)
                        .filter(step -> step.number() == 0)
                        .map(Step::overdue)
                        .orElse(Duration.ZERO));
    }

    /** Each as it will be once it is leased. */
    private static List<Due> due(Params query, String account) throws SQLException {
        return query.list(row -> {
            OptionalLong urgent = row.optionalLong("urgent_micros");
            OptionalLong total = row.optionalLong("amount_minor");
            return new Due(
                    new Question(
                            row.text("order_no"),
                            account,
                            row.getString("endpoint"),
                            row.getInt("version") + 1,
                            row.getInt("step"),
                            row.getInt("failures"),
                            urgent.stream()
                                    .mapToObj(left -> Collections.min(List.of(micros(left), URGENT_TIME)))
                                    .findAny(),
                            row.getBoolean("is_reported"),
                            row.getBoolean("is_paid")),
                    total.isPresent()
                            ? Optional.of(new Money(total.getAsLong(), row.getString("currency")))
                            : Optional.empty(),
                    row.getBoolean("is_named"));
        });
    }

    /** Ends the questions whose order the ledger shows as paid, and returns the others. */
    private static List<Due> endPaid(JdbcSession session, String account, List<Due> due) throws SQLException {
        byte[] source = IdColumns.column(account);
        Map<String, List<Collected>> byOrder = Batches.list(
                        session,
                        COLLECTED,
                        orders(due),
                        row -> new Collected(
                                row.text("order_id"),
                                row.text("account"),
                                new Money(row.getLong("collected"), row.getString("currency"))),
                        (Object) source)
                .stream()
                .collect(Collectors.groupingBy(Collected::order));
        Predicate<Due> isPaid =
                one -> isPaid(one, byOrder.getOrDefault(one.question().order(), List.of()));
        Batches.updateAll(session, END_PAID, orders(due.stream().filter(isPaid).toList()), (Object) source);
        return due.stream().filter(isPaid.negate()).toList();
    }

    private static List<byte[]> orders(List<Due> due) {
        return IdColumns.columns(due.stream().map(one -> one.question().order()).toList());
    }

    /**
     * Whether the question can end without a query. It can if its own account has money for the order, since these
     * providers take one payment per order number. Money at other accounts ends it if that covers the order's total, or
     * no total is known. That does not apply if a query has already found a payment here, or if the shop has named this
     * account: money elsewhere may be for another shop's order of the same number.
     */
    private static boolean isPaid(Due due, List<Collected> collected) {
        if (collected.stream()
                .anyMatch(one -> one.account().equals(due.question().account()))) {
            return true;
        }
        return !due.question().isPaid()
                && !due.isNamed()
                && due.total()
                        .map(total -> total.minor()
                                <= collected.stream()
                                        .map(Collected::amount)
                                        .filter(amount -> amount.currency().equals(total.currency()))
                                        .mapToLong(Money::minor)
                                        .sum())
                        .orElse(!collected.isEmpty());
    }

    /** The accounts that the shop has named for the order. */
    public Set<String> namedAccounts(String order) {
        return Set.copyOf(transactor.list(
                "find named accounts", row -> row.text("source"), NAMED, (Object) IdColumns.column(order)));
    }

    /** What the shop has last reported through the API. */
    public Optional<ShopOrder.State> reportedState(String order) {
        return transactor.first(
                "read reported order", row -> ShopOrder.State.values()[row.getInt("status")], REPORTED, (Object)
                        IdColumns.column(order));
    }

    /** Whether an event that may move money has brought the transaction to another account of this provider. */
    public boolean isAtAnotherAccount(String account, String provider, String transaction) {
        return !transaction.isEmpty()
                && transactor.exists(
                        "find payment at another account",
                        AT_ANOTHER_ACCOUNT,
                        IdColumns.column(transaction),
                        IdColumns.column(account),
                        provider);
    }

    /** Returns false if the question has changed since it was leased. */
    public boolean answer(Question question, OrderAnswer answer, Next next) {
        return switch (next) {
            case Next.Urgent(Duration delay) -> answer(question, answer, Status.URGENT, question.step(), delay);
            case Next.Scheduled(Duration delay, int step) -> answer(question, answer, Status.SCHEDULED, step, delay);
            case Next.Ended _ -> answer(question, answer, Status.ENDED, OrderQuestions.LAST_STEP, Duration.ZERO);
            case Next.AwaitWebhook(Duration delay) ->
                transactor.update(
                                "leave payment to its webhook",
                                AWAIT_WEBHOOK,
                                answer.kind().code(),
                                TextColumns.error(answer.detail()),
                                delay,
                                IdColumns.column(question.order()),
                                IdColumns.column(question.account()))
                        == 1;
        };
    }

    private boolean answer(Question question, OrderAnswer answer, Status status, int step, Duration delay) {
        return transactor.update(
                        "answer order query",
                        ANSWER,
                        answer.kind().code(),
                        TextColumns.error(answer.detail()),
                        status.ordinal(),
                        step,
                        answer.kind() == OrderAnswer.Kind.NO_ANSWER ? question.failures() + 1 : 0,
                        delay,
                        IdColumns.column(question.order()),
                        IdColumns.column(question.account()),
                        question.version())
                == 1;
    }

    /** Records a turn in which the provider has answered. */
    public void recordSuccess(String account) {
        transactor.update("record answered order queries", SUCCEEDED, TURN_SIZE_MAX, IdColumns.column(account));
    }

    /** Records a turn in which every query has failed. */
    public void recordFailure(String account) {
        transactor.update("record failed order queries", FAILED, FAILURE_GAP, IdColumns.column(account));
    }

    /** Halves the account's turns, and delays the next one. */
    public void slowDown(String account, Duration pause) {
        transactor.update("slow down order queries", SLOW_DOWN, pause, IdColumns.column(account));
    }

    /** The accounts whose queries have all failed for this long, and still do. */
    public Set<String> failing(Duration time) {
        return Set.copyOf(
                transactor.list("find failing order queries", row -> row.text("source"), FAILING, time, FAILURE_GAP));
    }

    /** Adds to the payments that were recovered since the account's last webhook, and returns their number. */
    public int countRecovered(String account, int payments, Optional<Instant> lastWebhook) {
        Instant last = lastWebhook.orElse(Instant.EPOCH);
        byte[] source = IdColumns.column(account);
        return transactor.transaction("count recovered payments", session -> {
            session.update(COUNT_RECOVERED, last, payments, last, source);
            return (int) session.prepare(RECOVERED, source).number();
        });
    }

    /** Records an operator's query. It changes no schedule. */
    public void record(String order, String account, String endpoint, OrderAnswer answer) {
        transactor.update(
                "record order query",
                RECORD,
                IdColumns.column(order),
                IdColumns.column(account),
                endpoint,
                answer.kind().code(),
                TextColumns.error(answer.detail()));
    }

    public List<View> ofOrder(String order) {
        return transactor.list(
                "list order queries",
                row -> new View(
                        row.text("source"),
                        row.getInt("asked"),
                        row.optionalInstant("asked_at"),
                        row.getString("answer"),
                        row.getString("detail"),
                        row.optionalInstant("next_time")),
                OF_ORDER,
                (Object) IdColumns.column(order));
    }

    /** Deletes up to so many questions that have not changed for a week, and returns their number. */
    public int expire(int rowsMax) {
        transactor.update("expire merchants' proofs", MerchantProofStore.EXPIRE);
        return transactor.update("expire order queries", EXPIRE, KEPT, rowsMax);
    }
}
