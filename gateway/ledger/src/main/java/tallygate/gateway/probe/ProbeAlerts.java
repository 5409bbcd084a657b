package tallygate.gateway.probe;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.UncheckedPayments;
import tallygate.gateway.task.work.OrderQuery;
import tallygate.gateway.task.work.ProbeParameter;
import tallygate.gateway.text.ErrorText;

/**
 * Raises and ends a route's {@code probe-failing} alert, which says that the check of its shop cannot be relied on. One
 * {@code update} serves a query that answers whether an order is paid, and the other a probe for balances. The alert
 * names the first cause that applies: lasting errors, a probe that has never confirmed an order, unclear answers, or
 * most orders going unchecked. <em>Unjudged</em> orders are those whose difference was not reported, because the probe
 * has never confirmed one.
 */
final class ProbeAlerts {
    private static final int UNJUDGED_MIN = 3;

    private final Alerts alerts;
    private final AdminStore tasks;

    /** The routes that are known to have no alert, also none from before the start. */
    private final Set<String> quiet = new HashSet<>();

    private final Set<String> mostlyUncompared = new HashSet<>();

    ProbeAlerts(Alerts alerts, AdminStore tasks) {
        this.alerts = alerts;
        this.tasks = tasks;
    }

    /** Has the next update count the route's unchecked payments, which it otherwise skips on a quiet route. */
    void recount(String route) {
        quiet.remove(route);
    }

    void update(String route, OrderQuery query, OrderProbeStore.Standing standing) {
        if (standing.lastingError().isPresent()) {
            raise(
                    route,
                    query.sql(),
                    "The query on the shop's database keeps failing, so no order is checked.",
                    Map.of(),
                    standing.lastingError());
        } else if (standing.unjudged() >= UNJUDGED_MIN) {
            raise(
                    route,
                    query.sql(),
                    "The query on the shop's database has never said yes. Either it is wrong, or the shop books"
                            + " nothing.",
                    Map.of(),
                    Optional.of(Sentence.of("outcome.probe.never-paid")));
        } else if (standing.isUnclear()) {
            raiseFor("unclear", route, query.sql(), Optional.empty());
        } else {
            countUnchecked(route, query.parameter(), query.sql());
        }
    }

    /** @param unjudged the differences that were not reported, because the probe has never agreed */
    void update(
            ShopBooks books,
            Optional<Sentence> lastingError,
            List<BalanceStore.Progress> unjudged,
            BalanceStore.Recent recent) {
        String route = books.route();
        // It begins above a half and ends below a third, so that a share near a half alerts once.
        Optional<BalanceResult> uncompared = recent.reasonIfOneIn(mostlyUncompared.remove(route) ? 3 : 2);
        String query = books.probe().description();
        if (lastingError.isPresent()) {
            raiseFor("balance-error", route, query, lastingError);
        } else if (unjudged.size() >= UNJUDGED_MIN) {
            BalanceStore.Progress example = unjudged.getFirst();
            Sentence error = Sentence.of("outcome.probe.differs", example.shopMinor(), example.ledgerMinor());
            raiseFor(BalanceFindings.likelyCause(unjudged), route, query, Optional.of(error));
        } else if (uncompared.isPresent()) {
            mostlyUncompared.add(route);
            raiseFor("balance-uncompared", route, query, uncompared.map(BalanceResult::reason));
        } else {
            resolve(route);
        }
    }

    private void countUnchecked(String route, ProbeParameter parameter, String query) {
        if (quiet.contains(route)) {
            return;
        }
        var unchecked = UncheckedPayments.of(route, parameter, tasks);
        if (unchecked.areMost()) {
            raise(
                    route,
                    query,
                    unchecked.describe(Language.ENGLISH),
                    Map.of(
                            AlertWording.REASON,
                            "no-" + parameter.code(),
                            "unchecked",
                            unchecked.count() + " / " + unchecked.total()),
                    Optional.empty());
        } else {
            resolve(route);
        }
    }

    void resolve(String route) {
        if (quiet.add(route)) {
            alerts.resolve(AlertKind.PROBE_FAILING, route);
        }
    }

    private void raiseFor(String reason, String route, String query, Optional<Sentence> error) {
        raise(
                route,
                query,
                Messages.of("alerts", Language.ENGLISH).get("incident.probe-failing." + reason, route),
                Map.of(AlertWording.REASON, reason),
                error);
    }

    private void raise(
            String route, String query, String summary, Map<String, String> facts, Optional<Sentence> error) {
        quiet.remove(route);
        Alert alert = new Alert(AlertKind.PROBE_FAILING, route, Alert.Severity.WARNING, summary, facts)
                .withFact("route", route)
                .withFact("query", ErrorText.of(query));
        alerts.raise(error.map(alert::withError).orElse(alert));
    }
}
