package tallygate.gateway.task;

import java.util.List;
import java.util.Optional;
import tallygate.callback.EffectKind;

/**
 * The format of stored effect keys, {@code scope:kind:reference}. An effect counts once per scope. The scope is the
 * account for an endpoint's main route, {@code account@route} for an additional route, and {@code account@} for ignored
 * events, which must not take an effect away from any route. Account and route names contain neither {@code @} nor
 * {@code :}.
 */
public final class EffectKeys {
    private static final List<EffectKind> KINDS = List.of(EffectKind.values());

    private EffectKeys() {}

    public static String routeScope(String account, String route) {
        return account + "@" + route;
    }

    public static String ignoredScope(String account) {
        return routeScope(account, "");
    }

    public static String account(String scope) {
        int at = scope.indexOf('@');
        return at < 0 ? scope : scope.substring(0, at);
    }

    public static String scope(String key) {
        return key.substring(0, Math.max(0, key.indexOf(':')));
    }

    /** The key without its scope: {@code kind:reference}. */
    public static String effect(String key) {
        return key.substring(key.indexOf(':') + 1);
    }

    public static String reference(String key) {
        return effect(effect(key));
    }

    /** Empty for an empty key and for a kind that only a custom definition knows. */
    public static Optional<EffectKind> kind(String key) {
        int from = key.indexOf(':') + 1;
        for (EffectKind kind : KINDS) {
            if (key.startsWith(kind.code(), from)
                    && key.startsWith(":", from + kind.code().length())) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** Whether the effect is a payment or a capture. */
    public static boolean collects(String key) {
        return kind(key)
                .filter(kind -> kind == EffectKind.PAID || kind == EffectKind.CAPTURED)
                .isPresent();
    }
}
