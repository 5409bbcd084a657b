package tallygate.gateway.database;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.gateway.cli.support.KeyPairs;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.schema.ReleasedSchema;
import tallygate.gateway.task.TaskIds;

/**
 * The database of a gateway that has run version 0.2.0 for 400 days, built in SQL. Tasks have the columns and flags that this release
 * writes. Migrating it afterwards runs every later migration over its rows.
 *
 * <p>The tasks come in rounds of ten. Round {@code N}, written with nine digits, has a Stripe Checkout of USD 10.99 for order
 * {@code S-N} with a refund of 2.74, payments of 10.99 through WeChat Pay ({@code W-N}), Alipay ({@code A-N}, which also ran a saga) and
 * Adyen ({@code D-N}), and one of the shop's own tasks. Every hundredth Adyen payment has failed. WeChat Pay has a statement for each
 * day. Payloads older than 90 days are gone; the rest are not encrypted, although the data keys of two wrapping keys exist.
 */
public final class AgedInstallation {
    public static final String STRIPE_SECRET = "whsec_aged0123456789abcdef0123456789";
    public static final int DAYS = 400;

    private static final int ROUNDS_PER_STATEMENT = 1_000;
    private static final String OLD_KEY = "the wrapping key of last year...";
    private static final String NEW_KEY = "the wrapping key of this year...";
    private static final List<String> ROUTES = List.of("orders", "fulfil", "mail");

    /**
     * One task of a round. In texts, {@code #} stands for the round's number.
     *
     * @param effect empty if the task books nothing
     * @param ids by which the provider knows the payment; the last is stored as the task's reference on Stripe
     */
    private record Task(
            String source,
            String order,
            String type,
            String transaction,
            int amount,
            String currency,
            String effect,
            int flags,
            String ids) {
        String provider() {
            return source.equals("shop") ? "" : source.replaceFirst("@.*", "");
        }

        String route() {
            return source.equals("shop") ? "mail" : source.endsWith("@fulfil") ? "fulfil" : "orders";
        }
    }

    /** Flags of version 0.2.0: booked on an every-event route, and from a live account where the provider says so. */
    private static final int BOOKED = 73;

    private static final int LIVE = 1 << 16;
    private static final int SIBLING = 1 << 5;
    private static final int BOOKED_ON_ADDITIONAL_ROUTE = 13;

    private static final List<Task> ROUND = List.of(
            new Task(
                    "stripe",
                    "S-#",
                    "payment_intent.succeeded",
                    "pi_#",
                    1099,
                    "USD",
                    "paid",
                    BOOKED | LIVE,
                    "pi_# ch_#"),
            new Task(
                    "stripe", "S-#", "charge.succeeded", "ch_#", 1099, "USD", "", BOOKED | LIVE | SIBLING, "ch_# pi_#"),
            new Task(
                    "stripe",
                    "S-#",
                    "checkout.session.completed",
                    "cs_#",
                    1099,
                    "USD",
                    "",
                    BOOKED | LIVE | SIBLING,
                    "pi_#"),
            new Task("stripe", "S-#", "refund.created", "re_#", 274, "USD", "refunded", BOOKED | LIVE, "ch_# pi_#"),
            new Task("stripe", "S-#", "charge.refunded", "ch_#", 274, "USD", "", BOOKED | LIVE, "ch_# pi_#"),
            new Task("wechatpay-v3", "W-#", "TRANSACTION.SUCCESS", "4200#", 1099, "CNY", "paid", BOOKED, "4200#"),
            new Task("alipay", "A-#", "trade_status_sync", "2026#", 1099, "CNY", "paid", BOOKED, "2026#"),
            new Task(
                    "alipay@fulfil",
                    "A-#",
                    "trade_status_sync",
                    "2026#",
                    1099,
                    "CNY",
                    "paid",
                    BOOKED_ON_ADDITIONAL_ROUTE,
                    "2026#"),
            new Task("adyen", "D-#", "AUTHORISATION", "8815#", 1099, "EUR", "paid", BOOKED | LIVE, "8815#"),
            new Task("shop", "S-#", "", "", 0, "", "", 0, ""));

    private static final String TASKS = """
        INSERT INTO async_task (id, source, endpoint, provider, route, lane, biz_type, biz_id, event_id, event_type, provider_txn_id,
               amount_minor, currency, occurred_at, content_digest, effect_key, effect_of, status, attempts, lease_epoch, last_error,
               next_retry_time, created_at, updated_at, request_method, request_target, request_headers, remote_address, payload,
               payment_flags, payment_facts, payment_ref)
        SELECT first_id + slot, source, provider, provider, route, lane, biz_type, REPLACE(biz_id, '#', n), CONCAT('evt_', LEFT(SHA2(n, 256), 32), slot),
               type, REPLACE(txn, '#', n), NULLIF(amount, 0), currency, at, UNHEX(SHA2(CONCAT(n, slot), 256)),
               NULLIF(REPLACE(effect, '#', n), ''), IF(flags & %1$d, first_id, NULL), IF(%2$s, 3, 2), 1, 1, IF(%2$s, 'HTTP 400', NULL),
               at, at, at, 'POST', CONCAT('/callbacks/', provider), IF(is_recent OR %2$s, 'Content-Type: application/json\\n', NULL),
               '192.0.2.1', IF(is_recent OR %2$s, CONCAT('{"id":"', n, '","padding":"', REPEAT('x', 300), '"}'), NULL),
               flags, NULLIF(REPLACE(facts, '#', n), ''), NULLIF(REPLACE(ref, '#', n), '')
          FROM %%s rounds JOIN %%s task
         ORDER BY 1
        """.formatted(SIBLING, "(source = 'adyen' AND seq MOD 100 = 0)");

    private static final List<String> DEPENDENT_ROWS = List.of("""
        INSERT INTO payment_reference (task_id, reference) SELECT first_id + 3, CONCAT('ch_', n) FROM %s rounds
        """, """
        INSERT INTO task_attempt (task_id, lease_epoch, outcome, last_outcome, error, ended_at)
        SELECT first_id + 8, 1, 'failed', 1, 'HTTP 400', at FROM %s rounds WHERE seq MOD 100 = 0
        """, """
        INSERT INTO saga_instance (id, saga_id, saga_type, version, task_id, biz_id, status, current_step, payload, attempts,
               next_retry_time, created_at, updated_at, ended_at)
        SELECT seq + 1, CONCAT('sg', n), 'order-create', 1, first_id + 7, CONCAT('A-', n), 2, 1,
               CONCAT('{"event":{"bizId":"A-', n, '"}}'), 1, at, at, at, at
          FROM %s rounds
        """, """
        INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, tries, response, created_at, updated_at)
        SELECT CONCAT('sg', n, ':s1'), CONCAT('sg', n), 1, 'stock', 1, 1, '{}', at, at FROM %s rounds
        """, """
        INSERT INTO statement_row (file_id, line, source, bill_day, row_key, kind, txn, order_no, effects, gross_minor, currency,
               fee, fee_currency, word, occurred_at, verdict, task_id)
        SELECT TO_DAYS(at + INTERVAL 8 HOUR), seq, 'wechatpay-v3', DATE(at + INTERVAL 8 HOUR), UNHEX(SHA2(n, 256)), 0,
               CONCAT('4200', n), CONCAT('W-', n), CONCAT('paid:4200', n), 1099, 'CNY', 0.07, 'CNY', 'SUCCESS', at, '', first_id + 5
          FROM %s rounds
        """);

    private static final List<String> SUMMARIES = List.of(
            """
            INSERT INTO statement_file (id, source, format, bill_day, file_name, sha256, status, lines_done, rows_new, taken_by, ended_at)
            SELECT file_id, source, 'wechat', bill_day, CONCAT(bill_day, '.csv'), UNHEX(SHA2(file_id, 256)), 1, MAX(line), COUNT(*),
                   'folder', MAX(occurred_at)
              FROM statement_row GROUP BY file_id, source, bill_day
            """,
            "INSERT INTO live_account (source) VALUES ('stripe'), ('adyen')",
            "ANALYZE TABLE async_task, payment_reference, task_attempt, saga_instance, saga_log, statement_row,"
                    + " statement_file");

    private AgedInstallation() {}

    /** Replaces the database's content. It has the schema of version 0.2.0 until a gateway starts or it is migrated. */
    public static void build(TestDatabase database, int tasks) throws SQLException {
        ReleasedSchema.recreate(database, ReleasedSchema.V0_2_0);
        int rounds = tasks / ROUND.size();
        Duration age = Duration.ofDays(DAYS);
        long firstMillis = Instant.now().minus(age).toEpochMilli() - TaskIds.EPOCH_MILLIS;
        try (Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, 0);
            for (String route : ROUTES) {
                sql.execute(
                        "INSERT INTO lane (lane, route) VALUES (%d, '%s')".formatted(ROUTES.indexOf(route) + 1, route));
            }
            for (int first = 0; first < rounds; first += ROUNDS_PER_STATEMENT) {
                int last = Math.min(rounds, first + ROUNDS_PER_STATEMENT) - 1;
                String some = rounds(first, last, firstMillis, age.toMillis() / rounds);
                sql.execute(TASKS.formatted(some, round()));
                for (String insert : DEPENDENT_ROWS) {
                    sql.execute(insert.formatted(some));
                }
            }
            for (String statement : SUMMARIES) {
                sql.execute(statement);
            }
            addMonthlyKeys(database, sql);
        }
    }

    /** A configuration that fits the rows, without {@code server} and {@code data-dir}. Route {@code orders} calls the receiver. */
    public static String configuration(TestDatabase database, String receiverUrl) {
        return """
            mode: production
            database: { url: "%s", username: %s, password: "%s" }
            privacy:
              keys: [{ id: new, key: "%s" }, { id: old, key: "%s" }]
            endpoints:
              - { name: stripe, provider: stripe, secrets: [%6$s, whsec_previous0123456789abcdef], route: orders }
              - { name: adyen, provider: adyen, secrets: ["%8$s"], capture: automatic, route: orders }
              - { name: wechatpay-v3, provider: wechatpay-v3, opened: 2020-01-01, api-v3-key: "%9$s", public-keys: { PUB_KEY_ID_1: "%10$s" }, route: orders }
              - { name: alipay, provider: alipay, merchant-id: none, public-key: "%10$s", route: orders, additional-routes: [fulfil] }
            routes:
              orders: { effects: every-event, handler: { kind: http, url: "%7$s", secret: %6$s } }
              fulfil: { events: ["effect:paid"], handler: { kind: saga, saga: order-create } }
              mail: { handler: { kind: log } }
            sagas:
              participants: { stock: { url: "%7$s", secret: %6$s } }
              definitions:
                order-create: { version: 1, steps: [{ name: stock, participant: stock, action: /freeze, compensation: /unfreeze }] }
            statements:
              wechatpay-v3: { format: wechat }
            """.formatted(
                database.settings().url(),
                database.settings().username(),
                database.settings().password(),
                base64(NEW_KEY),
                base64(OLD_KEY),
                STRIPE_SECRET,
                receiverUrl,
                "5A".repeat(32),
                "0123456789abcdef".repeat(2),
                KeyPairs.keyPair(new SecureRandom(), "RSA", 2048).publicKey().replace("\n", "\\n"));
    }

    private static String base64(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.US_ASCII));
    }

    private static String rounds(int first, int last, long firstMillis, long millisApart) {
        return """
            (SELECT seq, LPAD(seq, 9, '0') AS n, millis << 22 AS first_id, TIMESTAMP('2020-01-01') + INTERVAL millis * 1000 MICROSECOND AS at,
                    millis > %d AS is_recent
               FROM (SELECT seq, %d + seq * %d AS millis FROM %s numbers) timed)\
            """.formatted(
                firstMillis + Duration.ofDays(DAYS - 90).toMillis(), firstMillis, millisApart, Numbers.of(first, last));
    }

    private static String round() {
        return IntStream.range(0, ROUND.size())
                .mapToObj(AgedInstallation::select)
                .collect(Collectors.joining(" UNION ALL ", "(", ")"));
    }

    private static String select(int slot) {
        Task task = ROUND.get(slot);
        return """
            SELECT %d AS slot, '%s' AS source, '%s' AS provider, '%s' AS route, %d AS lane, '%s' AS biz_type, '%s' AS biz_id, '%s' AS type,
                   '%s' AS txn, %d AS amount, '%s' AS currency, '%s' AS effect, %d AS flags, '%s' AS facts, '%s' AS ref\
            """.formatted(
                        slot,
                        task.source(),
                        task.provider(),
                        task.route(),
                        ROUTES.indexOf(task.route()) + 1,
                        task.provider().isEmpty() ? "mail" : task.type().contains("refund") ? "refund" : "payment",
                        task.order(),
                        task.type(),
                        task.transaction(),
                        task.amount(),
                        task.currency(),
                        task.effect().isEmpty() ? "" : task.source() + ":" + task.effect() + ":" + task.transaction(),
                        task.flags(),
                        Stream.of(task.ids().split(" "))
                                .filter(id -> !id.isEmpty())
                                .sorted(Comparator.reverseOrder())
                                .map(id -> "id: " + id + "\n")
                                .collect(Collectors.joining()),
                        task.source().equals("stripe") ? task.ids().replaceFirst(".* ", "") : "");
    }

    private static void addMonthlyKeys(TestDatabase database, Statement sql) throws SQLException {
        for (String id : List.of("old", "new")) {
            byte[] key = (id.equals("old") ? OLD_KEY : NEW_KEY).getBytes(StandardCharsets.US_ASCII);
            var wrapping = new WrappingKeys(Map.of(id, WrappingKeys.key(key)));
            try (Database stores = Database.open(database.settings(), wrapping, System::nanoTime)) {
                for (int month = 0; month < 6; month++) {
                    stores.vault().prepare();
                    sql.execute("UPDATE payload_key SET created_at = created_at - INTERVAL 1 MONTH");
                }
            }
        }
    }
}
