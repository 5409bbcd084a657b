package tallygate.gateway.reconcile.imports;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.signature.LetterCase;

/**
 * Reads what a provider puts into the name of a statement file: its period, its time zone and the kind of report. A
 * name that contains {@code 2026-05-01_to_2026-05-31_UTC}, for example, stands for May in UTC.
 */
record FileName(String name) {
    private static final Pattern PERIOD = Pattern.compile(
            "(?<!\\d)(20\\d\\d-?\\d\\d-?\\d\\d)([ _-]to[ _-]|__|[_~-])(20\\d\\d-?\\d\\d-?\\d\\d)(?!\\d)");
    private static final Pattern ZONE = Pattern.compile(PERIOD + "_([A-Za-z][A-Za-z_-]*)");

    /**
     * The period in the name, as Stripe and WeChat Pay state it; empty if a row lies more than a day outside it. If all
     * rows are of one day, two dates count as a period only with "to" or two underscores between them, because the
     * second may be the date of the download.
     */
    Optional<Period> period(SortedSet<LocalDate> rowDays) {
        Matcher dates = PERIOD.matcher(name);
        if (!dates.find() || (!dates.group(2).matches(".to.|__") && rowDays.size() < 2)) {
            return Optional.empty();
        }
        try {
            Period period = new Period(day(dates.group(1)), day(dates.group(3)));
            return Optional.of(period).filter(_ -> rowDays.stream().allMatch(period.widened(1, 1)::contains));
        } catch (DateTimeException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static LocalDate day(String text) {
        return LocalDate.parse(text.replace("-", ""), DateTimeFormatter.BASIC_ISO_DATE);
    }

    /** Stripe writes the report's zone after its period, as in {@code _UTC} or {@code _Europe-Berlin}. */
    Optional<ZoneId> zone() {
        Matcher zone = ZONE.matcher(name);
        return !zone.find()
                ? Optional.empty()
                : ZoneId.getAvailableZoneIds().stream()
                        .filter(id ->
                                id.replaceAll("[/-]", "_").equals(zone.group(4).replace('-', '_')))
                        .findFirst()
                        .map(ZoneId::of);
    }

    /**
     * Corrects what the header suggests. Stripe's itemized reports can have the same columns whether they list a range
     * of time or the rows of payouts, so the report's title in the name decides.
     */
    Set<Contents> contents(Set<Contents> byHeader) {
        String words = LetterCase.lower(name).replaceAll("[^a-z]", "");
        boolean isOneReport =
                byHeader.equals(Set.of(Contents.ACTIVITY)) || byHeader.equals(Set.of(Contents.PAYOUT_ROWS));
        if (isOneReport && words.matches(".*(payout|endingbalance)reconciliation.*")) {
            return Set.of(Contents.PAYOUT_ROWS);
        }
        return isOneReport && words.contains("balancechangefromactivity") ? Set.of(Contents.ACTIVITY) : byHeader;
    }
}
