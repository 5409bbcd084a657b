package tallygate.gateway.probe;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.task.TaskRow;

/**
 * Opens the {@code other-name} discrepancy. A receiver stores each idempotency key under its own name, and here a probe
 * has found a delivery's key only under another name. Either the receiver was renamed and has the delivery, or a second
 * receiver shares its table and this one lacks it. Only an operator can tell, so nothing is sent again. A route has one
 * open discrepancy, and gets another once that is resolved.
 */
final class OtherNameReport {
    private static final String KIND = DiscrepancyKind.OTHER_NAME.code();
    private static final String LISTED = "probe.other-name-deliveries";
    private static final int LISTED_MAX = 15;

    private OtherNameReport() {}

    /** @param tasks not empty */
    static void add(DiscrepancyStore discrepancies, String route, List<TaskRow> tasks) {
        var ofKind = new DiscrepancyQuery(Set.of(), Optional.empty(), Optional.of(KIND), Long.MAX_VALUE, 100);
        List<DiscrepancyRow> earlier = discrepancies.stream(ofKind)
                .filter(row -> row.finding().reference().startsWith(route + " #"))
                .toList();
        Optional<DiscrepancyFinding> open = earlier.stream()
                .filter(row -> row.status() != DiscrepancyStatus.RESOLVED)
                .map(DiscrepancyRow::finding)
                .findFirst();
        String listed = Stream.concat(
                        open.stream().flatMap(OtherNameReport::listed),
                        tasks.stream().map(task -> task.id().toString()))
                .distinct()
                .limit(LISTED_MAX)
                .collect(Collectors.joining(", "));
        TaskRow first = tasks.getFirst();
        discrepancies.open(DiscrepancyFinding.of(
                        KIND,
                        open.map(DiscrepancyFinding::source).orElse(first.source()),
                        open.map(DiscrepancyFinding::reference).orElse(route + " #" + (earlier.size() + 1)),
                        "probe",
                        Sentence.of("probe.other-name", route).then(Sentence.of(LISTED, listed)))
                .about(first.id().value(), "")
                .alsoAbout(tasks.stream().map(TaskRow::bizId))
                .about(first.id().value(), first.bizId()));
    }

    private static Stream<String> listed(DiscrepancyFinding finding) {
        return finding.sentence().arguments().stream()
                .filter(part -> part.key().equals(LISTED))
                .flatMap(part -> Stream.of(part.arguments().getFirst().text().split(", ", -1)));
    }
}
