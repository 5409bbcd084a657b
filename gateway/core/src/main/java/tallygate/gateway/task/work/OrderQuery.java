package tallygate.gateway.task.work;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.callback.Sentence;
import tallygate.callback.handler.OutcomeProbe;

/** A query on the shop's database that checks deliveries by asking whether their order has ever been paid. */
public interface OrderQuery extends OutcomeProbe {
    /**
     * @param detail what the query returned, or its error
     * @param isUnclear the answer is yes, but not every row gave true, 1 or a Unix time. This raises an alert about the
     *     query, and closes only the query's own report that the shop lacks the payment
     */
    record Reply(Answer answer, Sentence detail, boolean isUnclear) {
        public Reply(Answer answer, String detail) {
            this(answer, Sentence.verbatim(detail), false);
        }
    }

    /** What {@link #askAbout} takes to name an order. */
    ProbeParameter parameter();

    /** Leaves out the orders that were not asked about, because the database was slow or kept failing. */
    Map<String, Reply> askAbout(Collection<String> orders);

    String sql();

    /** Changes with the query and with its database. */
    String digest();

    @Override
    default Map<Long, Answer> ask(List<Question> questions) {
        Map<String, Reply> replies =
                askAbout(questions.stream().map(Question::bizId).distinct().toList());
        Map<Long, Answer> answers = new HashMap<>();
        for (Question question : questions) {
            Reply reply = replies.get(question.bizId());
            if (reply != null) {
                answers.put(question.taskId(), reply.answer());
            }
        }
        return answers;
    }
}
