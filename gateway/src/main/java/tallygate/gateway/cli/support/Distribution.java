package tallygate.gateway.cli.support;

import java.nio.file.Path;
import java.util.Optional;

/** Locates the installed distribution. */
public final class Distribution {
    private Distribution() {}

    /** The distribution's folder; empty unless this process was started by its launcher. */
    public static Optional<Path> home() {
        return Optional.ofNullable(System.getProperty("tallygate.home")).map(Path::of);
    }

    /** Whether this process runs in the container image. */
    public static boolean isImage() {
        return Boolean.getBoolean("tallygate.image");
    }
}
