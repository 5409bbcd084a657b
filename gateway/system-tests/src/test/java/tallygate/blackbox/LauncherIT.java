package tallygate.blackbox;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.deploy.Deployment;

@Tag("full")
class LauncherIT {
    @TempDir
    private Path folder;

    private Deployment.Said serveHelp(Map<String, String> environment) throws IOException {
        return Deployment.run(
                folder, environment, List.of(RunningGateway.launcher().toString(), "serve", "--help"));
    }

    @ParameterizedTest
    @CsvSource({
        "TALLYGATE_JAVA_OPTS, G1, Using G1",
        "JAVA_TOOL_OPTIONS, Z, Using The Z",
        "JDK_JAVA_OPTIONS, Serial, Using Serial"
    })
    void startsWithTheCollectorThatTheUserNames(String variable, String collector, String logged) throws IOException {
        String log = " -Xlog:gc:stderr";
        String choice = "-XX:+Use" + collector + "GC";
        var said = serveHelp(
                variable.startsWith("TALLYGATE")
                        ? Map.of(variable, choice + log)
                        : Map.of(variable, choice, "TALLYGATE_JAVA_OPTS", log));

        assertThat(said.text()).contains(logged);
        assertThat(said.exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"Linux, true", "Darwin, false"})
    void asksForHugePagesOnlyOnLinux(String system, boolean isAsked) throws IOException {
        Path bin = fakePrograms(Map.of("uname", "echo " + system, "java", "echo \"$@\""));

        String options = serveHelp(Map.of("JAVA_HOME", folder.toString(), "PATH", bin + ":" + System.getenv("PATH")))
                .text();

        assertThat(options).contains("UseParallelGC");
        assertThat(options.contains("UseTransparentHugePages")).isEqualTo(isAsked);
    }

    @ParameterizedTest
    @CsvSource({"0, new", "1, old"})
    void recordStartReplacesTheCacheOnlyWithAFinishedOne(int exitOfCreation, String cache) throws IOException {
        Path bin = fakePrograms(Map.of("java", """
            for option; do
              case $option in
                -XX:AOTConfiguration=*) echo seen > "${option#*=}" ;;
                -XX:AOTCache=*) printf new > "${option#*=}"; exit %d ;;
              esac
            done
            """.formatted(exitOfCreation)));
        Path launcher = Files.copy(RunningGateway.launcher(), bin.resolve("tallygate"));
        Path lib = Files.createDirectory(folder.resolve("lib"));
        String name = gatewayJar().replace(".jar", ".aot");
        Files.writeString(lib.resolve(name), "old");
        Path ofEarlierVersion = Files.writeString(lib.resolve("tallygate.aot"), "earlier");
        Path ofAnotherRun = Files.writeString(lib.resolve("tallygate.aot.1.new"), "unfinished");
        Files.setLastModifiedTime(Files.createFile(lib.resolve("tallygate.aot.2.seen")), FileTime.fromMillis(0));

        var said = Deployment.run(
                folder, Map.of("JAVA_HOME", folder.toString()), List.of("sh", launcher.toString(), "record-start"));

        assertThat(said.exit()).as(said.text()).isEqualTo(exitOfCreation);
        assertThat(lib.resolve(name)).hasContent(cache);
        assertThat(Files.deleteIfExists(ofEarlierVersion)).isEqualTo(exitOfCreation != 0);
        assertThat(ofAnotherRun).hasContent("unfinished");
        assertThat(lib.toFile().list()).containsExactlyInAnyOrder(name, "tallygate.aot.1.new");
    }

    @Test
    void loadsItsOwnJarsThenTheUsersAndNothingOfAnotherRelease() throws IOException {
        Path bin = fakePrograms(Map.of("java", "printf '%s\\n' \"$@\""));
        Path launcher = Files.copy(RunningGateway.launcher(), bin.resolve("tallygate"));
        Path lib = Files.createDirectory(folder.resolve("lib"));
        Path lists = Files.createDirectory(lib.resolve("shipped"));
        Files.write(
                lists.resolve("0.6.0.txt"),
                List.of("tallygate-gateway-0.6.0.jar", "netty-common-4.2.18.Final.jar", "snakeyaml-2.5.jar"));
        Files.writeString(lists.resolve("9.0.0.txt"), "later-library-1.0.jar\n");
        Files.createDirectory(lib.resolve("ext"));
        List<String> ofUser =
                List.of("ext/snakeyaml-2.5.jar", "library-1.0.jar", "my [new] steps.jar", "tallygate-steps-1.0.jar");
        for (String jar : ofUser) {
            Files.createFile(lib.resolve(jar));
        }
        Files.createFile(lib.resolve(gatewayJar()));
        for (String other : List.of(
                "tallygate-gateway-0.6.0.jar",
                "netty-common-4.2.18.Final.jar",
                "snakeyaml-2.5.jar",
                "later-library-1.0.jar",
                "tallygate.aot",
                "tallygate-gateway-0.6.0.aot")) {
            Files.createFile(lib.resolve(other));
        }

        List<String> options = Deployment.run(
                        folder, Map.of("JAVA_HOME", folder.toString()), List.of("sh", launcher.toString(), "serve"))
                .text()
                .lines()
                .toList();

        assertThat(options).noneMatch(option -> option.contains("AOTCache"));
        assertThat(List.of(options.get(options.indexOf("-cp") + 1).split(":")))
                .map(jar -> lib.relativize(Path.of(jar)).toString())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(shippedJars(), ofUser.stream()).toList())
                .endsWith(ofUser.toArray(String[]::new));
    }

    @Test
    void listsItsJarsForOtherReleases() throws IOException {
        String version = gatewayJar().replace("tallygate-gateway-", "").replace(".jar", "");

        assertThat(Files.readAllLines(shippedList(version)))
                .containsExactlyInAnyOrderElementsOf(shippedJars().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "1.8.0_402, bundled, false",
        "24.0.2, bundled, false",
        "25.0.1, chosen, false",
        "26-ea, chosen, true",
        "101, chosen, true"
    })
    void prefersJavaHomeFrom25OnAndThenTheBundledJava(String version, String used, boolean isLenient)
            throws IOException {
        Path jre = Files.createDirectory(folder.resolve("jre"));
        Files.move(fakePrograms(Map.of("java", "echo bundled \"$@\"")), jre.resolve("bin"));
        Files.move(folder.resolve("release"), jre.resolve("release"));
        Path bin = fakePrograms(Map.of("java", "echo chosen \"$@\""));
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Files.copy(RunningGateway.launcher(), bin.resolve("tallygate"));

        var said = Deployment.run(folder, Map.of("JAVA_HOME", folder.toString()), List.of("sh", "bin/tallygate"));

        assertThat(said.text()).startsWith(used);
        assertThat(said.text().contains("IgnoreUnrecognizedVMOptions")).isEqualTo(isLenient);
    }

    @Test
    void findsItsFolderWithCdpathExported() {
        Path home = RunningGateway.launcher().getParent().getParent();

        var said = Deployment.run(home, Map.of("CDPATH", ".:" + folder), List.of("sh", "bin/tallygate", "--help"));

        assertThat(said.text()).contains("Usage: tallygate");
    }

    /** A Java that prints its options, and writes the files that they name. */
    private String runWithCache(Path cache, String command) throws IOException {
        Path bin = folder.resolve("bin");
        if (Files.notExists(bin)) {
            fakePrograms(Map.of("java", """
                echo "$@"
                for option; do
                  case $option in
                    -XX:DumpLoadedClassList=*) printf 'Shared id: 0\\n%s id: 1\\n' "${option##*/}" > "${option#*=}" ;;
                    -XX:SharedClassListFile=*) list=${option#*=}; echo >> dumps; while [ -e slow ]; do sleep 0.1; done ;;
                    -XX:SharedArchiveFile=*) [ -z "$list" ] || cp "$list" "${option#*=}" ;;
                  esac
                done
                """));
        }
        var said = Deployment.run(
                folder,
                Map.of("JAVA_HOME", folder.toString(), "XDG_CACHE_HOME", cache.toString()),
                List.of(
                        "sh",
                        Files.copy(RunningGateway.launcher(), bin.resolve("tallygate"), REPLACE_EXISTING)
                                .toString(),
                        command));
        assertThat(said.exit()).as(said.text()).isZero();
        return said.text();
    }

    private static List<String> archived(Path cache) throws IOException {
        try (Stream<Path> archives = Files.find(cache, 3, (file, _) -> file.endsWith("classes.jsa"))) {
            Optional<Path> archive = archives.findAny();
            return archive.isPresent() ? Files.readAllLines(archive.get()) : List.of();
        }
    }

    @Test
    void archivesTheClassesOfEachCommandAfterItsFirstRun() throws IOException {
        Path cache = folder.resolve("cache");

        assertThat(runWithCache(cache, "routes")).doesNotContain("SharedArchiveFile");
        await().untilAsserted(() -> assertThat(archived(cache)).containsExactly("Shared", "routes.list"));
        assertThat(runWithCache(cache, "routes")).contains("SharedArchiveFile").doesNotContain("DumpLoadedClassList");
        assertThat(runWithCache(cache, "status")).contains("SharedArchiveFile");
        await().untilAsserted(
                        () -> assertThat(archived(cache)).containsExactly("Shared", "routes.list", "status.list"));

        assertThat(runWithCache(cache, "serve")).doesNotContain("Shared", "DumpLoadedClassList");
        Path aot = Files.createDirectory(folder.resolve("lib"))
                .resolve(gatewayJar().replace(".jar", ".aot"));
        Files.createFile(aot);
        assertThat(runWithCache(cache, "keys")).contains("AOTCache").doesNotContain("Shared", "DumpLoadedClassList");
    }

    @Test
    void makesOneArchiveAtATimeAndThenAddsWhatCameMeanwhile() throws IOException {
        Path cache = folder.resolve("cache");
        Path slow = Files.createFile(folder.resolve("slow"));

        for (String command : List.of("keys", "routes", "status")) {
            runWithCache(cache, command);
            await().until(() -> Files.exists(folder.resolve("dumps")));
        }
        await().during(Duration.ofSeconds(2))
                .until(() -> Files.readAllLines(folder.resolve("dumps")).size() == 1);
        Files.delete(slow);

        await().untilAsserted(() ->
                assertThat(archived(cache)).containsExactly("Shared", "keys.list", "routes.list", "status.list"));
    }

    @ParameterizedTest
    @CsvSource({"cache, rwxrwxrwx", "cache, rwxrwx---", "cache/tallygate-classes, rwx---rwx"})
    void keepsNoArchiveWhereOthersCanWrite(String open, String permissions) throws IOException {
        Files.setPosixFilePermissions(
                Files.createDirectories(folder.resolve(open)), PosixFilePermissions.fromString(permissions));

        assertThat(runWithCache(folder.resolve("cache"), "routes"))
                .contains("cli.Main routes")
                .doesNotContain("Shared", "DumpLoaded");
    }

    @Test
    void runsWithoutAFolderForArchives() throws IOException {
        assertThat(runWithCache(folder.resolve("missing/cache"), "routes"))
                .contains("cli.Main routes")
                .doesNotContain("DumpLoaded", "mkdir");
    }

    @Test
    void tellsItsVersionWithoutStartingJava() throws IOException {
        assertThat(runWithCache(folder, "--version").strip())
                .isEqualTo(gatewayJar().replace("-gateway-", " ").replace(".jar", ""));
    }

    private static Path shippedList(String version) {
        return RunningGateway.launcher().getParent().resolveSibling("lib/shipped/" + version + ".txt");
    }

    private static Stream<String> shippedJars() {
        Path lib = RunningGateway.launcher().getParent().resolveSibling("lib");
        return Stream.concat(
                Stream.of(lib.toFile().list()).filter(name -> name.endsWith(".jar")),
                Stream.of(lib.resolve("receiver").toFile().list())
                        .filter(name -> name.startsWith("tallygate-receiver-"))
                        .map(name -> "receiver/" + name));
    }

    private static String gatewayJar() {
        return shippedJars()
                .filter(name -> name.startsWith("tallygate-gateway-"))
                .findFirst()
                .orElseThrow();
    }

    /** Makes the folder look like a Java 25 home, with these shell scripts in its {@code bin}. */
    private Path fakePrograms(Map<String, String> scripts) throws IOException {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25\"\n");
        for (var program : scripts.entrySet()) {
            Path file = Files.writeString(bin.resolve(program.getKey()), "#!/bin/sh\n" + program.getValue() + "\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        return bin;
    }
}
