package tallygate.gateway.admin.console.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.operations.OperationsStore.Waiting;

/** The console's sections, each with the pages that the reader may open. */
public record Menu(List<Section> sections, PageContext context) {
    /** @param count what waits there for an operator */
    public record Tab(String path, String name, int count) {}

    /** @param alsoAt further pages of the section, which have no tab */
    public record Section(String name, List<Tab> tabs, List<String> alsoAt) {
        public int count() {
            return tabs.getFirst().count();
        }

        public String path() {
            return tabs.getFirst().path();
        }
    }

    public static Menu of(PageContext context) {
        Waiting waiting = context.waiting();
        var menu = new Builder(context);
        menu.tab("/", "common.overview", 0).section("common.overview");
        menu.tab("/payments", "ledger.payments", 0)
                .tab("/payments/totals", "payments.totals", 0)
                .tab("/payments/entries", "ledger.entries", 0)
                .section("ledger.payments", "/order");
        menu.tab("/tasks", "menu.deliveries", waiting.failed()).section("menu.deliveries", "/jobs");
        menu.tabFor("reconcile", "/books", "common.reconciliation").section("common.reconciliation", "/statements");
        menu.tab("/alerts", "common.all", context.attention().applyAsInt(context))
                .tab("/discrepancies", "common.discrepancies", waiting.discrepancies())
                .tab("/approvals", "common.approvals", waiting.approvals())
                .tab("/conflicts", "common.conflicts", waiting.conflicts())
                .tab("/rejected", "common.rejected", 0)
                .section("overview.needs-attention");
        if (waiting.hasSagas()) {
            menu.tab("/sagas", "common.sagas", waiting.deadLetters()).section("common.sagas", "/dead-letters");
        }
        menu.tab("/endpoints", "common.endpoints", 0)
                .tab("/lanes", "common.routes", 0)
                .tab("/nodes", "overview.nodes", 0)
                .tabFor("users", "/users", "common.users")
                .tabFor("users", "/tokens", "common.tokens")
                .tabFor("configure", "/privacy", "common.privacy-keys")
                .tabFor("configure", "/settings", "layout.settings")
                .tabFor("audit", "/audit", "common.audit")
                .tab("/api", "common.api", 0)
                .section("menu.setup");
        return new Menu(List.copyOf(menu.sections), context);
    }

    public boolean isCurrent(Section section) {
        return Stream.concat(section.tabs().stream().map(Tab::path), section.alsoAt().stream())
                .anyMatch(context::isAt);
    }

    /** The tabs of the current section; none if it has only one page. */
    public List<Tab> tabs() {
        return sections.stream()
                .filter(this::isCurrent)
                .findFirst()
                .map(Section::tabs)
                .filter(tabs -> tabs.size() > 1)
                .orElse(List.of());
    }

    /** A later tab may lie below an earlier one. */
    public boolean isCurrent(Tab tab) {
        return tabs().reversed().stream()
                .filter(other -> context.isAt(other.path()))
                .findFirst()
                .equals(Optional.of(tab));
    }

    private static final class Builder {
        private final PageContext context;
        private final List<Section> sections = new ArrayList<>();
        private final List<Tab> tabs = new ArrayList<>();

        Builder(PageContext context) {
            this.context = context;
        }

        Builder tab(String path, String nameKey, int count) {
            tabs.add(new Tab(path, context.text(nameKey), count));
            return this;
        }

        Builder tabFor(String permission, String path, String nameKey) {
            return context.may(permission) ? tab(path, nameKey, 0) : this;
        }

        void section(String nameKey, String... alsoAt) {
            if (!tabs.isEmpty()) {
                sections.add(new Section(context.text(nameKey), List.copyOf(tabs), List.of(alsoAt)));
            }
            tabs.clear();
        }
    }
}
