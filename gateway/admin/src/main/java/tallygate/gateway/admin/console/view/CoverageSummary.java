package tallygate.gateway.admin.console.view;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import tallygate.gateway.reconcile.books.Coverage;

/** The coverage of all accounts in two sentences. It is good only if every account is reconciled up to date. */
public record CoverageSummary(String tone, String title, String text) {

    public static CoverageSummary of(PageContext context, List<Coverage> accounts) {
        LocalDate today = LocalDate.ofInstant(context.now(), context.zone());
        long current =
                accounts.stream().filter(account -> account.isCurrent(today)).count();
        List<Coverage> blind = accounts.stream()
                .filter(account -> account.detection() == Coverage.Detection.NONE)
                .toList();
        boolean isAtRisk = blind.stream().anyMatch(account -> !account.isCurrent(today));
        return new CoverageSummary(
                isAtRisk ? "wait" : current > 0 && current == accounts.size() ? "good" : "",
                context.text("reconciliation.current", current, accounts.size()),
                blind.isEmpty()
                        ? context.text("reconciliation.all-detect")
                        : context.text(
                                "reconciliation.undetected",
                                blind.stream().map(Coverage::account).collect(Collectors.joining(", "))));
    }
}
