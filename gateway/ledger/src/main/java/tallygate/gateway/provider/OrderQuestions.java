package tallygate.gateway.provider;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Money;

/**
 * Schedules the queries that ask providers whether an open order has been paid, in case its webhook is lost. It holds
 * one order's rows of {@code order_question}, one for each account to ask. The inquiry job makes the queries.
 *
 * <p>Two callers change the rows, in their own transactions. A <em>report</em> is the shop's statement that the order
 * is open, paid or closed, and may <em>name</em> the account at which it is to be paid. A saga <em>awaits</em> the
 * order's payment, and has the providers asked once more before it rolls back.
 */
public final class OrderQuestions {
    /** Stored as the ordinal. */
    public enum Status {
        /** A saga waits for the answer before it rolls back. */
        URGENT,
        SCHEDULED,
        ENDED
    }

    /** A {@code step} beyond every list of delays, so that the next answer is the last. */
    public static final int LAST_STEP = 1_000;

    /** How long a saga waits for its order's turn. At ten queries a second, that is enough for 5,000 carts. */
    private static final Duration TURN_WAIT = Duration.ofMinutes(10);

    /** The answer wakes the saga. It looks by itself too, since a node can stop between the two. */
    private static final Duration RECHECK = Duration.ofMinutes(2);

    private static final String ROWS = """
        SELECT source, is_reported, is_named, is_awaited, status, urgent_since, urgent_until
          FROM order_question WHERE order_no = ?
        """;

    /**
     * When a new report or wait restarts a row's schedule. A query that is urgent, or that has a payment to recover,
     * keeps its time.
     */
    private static final String RESTARTS =
            "status <> {question.urgent} AND NOT is_paid AND (VALUES(is_awaited) OR NOT is_reported)";

    private static final String OPEN = """
        INSERT INTO order_question (order_no, source, endpoint, amount_minor, currency, is_reported, is_named, is_awaited,
                                    status, next_ask_time)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, {question.scheduled}, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
        ON DUPLICATE KEY UPDATE
          version = version + IF(%1$s, 1, 0), step = IF(%1$s, 0, step), failures = IF(%1$s, 0, failures),
          next_ask_time = IF(%1$s, VALUES(next_ask_time), next_ask_time),
          updated_at = IF(%1$s, UTC_TIMESTAMP(3), updated_at),
          status = IF(%1$s, {question.scheduled}, status),
          endpoint = IF(VALUES(is_awaited), VALUES(endpoint), endpoint),
          currency = IF(VALUES(amount_minor) IS NULL, currency, VALUES(currency)),
          amount_minor = COALESCE(VALUES(amount_minor), amount_minor),
          is_reported = is_reported OR VALUES(is_reported), is_named = is_named OR VALUES(is_named),
          is_awaited = is_awaited OR VALUES(is_awaited)
        """.formatted(RESTARTS);

    /**
     * Takes the order, and twice the account that a report names. Another named account may have another shop's order
     * of the same number, or the customer's second try.
     */
    private static final String OF_REPORT = "order_no = ? AND (? = '' OR source = ? OR NOT is_named)";

    private static final String FORGET_REPORT = "UPDATE order_question SET is_reported = FALSE WHERE " + OF_REPORT;

    private static final String CAN_END = "status = {question.scheduled} AND NOT is_paid";

    private static final String END_UNNAMED = """
        UPDATE order_question
           SET status = {question.ended}, is_reported = FALSE, is_awaited = FALSE, version = version + 1
         WHERE order_no = ? AND source <> ? AND NOT is_named AND %s
        """.formatted(CAN_END);

    private static final String END = """
        UPDATE order_question
           SET step = IF(is_paid, step, %1$d), version = version + IF(%2$s, 1, 0), status = IF(%2$s, {question.ended}, status)
         WHERE %3$s
        """.formatted(LAST_STEP, CAN_END, OF_REPORT);

    private static final String ASK_ONCE_MORE = """
        UPDATE order_question
           SET step = %d, failures = 0, version = version + 1, next_ask_time = UTC_TIMESTAMP(3),
               updated_at = UTC_TIMESTAMP(3), status = IF(status = {question.urgent}, status, {question.scheduled})
         WHERE %s AND (is_reported OR is_awaited) AND NOT is_paid AND answer <> 'closed' AND step < ?
        """.formatted(LAST_STEP, OF_REPORT);

    private static final String ASK_URGENTLY = """
        INSERT INTO order_question (order_no, source, endpoint, is_awaited, status, step, next_ask_time, urgent_since, urgent_until)
        VALUES (?, ?, ?, TRUE, {question.urgent}, %d, UTC_TIMESTAMP(3), UTC_TIMESTAMP(3),
                UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
        ON DUPLICATE KEY UPDATE
          endpoint = VALUES(endpoint), is_awaited = TRUE, status = {question.urgent}, failures = 0, version = version + 1,
          next_ask_time = VALUES(next_ask_time), urgent_since = VALUES(urgent_since),
          urgent_until = VALUES(urgent_until), updated_at = UTC_TIMESTAMP(3)
        """.formatted(LAST_STEP);

    /** Makes way for the sagas that still wait. The order is asked about all the same. */
    private static final String GIVE_WAY = """
        UPDATE order_question SET status = {question.scheduled}
         WHERE order_no = ? AND source = ? AND status = {question.urgent} AND urgent_until <= UTC_TIMESTAMP(3)
        """;

    private record Question(
            String account,
            boolean isReported,
            boolean isNamed,
            boolean isAwaited,
            Status status,
            Instant urgentSince,
            Instant urgentUntil) {
        boolean isUrgent() {
            return status == Status.URGENT;
        }
    }

    private final JdbcSession session;
    private final byte[] order;
    private final AskableAccounts accounts;
    private final List<Question> questions;

    private OrderQuestions(JdbcSession session, byte[] order, AskableAccounts accounts, List<Question> questions) {
        this.session = session;
        this.order = order;
        this.accounts = accounts;
        this.questions = questions;
    }

    /**
     * Takes no statement unless open orders are asked about, and neither do the other methods.
     *
     * @param order in its column form
     */
    public static OrderQuestions read(JdbcSession session, byte[] order, AskableAccounts accounts) throws SQLException {
        if (!accounts.isOn()) {
            return new OrderQuestions(session, order, AskableAccounts.NONE, List.of());
        }
        List<Question> questions = session.prepare(ROWS, order)
                .list(row -> new Question(
                        row.text("source"),
                        row.getBoolean("is_reported"),
                        row.getBoolean("is_named"),
                        row.getBoolean("is_awaited"),
                        Status.values()[row.getInt("status")],
                        row.optionalInstant("urgent_since").orElse(Instant.MIN),
                        row.optionalInstant("urgent_until").orElse(Instant.MIN)));
        return new OrderQuestions(session, order, accounts, questions);
    }

    private List<String> accounts(Predicate<Question> which) {
        return questions.stream().filter(which).map(Question::account).toList();
    }

    /** Whether a report has opened queries, which may have ended since. */
    public boolean isReported() {
        return questions.stream().anyMatch(Question::isReported);
    }

    /**
     * The shop reports the order as open. A repeated report restarts nothing.
     *
     * @param named the account that the report names, which must be askable; empty if it names none
     * @param reopens the last report had another status, as when a customer tries again
     * @return the accounts that are asked; none if there are too many, or their queries have ended
     */
    public List<String> reportOpen(String named, Optional<Money> total, boolean reopens) throws SQLException {
        if (reopens && isReported()) {
            session.update(FORGET_REPORT, order, named, IdColumns.column(named));
        }
        List<String> chosen = List.of(named);
        if (named.isEmpty()) {
            List<String> namedEarlier = accounts(Question::isNamed);
            chosen = accounts.choose(
                    namedEarlier.isEmpty() ? accounts(one -> one.isReported() || one.isAwaited()) : namedEarlier);
        } else if (!questions.isEmpty()) {
            session.update(END_UNNAMED, order, IdColumns.column(named));
        }
        for (String account : chosen) {
            open(account, total, true, !named.isEmpty());
        }
        List<String> ended = accounts(one -> !reopens && one.isReported() && one.status() == Status.ENDED);
        return chosen.stream().filter(account -> !ended.contains(account)).toList();
    }

    /** @param named the account that the report names; empty if it names none */
    public void reportPaid(String named) throws SQLException {
        if (!questions.isEmpty()) {
            session.update(END, order, named, IdColumns.column(named));
        }
    }

    /**
     * The shop reports the order as closed or failed, so its accounts are asked one last time.
     *
     * @param isRepeat the order's last report had this status too. It may have been about another account
     */
    public void reportClosed(String named, boolean isRepeat) throws SQLException {
        if (!questions.isEmpty() && !(isRepeat && named.isEmpty())) {
            session.update(
                    ASK_ONCE_MORE, order, named, IdColumns.column(named), isRepeat ? LAST_STEP : Integer.MAX_VALUE);
        }
    }

    /** A saga begins to wait for the order's payment. */
    public void beginWait(Money price) throws SQLException {
        for (String account : accounts.choose(accounts(Question::isNamed))) {
            open(account, Optional.of(price), false, false);
        }
    }

    private void open(String account, Optional<Money> total, boolean isReport, boolean isNamed) throws SQLException {
        session.update(
                OPEN,
                order,
                IdColumns.column(account),
                accounts.endpoints().get(account),
                total.map(Money::minor),
                total.map(Money::currency).orElse(""),
                isReport,
                isNamed,
                !isReport,
                accounts.delays().getFirst());
    }

    /**
     * A saga is about to roll back, so each account is asked once after its deadline. That includes those which the shop
     * has not named, since the customer may have chosen another way to pay. Idempotent.
     *
     * @return how long the saga waits before it looks again; empty if it may roll back
     */
    public Optional<Duration> askBeforeRollback(Instant deadline, Instant now) throws SQLException {
        List<Duration> waits = new ArrayList<>();
        List<String> all = accounts.choose(List.of());
        for (String account : all.isEmpty() ? accounts.choose(accounts(Question::isNamed)) : all) {
            byte[] source = IdColumns.column(account);
            Optional<Question> asked = questions.stream()
                    .filter(one ->
                            one.account().equals(account) && !one.urgentSince().isBefore(deadline))
                    .findFirst();
            if (asked.isEmpty()) {
                session.update(ASK_URGENTLY, order, source, accounts.endpoints().get(account), TURN_WAIT);
                waits.add(TURN_WAIT);
            } else if (asked.get().isUrgent() && now.isBefore(asked.get().urgentUntil())) {
                waits.add(Duration.between(now, asked.get().urgentUntil()));
            } else if (asked.get().isUrgent()) {
                session.update(GIVE_WAY, order, source);
            }
        }
        return waits.stream().max(Duration::compareTo).map(wait -> Collections.min(List.of(wait, RECHECK)));
    }
}
