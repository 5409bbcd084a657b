package tallygate.callback;

/**
 * What an event says about money that it does not book itself. For example, Google Play notifies a purchase without its
 * amount, so the event only announces money coming in. The ledger opens a discrepancy for as long as no entry matches.
 *
 * @param reference the reference of the effect that would book the money, such as a refund's id, or {@link #ANY}
 * @param isDispute whether {@link #ANY} stands for a chargeback or its reversal, rather than for any other movement
 * @param totalMinor for {@link #ANY}, the least that such movements add up to; 0 if unknown
 */
public record Announcement(Direction direction, String reference, boolean isDispute, long totalMinor) {
    /** Any movement of the payment in that direction. */
    public static final String ANY = "*";

    public static final Announcement NOTHING = new Announcement(Direction.NOTHING, ANY, false, 0);
    public static final Announcement UNKNOWN = new Announcement(Direction.UNKNOWN, ANY, false, 0);

    /** The stored form of a thin event. */
    private static final String STORED_THIN = "UNKNOWN false -1 *";

    /** The names are stored. */
    public enum Direction {
        NOTHING,
        IN,
        OUT,
        /** The definition does not know the event, or cannot book it. No entry matches it. */
        UNKNOWN,
        /** The event only names its object, although the provider can send the object itself. No entry matches it. */
        THIN;

        /** The direction of an amount with this sign. */
        public static Direction of(int sign) {
            return sign == 0 ? NOTHING : sign > 0 ? IN : OUT;
        }
    }

    /** Whether money may have moved. */
    public boolean isOfMoney() {
        return direction != Direction.NOTHING;
    }

    /** Whether it says that the movement with {@link #reference} has not happened, whatever another event says. */
    public boolean isDenial() {
        return direction == Direction.NOTHING && !reference.equals(ANY);
    }

    /** The stored form. */
    public String encoded() {
        return direction == Direction.THIN
                ? STORED_THIN
                : direction + " " + isDispute + " " + totalMinor + " " + reference;
    }

    /** @throws IllegalArgumentException if the text is not of {@link #encoded} */
    public static Announcement decode(String text) {
        if (text.equals(STORED_THIN)) {
            return new Announcement(Direction.THIN, ANY, false, 0);
        }
        String[] parts = text.split(" ", 4);
        if (parts.length != 4) {
            throw new IllegalArgumentException("the stored announcement is incomplete");
        }
        return new Announcement(
                Direction.valueOf(parts[0]), parts[3], Boolean.parseBoolean(parts[1]), Long.parseLong(parts[2]));
    }
}
