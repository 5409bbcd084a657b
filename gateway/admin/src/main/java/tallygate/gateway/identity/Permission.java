package tallygate.gateway.identity;

import java.util.Locale;

/** A permission that an admin route can require. Roles and tokens are sets of these. */
public enum Permission {
    /** View tasks, sagas, routes and discrepancies, with personal data and card numbers masked. */
    READ,
    /** View payloads; each view is audited. */
    PAYLOAD,
    /** Retry and resolve tasks and sagas, pause routes, and approve other operators' requests. */
    OPERATE,
    /** Work on discrepancies, statements and certificates. */
    RECONCILE,
    /** Read and verify the audit log. */
    AUDIT,
    /** Reload the configuration, change keys and settings. */
    CONFIGURE,
    /** Users, sessions of others and tokens. */
    USERS,
    /**
     * The shop's own calls: start and cancel sagas, read an order or a saga, submit tasks, and report results and
     * arrivals. A token that has it has no other permission.
     */
    SHOP;

    /** As tokens and the API write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException for an unknown name */
    public static Permission of(String word) {
        for (Permission permission : values()) {
            if (permission.word().equals(word)) {
                return permission;
            }
        }
        throw new IllegalArgumentException("unknown permission \"" + word + "\"");
    }
}
