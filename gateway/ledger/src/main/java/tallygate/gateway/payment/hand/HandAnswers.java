package tallygate.gateway.payment.hand;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.HandQuestion.Answer;
import tallygate.gateway.payment.HandQuestion.Outcome;
import tallygate.gateway.payment.PaymentTask;

/**
 * Keeps, during one booking transaction, the questions to operators whether a provider's movement and a hand booking
 * are the same money. It reads the answers that were given, asks new questions, and closes outdated ones. Each question
 * is a {@code booked-by-hand} discrepancy, normally with a held task. All changes go into {@link HandActions}.
 */
public final class HandAnswers {
    /**
     * @param resolved those whose discrepancy an operator has resolved
     * @param inherited the discrepancies for which version 0.5.0 holds tasks. It stored no pair
     * @param closed the resolved discrepancies of the same orders, which are all that it kept of an answer
     */
    public record Stored(
            List<HandQuestion> questions,
            Set<HandQuestion.Id> resolved,
            List<Inherited> inherited,
            List<Inherited> closed) {
        public static final Stored NONE = new Stored(List.of(), Set.of(), List.of(), List.of());
    }

    /**
     * A question that version 0.5.0 asked, of which only its discrepancy was stored.
     *
     * @param reference the effect that waits. The order and amount are the hand booking's
     */
    public record Inherited(String account, String reference, long task, String order, long minor) {
        public HandQuestion.Id id() {
            return new HandQuestion.Id(account, reference);
        }
    }

    private static final Sentence OUTDATED = Sentence.of("outcome.note.question-gone");

    private final Map<HandQuestion.Id, HandQuestion> questions = new LinkedHashMap<>();
    private final Set<HandQuestion.Id> current = new HashSet<>();
    private final Stored stored;
    private final HandActions actions;

    HandAnswers(Stored stored, HandActions actions) {
        this.stored = stored;
        this.actions = actions;
        stored.questions().forEach(question -> questions.put(question.id(), question));
    }

    /** Stores the answer to the pair's open question, if there is one. */
    void read(HandPair pair, List<PaymentTask> tasks) {
        tasks.stream().filter(PaymentTask::awaitsAnswer).forEach(task -> adopt(pair, task));
        open(pair).ifPresent(question -> given(question, tasks).ifPresent(answer -> answer(question, answer)));
    }

    /** Whether the answer is "same money", even if {@link #read} has not stored it yet. */
    boolean isSame(HandPair pair, List<PaymentTask> tasks) {
        return open(pair)
                .flatMap(question -> given(question, tasks))
                .orElse(to(pair))
                .isSame();
    }

    /** Releasing a task says "another movement", and resolving a task or the discrepancy "same money". */
    private Optional<Answer> given(HandQuestion question, List<PaymentTask> tasks) {
        List<PaymentTask> waiting =
                tasks.stream().filter(PaymentTask::awaitsAnswer).toList();
        if (waiting.stream().noneMatch(task -> task.id().value() == question.task())) {
            return Optional.empty();
        }
        if (waiting.stream().anyMatch(task -> !task.isHeld() && !task.isRejected())) {
            return Optional.of(Answer.ANOTHER);
        }
        if (waiting.stream().anyMatch(PaymentTask::isRejected)) {
            return Optional.of(Answer.SAME_UNDELIVERED);
        }
        return stored.resolved().contains(question.id())
                ? Optional.of(question.isInherited() ? Answer.SAME_UNDELIVERED : Answer.SAME)
                : Optional.empty();
    }

    /** A question of version 0.5.0 is about the likeliest pair with the order and amount that it names. */
    private void adopt(HandPair pair, PaymentTask task) {
        for (Inherited old : stored.inherited()) {
            if (old.task() == task.id().value()
                    && !questions.containsKey(old.id())
                    && open(pair).isEmpty()
                    && old.order().equals(pair.booking().order())
                    && old.minor() == pair.booking().amount().minor()) {
                save(HandQuestion.of(
                                pair,
                                old.task(),
                                task.fact().isAdjustment() ? Outcome.DROP_ADJUSTMENT : Outcome.REPLACE)
                        .under(old.reference()));
            }
        }
    }

    /** Whether version 0.5.0 has had an answer about the booking while this effect waited. */
    boolean hadAnswer(HandBooking booking, EffectKey waited) {
        return stored.closed().stream()
                .anyMatch(old -> old.reference().equals(waited.toString())
                        && old.account().equals(booking.account())
                        && old.order().equals(booking.order())
                        && old.minor() == booking.amount().minor());
    }

    private void answer(HandQuestion question, Answer answer) {
        save(question.with(answer));
        close(question, Sentence.of(answer == Answer.ANOTHER ? "note.another-movement" : "note.same-movement"));
    }

    private Optional<HandQuestion> open(HandPair pair) {
        return questions.values().stream()
                .filter(question -> question.answer() == Answer.NONE && question.shows(pair))
                .findFirst();
    }

    /**
     * The answer about the pair; {@code NONE} if there is none. "Same money" lapses if an order or amount changes
     * before it is applied, since it would then do something else.
     */
    Answer to(HandPair pair) {
        return questions.values().stream()
                .filter(question -> question.answer().isSame()
                        ? question.shows(pair)
                        : question.isAbout(pair) && question.answer() != Answer.NONE)
                .map(HandQuestion::answer)
                .findFirst()
                .orElse(Answer.NONE);
    }

    /** The orders of the hand bookings that an operator has called the same money as a movement without one. */
    Stream<String> confirmedOrders() {
        return questions.values().stream()
                .filter(question -> question.answer().isSame()
                        && question.movement().order().isEmpty())
                .map(question -> question.booking().order())
                .filter(order -> !order.isEmpty());
    }

    private List<HandQuestion> about(HandBooking booking) {
        return questions.values().stream()
                .filter(question -> question.isAbout(booking))
                .toList();
    }

    void ask(HandPair pair, long task, Outcome outcome) {
        HandQuestion question =
                open(pair).filter(HandQuestion::isInherited).orElse(HandQuestion.of(pair, task, outcome));
        current.add(question.id());
        if (!question.equals(questions.get(question.id()))) {
            save(question);
            actions.findings.add(HandFindings.of(question));
        }
    }

    /** Closes the open questions of these tasks that were not asked again. */
    void closeOthers(Set<Long> tasks) {
        questions.values().stream()
                .filter(question -> question.answer() == Answer.NONE
                        && tasks.contains(question.task())
                        && !current.contains(question.id()))
                .forEach(question -> close(question, OUTDATED));
        stored.inherited().stream()
                .filter(old -> !current.contains(old.id()))
                .forEach(
                        old -> actions.closings.add(new HandActions.Closing(old.account(), old.reference(), OUTDATED)));
    }

    /** An adjustment that was voided, replaced or confirmed by the provider no longer counts twice. */
    void closeWarnings(HandBooking adjustment) {
        about(adjustment).stream()
                .filter(question -> question.answer() == Answer.NOT_NEEDED)
                .forEach(question -> close(question, OUTDATED));
    }

    private void save(HandQuestion question) {
        questions.put(question.id(), question);
        actions.questions.add(question);
    }

    private void close(HandQuestion question, Sentence how) {
        actions.closings.add(new HandActions.Closing(question.account(), question.reference(), how));
    }
}
