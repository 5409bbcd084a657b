package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import tallygate.config.text.Messages;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.statement.Amounts;

/**
 * Formats a completeness certificate for the terminal: the stored result of reconciling one endpoint's day, with the
 * statement's sums beside the ledger's, and the reasons if the day is incomplete.
 */
final class CertificateText {
    private CertificateText() {}

    /** From the start of one certificate's day to the end of another's, in the account's zone. */
    static String span(JsonNode first, JsonNode last) {
        return ReconcileMixin.messages().get("cli.span", midnight(first, "from", 0), midnight(last, "to", 1));
    }

    /** A certificate has its bounds in UTC. Their distance from its day gives the zone's offset. */
    private static String midnight(JsonNode certificate, String bound, int days) {
        String stored = certificate.path(bound).asText();
        try {
            Instant time = Instant.parse(stored);
            LocalDate day = LocalDate.parse(certificate.path("day").asText()).plusDays(days);
            long seconds = day.toEpochSecond(LocalTime.MIDNIGHT, ZoneOffset.UTC) - time.getEpochSecond();
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                    time.atOffset(ZoneOffset.ofTotalSeconds((int) seconds)));
        } catch (DateTimeException _) {
            // The day does not begin at midnight in any zone.
            return stored;
        }
    }

    static String of(JsonNode certificate, String digest) {
        StringBuilder text = new StringBuilder();
        Messages words = ReconcileMixin.messages();
        line(
                text,
                words.get(
                        "cli.certificate",
                        certificate.path("endpoint").asText(),
                        certificate.path("account").asText(),
                        certificate.path("day").asText()));
        line(text, "  " + span(certificate, certificate));
        line(text, "  " + words.get(certificate.path("complete").asBoolean() ? "cli.complete" : "cli.incomplete"));
        CompletenessCertificate.reasons(certificate)
                .forEach(reason -> line(text, "    - " + reason.in(ReconcileMixin.language())));
        StringBuilder events = new StringBuilder("  " + words.get("cli.events"));
        certificate
                .path("events")
                .properties()
                .forEach(entry -> events.append(' ')
                        .append(
                                words.has("cli.count." + entry.getKey())
                                        ? words.get("cli.count." + entry.getKey())
                                        : entry.getKey())
                        .append(' ')
                        .append(entry.getValue().asText()));
        line(text, events.toString());
        line(
                text,
                "  "
                        + words.get(
                                "cli.imported",
                                certificate.path("statement").path("files").asText()));
        for (JsonNode file : certificate.path("statement").path("accounting")) {
            RowAccounting rows = PlainJson.MAPPER.convertValue(file, RowAccounting.class);
            line(text, "    " + rows.file() + ": " + rows.describe(ReconcileMixin.messages()));
        }
        List<JsonNode> aside = CompletenessCertificate.setAside(certificate);
        for (JsonNode sum : certificate.path("sums")) {
            String currency = sum.path("currency").asText();
            long notCompared = aside.stream()
                    .filter(rows -> rows.path("kind").equals(sum.path("kind"))
                            && rows.path("currency").equals(sum.path("currency")))
                    .mapToLong(rows -> rows.path("sumMinor").asLong())
                    .sum();
            String theirs = Amounts.text(sum.path("theirsMinor").asLong() + notCompared, currency);
            String ours = Amounts.text(sum.path("oursMinor").asLong(), currency);
            line(
                    text,
                    "  "
                            + ReconcileMixin.messages()
                                    .get("certificate.sum-" + sum.path("kind").asText(), theirs, ours));
        }
        for (JsonNode rows : aside) {
            String sum = Amounts.text(
                    rows.path("sumMinor").asLong(), rows.path("currency").asText());
            String reason = MatchResult.label(rows.path("verdict").asText()).in(ReconcileMixin.language());
            line(
                    text,
                    "  "
                            + ReconcileMixin.messages()
                                    .get(
                                            "certificate.set-aside",
                                            sum,
                                            rows.path("kind").asText(),
                                            reason));
        }
        text.append("  ").append(words.get("cli.digest", digest));
        return text.toString();
    }

    private static void line(StringBuilder text, String line) {
        text.append(line).append(System.lineSeparator());
    }
}
