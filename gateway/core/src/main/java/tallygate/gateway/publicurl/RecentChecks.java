package tallygate.gateway.publicurl;

/**
 * The results of a URL's last ten checks, which reveal a fault that lets some requests through.
 *
 * @param failures a bit for each check, the latest lowest
 * @param isInAlert it stays so until five checks in a row have passed
 */
record RecentChecks(int failures, boolean isInAlert) {
    public static final RecentChecks NONE = new RecentChecks(0, false);

    private static final int LAST_TEN = (1 << 10) - 1;
    private static final int LAST_FIVE = (1 << 5) - 1;
    private static final int MIXED_FAILURES_TO_ALERT = 4;

    RecentChecks afterPass() {
        int next = (failures << 1) & LAST_TEN;
        return isInAlert && (next & LAST_FIVE) == 0 ? NONE : new RecentChecks(next, isInAlert);
    }

    /** @param isDown enough checks in a row have failed for an alert */
    RecentChecks afterFailure(boolean isDown) {
        var next = new RecentChecks(((failures << 1) | 1) & LAST_TEN, false);
        boolean isPartial = next.isMixed() && Integer.bitCount(next.failures) >= MIXED_FAILURES_TO_ALERT;
        return new RecentChecks(next.failures, isInAlert || isDown || isPartial);
    }

    /** A pass lies between two failures. */
    boolean isMixed() {
        int span = Integer.SIZE - Integer.numberOfLeadingZeros(failures) - Integer.numberOfTrailingZeros(failures);
        return Integer.bitCount(failures) < span;
    }
}
