package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.provider.WaitingSagas;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore.Next;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore.Question;
import tallygate.gateway.task.intake.MissedWebhook;

/**
 * Finds payments whose webhook was lost, by asking providers about the orders that the shop has reported as open or
 * that a saga waits for. {@link InquiryJob} calls {@link #round}, always from one thread.
 *
 * <p>A <em>turn</em> is one account's batch of due queries, sized to its rate limit. {@link OrderLookup} makes each
 * query and recovers a payment, and {@link OrderSchedule} says when to ask again. Each turn has a thread of its own, so
 * a provider that hangs delays neither another account nor another inquiry.
 */
public final class OpenOrderQueries {
    private static final Logger log = LoggerFactory.getLogger(OpenOrderQueries.class);

    /** As long as the job rests on an idle node. */
    private static final Duration HORIZON = Duration.ofSeconds(30);

    /** How long a round waits for its turns. Those that take longer go on meanwhile. */
    private static final Duration ROUND_TIME = Duration.ofMillis(500);

    private static final Duration RATE_LIMIT_PAUSE_MIN = Duration.ofSeconds(5);
    private static final Duration RATE_LIMIT_PAUSE_MAX = Duration.ofMinutes(10);

    /** Hears of the orders that a turn has recovered, and of their payments. A combined order has several. */
    @FunctionalInterface
    public interface Listener {
        void recovered(String account, String endpoint, int orders, List<MissedWebhook> payments);
    }

    private final OrderQuestionStore store;
    private final OrderLookup lookup;
    private final MerchantProofs proofs;
    private final WaitingSagas sagas;
    private final Supplier<AskableAccounts> accounts;
    private final Listener listener;
    private final Map<String, Future<Integer>> running = new HashMap<>();

    public OpenOrderQueries(
            OrderQuestionStore store,
            OrderLookup lookup,
            MerchantProofs proofs,
            WaitingSagas sagas,
            Supplier<AskableAccounts> accounts,
            Listener listener) {
        this.store = store;
        this.lookup = lookup;
        this.proofs = proofs;
        this.sagas = sagas;
        this.accounts = accounts;
        this.listener = listener;
    }

    /** Takes the turns that are due. Returns the time until the next one; empty if none is due soon. */
    public Optional<Duration> round() throws InterruptedException {
        AskableAccounts askable = accounts.get();
        Map<String, Duration> turns =
                askable.isOn() ? store.turns(askable.endpoints().keySet(), HORIZON) : Map.of();
        turns.forEach((account, wait) -> {
            if (!wait.isPositive()) {
                running.computeIfAbsent(account, _ -> start(() -> turn(account, askable)));
            }
        });
        if (running.isEmpty()) {
            return turns.values().stream().min(Duration::compareTo);
        }
        try {
            awaitTurns();
        } catch (InterruptedException e) {
            running.values().forEach(turn -> turn.cancel(true));
            running.clear();
            throw e;
        }
        return Optional.of(Duration.ZERO);
    }

    private void awaitTurns() throws InterruptedException {
        long millis = ROUND_TIME.toMillis();
        for (var turn : Map.copyOf(running).entrySet()) {
            try {
                turn.getValue().get(millis, TimeUnit.MILLISECONDS);
                running.remove(turn.getKey());
            } catch (TimeoutException _) {
                millis = 0;
            } catch (ExecutionException e) {
                running.remove(turn.getKey());
                throw unchecked(e);
            }
        }
    }

    /**
     * Makes the account's due queries and at most one test query of {@link MerchantProofs}, and slows the account down
     * if the provider limits the rate. Returns the number of requests.
     */
    private int turn(String account, AskableAccounts askable) throws InterruptedException {
        String usual = Objects.requireNonNull(askable.endpoints().get(account));
        OrderQuestionStore.Turn turn =
                store.takeTurn(account, lookup.requestsPerOrder(usual)).orElse(null);
        if (turn == null) {
            return 0;
        }
        var requests = new TurnRequests(lookup.tools(), turn.perSecond());
        List<OrderAnswer> answers =
                turn.questions().isEmpty() ? List.of() : ask(turn.questions(), usual, askable, requests.tools());
        if (answers.stream().anyMatch(answer -> answer.kind() == OrderAnswer.Kind.UNKNOWN)) {
            proofs.request(account, usual);
        }
        Optional<Duration> pause = answers.stream()
                .filter(OrderAnswer::isRateLimited)
                .flatMap(answer -> answer.pause().stream())
                .max(Duration::compareTo);
        if (pause.isEmpty()) {
            pause = proofs.tryOne(account, usual, requests.tools());
        }
        store.charge(account, requests.count() - turn.paidFor());
        recordTurn(account, usual, answers, pause);
        return requests.count();
    }

    private List<OrderAnswer> ask(List<Question> questions, String usual, AskableAccounts askable, QueryTools tools)
            throws InterruptedException {
        // The stored endpoint may have been removed, or have lost its keys.
        Function<Question, String> endpoint =
                question -> lookup.canAsk(question.endpoint()) ? question.endpoint() : usual;
        List<Future<Found>> responses = questions.stream()
                .map(question -> start(() -> lookup.query(endpoint.apply(question), question.order(), tools)))
                .toList();
        Set<String> awaited = sagas.among(questions.stream()
                .filter(question -> !question.isReported())
                .map(Question::order)
                .toList());
        List<OrderAnswer> answers = new ArrayList<>();
        for (int i = 0; i < questions.size(); i++) {
            Question question = questions.get(i);
            boolean isUrgent = question.urgentFor().isPresent();
            OrderAnswer answer = settle(question, endpoint.apply(question), result(responses.get(i)));
            answers.add(answer);
            Next next = OrderSchedule.next(question, answer, awaited.contains(question.order()), askable.delays());
            if (store.answer(question, answer, next) && isUrgent && !(next instanceof Next.Urgent)) {
                sagas.wake(question.order());
            }
        }
        return answers;
    }

    /** One order that cannot be stored must not keep the others of its turn from their answers. */
    private OrderAnswer settle(Question question, String endpoint, Found found) throws InterruptedException {
        try {
            return lookup.settle(
                    new OrderLookup.Subject(
                            question.order(),
                            question.account(),
                            endpoint,
                            () -> store.namedAccounts(question.order()),
                            true),
                    found,
                    question.urgentFor().isEmpty() && !question.isPaid());
        } catch (RuntimeException e) {
            log.error("account={} the answer about an order could not be stored", question.account(), e);
            return OrderAnswer.of(OrderAnswer.Kind.NO_ANSWER, "the answer could not be stored; the log has the cause");
        }
    }

    private void recordTurn(String account, String endpoint, List<OrderAnswer> answers, Optional<Duration> pause) {
        if (answers.stream().anyMatch(answer -> answer.kind() != OrderAnswer.Kind.NO_ANSWER)) {
            store.recordSuccess(account);
        } else if (!answers.isEmpty()) {
            store.recordFailure(account);
        }
        pause.map(asked -> Math.clamp(
                        asked.toSeconds(), RATE_LIMIT_PAUSE_MIN.toSeconds(), RATE_LIMIT_PAUSE_MAX.toSeconds()))
                .ifPresent(seconds -> store.slowDown(account, Duration.ofSeconds(seconds)));
        List<List<MissedWebhook>> recovered = answers.stream()
                .map(OrderAnswer::recovered)
                .filter(payments -> !payments.isEmpty())
                .toList();
        if (!recovered.isEmpty()) {
            listener.recovered(
                    account,
                    endpoint,
                    recovered.size(),
                    recovered.stream().flatMap(List::stream).toList());
        }
    }

    private static <T> Future<T> start(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofVirtual().name("order-query").start(task);
        return task;
    }

    private static Found result(Future<Found> response) throws InterruptedException {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(ExecutionException e) {
        return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
}
