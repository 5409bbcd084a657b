package tallygate.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.config.key.Reload;
import tallygate.config.key.Setting;
import tallygate.config.source.Origin;

/**
 * The differences between the running configuration and a reloaded one, for showing to an operator.
 *
 * @param live changes that a reload applies. Defaults that merely come or go with a section are listed only if there is
 *     no other such change
 * @param restart changes that need a restart
 */
public record ReloadPlan(List<Change> live, List<Change> restart) {
    /** Provider settings that are safe to show. They stay secrets elsewhere, which the nodes' digest relies on. */
    private static final Pattern HARMLESS = Pattern.compile(
            "endpoints\\.[^.]+\\.(environment|order-field|merchant-id|app-id|tolerance|key-validity|revoke-from"
                    + "|capture|currency|event-types|trust-unsigned-fields|certificate-download)([.\\[].*)?");

    /** A changed value. Both sides are masked for display, and empty if unset. */
    public record Change(String path, String before, String after) {
        @Override
        public String toString() {
            if (before.isEmpty()) {
                return path + ": now " + after;
            }
            if (after.isEmpty()) {
                return path + ": removed (was " + before + ")";
            }
            return before.equals(after) ? path + ": changed (not shown)" : path + ": " + before + " -> " + after;
        }
    }

    public ReloadPlan {
        live = List.copyOf(live);
        restart = List.copyOf(restart);
    }

    static ReloadPlan between(List<Setting> before, List<Setting> after) {
        Map<String, Setting> old = byPath(before);
        Map<String, Setting> next = byPath(after);
        var paths = new TreeSet<>(old.keySet());
        paths.addAll(next.keySet());
        List<Change> live = new ArrayList<>();
        List<Change> implied = new ArrayList<>();
        List<Change> restart = new ArrayList<>();
        for (String path : paths) {
            Optional<Setting> was = Optional.ofNullable(old.get(path));
            Optional<Setting> is = Optional.ofNullable(next.get(path));
            if (was.map(Setting::exact).equals(is.map(Setting::exact))) {
                continue;
            }
            var change = new Change(
                    path,
                    was.map(ReloadPlan::shown).orElse(""),
                    is.map(ReloadPlan::shown).orElse(""));
            boolean isLive = is.or(() -> was).map(Setting::reload).equals(Optional.of(Reload.LIVE));
            boolean isImplied = (was.isEmpty() || is.isEmpty())
                    && is.or(() -> was).orElseThrow().origin() instanceof Origin.Default;
            (!isLive ? restart : isImplied ? implied : live).add(change);
        }
        return new ReloadPlan(live.isEmpty() ? implied : live, restart);
    }

    private static String shown(Setting setting) {
        return HARMLESS.matcher(setting.path()).matches() ? setting.exact().reveal() : setting.shown();
    }

    private static Map<String, Setting> byPath(List<Setting> settings) {
        return settings.stream()
                .collect(Collectors.toMap(Setting::path, Function.identity(), (first, _) -> first, TreeMap::new));
    }
}
