package tallygate.gateway.text;

import java.util.regex.Pattern;

/** Finds e-mail addresses in free text, also URL-encoded ones. */
public final class EmailAddresses {
    private static final Pattern ADDRESS =
            Pattern.compile("(?<![\\w.+-])[\\w.+-]{1,64}(?:@|%40)[A-Za-z0-9-]{1,63}\\.[A-Za-z0-9.-]{2,190}");

    private EmailAddresses() {}

    public static String masked(String text) {
        return ADDRESS.matcher(text).replaceAll("••••");
    }
}
