package tallygate.callback.provider.query;

import java.util.Optional;

/**
 * A position in a list that a store keeps separately for each of an endpoint's apps.
 *
 * @param app the index of the app
 * @param token the store's page token; empty for the app's first page
 */
record AppCursor(int app, String token) {

    static AppCursor parse(String cursor) {
        int colon = cursor.indexOf(':');
        return colon < 0
                ? new AppCursor(0, "")
                : new AppCursor(Integer.parseInt(cursor.substring(0, colon)), cursor.substring(colon + 1));
    }

    /** @param nextToken empty after the app's last page */
    Optional<String> next(String nextToken, int apps) {
        if (!nextToken.isEmpty()) {
            return Optional.of(app + ":" + nextToken);
        }
        return app + 1 < apps ? Optional.of((app + 1) + ":") : Optional.empty();
    }
}
