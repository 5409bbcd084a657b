package tallygate.gateway.discrepancy;

/** An operator's action on a discrepancy. */
public sealed interface DiscrepancyMove {
    /** Assigns or reassigns it, with a note. */
    record Assign(String owner, String note) implements DiscrepancyMove {
        public Assign {
            requireText(owner, "an owner", 128);
        }
    }

    /** Unassigns it. */
    record PutBack(String note) implements DiscrepancyMove {}

    /** Resolves it, with a note of what was done. */
    record Resolve(String note) implements DiscrepancyMove {
        public Resolve {
            requireText(note, "a resolution", 1000);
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
            case PutBack _, Reopen _ -> DiscrepancyStatus.OPEN;
            case Resolve _ -> DiscrepancyStatus.RESOLVED;
        };
    }

    /** The audit action code. */
    default String action() {
        return switch (this) {
            case Assign _ -> "discrepancy-assign";
            case PutBack _ -> "discrepancy-put-back";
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
