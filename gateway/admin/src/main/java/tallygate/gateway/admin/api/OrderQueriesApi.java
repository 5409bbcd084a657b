package tallygate.gateway.admin.api;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.books.LostWebhooks;
import tallygate.gateway.reconcile.recovery.OrderAnswer;
import tallygate.gateway.reconcile.recovery.OrderQueryService;
import tallygate.gateway.task.admin.AdminStore;

/**
 * Lets an operator ask providers right now whether an order was paid. A query is not only a read: if it finds a payment
 * whose webhook never came, that payment is recovered, booked and delivered.
 */
public final class OrderQueriesApi {
    /** What the audit log and the history hold in full. Providers allow far less. */
    private static final int ORDER_BYTES_MAX = 255;

    public record Query(
            String orderId, @Input(Input.Rule.NOT_EMPTY) Optional<String> account) {}

    public record Answers(String orderId, List<Answer> answers) {}

    public record Answer(
            String account,
            String answer,
            String detail,
            Optional<String> paymentId,
            Optional<Long> amountMinor,
            Optional<String> currency,
            Optional<Instant> paidAt,
            String text) {}

    /**
     * An account's answer.
     *
     * @param holdsCopies a route of the account has {@code format: original}. A recovered payment has no webhook to
     *     forward, so it is held for an operator there
     * @param missesOrders the account's queries have failed to find an order that is known to be paid, so "no such
     *     order" proves nothing
     */
    public record Asked(String account, OrderAnswer answer, boolean holdsCopies, boolean missesOrders) {}

    private final OrderQueryService queries;
    private final Supplier<List<LostWebhooks>> accounts;
    private final AdminStore auditLog;

    /** @param accounts all that have an endpoint */
    public OrderQueriesApi(OrderQueryService queries, Supplier<List<LostWebhooks>> accounts, AdminStore auditLog) {
        this.queries = queries;
        this.accounts = accounts;
        this.auditLog = auditLog;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/api/v1/orders/query", Permission.OPERATE, "orders.query", this::query)
                .query(StatementsApi.LANG)
                .body(Query.class)
                .responseType(Answers.class));
    }

    private AdminResponse query(AdminRequest call) {
        Query query = call.body(Query.class);
        Language language = StatementsApi.language(call);
        String order = Optional.ofNullable(query.orderId()).orElse("").strip();
        return AdminResponse.ok(new Answers(
                order,
                ask(order, query.account(), call.actor()).stream()
                        .map(asked -> view(asked, language))
                        .toList()));
    }

    private static Answer view(Asked asked, Language language) {
        OrderAnswer answer = asked.answer();
        return new Answer(
                asked.account(),
                answer.kind().code(),
                answer.detail(),
                Optional.of(answer.transaction()).filter(id -> !id.isEmpty()),
                answer.paid().map(Money::minor),
                answer.paid().map(Money::currency),
                answer.paidAt(),
                OrderQueryWording.answer(asked, Instant::toString).in(language));
    }

    /** The accounts at which this text can be looked up as an order number. An e-mail address is not sent anywhere. */
    public List<String> accountsToOffer(String text) {
        return text.isBlank() || text.contains("@") || isTooLong(text) ? List.of() : queries.accounts();
    }

    private static boolean isTooLong(String order) {
        return order.getBytes(StandardCharsets.UTF_8).length > ORDER_BYTES_MAX;
    }

    /** Blocks until every account has answered or failed. */
    public List<Asked> ask(String order, Optional<String> account, Actor actor) {
        if (order.isBlank()) {
            throw ProblemException.badRequest("orderId", "error.required");
        }
        if (isTooLong(order)) {
            throw ProblemException.badRequest("orderId", "order-query.too-long", ORDER_BYTES_MAX);
        }
        List<LostWebhooks> all = accounts.get();
        List<String> chosen = account.map(name -> named(name, all)).orElseGet(() -> unnamed(order, all));
        // First, because a query can deliver a payment and then fail.
        auditLog.audit(actor, "order-query", "order", order, String.join(", ", chosen));
        try {
            return queries.ask(order, chosen, account.isPresent()).stream()
                    .map(result -> asked(result, all))
                    .toList();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new ProblemException(503, "stopping", Sentence.of("order-query.interrupted"));
        }
    }

    private static Asked asked(OrderQueryService.Result result, List<LostWebhooks> all) {
        Optional<LostWebhooks> account = all.stream()
                .filter(one -> one.account().equals(result.account()))
                .findFirst();
        return new Asked(
                result.account(),
                result.answer(),
                account.filter(LostWebhooks::forwardsOriginals).isPresent(),
                account.filter(one -> one.openOrders() == LostWebhooks.OpenOrders.UNSEEN)
                        .isPresent());
    }

    private List<String> named(String account, List<LostWebhooks> all) {
        if (queries.accounts().contains(account)) {
            return List.of(account);
        }
        throw all.stream()
                .filter(one -> one.account().equals(account))
                .findFirst()
                .map(one -> notAskable(List.of(one)))
                .orElseGet(() -> ProblemException.badRequest("account", "error.unknown-account"));
    }

    /** The accounts to ask if the operator names none: all if they are few, or else those asked about it before. */
    private List<String> unnamed(String order, List<LostWebhooks> all) {
        if (queries.accounts().isEmpty()) {
            throw notAskable(all);
        }
        List<String> chosen = queries.accountsFor(order);
        if (chosen.isEmpty()) {
            throw ProblemException.badRequest(
                    "account", "order-query.account-needed", String.join(", ", queries.accounts()));
        }
        return chosen;
    }

    private static ProblemException notAskable(List<LostWebhooks> accounts) {
        return new ProblemException(
                409,
                "not-askable",
                accounts.stream()
                        .map(OrderQueryWording::whyNotAskable)
                        .reduce(Sentence::then)
                        .orElseGet(() -> Sentence.of("order-query.no-endpoint")));
    }
}
