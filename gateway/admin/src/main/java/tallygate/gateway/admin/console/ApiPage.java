package tallygate.gateway.admin.console;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.config.text.Language;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.identity.Permission;

/** The API reference page, generated from the same routes as the OpenAPI document. */
public final class ApiPage {
    private final Views views;
    private final Supplier<List<AdminRoute>> all;

    public ApiPage(Views views, Supplier<List<AdminRoute>> all) {
        this.views = views;
        this.all = all;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get("/api", Permission.READ, this::calls));
    }

    private AdminResponse calls(AdminRequest call) {
        PageContext context = views.context(call);
        List<Row> rows = all.get().stream()
                .filter(AdminRoute::isApi)
                .sorted(Comparator.comparing(AdminRoute::pattern).thenComparing(AdminRoute::method))
                .map(route -> row(context, route))
                .toList();
        Listing list = new Listing(context, context.text("common.api"), context.text("api.lead"), rows)
                .columns("api.operation", "common.description", "api.permission", "api.request-response")
                .emptyText(context.text("api.no-operations"), "")
                .link(context.text("api.openapi-document"), "/api/v1/openapi.json");
        return views.table(call, list);
    }

    private static Row row(PageContext context, AdminRoute route) {
        String permission = route.access()
                .needs()
                .map(needs -> needs.word() + (route.isShopCall() ? ", " + Permission.SHOP.word() : ""))
                .orElse(context.text("api.public"));
        String stepUp = route.access().requiresConfirmation() ? context.text("api.needs-password-confirmation") : "";
        String queries = route.doc().query().keySet().stream()
                .sorted()
                .map(name -> "?" + name)
                .collect(Collectors.joining(" "));
        String in = route.doc().body().map(Class::getSimpleName).orElse(queries);
        String out = route.doc().responseType().map(Class::getSimpleName).orElse("");
        return new Row(
                route.method() + " " + route.pattern(),
                "",
                Cell.of(route.method() + " " + route.pattern()),
                Cell.of(route.doc().summary(context.isChinese() ? Language.CHINESE : Language.ENGLISH)),
                Cell.of(permission, stepUp),
                Cell.of(in, out));
    }
}
