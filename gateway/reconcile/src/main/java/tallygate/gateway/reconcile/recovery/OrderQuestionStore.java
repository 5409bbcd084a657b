package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.reconcile.ShopOrder;

/** The queue of queries about open orders, and each account's pace. Times use the database's clock. */
public interface OrderQuestionStore {
    /** The time between two turns of an account, whichever nodes take them. */
    Duration TURN = Duration.ofSeconds(1);

    /** The requests of one turn, unless the provider has limited the rate. */
    int TURN_SIZE_MAX = 10;

    /**
     * A leased question about an order at one account.
     *
     * @param version fences off its writes once it is leased again, or the shop or a saga has changed it
     * @param step the index of the delay that has passed
     * @param failures of the last queries, in a row
     * @param urgentFor how much longer a saga waits for the answer; empty if none has to
     * @param isPaid an earlier query has left its payment to the webhook
     */
    record Question(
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
    sealed interface Next {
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
    record View(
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
    record Turn(List<Question> questions, int perSecond, int paidFor) {}

    /** By account, the time until its next turn, for those that have a question or a proof due within the horizon. */
    Map<String, Duration> turns(Set<String> accounts, Duration horizon);

    /**
     * Takes the account's turn; empty if it is too early or another node has. Ends the due questions whose money is
     * booked, and leases as many of the others as the pace allows: the urgent ones, then the orders' first queries, then
     * their second, and so on.
     */
    Optional<Turn> takeTurn(String account, int requestsPerOrder);

    /** Puts the account's next turn off, for requests that a turn has made beyond those paid for. */
    void charge(String account, int requests);

    /** For how long the oldest first query has been due; not positive if none is. */
    Duration firstQueriesOverdue(String account);

    /** The accounts that the shop has named for the order. */
    Set<String> namedAccounts(String order);

    /** What the shop has last reported through the API. */
    Optional<ShopOrder.State> reportedState(String order);

    /** Whether an event that may move money has brought the transaction to another account of this provider. */
    boolean isAtAnotherAccount(String account, String provider, String transaction);

    /** Returns false if the question has changed since it was leased. */
    boolean answer(Question question, OrderAnswer answer, Next next);

    /** Records a turn in which the provider has answered. */
    void recordSuccess(String account);

    /** Records a turn in which every query has failed. */
    void recordFailure(String account);

    /** Halves the account's turns, and delays the next one. */
    void slowDown(String account, Duration pause);

    /** The accounts whose queries have all failed for this long, and still do. */
    Set<String> failing(Duration time);

    /** Adds to the payments that were recovered since the account's last webhook, and returns their number. */
    int countRecovered(String account, int payments, Optional<Instant> lastWebhook);

    /** Records an operator's query. It changes no schedule. */
    void record(String order, String account, String endpoint, OrderAnswer answer);

    List<View> ofOrder(String order);

    /** Deletes up to so many questions that have not changed for a week, and returns their number. */
    int expire(int rowsMax);
}
