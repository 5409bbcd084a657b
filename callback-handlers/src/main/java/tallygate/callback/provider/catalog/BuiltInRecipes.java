package tallygate.callback.provider.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.recipe.RecipeReader;

/**
 * Loads the <em>recipes</em> (provider definitions in YAML) that come with the gateway: every file in the resource
 * folder {@code providers}.
 */
final class BuiltInRecipes {
    private static final String FOLDER = "/tallygate/callback/provider/providers/";

    private static final String EXTENSION = ".yaml";

    static final List<String> NAMES = listNames();

    private BuiltInRecipes() {}

    /** The folder is a directory during the build and part of a jar afterwards. */
    private static List<String> listNames() {
        URL folder = Objects.requireNonNull(BuiltInRecipes.class.getResource(FOLDER), FOLDER);
        try {
            if (folder.openConnection() instanceof JarURLConnection jar) {
                return names(jar.getJarFile().stream()
                        .map(entry -> "/" + entry.getName())
                        .filter(path -> path.startsWith(FOLDER))
                        .map(path -> path.substring(FOLDER.length())));
            }
            try (Stream<Path> files = Files.list(Path.of(folder.toURI()))) {
                return names(files.map(file -> file.getFileName().toString()));
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("the built-in definitions cannot be listed", e);
        }
    }

    private static List<String> names(Stream<String> files) {
        return files.filter(file -> file.endsWith(EXTENSION))
                .map(file -> file.substring(0, file.length() - EXTENSION.length()))
                .sorted()
                .toList();
    }

    /** Parses one of {@link #NAMES} on demand, since a gateway uses only a few. */
    static ProviderDefinition read(String name) {
        String file = name + EXTENSION;
        return switch (RecipeReader.read(file, resource(FOLDER + file))) {
            case RecipeReader.Reading.Usable usable -> usable.definition();
            case RecipeReader.Reading.Broken broken ->
                throw new IllegalStateException(String.join("\n", broken.complaints()));
        };
    }

    static String resource(String path) {
        try (InputStream in = BuiltInRecipes.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException(path + " is not in this build");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(path + " cannot be read", e);
        }
    }
}
