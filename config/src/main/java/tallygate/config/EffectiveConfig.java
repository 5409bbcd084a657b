package tallygate.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.config.key.Reload;
import tallygate.config.key.Setting;
import tallygate.config.value.Secret;

/** All effective values, with their origins and reload modes. Secrets are masked. */
public final class EffectiveConfig {
    private static final String PASSWORD = "database.password";

    private final List<Setting> settings;
    private final Supplier<Optional<Secret>> databasePassword;

    EffectiveConfig(List<Setting> settings, Supplier<Optional<Secret>> databasePassword) {
        this.databasePassword = databasePassword;
        this.settings =
                settings.stream().sorted(Comparator.comparing(Setting::path)).toList();
    }

    /** Sorted by path. */
    public List<Setting> settings() {
        return settings;
    }

    /** A 64-digit hexadecimal digest for detecting drift. It ignores node-specific addresses and folders. */
    public String digest() {
        return ConfigDigest.of(settings);
    }

    /** The values after a reload to another configuration: those that need a restart stay as they are. */
    EffectiveConfig reloaded(EffectiveConfig next) {
        List<Setting> mixed = new ArrayList<>();
        settings.stream().filter(setting -> setting.reload() == Reload.RESTART).forEach(mixed::add);
        next.settings.stream()
                .filter(setting -> setting.reload() == Reload.LIVE)
                .forEach(mixed::add);
        return new EffectiveConfig(mixed, next.databasePassword);
    }

    /**
     * Resolves the placeholders of {@code database.password} again. Empty if it is not set, or its file cannot be read.
     */
    public Optional<Secret> rereadDatabasePassword() {
        return databasePassword.get();
    }

    EffectiveConfig withDatabasePasswordOf(EffectiveConfig other) {
        List<Setting> mixed = new ArrayList<>(settings);
        mixed.removeIf(setting -> setting.path().equals(PASSWORD));
        other.settings.stream()
                .filter(setting -> setting.path().equals(PASSWORD))
                .forEach(mixed::add);
        return new EffectiveConfig(mixed, other.databasePassword);
    }

    /** What changes from this configuration to another, and when each change can take effect. */
    public ReloadPlan planTo(EffectiveConfig next) {
        return ReloadPlan.between(settings, next.settings);
    }
}
