package tallygate.gateway.cli.support;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.config.GatewayLocation;
import tallygate.config.Loading;
import tallygate.config.source.EnvironmentOverrides;
import tallygate.config.source.Problems;

/** Finds a gateway's configuration and data directory for commands that run in another shell or folder. */
public final class ConfigFiles {
    private static final Path OWN = Path.of("tallygate.yaml");
    private static final Path DEMO = Path.of("data/demo/tallygate.yaml");
    private static final Pattern DEMO_HEADER =
            Pattern.compile("# (The demo overwrites this file|Written by each start of the demo)");
    private static final Set<String> DEMO_OVERRIDES =
            Set.of("TALLYGATE__SERVER__CALLBACKS__BIND", "TALLYGATE__SERVER__MANAGEMENT__BIND");

    private ConfigFiles() {}

    /** The user's file in the working directory, if there is one. A broken link counts, so that it is reported. */
    public static Optional<Path> own() {
        return Optional.of(OWN).filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** The file to use without {@code --config}: the demo's only until the user has one. */
    public static Path standard() {
        return own().orElse(Files.exists(DEMO) ? DEMO : OWN);
    }

    /** Reads the addresses and the data directory. No secret needs to be available. */
    public static GatewayLocation locate(Path file) throws ApiAccess.Unreachable {
        var problems = new Problems();
        GatewayLocation location = GatewayLocation.read(file, environment(file), problems)
                .orElseThrow(() -> new ApiAccess.Unreachable(
                        Files.exists(file)
                                ? file + ": " + problems.inOrder().getFirst()
                                : message("config.missing", file)));
        return new GatewayLocation(location.callbacks(), location.management(), dataDir(file, location.dataDir()));
    }

    /** Loads the whole configuration, with the data directory that its gateway uses. */
    public static Loading load(Path file) {
        return GatewayConfig.load(file, withDataDir(file));
    }

    /** Like {@link #load}, with stand-ins for the secrets that are added to {@code unavailable}. */
    public static Loading loadWithoutSecrets(Path file, Problems unavailable) {
        return GatewayConfig.loadWithoutSecrets(file, withDataDir(file), unavailable);
    }

    /**
     * The variables that apply to a file. Overrides are meant for the real installation, so the demo takes only its
     * addresses.
     */
    public static Map<String, String> environment(Path file) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        if (isDemo(file)) {
            environment
                    .keySet()
                    .removeIf(name -> name.startsWith(EnvironmentOverrides.PREFIX) && !DEMO_OVERRIDES.contains(name));
        }
        return environment;
    }

    /**
     * Whether the demo generated this file. A user's copy elsewhere is not the demo's, nor a user's own file under that
     * name.
     */
    public static boolean isDemo(Path file) {
        try {
            return Stream.of(file.toAbsolutePath().normalize(), file.toRealPath())
                            .anyMatch(path -> path.endsWith("demo/tallygate.yaml"))
                    && DEMO_HEADER.matcher(Files.readString(file)).lookingAt();
        } catch (IOException _) {
            return false;
        }
    }

    private static Map<String, String> withDataDir(Path file) {
        Map<String, String> environment = environment(file);
        GatewayLocation.read(file, environment, new Problems())
                .ifPresent(location -> environment.put(
                        "TALLYGATE__DATA_DIR", dataDir(file, location.dataDir()).toString()));
        return environment;
    }

    /** A relative path starts at the gateway's working directory, which is usually ours or the file's folder. */
    private static Path dataDir(Path file, Path configured) {
        return Stream.of(configured, file.resolveSibling(configured))
                .filter(folder -> Files.exists(folder.resolve("management-token")))
                .findFirst()
                .orElse(configured);
    }

    /** A YAML scalar for any text, with placeholders escaped. */
    public static String scalar(Object value) {
        return TextNode.valueOf(value.toString().replace("${", "$${")).toString();
    }
}
