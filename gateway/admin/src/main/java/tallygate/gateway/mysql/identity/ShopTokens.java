package tallygate.gateway.mysql.identity;

/**
 * How a token of the role {@code shop} is stored. Versions up to 0.7.0 cannot list tokens if one names a permission
 * that they do not know, so the role is marked in the digest instead. Such a version finds no token by that digest and
 * responds 401, but can still list and revoke it.
 */
final class ShopTokens {
    /** A placeholder that every version can parse, and that none grants. */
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
