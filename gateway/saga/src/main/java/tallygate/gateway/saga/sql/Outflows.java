package tallygate.gateway.saga.sql;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.store.LaneIds;

/**
 * A quick test of whether an order has any refund, dispute or other negative entry, so that {@link MoneyStandings}
 * examines only such orders. Every paid saga asks before its irreversible step, so concurrent callers share one query.
 */
final class Outflows {
    enum Found {
        NONE,
        /** Money has gone back, or a refund has been announced and may be pending. */
        SOME,
        /** A refund or dispute is acknowledged, and not yet booked. */
        UNBOOKED
    }

    private static final String IS_UNBOOKED = """
        t.biz_type IN ('refund', 'dispute') AND t.status = {task.pending} AND t.wait_reason <> {wait.held} AND t.lane = %s
        """.formatted(LaneIds.BOOKING);

    /**
     * One statement, so that a refund cannot slip from the tasks to the ledger unseen. It may name only its payment.
     */
    private static final MultiRowSql FIND = MultiRowSql.of("""
        SELECT t.biz_id AS order_id, %1$s AS is_unbooked, '' AS paused_route
          FROM async_task t FORCE INDEX (k_biz)
         WHERE t.biz_id IN ((…)) AND t.biz_type IN ('refund', 'dispute')
         UNION ALL
        SELECT e.order_id, 1, ''
          FROM ledger_entry e FORCE INDEX (k_order) STRAIGHT_JOIN async_task t FORCE INDEX (k_payment) ON t.payment_ref = e.payment_id
         WHERE e.order_id IN ((…)) AND %1$s
         UNION ALL
        SELECT order_id, 0, '' FROM ledger_entry FORCE INDEX (k_order) WHERE order_id IN ((…)) AND delta_minor < 0
         UNION ALL
        SELECT '', 0, route FROM lane WHERE paused_at IS NOT NULL
        """.formatted(IS_UNBOOKED), "?");

    /** @param pausedRoutes all that an operator has paused. They come with the same statement, to save another */
    record Answer(Found found, List<String> pausedRoutes) {}

    private record Question(byte[] order, CompletableFuture<Answer> answer) {}

    private final Transactor transactor;
    private final Batcher<Question> questions;

    Outflows(Transactor transactor) {
        this.transactor = transactor;
        this.questions = new Batcher<>(Batcher.PLATFORM_THREADS, question -> question.order().length, this::answer);
    }

    /** The query begins after this call, so it sees whatever was committed before. */
    Answer of(byte[] order) {
        var question = new Question(order, new CompletableFuture<>());
        questions.add(question);
        return Batcher.await(question.answer());
    }

    private void answer(List<Question> batch) {
        try {
            Function<byte[], Answer> answers =
                    transactor.read("find money that went back", session -> find(session, batch));
            batch.forEach(one -> one.answer().complete(answers.apply(one.order())));
        } catch (RuntimeException | Error e) {
            batch.forEach(one -> one.answer().completeExceptionally(e));
        }
    }

    private static Function<byte[], Answer> find(JdbcSession session, List<Question> batch) throws SQLException {
        Object[] orders =
                Batches.parts(batch).getFirst().stream().map(Question::order).toArray();
        Params params = session.prepare(FIND.exactly(orders.length), orders)
                .addAll(orders)
                .addAll(orders);
        Map<ByteBuffer, Found> found = new HashMap<>();
        List<String> paused = new ArrayList<>();
        params.forEach(row -> {
            String route = row.getString("paused_route");
            if (route.isEmpty()) {
                found.merge(
                        ByteBuffer.wrap(row.getBytes("order_id")),
                        row.getBoolean("is_unbooked") ? Found.UNBOOKED : Found.SOME,
                        (one, other) -> one == Found.UNBOOKED ? one : other);
            } else {
                paused.add(route);
            }
        });
        return order -> new Answer(found.getOrDefault(ByteBuffer.wrap(order), Found.NONE), paused);
    }
}
