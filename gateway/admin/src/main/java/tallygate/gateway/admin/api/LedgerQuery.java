package tallygate.gateway.admin.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.payment.query.LedgerStore;
import tallygate.gateway.payment.query.Period;
import tallygate.signature.LetterCase;

/**
 * The period and filters of a request for the ledger.
 *
 * @param through inclusive
 * @param account empty for all
 * @param currency empty for all
 */
public record LedgerQuery(
        LocalDate from,
        LocalDate through,
        ZoneId zone,
        String account,
        String currency,
        boolean isTest,
        Period entered) {
    static final int DAYS_MAX = 1_100;

    /** @param today in the given zone; the period defaults to the 30 days up to it */
    public static LedgerQuery of(AdminRequest call, ZoneId defaultZone, Function<ZoneId, LocalDate> today) {
        ZoneId zone = call.query("zone").map(LedgerQuery::zone).orElse(defaultZone);
        LocalDate through =
                call.query("through").map(text -> day("through", text)).orElse(today.apply(zone));
        var entered = new Period(
                call.query("enteredSince")
                        .map(text -> time("enteredSince", text, zone))
                        .orElse(Period.ALWAYS.from()),
                call.query("enteredBefore")
                        .map(text -> time("enteredBefore", text, zone))
                        .orElse(Period.ALWAYS.until()));
        // A correction is dated back, so what was entered lately may be of any age.
        int defaultDays = entered.equals(Period.ALWAYS) ? 30 : DAYS_MAX;
        LocalDate from = call.query("from").map(text -> day("from", text)).orElse(through.minusDays(defaultDays - 1));
        long days = ChronoUnit.DAYS.between(from, through) + 1;
        if (days < 1 || days > DAYS_MAX) {
            throw ProblemException.badRequest("through", "ledger.invalid-period", from, through, DAYS_MAX);
        }
        return new LedgerQuery(
                from,
                through,
                zone,
                call.query("account").orElse(""),
                LetterCase.upper(call.query("currency").orElse("")),
                call.query("test").filter("true"::equals).isPresent(),
                entered);
    }

    /** A day stands for its start in the zone. */
    static Instant time(String field, String text, ZoneId zone) {
        try {
            Instant time = text.contains("T")
                    ? Instant.parse(text)
                    : LocalDate.parse(text).atStartOfDay(zone).toInstant();
            if (Period.ALWAYS.contains(time) || time.equals(Period.ALWAYS.until())) {
                return time;
            }
        } catch (DateTimeException _) {
            // Reported below.
        }
        throw ProblemException.badRequest(field, "ledger.invalid-time");
    }

    static LocalDate day(String field, String text) {
        try {
            LocalDate day = LocalDate.parse(text);
            if (day.getYear() >= 1970 && day.getYear() < 9999) {
                return day;
            }
        } catch (DateTimeException _) {
            // Reported below.
        }
        throw ProblemException.badRequest(field, "ledger.invalid-day");
    }

    static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException _) {
            throw ProblemException.badRequest("zone", "ledger.invalid-zone");
        }
    }

    /** @param names an account's current and earlier names */
    public LedgerStore.Filter filter(Function<String, List<String>> names) {
        return new LedgerStore.Filter(
                from.atStartOfDay(zone).toInstant(),
                through.plusDays(1).atStartOfDay(zone).toInstant(),
                account.isEmpty() ? List.of() : names.apply(account),
                currency,
                isTest,
                entered);
    }

    public LedgerQuery ofTests() {
        return new LedgerQuery(from, through, zone, account, currency, true, entered);
    }

    public LedgerQuery narrowed(LocalDate day, String toAccount, String toCurrency) {
        return new LedgerQuery(day, day, zone, toAccount, toCurrency, isTest, entered);
    }

    /** A link to a page with these filters. */
    public String address(String path) {
        return path + "?from=" + from + "&through=" + through + "&zone=" + LocalUrls.encode(zone.getId())
                + (account.isEmpty() ? "" : "&account=" + LocalUrls.encode(account))
                + (currency.isEmpty() ? "" : "&currency=" + LocalUrls.encode(currency))
                + (isTest ? "&test=true" : "")
                + (entered.equals(Period.ALWAYS)
                        ? ""
                        : "&enteredSince=" + entered.from() + "&enteredBefore=" + entered.until());
    }
}
