package tallygate.gateway.reconcile.statement;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import tallygate.callback.Sentence;
import tallygate.signature.LetterCase;

/** Resolves zone ids, offsets and abbreviations. Java's own short ids are unsuitable: its BST is Bangladesh. */
public final class TimeZones {
    public static final ZoneId BEIJING = ZoneOffset.ofHours(8);

    /** Offsets, each followed by its abbreviations. */
    private static final Map<String, ZoneId> ABBREVIATIONS = table("""
        -10:00 HST -09:00 AKST -08:00 PST AKDT -07:00 PDT MST -06:00 MDT -05:00 EST CDT COT PET -04:00 EDT CLT
        -03:30 NST -03:00 ADT BRT ART CLST UYT -02:30 NDT -02:00 BRST +00:00 WET +01:00 CET MEZ BST WEST WAT
        +02:00 CEST MESZ EET SAST CAT +03:00 EEST MSK TRT EAT IDT +04:00 GST +05:00 PKT +07:00 ICT WIB
        +08:00 SGT HKT MYT PHT AWST WITA +09:00 JST KST WIT +09:30 ACST +10:00 AEST +10:30 ACDT +11:00 AEDT
        +12:00 NZST +13:00 NZDT\
        """);

    private TimeZones() {}

    /**
     * @param accountZone the result for an empty text; it also decides abbreviations with several meanings, such as CST
     *     and IST
     */
    static ZoneId parse(String text, ZoneId accountZone) throws BadRowException {
        if (text.isEmpty()) {
            return accountZone;
        }
        String name = LetterCase.upper(text);
        TimeZone account = TimeZone.getTimeZone(accountZone);
        for (boolean summer : new boolean[] {false, true}) {
            if (account.getDisplayName(summer, TimeZone.SHORT, Locale.US).equals(name)) {
                return ZoneOffset.ofTotalSeconds(
                        (account.getRawOffset() + (summer ? account.getDSTSavings() : 0)) / 1000);
            }
        }
        ZoneId abbreviated = ABBREVIATIONS.get(name);
        try {
            return abbreviated != null ? abbreviated : ZoneId.of(text);
        } catch (DateTimeException _) {
            throw new BadRowException(Sentence.of("file.zone"));
        }
    }

    private static Map<String, ZoneId> table(String text) {
        Map<String, ZoneId> zones = new HashMap<>();
        ZoneId offset = ZoneOffset.UTC;
        for (String token : text.split("\\s+", -1)) {
            if (token.contains(":")) {
                offset = ZoneOffset.of(token);
            } else {
                zones.put(token, offset);
            }
        }
        return Map.copyOf(zones);
    }
}
