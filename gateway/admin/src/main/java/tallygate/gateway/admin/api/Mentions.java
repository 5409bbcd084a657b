package tallygate.gateway.admin.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ShownText;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.signature.RawRequest;

/** Finds an order or transaction outside the tasks: in statement rows, discrepancies and rejected webhooks. */
public final class Mentions {
    private static final int SHOWN_MAX = 50;
    private static final int REJECTED_PAGE = 50;
    private static final int REJECTED_MAX = 2000;

    /** Bodies are searched for ids only, so that a search cannot probe them for names or addresses. */
    private static final Pattern ID = Pattern.compile("(?=.*\\d)[\\w#.:/-]{3,128}");

    /**
     * @param kind statement-row, discrepancy or rejected-webhook; the last is unverified
     * @param account the endpoint, for a rejected webhook
     * @param href its console page
     */
    public record Mention(String kind, String account, String day, String detail, String href) {}

    private final StatementStore statements;
    private final DiscrepancyStore discrepancies;
    private final RejectedStore rejected;
    private final Supplier<Set<String>> accounts;

    public Mentions(
            StatementStore statements,
            DiscrepancyStore discrepancies,
            RejectedStore rejected,
            Supplier<Set<String>> accounts) {
        this.statements = statements;
        this.discrepancies = discrepancies;
        this.rejected = rejected;
        this.accounts = accounts;
    }

    public List<Mention> find(String id, Language language) {
        Messages text = Messages.of("books", language);
        List<Mention> found = new ArrayList<>();
        for (DiscrepancyRow row : discrepancies.list(new DiscrepancyQuery(
                Set.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(id),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Long.MAX_VALUE,
                SHOWN_MAX))) {
            found.add(new Mention(
                    "discrepancy",
                    row.finding().source(),
                    row.finding()
                            .day()
                            .orElse(LocalDate.ofInstant(row.openedAt(), ZoneOffset.UTC))
                            .toString(),
                    ShownText.of(row.finding().sentence(), language),
                    "/discrepancies/" + row.id()));
        }
        for (String account : accounts.get()) {
            statements.rowsNaming(account, List.of(id)).stream()
                    .limit(SHOWN_MAX)
                    .forEach(stored -> found.add(new Mention(
                            "statement-row",
                            account,
                            stored.day().toString(),
                            text.get(
                                    "mention.row",
                                    stored.row().ids().transaction(),
                                    Amounts.text(
                                            stored.row().signedMinor(),
                                            stored.row().currency()),
                                    MatchResult.label(stored.result()).in(language)),
                            "/books/" + LocalUrls.encode(account) + "/rows?from=" + stored.day())));
        }
        if (ID.matcher(id).matches()) {
            findRejected(id, text, found);
        }
        return found;
    }

    private void findRejected(String id, Messages text, List<Mention> found) {
        String encoded = URLEncoder.encode(id, StandardCharsets.UTF_8);
        Pattern whole =
                Pattern.compile("(?<![\\w-])(" + Pattern.quote(id) + "|" + Pattern.quote(encoded) + ")(?![\\w-])");
        long before = Long.MAX_VALUE;
        for (int read = 0; read < REJECTED_MAX && found.size() < 3 * SHOWN_MAX; read += REJECTED_PAGE) {
            List<RejectedRequest> page = rejected.list("", before, REJECTED_PAGE);
            for (RejectedRequest one : page) {
                RawRequest request = one.rejection().request();
                String content = request.target() + " " + new String(request.body(), StandardCharsets.UTF_8);
                // The pattern is slow on a long body, and hardly any body has the id at all.
                if ((content.contains(id) || content.contains(encoded))
                        && whole.matcher(content).find()) {
                    found.add(new Mention(
                            "rejected-webhook",
                            one.rejection().endpoint(),
                            LocalDate.ofInstant(one.rejection().arrivedAt(), ZoneOffset.UTC)
                                    .toString(),
                            text.get(
                                    "mention.rejected", one.rejection().reason().code()),
                            "/rejected/" + one.id()));
                }
                before = one.id();
            }
            if (page.size() < REJECTED_PAGE) {
                return;
            }
        }
    }
}
