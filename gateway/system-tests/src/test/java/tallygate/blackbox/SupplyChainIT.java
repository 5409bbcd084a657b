package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.project.Repository;

/** The SBOM and the licence list match the shipped jars, and each licence allows shipping. Only the full tier builds the SBOM. */
@Tag("T-40")
@Tag("full")
class SupplyChainIT {
    private static final Path DISTRIBUTION = Repository.distribution();

    /**
     * Whole names, as the POMs and the SBOM spell them. Weak copyleft is used unchanged and as a library; MariaDB's
     * server and MySQL's driver are GPL 2, see the page of licences.
     */
    private static final Set<String> ALLOWED = Set.of(
            "0BSD",
            "Apache 2",
            "Apache 2.0",
            "Apache License 2.0",
            "Apache License, Version 2.0",
            "Apache-2.0",
            "Bouncy Castle Licence",
            "BSD 2-Clause License",
            "BSD-2-Clause",
            "BSD-3-Clause",
            "EDL 1.0",
            "EPL-2.0",
            "MIT",
            "MIT-0",
            "Mozilla Public License Version 1.1",
            "MPL 2.0",
            "MPL-2.0",
            "Public Domain",
            "The Apache License, Version 2.0",
            "The Apache Software License, Version 2.0",
            "The Apache Software License, version 2.0",
            "The BSD 2-Clause License",
            "The GNU General Public License, v2 with Universal FOSS Exception, v1.0");

    /** A line of THIRD-PARTY.txt: {@code (licence) (licence) name (group:artifact:version - url)}. */
    private static final Pattern ENTRY = Pattern.compile(" *\\((.*?)\\) (?!\\().*\\([^: ]+:([^: ]+):([^: ]+) - .*");

    private static JsonNode bom(String folder) throws IOException {
        Path file = DISTRIBUTION.resolve(folder).resolve("bom.json");
        assertThat(file).as("built by -Pfull or -Prelease").exists();
        return new ObjectMapper().readTree(file.toFile());
    }

    private static void hash(Path jar, Map<String, String> into) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
            into.put(HexFormat.of().formatHex(digest), jar.getFileName().toString());
        } catch (Exception e) {
            throw new AssertionError(jar + " cannot be read", e);
        }
    }

    /** By SHA-256. */
    private static Map<String, String> jars(String... folders) throws IOException {
        Map<String, String> jars = new TreeMap<>();
        for (String folder : folders) {
            try (Stream<Path> files = Files.list(DISTRIBUTION.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".jar")).forEach(file -> hash(file, jars));
            }
        }
        return jars;
    }

    private static Map<String, String> listed(JsonNode bom) {
        Map<String, String> listed = new TreeMap<>();
        for (JsonNode component : bom.path("components")) {
            for (JsonNode hash : component.path("hashes")) {
                if (hash.path("alg").asText().equals("SHA-256")) {
                    listed.put(
                            hash.path("content").asText(),
                            component.path("name").asText() + " "
                                    + component.path("version").asText());
                }
            }
        }
        return listed;
    }

    /** A module's own jar is the subject of its SBOM, not a component. */
    private static Map<String, String> without(Map<String, String> jars, String own) {
        jars.values().removeIf(name -> name.startsWith(own));
        return jars;
    }

    @Test
    @Tag("nightly")
    void sbomListsExactlyTheShippedJars() throws IOException {
        Map<String, String> shipped = without(jars("lib", "lib/embedded"), "tallygate-gateway-");
        shipped.putAll(without(jars("lib/receiver"), "tallygate-spring-boot-starter-"));
        Map<String, String> listed = listed(bom("sbom"));
        assertThat(difference(shipped, listed)).as("shipped, and not listed").isEmpty();
        assertThat(difference(listed, shipped)).as("listed, and not shipped").isEmpty();
        Map<String, String> tools = without(jars("lib/loadtest"), "tallygate-loadtest-");
        assertThat(difference(tools, listed(bom("sbom/loadtest")))).isEmpty();
    }

    private static Set<String> difference(Map<String, String> all, Map<String, String> known) {
        Map<String, String> left = new TreeMap<>(all);
        left.keySet().removeAll(known.keySet());
        return new TreeSet<>(left.values());
    }

    @Test
    @Tag("nightly")
    void everySbomComponentHasAnAllowedLicence() throws IOException {
        Set<String> wrong = new TreeSet<>();
        for (JsonNode component : bom("sbom").path("components")) {
            String name = component.path("group").asText() + ":"
                    + component.path("name").asText();
            Set<String> licences = new TreeSet<>();
            component.path("licenses").findValuesAsText("id").forEach(licences::add);
            component.path("licenses").findValuesAsText("name").forEach(licences::add);
            component.path("licenses").findValuesAsText("expression").forEach(licences::add);
            if (!name.startsWith("tallygate:") && licences.stream().noneMatch(ALLOWED::contains)) {
                wrong.add(name + " " + licences);
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    @Tag("nightly")
    void everySbomComponentIsInTheLicenceList() throws IOException {
        String list = Files.readString(DISTRIBUTION.resolve("THIRD-PARTY.txt"));
        Set<String> missing = new TreeSet<>();
        for (JsonNode component : bom("sbom").path("components")) {
            if (!component.path("group").asText().equals("tallygate")
                    && !list.contains(component.path("group").asText() + ":"
                            + component.path("name").asText() + ":")) {
                missing.add(component.path("name").asText());
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void everyShippedLibraryIsListedWithAnAllowedLicence() throws IOException {
        List<String> allowed = allowedLibraries(Files.readAllLines(DISTRIBUTION.resolve("THIRD-PARTY.txt")));
        assertThat(jarNames("lib"))
                .filteredOn(jar -> !jar.startsWith("tallygate-"))
                .isNotEmpty()
                .allMatch(jar -> allowed.stream().anyMatch(jar::startsWith));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(Limited Use License) Library",
                "(Example Corp EULA) Library",
                "(Apache-2.0 with Commons Clause) Library",
                "(GPL-2.0) Library",
                "(Unknown license) Library (MIT) bindings"
            })
    void refusesALicenceThatOnlyResemblesAnAllowedOne(String entry) {
        assertThat(allowedLibraries(List.of(
                        entry + " (example:refused:1.0 - no url defined)",
                        "(GPL v2) (MIT) Library (example:dual:1.0 - no url defined)")))
                .containsExactly("dual-1.0");
    }

    /** Several licences are a choice, so one allowed licence is enough. */
    private static List<String> allowedLibraries(List<String> lines) {
        return lines.stream()
                .map(ENTRY::matcher)
                .filter(line -> line.matches()
                        && Stream.of(line.group(1).split("\\) \\(")).anyMatch(ALLOWED::contains))
                .map(line -> line.group(2) + "-" + line.group(3))
                .toList();
    }

    private static List<String> jarNames(String folder) throws IOException {
        try (Stream<Path> files = Files.list(DISTRIBUTION.resolve(folder))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar"))
                    .toList();
        }
    }

    @Test
    void theBundledServerComesWithItsLicenceAndTheSourceOfferForItsVersion() throws IOException {
        String jar = jarNames("lib/embedded").getFirst();
        String version = jar.replaceFirst(".*-([0-9.]+)\\.jar", "$1");
        assertThat(DISTRIBUTION.resolve("lib/embedded/COPYING"))
                .content()
                .contains("GNU GENERAL PUBLIC LICENSE", "Version 2, June 1991", "END OF TERMS AND CONDITIONS");
        assertThat(DISTRIBUTION.resolve("lib/embedded/README.txt"))
                .content()
                .contains("Written offer", "/source/mariadb-" + version + ".tar.gz");
    }

    @Test
    @Tag("nightly")
    void sbomIsReproducible() throws IOException {
        assertThat(bom("sbom").has("serialNumber")).isFalse();
        assertThat(bom("sbom").path("metadata").has("timestamp")).isFalse();
    }
}
