package tallygate.callback.provider;

/**
 * A configuration error in an endpoint's credentials.
 *
 * @param key the configuration key, for example {@code secrets[0]}
 * @param message what was found and expected; never a secret
 */
public record Problem(String key, String message) {
    @Override
    public String toString() {
        return key + ": " + message;
    }
}
