package tallygate.gateway.operations;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.store.BackoffStore.Amount;
import tallygate.gateway.text.ErrorText;

/**
 * Adds to each open alert about a route how many orders and how much live money the route has not delivered. An alert
 * about delays counts the pending tasks, and one about failures the failed tasks. Reads nothing while no such alert is
 * open.
 */
public final class WaitingMoney {
    private static final int FAILED_MAX = 1_000;
    private static final int ORDER_LENGTH_MAX = 128;

    private final BackoffStore backoff;
    private final OperationsStore operations;

    public WaitingMoney(BackoffStore backoff, OperationsStore operations) {
        this.backoff = backoff;
        this.operations = operations;
    }

    public void addTo(AlertManager alerts) {
        Map<String, Map<String, String>> pending = new HashMap<>();
        Map<String, Map<String, String>> failed = new HashMap<>();
        for (AlertKind kind : AlertKind.values()) {
            if (kind.delaysRoute() || kind == AlertKind.HANDLER_STUCK) {
                alerts.addFacts(kind, route -> pending.computeIfAbsent(route, _ -> facts(backoff.pending(route))));
            } else if (kind.isOfFailures()) {
                alerts.addFacts(kind, route -> failed.computeIfAbsent(route, _ -> facts(failed(route))));
            }
        }
        alerts.addFacts(AlertKind.DELIVERY_FAILING, route -> facts(backoff.retried(route)));
    }

    private static Map<String, String> facts(BackoffStore.Retried found) {
        String orders = (found.money().isCapped() ? AlertWording.AT_LEAST : "") + found.orders();
        return Map.of(
                AlertWording.WAITING,
                text(found.money()),
                AlertWording.ORDERS,
                orders,
                AlertWording.NEWEST_ORDER,
                ErrorText.of(found.newestOrder(), ORDER_LENGTH_MAX),
                AlertWording.NEWEST_TASK,
                Long.toString(found.newestTask()));
    }

    private BackoffStore.Retried failed(String route) {
        var filter = new TaskSearch.Filter(
                Optional.empty(), Optional.of(route), Optional.empty(), Optional.empty(), Optional.empty());
        OperationsStore.Failures failures = operations.failures(filter, TaskSearch.Span.EVER, FAILED_MAX);
        List<OperationsStore.Failure> live =
                failures.tasks().stream().filter(task -> !task.isTest()).toList();
        Map<String, Amount> sums = new TreeMap<>();
        live.forEach(task -> sums.put(
                task.currency(),
                sums.getOrDefault(task.currency(), new Amount(task.currency(), 0, 0))
                        .plus(task.deltaMinor())));
        long orders = live.stream()
                .map(task -> task.order().isEmpty() ? task.task().toString() : task.order())
                .distinct()
                .count();
        Optional<OperationsStore.Failure> newest =
                live.stream().max(Comparator.comparingLong(task -> task.task().value()));
        return new BackoffStore.Retried(
                new BackoffStore.Waiting(List.copyOf(sums.values()), failures.isCut()),
                (int) orders,
                newest.map(OperationsStore.Failure::order).orElse(""),
                newest.map(task -> task.task().value()).orElse(0L));
    }

    /** Incoming and outgoing money apart, as on the route's page. */
    public static String text(BackoffStore.Waiting waiting) {
        String amounts = waiting.amounts().stream()
                .flatMap(amount -> LongStream.of(amount.incomingMinor(), -amount.outgoingMinor())
                        .filter(minor -> minor != 0)
                        .mapToObj(minor -> new Money(minor, amount.currency()).plain()))
                .collect(Collectors.joining(", "));
        return waiting.isCapped() && !amounts.isEmpty() ? AlertWording.AT_LEAST + amounts : amounts;
    }
}
