package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;

/** Receives order states from the shop, against which payments are reconciled. Providers are asked about open ones. */
public final class OrdersApi {
    /**
     * Tells the shop whether the gateway will query providers about the order, and at which accounts or why not. It is
     * a header because programs rely on the status 204, which has no body.
     */
    private static final String ASKING = "Tallygate-Asking";

    /**
     * An order as reported by the shop.
     *
     * @param status open, paid, closed or failed
     * @param closedAt by the shop's clock, as 2026-03-01T10:00:00Z; for closed ones
     * @param amountMinor the order total; requires currency
     * @param payUntil the deadline for further partial payments
     * @param paidAt for paid ones; default: now
     * @param account that is to have its payment; default: any
     */
    public record OrderTold(
            String orderId,
            String status,
            Optional<Instant> closedAt,
            Optional<Long> amountMinor,
            Optional<String> currency,
            Optional<Instant> payUntil,
            Optional<Instant> paidAt,
            Optional<String> account) {}

    private final OrderStore orders;
    private final Supplier<Set<String>> accounts;
    private final Supplier<AskableAccounts> askable;

    /** @param accounts those that have an endpoint */
    public OrdersApi(OrderStore orders, Supplier<Set<String>> accounts, Supplier<AskableAccounts> askable) {
        this.askable = askable;
        this.orders = orders;
        this.accounts = accounts;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/api/v1/orders", Permission.OPERATE, "orders.report", this::report)
                .forShop()
                .body(OrderTold.class));
    }

    private AdminResponse report(AdminRequest call) {
        OrderTold request = call.body(OrderTold.class);
        String order = Optional.ofNullable(request.orderId()).orElse("");
        if (order.isBlank()) {
            throw ProblemException.badRequest("orderId", Sentence.verbatim("is missing"));
        }
        if (request.account().filter(name -> !accounts.get().contains(name)).isPresent()) {
            throw ProblemException.badRequest("account", "error.unknown-account");
        }
        try {
            ShopOrder.State state = ShopOrder.State.valueOf(
                    LetterCase.upper(Optional.ofNullable(request.status()).orElse("")));
            var reported = new ShopOrder(state, request.closedAt(), due(request));
            OrderStore.Asking asking = orders.report(
                    new OrderStore.Report(order, reported, request.account().orElse(""), request.paidAt(), 0),
                    askable.get());
            return AdminResponse.none()
                    .with(new Header(
                            ASKING,
                            switch (asking) {
                                case OrderStore.Asking.At(List<String> asked) ->
                                    "yes; accounts=" + String.join(",", asked);
                                case OrderStore.Asking.None(OrderStore.NotAsked why) -> "no; reason=" + why.code();
                            }));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("status", Sentence.verbatim("must be open, paid, closed or failed"));
        }
    }

    private static Optional<ShopOrder.Due> due(OrderTold request) {
        Optional<Instant> until = request.payUntil();
        if (request.amountMinor().isEmpty() && request.currency().isEmpty() && until.isEmpty()) {
            return Optional.empty();
        }
        String currency = request.currency().orElse("");
        long amount = request.amountMinor().orElse(0L);
        if (amount < 1 || !currency.matches("[A-Z]{3}")) {
            throw ProblemException.badRequest(
                    "amountMinor",
                    Sentence.verbatim("must be at least 1 and be given together with a currency such as CNY"));
        }
        return Optional.of(new ShopOrder.Due(amount, currency, until));
    }
}
