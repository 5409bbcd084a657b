package tallygate.gateway.admin.console;

import java.util.List;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.OrderQueriesApi;
import tallygate.gateway.admin.api.OrderQueryWording;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.reconcile.recovery.OrderAnswer;

/** The target of the button "Ask the provider". The answers appear on the order's page. */
public final class OrderQueryPages {
    private final Views views;
    private final OrderQueriesApi queries;

    public OrderQueryPages(Views views, OrderQueriesApi queries) {
        this.views = views;
        this.queries = queries;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/order/query", Permission.OPERATE, this::ask));
    }

    private AdminResponse ask(AdminRequest call) {
        String order = call.requiredField("orderId").strip();
        List<OrderQueriesApi.Asked> answers = queries.ask(order, call.form("account"), call.actor());
        PageContext context = views.context(call);
        // As plain text, because a notice has too little room for several nested sentences.
        String text = answers.stream()
                .map(asked -> context.text(OrderQueryWording.answer(asked, context::time)))
                .collect(Collectors.joining(" "));
        boolean isDefinite = answers.stream().noneMatch(asked -> asked.answer().kind() == OrderAnswer.Kind.NO_ANSWER);
        return new Notice(isDefinite, Sentence.verbatim(text)).showOn(call, PaymentWording.address(order));
    }
}
