package tallygate.gateway.admin.console;

import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.AdjustmentsApi;
import tallygate.gateway.admin.api.AdjustmentsApi.LedgerAdjustment;
import tallygate.gateway.admin.api.BooksApi;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Choice;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.signature.LetterCase;

/** Books a movement by hand: a form, its preview, and the request. */
public final class AdjustmentPages {
    private static final List<String> FIELDS = List.of(
            "endpoint", "orderId", "kind", "amount", "currency", "occurredAt", "paymentId", "reference", "booked");

    private final Views views;
    private final AdjustmentsApi adjustments;
    private final Supplier<ConfigSummary> config;
    private final boolean needsApproval;

    public AdjustmentPages(
            Views views, AdjustmentsApi adjustments, Supplier<ConfigSummary> config, boolean needsApproval) {
        this.views = views;
        this.adjustments = adjustments;
        this.config = config;
        this.needsApproval = needsApproval;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/ledger/adjust", Permission.OPERATE, this::form).requiringConfirmation(),
                AdminRoute.post("/ledger/adjust/preview", Permission.OPERATE, this::preview)
                        .requiringConfirmation(),
                AdminRoute.post("/ledger/adjust", Permission.OPERATE, this::request)
                        .requiringConfirmation());
    }

    /** Starts from what the order has. */
    private AdminResponse form(AdminRequest call) {
        PageContext context = views.context(call);
        String order = call.query("orderId").orElse("");
        List<LedgerRow> entries = order.isEmpty() ? List.of() : adjustments.entriesOf(order);
        Optional<LedgerRow> last = entries.reversed().stream().findFirst();
        boolean holdsMoney =
                entries.stream().mapToLong(entry -> entry.amount().minor()).sum() > 0;
        List<ConfigSummary.EndpointFact> endpoints = config.get().endpoints();
        String endpoint = endpoints.stream()
                .filter(one -> last.map(LedgerRow::account).equals(Optional.of(one.account())))
                .map(ConfigSummary.EndpointFact::name)
                .findFirst()
                .orElse("");
        List<Choice> kinds = Stream.of(EffectKind.values())
                .filter(kind -> kind.sign() != 0)
                .map(kind -> new Choice(kind.code(), context.label("ledger-kind", kind.code())))
                .toList();
        List<Choice> delivery = List.of(
                new Choice("false", context.text("adjust.deliver")), new Choice("true", context.text("adjust.booked")));

        var form = new Listing.Form(
                context.text("adjust.movement"),
                context.text("adjust.wrong-amount"),
                "/ledger/adjust/preview",
                context.text("adjust.preview"),
                List.of(
                        Field.choice(
                                        context.text("field.endpoint"),
                                        "endpoint",
                                        endpoints.stream()
                                                .map(one -> new Choice(one.name(), one.name()))
                                                .toList())
                                .with(call.query("endpoint").orElse(endpoint)),
                        Field.preset(context.text("common.order"), "orderId", order),
                        Field.choice(context.text("field.kind"), "kind", kinds)
                                .with(call.query("kind").orElse(holdsMoney ? "refunded" : "paid")),
                        Field.preset(
                                context.text("adjust.amount"),
                                "amount",
                                call.query("amount").orElse("")),
                        Field.preset(
                                context.text("field.currency"),
                                "currency",
                                call.query("currency")
                                        .or(() ->
                                                last.map(entry -> entry.amount().currency()))
                                        .orElse("")),
                        Field.optional(context.text("adjust.day"), "occurredAt")
                                .with(call.query("occurredAt").orElse("")),
                        Field.optional(context.text("adjust.reference"), "reference")
                                .with(call.query("reference").orElse("")),
                        Field.optional(context.text("adjust.payment"), "paymentId")
                                .with(call.query("paymentId").orElse("")),
                        Field.choice(context.text("adjust.in-shop"), "booked", delivery)
                                .with(call.query("booked").orElse("false"))));
        Listing page = page(context, order, List.of());
        page.forms.add(form);
        return views.table(call, page);
    }

    private static Listing page(PageContext context, String order, List<Row> rows) {
        var page = new Listing(context, context.text("adjust.title"), context.text("adjust.lead"), rows);
        return order.isEmpty()
                ? page.parent(context.text("ledger.payments"), "/payments")
                : page.parent(PaymentWording.orderName(context, order), PaymentWording.address(order));
    }

    private AdminResponse preview(AdminRequest call) {
        PageContext context = views.context(call);
        LedgerAdjustment wanted = typed(call, "");
        Sentence preview = adjustments.preview(wanted);

        List<Field> fields = new ArrayList<>();
        FIELDS.forEach(name -> fields.add(Field.preset("", name, call.form(name).orElse(""))));
        if (OperatorAction.Adjust.exceedsPayment(preview)) {
            fields.add(Field.confirmation(context.text("adjust.exceeds"), "exceedsPayment"));
        }
        fields.add(Field.text(context.text("common.reason"), "reason"));
        String typed = FIELDS.stream()
                .map(name -> name + "=" + LocalUrls.encode(call.form(name).orElse("")))
                .collect(Collectors.joining("&"));
        Listing page = page(context, wanted.orderId(), List.of())
                .link(context.text("adjust.change"), "/ledger/adjust?" + typed);
        page.forms.add(new Listing.Form(
                context.text("adjust.check"),
                context.text(preview) + "\n"
                        + context.text(needsApproval ? "ledger.needs-approval" : "ledger.takes-effect"),
                "/ledger/adjust",
                context.text(needsApproval ? "ledger.request-approval" : "adjust.title"),
                fields));
        return views.table(call, page);
    }

    private AdminResponse request(AdminRequest call) {
        LedgerAdjustment wanted = typed(call, call.formReason());
        long approval = adjustments.request(wanted, call.actor());
        return needsApproval
                ? Notice.done("notice.awaits-approval").showOn(call, "/approvals/" + approval)
                : AdminResponse.seeOther(PaymentWording.address(wanted.orderId()) + "&corrected=true");
    }

    private static LedgerAdjustment typed(AdminRequest call, String reason) {
        String currency = LetterCase.upper(call.requiredField("currency").strip());
        if (!Amounts.isCurrency(currency)) {
            throw ProblemException.badRequest("currency", "ledger.invalid-currency");
        }
        long minor = BooksApi.minor("amount", call.requiredField("amount"), currency);
        if (minor < 1) {
            throw ProblemException.badRequest("amount", "adjust.not-positive");
        }
        return new LedgerAdjustment(
                call.requiredField("endpoint"),
                call.requiredField("orderId").strip(),
                call.requiredField("kind"),
                minor,
                currency,
                filled(call, "occurredAt").map(AdjustmentPages::day),
                filled(call, "paymentId"),
                filled(call, "reference"),
                call.form("booked").map(Boolean::valueOf),
                call.form("exceedsPayment").map(Boolean::valueOf),
                reason);
    }

    private static GivenTime day(String typed) {
        try {
            return GivenTime.parse(typed);
        } catch (IllegalArgumentException | DateTimeException _) {
            throw ProblemException.badRequest("day", "adjust.invalid-day");
        }
    }

    private static Optional<String> filled(AdminRequest call, String name) {
        return call.form(name).map(String::strip).filter(text -> !text.isEmpty());
    }
}
