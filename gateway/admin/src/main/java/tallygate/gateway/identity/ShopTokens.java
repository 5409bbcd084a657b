package tallygate.gateway.identity;

/**
 * How a token of the role {@code shop} is stored. The role is marked in the digest, not among the permissions. A stored
 * digest cannot be computed again, so this form stays.
 */
final class ShopTokens {
    /** A placeholder, which grants nothing. */
    static final String PERMISSIONS = "read";

    private static final String MARK = "shop:";

    private ShopTokens() {}

    /** Keeps the column's length, and 236 of the digest's 256 bits. */
    static String digest(String hexDigest) {
        return MARK + hexDigest.substring(Math.min(MARK.length(), hexDigest.length()));
    }

    static boolean isShop(String storedDigest) {
        return storedDigest.startsWith(MARK);
    }
}
