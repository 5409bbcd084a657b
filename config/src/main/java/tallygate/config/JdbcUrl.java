package tallygate.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.value.UnfitException;

/**
 * A database URL without credentials, and without the parameters that the gateway sets itself.
 *
 * @param ignored the parameters that were left out, in lower case
 */
record JdbcUrl(String text, List<String> ignored) {
    private static final Pattern URL_PATTERN =
            Pattern.compile("(jdbc:mysql://[A-Za-z0-9._:\\[\\],%-]+/[A-Za-z0-9_$-]{1,64})(?:\\?(.*))?");

    /** Overriding these could break row counts, timestamps or commit semantics. */
    private static final List<String> RESERVED_PARAMETERS = List.of(
            "useaffectedrows",
            "rewritebatchedstatements",
            "connectiontimezone",
            "servertimezone",
            "forceconnectiontimezonetosession",
            "autoreconnect",
            "allowmultiqueries",
            "allowloadlocalinfile",
            "sessionvariables",
            "characterencoding",
            "useserverprepstmts",
            "cacheprepstmts",
            "prepstmtcachesize",
            "prepstmtcachesqllimit",
            "uselocalsessionstate",
            "uselocaltransactionstate",
            "cacheserverconfiguration",
            "elidesetautocommits",
            "maintaintimestats",
            "tinyint1isbit",
            "tcpkeepalive",
            "usereadaheadinput",
            "useunbufferedinput",
            "opentelemetry",
            "failoverreadonly",
            "charactersetresults",
            "sockettimeout",
            "connecttimeout");

    private static final List<String> CREDENTIALS = List.of("user", "password", "password1", "password2", "password3");

    static final Kind<JdbcUrl> KIND = Kinds.shownInPart(
            Kinds.text(JdbcUrl::parse, JdbcUrl::text, BilingualText.of("jdbc-url.kind.format"), "^jdbc:mysql://.+/.+$"),
            // Even an invalid URL may contain a password.
            text -> text.replaceAll("//[^/]*@", "//***@").replaceAll("\\?.*", "?…"));

    private static JdbcUrl parse(String text) {
        if (text.startsWith("jdbc:mariadb://")) {
            throw new UnfitException(
                    "is for another driver; use jdbc:mysql for MariaDB too",
                    "jdbc:mysql:" + text.replaceAll("[?].*|^jdbc:mariadb:", "").replaceAll("//[^/]*@", "//"));
        }
        Matcher matcher = URL_PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw new UnfitException(
                    text.indexOf('@') >= 0
                            ? "contains credentials; use database.username and database.password"
                            : "is not a valid database URL");
        }
        List<String> kept = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        String parameters = matcher.group(2);
        for (String parameter : parameters == null || parameters.isEmpty() ? new String[0] : parameters.split("&")) {
            String name = parameter.replaceAll("=.*", "").toLowerCase(Locale.ROOT);
            if (CREDENTIALS.contains(name)) {
                throw new UnfitException("contains credentials; use database.username and database.password");
            }
            if (RESERVED_PARAMETERS.contains(name)) {
                ignored.add(name);
            } else {
                kept.add(parameter);
            }
        }
        String url = matcher.group(1) + (kept.isEmpty() ? "" : "?" + String.join("&", kept));
        return new JdbcUrl(url, List.copyOf(ignored));
    }
}
