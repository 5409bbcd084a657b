package tallygate.config.source;

/** Where a value was written. */
public sealed interface Origin {
    /** A line of the configuration file, counted from 1. */
    record Line(int number) implements Origin {
        @Override
        public String toString() {
            return "line " + number;
        }
    }

    /** An environment variable that overrides the file. */
    record Variable(String name) implements Origin {
        @Override
        public String toString() {
            return name;
        }
    }

    /** The key is omitted, so its default applies. */
    record Default() implements Origin {
        @Override
        public String toString() {
            return "default";
        }
    }

    Origin NOWHERE = new Default();

    /** The line in the file; 0 if the value does not come from the file. */
    static int lineOf(Origin origin) {
        return origin instanceof Line line ? line.number() : 0;
    }
}
