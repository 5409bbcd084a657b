package tallygate.gateway.admin.console.view;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.books.Coverage;

/** The coverage of all accounts in a few sentences. It is good only if every account has a recent complete day. */
public record CoverageSummary(String tone, String title, String text) {
    /** Of each sentence. The list of accounts has them all. */
    private static final int NAMES_MAX = 5;

    public static CoverageSummary of(PageContext context, List<Coverage> accounts) {
        LocalDate today = LocalDate.ofInstant(context.now(), context.zone());
        long current =
                accounts.stream().filter(account -> account.isCurrent(today)).count();
        boolean isAtRisk = accounts.stream()
                .anyMatch(account -> account.detection() == Coverage.Detection.NONE && !account.isCurrent(today));
        return new CoverageSummary(
                isAtRisk ? "wait" : current > 0 && current == accounts.size() ? "good" : "",
                context.text(
                        "reconciliation.current",
                        current,
                        accounts.size(),
                        Coverage.dueDay(today).toString()),
                context.text(lostWebhooks(accounts)));
    }

    /** One sentence for the accounts whose lost webhooks are found in the same way. */
    private static Sentence lostWebhooks(List<Coverage> accounts) {
        Map<Sentence, List<String>> names = accounts.stream()
                .collect(Collectors.groupingBy(
                        account -> account.lostWebhooks().when(),
                        LinkedHashMap::new,
                        Collectors.mapping(Coverage::account, Collectors.toList())));
        return names.entrySet().stream()
                .map(group -> Sentence.of("lost.found-at", group.getKey(), shortened(group.getValue())))
                .reduce(Sentence::then)
                .orElse(Sentence.verbatim(""));
    }

    private static String shortened(List<String> names) {
        return names.stream()
                .limit(NAMES_MAX)
                .collect(Collectors.joining(", ", "", names.size() > NAMES_MAX ? ", …" : ""));
    }
}
