package tallygate.callback.guard;

/**
 * A cache of committed keys that keeps duplicates away from the database. It may forget keys, but must never contain an
 * uncommitted one. The unique index is authoritative.
 */
public interface SeenKeys {
    /** Remembers nothing. */
    SeenKeys NONE = new SeenKeys() {
        @Override
        public boolean isSeen(String key) {
            return false;
        }

        @Override
        public void remember(String key) {}
    };

    /** Returns false if the cache is unavailable. */
    boolean isSeen(String key);

    /** Called by {@link EffectGuard#remember}, for a committed key. Does not throw. */
    void remember(String key);
}
