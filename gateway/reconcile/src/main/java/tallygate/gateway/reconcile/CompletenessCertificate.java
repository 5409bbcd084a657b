package tallygate.gateway.reconcile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.text.SentenceJson;
import tallygate.signature.HashAlgorithm;

/**
 * The stored result of reconciling one endpoint's day, as a JSON document: the counts of its events, the account's sums
 * in the ledger and in the statement, and the reasons why the day is not complete. It has no timestamp, so the same
 * facts give the same bytes.
 *
 * @param source the account's name
 * @param isComplete the day has ended and a statement covers it, all rows and tasks are settled, the sums agree, no
 *     booking is missing from the statements, and no discrepancy is open
 * @param digest SHA-256 of the JSON in hex
 */
public record CompletenessCertificate(
        String endpoint, String source, LocalDate day, boolean isComplete, String json, String digest) {

    /** Results that need no further action. */
    static final Set<String> DONE = Set.of(
            "matched",
            "foreign",
            "reversed",
            "noted",
            "fee-mismatch",
            "fee-unknown",
            "refund-snapshot",
            "late-booked",
            "environment",
            "before-opening",
            MatchResult.ACCEPTED);
    /** Results of rows that are left out of the sums. */
    private static final Set<String> EXCLUDED_FROM_SUMS =
            Set.of("foreign", "reversed", "refund-failed", "before-opening", MatchResult.ACCEPTED);

    /**
     * What a run knows about a day besides its totals.
     *
     * @param unlisted booked movements that no statement lists
     * @param unlistedSums the delivered payments and refunds among them
     */
    public record Outstanding(
            boolean hasEnded, long unlisted, List<DayTotals.Booked> unlistedSums, long openDiscrepancies) {}

    /** Why the day is not complete, from a certificate's JSON. Older certificates have only English text. */
    public static List<Sentence> reasons(JsonNode certificate) {
        JsonNode english = certificate.path("incompleteBecause");
        return IntStream.range(0, english.size())
                .mapToObj(i -> SentenceJson.read(
                        certificate.path("reasons").path(i), english.path(i).asText()))
                .toList();
    }

    public static List<Sentence> reasons(String json) {
        return reasons(parse(json));
    }

    /** The row totals that are in none of the compared sums. Older certificates do not list them separately. */
    public static List<JsonNode> setAside(JsonNode certificate) {
        Set<String> summed = Stream.of(RowKind.values())
                .filter(kind -> kind.isSummed() || kind == RowKind.NOT_CAPTURED)
                .map(RowKind::label)
                .collect(Collectors.toSet());
        return certificate
                .path("statement")
                .path("rows")
                .valueStream()
                .filter(total -> !summed.contains(total.path("kind").asText())
                        || EXCLUDED_FROM_SUMS.contains(total.path("verdict").asText()))
                .toList();
    }

    public static JsonNode parse(String json) {
        try {
            return PlainJson.MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a certificate is not valid JSON", e);
        }
    }

    public static CompletenessCertificate of(
            Account account, String endpoint, LocalDate day, DayTotals totals, Outstanding outstanding) {
        List<DayTotals.TaskTotal> own = totals.tasks().stream()
                .filter(total -> total.endpoint().equals(endpoint))
                .toList();
        ObjectNode root = PlainJson.MAPPER
                .createObjectNode()
                .put("endpoint", endpoint)
                .put("account", account.source())
                .put("day", day.toString())
                .put("from", account.day(day).from().toString())
                .put("to", account.day(day).to().toString());
        counts(root.putObject("events"), own);
        sums(root.putArray("sums"), totals, outstanding);
        statement(root.putObject("statement"), totals);
        List<JsonNode> aside = setAside(root);
        if (!aside.isEmpty()) {
            root.putArray("setAside").addAll(aside);
        }
        List<Sentence> open = open(own, root.path("sums"), totals, outstanding);
        ArrayNode english = root.putArray("incompleteBecause");
        open.forEach(reason -> english.add(reason.english()));
        if (!open.isEmpty()) {
            root.putArray("reasons")
                    .addAll(open.stream().map(SentenceJson::write).toList());
        }
        root.put("complete", open.isEmpty());
        String json = root.toPrettyString();
        String digest = HexFormat.of().formatHex(HashAlgorithm.SHA256.of(json));
        return new CompletenessCertificate(endpoint, account.source(), day, open.isEmpty(), json, digest);
    }

    /** Counts all events, the unique ones, and the unique ones by state. */
    private static void counts(ObjectNode to, List<DayTotals.TaskTotal> own) {
        to.put("received", count(own, _ -> true));
        to.put("unique", count(own, total -> !total.isLinked()));
        to.put("recovered", count(own, DayTotals.TaskTotal::isRecovered));
        for (String state : new String[] {"done", "parked", "open", "failed", "compensated"}) {
            to.put(state, count(own, total -> !total.isLinked() && total.state().equals(state)));
        }
        long unwanted = count(own, total -> total.state().equals("unwanted"));
        // Left out at zero, so that the digest of an unchanged day stays the same.
        if (unwanted > 0) {
            to.put("unwanted", unwanted);
        }
    }

    private static long count(List<DayTotals.TaskTotal> totals, Predicate<DayTotals.TaskTotal> which) {
        return totals.stream()
                .filter(which)
                .mapToLong(DayTotals.TaskTotal::count)
                .sum();
    }

    /** Sums cover the whole account, as its statement does. */
    private static void sums(ArrayNode to, DayTotals totals, Outstanding outstanding) {
        // Each pair holds the ledger's sum and then the statement's.
        Map<String, long[]> byKind = new TreeMap<>();
        // A booking counts on the day whose statement lists it, and on its own day while none does.
        Stream.concat(totals.listed().stream(), outstanding.unlistedSums().stream())
                .forEach(booked ->
                        byKind.computeIfAbsent(booked.kind().label() + " " + booked.currency(), _ -> new long[2])[0] +=
                                booked.sumMinor());
        for (DayTotals.RowTotal total : totals.rows()) {
            if (total.kind() == RowKind.NOT_CAPTURED && !EXCLUDED_FROM_SUMS.contains(total.result())) {
                byKind.computeIfAbsent("pay " + total.currency(), _ -> new long[2])[1] -= total.sumMinor();
            }
            if (total.kind().isSummed() && !EXCLUDED_FROM_SUMS.contains(total.result())) {
                byKind.computeIfAbsent(total.kind().label() + " " + total.currency(), _ -> new long[2])[1] +=
                        total.sumMinor();
            }
        }
        byKind.forEach((key, sums) -> to.addObject()
                .put("kind", key.substring(0, key.indexOf(' ')))
                .put("currency", key.substring(key.indexOf(' ') + 1))
                .put("oursMinor", sums[0])
                .put("theirsMinor", sums[1])
                .put("differenceMinor", sums[0] - sums[1]));
    }

    private static void statement(ObjectNode to, DayTotals totals) {
        to.put("files", totals.files().size());
        to.set("accounting", PlainJson.MAPPER.valueToTree(totals.files()));
        ArrayNode rows = to.putArray("rows");
        for (DayTotals.RowTotal total : totals.rows()) {
            rows.addObject()
                    .put("kind", total.kind().label())
                    .put("currency", total.currency())
                    .put("verdict", total.result().isEmpty() ? "not-judged" : total.result())
                    .put("count", total.count())
                    .put("sumMinor", total.sumMinor());
        }
    }

    /** The reasons why the day is not complete; empty if it is complete. */
    private static List<Sentence> open(
            List<DayTotals.TaskTotal> own, JsonNode sums, DayTotals totals, Outstanding outstanding) {
        List<Sentence> open = new ArrayList<>();
        if (!outstanding.hasEnded()) {
            open.add(Sentence.of("day.not-ended"));
        }
        if (totals.files().isEmpty()) {
            open.add(Sentence.of("day.no-statement"));
        } else if (!totals.isCovered() && outstanding.hasEnded()) {
            open.add(Sentence.of("day.not-covered"));
        }
        totals.unfinished().forEach(name -> open.add(Sentence.of("day.unfinished-import", name)));
        Map<String, Long> undone = new TreeMap<>();
        for (DayTotals.RowTotal total : totals.rows()) {
            if (!DONE.contains(total.result())) {
                undone.merge(total.result(), total.count(), Long::sum);
            }
        }
        undone.forEach((result, count) -> open.add(Sentence.of("day.rows", count, MatchResult.label(result))));
        for (String state : new String[] {"open", "parked", "failed"}) {
            long count = count(own, total -> !total.isLinked() && total.state().equals(state));
            if (count > 0) {
                open.add(Sentence.of("day.tasks-" + state, count));
            }
        }
        for (JsonNode sum : sums) {
            String currency = sum.path("currency").asText();
            if (sum.path("differenceMinor").asLong() != 0) {
                open.add(Sentence.of(
                        "day.sum-" + sum.path("kind").asText(),
                        Amounts.text(sum.path("theirsMinor").asLong(), currency),
                        Amounts.text(sum.path("oursMinor").asLong(), currency)));
            }
        }
        if (outstanding.unlisted() > 0) {
            open.add(Sentence.of("day.unlisted", outstanding.unlisted()));
        }
        if (outstanding.openDiscrepancies() > 0) {
            open.add(Sentence.of("day.discrepancies", outstanding.openDiscrepancies()));
        }
        return open;
    }
}
