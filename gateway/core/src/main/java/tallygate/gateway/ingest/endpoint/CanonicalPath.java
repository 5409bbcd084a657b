package tallygate.gateway.ingest.endpoint;

/** Checks that a path is canonical. The router treats any other form as not found. */
public final class CanonicalPath {
    private CanonicalPath() {}

    /** Visible ASCII from '/', without percent-encoding, empty or dotted segments, path parameters or backslashes. */
    public static boolean is(String path) {
        if (path.isEmpty() || path.charAt(0) != '/') {
            return false;
        }
        char before = 'x';
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            boolean isUnusual = c <= ' ' || c > '~' || c == '%' || c == '\\' || c == ';' || c == '?' || c == '#';
            boolean isAmbiguous = before == '/' && (c == '/' || c == '.');
            if (isUnusual || isAmbiguous) {
                return false;
            }
            before = c;
        }
        return true;
    }
}
