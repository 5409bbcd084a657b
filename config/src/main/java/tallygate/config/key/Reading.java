package tallygate.config.key;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tallygate.config.source.Problems;

/** Collects problems, warnings and effective values during parsing. Not thread-safe. */
public final class Reading {
    private final Problems problems;
    private final Problems warnings = new Problems();
    private final List<Setting> settings = new ArrayList<>();
    private final Set<Key<?>> asked = new LinkedHashSet<>();
    private boolean isProduction;

    public Reading(Problems problems) {
        this.problems = problems;
    }

    /** Applies to the sections that are read from now on. */
    public void setProduction(boolean isProduction) {
        this.isProduction = isProduction;
    }

    public boolean isProduction() {
        return isProduction;
    }

    public Problems problems() {
        return problems;
    }

    /** Valid settings that are probably unintended or risky. */
    public Problems warnings() {
        return warnings;
    }

    public List<Setting> settings() {
        return List.copyOf(settings);
    }

    /** The keys that have been read. */
    public Set<Key<?>> asked() {
        return Set.copyOf(asked);
    }

    public void add(Setting setting) {
        settings.add(setting);
    }

    void ask(Key<?> key) {
        asked.add(key);
    }
}
