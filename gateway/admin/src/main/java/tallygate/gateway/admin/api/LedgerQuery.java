package tallygate.gateway.admin.api;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerStore;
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
    static final Parameter<LocalDate> FROM =
            Parameter.of("from", ValueType.DAY, "the first day, such as 2026-11-01; default: 29 days before through");
    static final Parameter<LocalDate> THROUGH = Parameter.of("through", ValueType.DAY, "the last day; default: today");
    static final Parameter<ZoneId> ZONE =
            Parameter.of("zone", ValueType.ZONE, "the time zone of the days, such as Europe/Berlin; default: UTC");
    static final Parameter<String> ACCOUNT =
            Parameter.text("account", "one provider account, with its earlier names; default: all");
    static final Parameter<String> CURRENCY = Parameter.text("currency", "one ISO 4217 code; default: all");
    static final Parameter<Boolean> TEST = Parameter.flag("test", "true for test entries instead of live ones");
    static final Parameter<GivenTime> ENTERED_SINCE = Parameter.of(
            "enteredSince",
            ValueType.TIME,
            "only what was entered at or after this time or day; from then defaults to three years back");
    static final Parameter<GivenTime> ENTERED_BEFORE =
            Parameter.of("enteredBefore", ValueType.TIME, "only what was entered before this time or day");

    static final int DAYS_MAX = 1_100;

    /** @param today in the given zone; the period defaults to the 30 days up to it */
    public static LedgerQuery of(AdminRequest call, ZoneId defaultZone, Function<ZoneId, LocalDate> today) {
        ZoneId zone = call.get(ZONE).orElse(defaultZone);
        LocalDate through = call.get(THROUGH).orElse(today.apply(zone));
        var entered = new Period(
                call.get(ENTERED_SINCE)
                        .map(given -> time("enteredSince", given, zone))
                        .orElse(Period.ALWAYS.from()),
                call.get(ENTERED_BEFORE)
                        .map(given -> time("enteredBefore", given, zone))
                        .orElse(Period.ALWAYS.until()));
        // A correction is dated back, so what was entered lately may be of any age.
        int defaultDays = entered.equals(Period.ALWAYS) ? 30 : DAYS_MAX;
        LocalDate from = call.get(FROM).orElse(through.minusDays(defaultDays - 1));
        long days = ChronoUnit.DAYS.between(from, through) + 1;
        if (days < 1 || days > DAYS_MAX) {
            throw ProblemException.badRequest("through", "ledger.invalid-period", from, through, DAYS_MAX);
        }
        return new LedgerQuery(
                from,
                through,
                zone,
                call.get(ACCOUNT).orElse(""),
                LetterCase.upper(call.get(CURRENCY).orElse("")),
                call.is(TEST),
                entered);
    }

    /** A day stands for its start in the zone. */
    static Instant time(String field, GivenTime given, ZoneId zone) {
        Instant time = given.start(zone);
        if (Period.ALWAYS.contains(time) || time.equals(Period.ALWAYS.until())) {
            return time;
        }
        throw ProblemException.badRequest(field, "ledger.invalid-time");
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
