package tallygate.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.project.Repository;

/** Checks the Compose file's references and hardening, without a container engine. */
class ComposeFileTest {
    private static final Map<String, Object> FILE =
            Deployment.map(Deployment.yaml(Deployment.text("compose/compose.yaml")));

    private static final Set<String> KEYS = Set.of(
            "build",
            "cap_drop",
            "command",
            "configs",
            "depends_on",
            "env_file",
            "environment",
            "healthcheck",
            "hostname",
            "image",
            "init",
            "logging",
            "mem_limit",
            "network_mode",
            "networks",
            "pids_limit",
            "ports",
            "profiles",
            "pull_policy",
            "read_only",
            "restart",
            "scale",
            "secrets",
            "security_opt",
            "stop_grace_period",
            "stop_signal",
            "tmpfs",
            "user",
            "volumes");

    private static Map<String, Object> services() {
        return Deployment.map(FILE.get("services"));
    }

    private static Map<String, Object> service(String name) {
        return Deployment.map(services().get(name));
    }

    private static Map<String, Object> top(String name) {
        return Deployment.map(FILE.get(name));
    }

    /** {@code name} or {@code source: name}. */
    private static Set<String> named(Map<String, Object> service, String key) {
        Set<String> names = new TreeSet<>();
        Object all = service.getOrDefault(key, List.of());
        if (all instanceof Map<?, ?> byName) {
            byName.keySet().forEach(name -> names.add(String.valueOf(name)));
            return names;
        }
        for (Object one : Deployment.list(all)) {
            names.add(one instanceof Map<?, ?> map ? String.valueOf(map.get("source")) : String.valueOf(one));
        }
        return names;
    }

    @Test
    void definesTwoGatewaysAndTheirSupportingServices() {
        assertThat(services().keySet())
                .containsExactlyInAnyOrder(
                        "gateway-1",
                        "gateway-2",
                        "mariadb",
                        "backup",
                        "spare",
                        "tools",
                        "haproxy",
                        "trial-receiver",
                        "prometheus",
                        "grafana");
    }

    @Test
    void everyReferenceResolves() {
        services().forEach((name, node) -> {
            Map<String, Object> service = Deployment.map(node);
            assertThat(service.keySet()).as(name).isSubsetOf(KEYS);
            for (String kind : List.of("configs", "secrets", "networks")) {
                assertThat(top(kind).keySet()).as("%s of %s", kind, name).containsAll(named(service, kind));
            }
            assertThat(services().keySet()).as(name).containsAll(named(service, "depends_on"));
            for (Object volume : Deployment.list(service.getOrDefault("volumes", List.of()))) {
                if (volume instanceof Map || String.valueOf(volume).startsWith("./secrets/")) {
                    continue; // made by setup.sh; see ComposeTrialTest
                }
                String source = String.valueOf(volume)
                        .replaceFirst("\\$\\{\\w+:-(.*?)}", "$1")
                        .split(":")[0];
                if (source.startsWith(".")) {
                    assertThat(Deployment.file("compose").resolve(source)).exists();
                } else if (!source.startsWith("/")) {
                    assertThat(top("volumes")).as(name).containsKey(source);
                }
            }
            // a tag that moves makes two installations of one file
            assertThat(String.valueOf(service.get("image")))
                    .as(name)
                    .contains(":")
                    .doesNotContain("latest");
        });
        // ComposeTrialTest checks the one that setup.sh makes.
        assertThat(top("configs").values())
                .map(config -> String.valueOf(Deployment.at(config, "file")))
                .filteredOn(file -> !file.equals("./.env"))
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(Deployment.file("compose").resolve(file)).exists());
        assertThat(Deployment.file("compose")
                        .resolve(String.valueOf(Deployment.at(service("gateway-1"), "build", "context"))))
                .satisfies(root ->
                        assertThat(Files.exists(root.resolve("Dockerfile"))).isTrue());
    }

    /** An engine's own log has no end. */
    @Test
    void everyServiceLimitsItsLogSize() {
        assertThat(services().keySet())
                .allSatisfy(name -> assertThat(Deployment.at(service(name), "logging", "options", "max-size"))
                        .as(name)
                        .isEqualTo("50m"));
    }

    @Test
    void gatewaysAreHardened() {
        for (String name : List.of("gateway-1", "gateway-2", "tools")) {
            Map<String, Object> gateway = service(name);
            assertThat(gateway.get("pull_policy")).as(name).isEqualTo("never");
            assertThat(gateway.get("read_only")).as(name).isEqualTo(true);
            assertThat(gateway.get("cap_drop")).as(name).isEqualTo(List.of("ALL"));
            assertThat(gateway.get("security_opt")).as(name).isEqualTo(List.of("no-new-privileges:true"));
            assertThat(gateway.get("user")).as(name).isEqualTo("10001:10001");
            assertThat(gateway.get("stop_grace_period")).as(name).isEqualTo("45s");
        }
        // Only HAProxy is reached from outside of this machine.
        services().forEach((name, service) -> {
            for (Object port : Deployment.list(Deployment.map(service).getOrDefault("ports", List.of()))) {
                if (!name.equals("haproxy")) {
                    assertThat(String.valueOf(port)).as(name).startsWith("127.0.0.1:");
                }
            }
        });
    }

    @Test
    void gatewayConfigurationIsValid() {
        String inline = Deployment.text("compose/config/tallygate.yaml")
                .replaceAll("\\$\\{file:[^}]+}", "whsec_MDEyMzQ1Njc4OWFiY2RlZg==");
        Loading loading = GatewayConfig.parse(inline, Path.of("/"), Map.of());
        assertThat(loading).as("%s", loading).isInstanceOf(Loading.Loaded.class);
        Loading.Loaded loaded = (Loading.Loaded) loading;
        // HAProxy sends the header to the port where it is expected, from the network that is trusted.
        assertThat(Deployment.text("haproxy/haproxy.cfg")).contains(" send-proxy-v2-ssl ");
        assertThat(Deployment.text("compose/config/tallygate.yaml")).contains("proxy-protocol: optional");
        Object subnet = Deployment.list(Deployment.at(top("networks"), "front", "ipam", "config"))
                .getFirst();
        assertThat(Deployment.text("compose/config/tallygate.yaml"))
                .contains("trusted-proxies: [" + Deployment.at(subnet, "subnet") + "]");
        assertThat(Deployment.text("compose/setup.sh"))
                .contains("trusted-proxies=" + Deployment.at(subnet, "subnet") + " ");
        assertThat(loaded.config().endpoints()).hasSize(1);
    }

    /** The engine chooses among the networks that two containers share, and may choose anew after a restart. */
    @Test
    void haproxyReachesTheGatewaysOnlyOverTheTrustedNetwork() {
        for (String gateway : List.of("gateway-1", "gateway-2")) {
            assertThat(sharedNetworks(gateway, "haproxy")).containsExactly("front");
            assertThat(sharedNetworks(gateway, "prometheus")).isNotEmpty();
        }
        assertThat(sharedNetworks("haproxy", "prometheus")).isNotEmpty();
        assertThat(services().keySet())
                .filteredOn(name -> named(service(name), "networks").contains("front"))
                .containsExactlyInAnyOrder("gateway-1", "gateway-2", "haproxy");
    }

    private static List<String> sharedNetworks(String one, String other) {
        return named(service(one), "networks").stream()
                .filter(named(service(other), "networks")::contains)
                .toList();
    }

    @Test
    void theImageAndTheArchiveHaveTheSameJavaModules() {
        assertThat(modules("Dockerfile")).contains("java.se").isEqualTo(modules("gateway/pom.xml"));
    }

    /** Without its locale's data, Java reads the German "12,50" as 1250. */
    @Test
    void theImageAndTheArchiveHaveEveryLocale() {
        for (String file : List.of("Dockerfile", "gateway/pom.xml")) {
            assertThat(modules(file)).as(file).contains("jdk.localedata");
            assertThat(Repository.text(Path.of(file))).as(file).doesNotContain("--include-locales");
        }
    }

    private static List<String> modules(String file) {
        return Pattern.compile("--add-modules=([a-z.,]+)")
                .matcher(Repository.text(Path.of(file)))
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(",")))
                .toList();
    }

    @Test
    void databaseCommitsAreDurable() {
        assertThat(Deployment.text("compose/mariadb.cnf").lines().map(String::strip))
                .contains(
                        "innodb_flush_log_at_trx_commit = 1",
                        "sync_binlog = 1",
                        "innodb_doublewrite = ON",
                        "default_time_zone = +00:00",
                        "max_allowed_packet = 64M");
    }
}
