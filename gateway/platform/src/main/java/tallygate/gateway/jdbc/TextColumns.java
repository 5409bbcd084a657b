package tallygate.gateway.jdbc;

/** Truncates free text to a column's length. Never use it for ids. */
public final class TextColumns {
    public static final int ERROR_MAX = 512;

    private TextColumns() {}

    /** For the columns that hold an error or a provider's answer. */
    public static String error(String text) {
        return truncate(text, ERROR_MAX);
    }

    /** @param max in characters as the database counts them: a pair of surrogates is one */
    public static String truncate(String text, int max) {
        if (text.length() <= max || text.codePointCount(0, text.length()) <= max) {
            return text;
        }
        return text.substring(0, text.offsetByCodePoints(0, max));
    }
}
