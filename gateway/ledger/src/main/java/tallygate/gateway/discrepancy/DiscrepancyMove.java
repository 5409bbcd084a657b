package tallygate.gateway.discrepancy;

/** An operator's action on a discrepancy. */
public sealed interface DiscrepancyMove {
    /** The released audit code for unassigning. Nothing writes it, but it stays reserved and keeps its label. */
    String PUT_BACK = "discrepancy-put-back";

    /** Assigns or reassigns it, with a note. */
    record Assign(String owner, String note) implements DiscrepancyMove {
        public Assign {
            requireText(owner, "an owner", 128);
        }
    }

    /**
     * Resolves the discrepancy, with a note of what was done.
     *
     * @param isHarmless for a discrepancy about an unknown event type: true stops further reports of that type on that
     *     endpoint, until the discrepancy is reopened
     */
    record Resolve(String note, boolean isHarmless) implements DiscrepancyMove {
        /** A note of only this word marks the event type as harmless. The console's button posts it. */
        public static final String HARMLESS = "harmless";

        private static final String ESCAPE = "\\";

        public Resolve {
            requireText(note, "a resolution", 1000);
        }

        public Resolve(String note) {
            this(note, note.strip().equalsIgnoreCase(HARMLESS));
        }

        /**
         * The resolution as it is stored. The harmless mark has no column, and is stored as the first word. An ordinary
         * note that happens to begin with that word is escaped.
         */
        public String stored() {
            if (isHarmless == marksHarmless(note)) {
                return note;
            }
            return (isHarmless ? HARMLESS + ": " : ESCAPE) + note;
        }

        public static boolean marksHarmless(String stored) {
            return stored.strip().regionMatches(true, 0, HARMLESS, 0, HARMLESS.length());
        }

        public static String unescaped(String stored) {
            return stored.startsWith(ESCAPE) && marksHarmless(stored.substring(1)) ? stored.substring(1) : stored;
        }
    }

    /** Reopens it, with a reason. */
    record Reopen(String note) implements DiscrepancyMove {
        public Reopen {
            requireText(note, "a reason to open it again", 1000);
        }
    }

    /** The status it leads to. */
    default DiscrepancyStatus target() {
        return switch (this) {
            case Assign _ -> DiscrepancyStatus.IN_WORK;
            case Reopen _ -> DiscrepancyStatus.OPEN;
            case Resolve _ -> DiscrepancyStatus.RESOLVED;
        };
    }

    /** The audit action code. */
    default String action() {
        return switch (this) {
            case Assign _ -> "discrepancy-assign";
            case Resolve _ -> "discrepancy-resolve";
            case Reopen _ -> "discrepancy-reopen";
        };
    }

    /** The operator's note. */
    String note();

    private static void requireText(String text, String what, int max) {
        if (text.isBlank() || text.length() > max) {
            throw new IllegalArgumentException(what + " has 1.." + max + " characters, got " + text.length());
        }
    }
}
