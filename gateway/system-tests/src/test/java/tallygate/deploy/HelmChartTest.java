package tallygate.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscaler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.project.Repository;

/** Renders the chart with Helm and validates each object against the Kubernetes API types, which reject unknown fields. */
@Tag("full")
class HelmChartTest {
    private static final String LEAST = """
        database: { url: "jdbc:mysql://db:3306/tallygate" }
        config:
          privacy: { keys: [] }
          endpoints:
            - { name: shop, provider: stripe, secrets: ["${file:/run/secrets/tallygate/stripe}"], route: orders }
          routes:
            orders: { handler: { kind: http, url: "http://orders.internal/events", secret: none } }
        """;

    private static final String EVERYTHING = LEAST + """
        image: { repository: r/tallygate, tag: "1", pullSecrets: [pull] }
        callbacks: { proxyProtocol: required, trustedProxies: [10.0.0.0/8], tlsSecretName: tls }
        service: { type: LoadBalancer, annotations: { a: b }, externalTrafficPolicy: Local }
        ingress: { enabled: true, host: pay.example.com, className: nginx, tlsSecretName: t, annotations: { a: b } }
        autoscaling: { enabled: true, minReplicas: 3, maxReplicas: 9, backlogAgeSeconds: 45 }
        networkPolicy:
          callbacksFrom: [{ namespaceSelector: { matchLabels: { name: ingress } } }]
          managementFrom: [{ podSelector: { matchLabels: { app: prometheus } } }]
          egressTo: [{ ipBlock: { cidr: 10.0.0.0/8 } }]
        serviceMonitor: { enabled: true, labels: { release: prometheus } }
        nodeSelector: { disk: ssd }
        tolerations: [{ key: payments, operator: Exists }]
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { team: pay } } }
        priorityClassName: payments
        podAnnotations: { a: b }
        enabled: true
        commonLabels: { team: pay, release: ours, app.kubernetes.io/component: payments }
        podLabels: { mesh: "true", app.kubernetes.io/name: other }
        serviceAccount: { create: true, annotations: { role: pay } }
        initContainers: [{ name: sql-proxy, image: "proxy:1", restartPolicy: Always }]
        extraContainers: [{ name: logs, image: "logs:1" }]
        podSecurityContext: { runAsNonRoot: true }
        securityContext: { runAsUser: 2000 }
        """;

    @TempDir
    private static Path folder;

    private static Map<String, Map<String, Object>> least;
    private static Map<String, Map<String, Object>> everything;

    @BeforeAll
    static void render() throws IOException {
        least = rendered(LEAST);
        everything = rendered(EVERYTHING);
    }

    private static TemplateCommand template(String values) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "values", ".yaml"), values);
        return new Helm(Deployment.file("helm/tallygate"))
                .template()
                .withName("pay")
                .withNamespace("money")
                .withKubeVersion("1.31.0")
                .withValuesFile(file);
    }

    /** By {@code Kind/name}. */
    private static Map<String, Map<String, Object>> rendered(String values) throws IOException {
        return rendered(template(values));
    }

    private static Map<String, Map<String, Object>> rendered(TemplateCommand template) {
        Map<String, Map<String, Object>> objects = new LinkedHashMap<>();
        for (Map<String, Object> object : Deployment.documents(template.call())) {
            objects.put(object.get("kind") + "/" + Deployment.at(object, "metadata", "name"), object);
        }
        return objects;
    }

    @Test
    void aNewInstallationMustNameAPayloadKeyWhichTheChartNeverMakes() {
        assertThatThrownBy(() -> rendered(LEAST.replace("privacy: { keys: [] }", "")))
                .hasMessageContaining("openssl rand -base64 32");
        assertThat(everything.keySet()).noneMatch(name -> name.startsWith("Secret/"));
    }

    private static void judge(Map<String, Object> object) throws IOException {
        String json = new ObjectMapper().writeValueAsString(object);
        switch (String.valueOf(object.get("kind"))) {
            case "Deployment" -> V1Deployment.fromJson(json);
            case "Service" -> V1Service.fromJson(json);
            case "ServiceAccount" -> V1ServiceAccount.fromJson(json);
            case "ConfigMap" -> V1ConfigMap.fromJson(json);
            case "PodDisruptionBudget" -> V1PodDisruptionBudget.fromJson(json);
            case "HorizontalPodAutoscaler" -> V2HorizontalPodAutoscaler.fromJson(json);
            case "NetworkPolicy" -> V1NetworkPolicy.fromJson(json);
            case "Ingress" -> V1Ingress.fromJson(json);
            // of the Prometheus operator, not of Kubernetes
            case "ServiceMonitor" ->
                assertThat(Deployment.list(Deployment.at(object, "spec", "endpoints")))
                        .hasSize(1);
            default -> throw new AssertionError("no type for " + object.get("kind"));
        }
    }

    /** The Prometheus operator names the job after the Service unless jobLabel is set, and puts the port's name in "endpoint". */
    @Test
    void everyAlertRuleFiresThroughTheServiceMonitor() throws IOException {
        JsonNode objects = new ObjectMapper().valueToTree(everything);
        JsonNode monitor = objects.required("ServiceMonitor/pay-tallygate").path("spec");
        JsonNode service = objects.required("Service/pay-tallygate-management").path("metadata");
        String name = service.path("name").asText();
        Map<String, String> labels = Map.of(
                "job",
                service.path("labels").path(monitor.path("jobLabel").asText()).asText(name),
                "endpoint",
                monitor.at("/endpoints/0/port").asText(),
                "service",
                name,
                "namespace",
                "money",
                "pod",
                "pay-tallygate-1",
                "container",
                "tallygate");

        new ScrapeTarget(labels, monitor.at("/endpoints/0/honorLabels").asBoolean()).assertEveryRuleFires(folder);
    }

    @Test
    void rendersValidKubernetesObjects() throws IOException {
        assertThat(least.keySet())
                .containsExactlyInAnyOrder(
                        "NetworkPolicy/pay-tallygate",
                        "PodDisruptionBudget/pay-tallygate",
                        "ConfigMap/pay-tallygate",
                        "Service/pay-tallygate",
                        "Service/pay-tallygate-management",
                        "Deployment/pay-tallygate");
        assertThat(everything.keySet())
                .containsAll(least.keySet())
                .contains(
                        "HorizontalPodAutoscaler/pay-tallygate",
                        "Ingress/pay-tallygate",
                        "ServiceMonitor/pay-tallygate");
        for (Map<String, Object> object : least.values()) {
            judge(object);
        }
        for (Map<String, Object> object : everything.values()) {
            judge(object);
        }
    }

    @Test
    void takesACompanysAccountLabelsSidecarsAndSecurityContexts() {
        JsonNode objects = new ObjectMapper().valueToTree(everything);
        JsonNode pod = objects.required("Deployment/pay-tallygate").at("/spec/template");

        assertThat(objects)
                .allMatch(object -> object.at("/metadata/labels/team").asText().equals("pay"));
        assertThat(pod.at("/metadata/labels").toString())
                .contains("team", "mesh")
                .doesNotContain("other");
        assertThat(everything)
                .containsKey(
                        "ServiceAccount/" + pod.at("/spec/serviceAccountName").asText());
        assertThat(pod.at("/spec/serviceAccount")).as("for a rollback").isEqualTo(pod.at("/spec/serviceAccountName"));
        assertThat(pod.findValuesAsText("image")).containsExactly("proxy:1", "r/tallygate:1", "logs:1");
        assertThat(pod.at("/spec/securityContext")).hasToString("{\"runAsNonRoot\":true}");
        assertThat(pod.at("/spec/containers/0/securityContext")).hasToString("{\"runAsUser\":2000}");
    }

    private static JsonNode deployment(Map<String, Map<String, Object>> objects) {
        return new ObjectMapper().valueToTree(objects.get("Deployment/pay-tallygate"));
    }

    /** Change the file only if every installation is meant to change. */
    @Test
    void existingValuesRenderAsBefore() {
        Object chart = Deployment.yaml(Deployment.text("helm/tallygate/Chart.yaml"));
        String before = Repository.text(
                        Path.of("gateway/system-tests/src/test/resources/tallygate/deploy/chart-defaults.yaml"))
                .replace("VERSION", String.valueOf(Deployment.at(chart, "version")));

        assertThat(least.values()).containsExactlyInAnyOrderElementsOf(Deployment.documents(before));
    }

    @Test
    void theExampleEncryptsPayloads() throws IOException {
        for (String readme : List.of("README.md", "README.zh-CN.md")) {
            String example =
                    Deployment.text(readme).split("# values.yaml", -1)[1].split("```", -1)[0];
            String yaml = String.valueOf(
                            Deployment.at(rendered(example).get("ConfigMap/pay-tallygate"), "data", "tallygate.yaml"))
                    .replace(
                            "${file:/run/secrets/tallygate/payload-key}",
                            "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=")
                    .replaceAll("\\$\\{file:[^}]+}", "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3");

            assertThat(GatewayConfig.parse(yaml, folder, Map.of()))
                    .isInstanceOfSatisfying(
                            Loading.Loaded.class,
                            loaded ->
                                    assertThat(loaded.config().privacy().keys()).hasSize(1));
        }
    }

    @Test
    void takesAnAffinityAndAPriorityClass() {
        JsonNode pod = deployment(everything).at("/spec/template/spec");

        assertThat(pod.path("priorityClassName").asText()).isEqualTo("payments");
        assertThat(pod.path("affinity").findValuesAsText("topologyKey")).containsExactly("kubernetes.io/hostname");
        assertThat(deployment(least).at("/spec/template/spec").fieldNames())
                .toIterable()
                .doesNotContain("affinity", "priorityClassName");
    }

    @Test
    void zeroReplicasStopEveryPodAlsoWithAutoscaling() throws IOException {
        for (String values : List.of(LEAST, EVERYTHING)) {
            var stopped = rendered(values + "replicas: 0");

            assertThat(deployment(stopped).at("/spec/replicas")).hasToString("0");
            assertThat(stopped)
                    .containsKeys("Service/pay-tallygate", "ConfigMap/pay-tallygate")
                    .doesNotContainKeys("HorizontalPodAutoscaler/pay-tallygate", "PodDisruptionBudget/pay-tallygate");
        }
    }

    /** A pod that waits for an older version is never ready. If its template changed, it would be replaced too. */
    @Test
    void oldPodsStopWithoutAReadyNewOneOnlyIfAsked() throws IOException {
        Map<String, Object> usual = least.get("Deployment/pay-tallygate");
        Map<String, Object> stopping = rendered(LEAST + "stopOldPods: true").get("Deployment/pay-tallygate");

        judge(stopping);
        assertThat(Deployment.at(usual, "spec", "strategy", "rollingUpdate"))
                .isEqualTo(Map.of("maxSurge", 1, "maxUnavailable", 0));
        assertThat(Deployment.at(stopping, "spec", "strategy", "rollingUpdate"))
                .isEqualTo(Map.of("maxSurge", 1, "maxUnavailable", "100%"));
        assertThat(Deployment.at(stopping, "spec", "template")).isEqualTo(Deployment.at(usual, "spec", "template"));
    }

    @Test
    void startsPausedOnlyIfAsked() throws IOException {
        assertThat(Deployment.at(container(rendered(LEAST + "paused: true")), "args"))
                .isEqualTo(List.of("serve", "--config", "/etc/tallygate/tallygate.yaml", "--paused"));
        assertThat(Deployment.map(container(least))).doesNotContainKeys("command", "args");
    }

    @Test
    void maintenanceRunsOnePodWithTheGatewaysFilesButNoGateway() throws IOException {
        var objects = rendered(EVERYTHING + "maintenance: true\npaused: true");
        JsonNode pod = deployment(objects).at("/spec/template");
        JsonNode gateway = deployment(everything).at("/spec/template");

        judge(objects.get("Deployment/pay-tallygate"));
        assertThat(deployment(objects).at("/spec/replicas")).hasToString("1");
        assertThat(objects)
                .doesNotContainKeys("HorizontalPodAutoscaler/pay-tallygate", "PodDisruptionBudget/pay-tallygate");
        assertThat(pod.at("/spec/containers/0/command").toString()).contains("sleep infinity");
        // A probe would restart it, and a named port would put it behind the Services.
        assertThat(Deployment.map(container(objects)))
                .doesNotContainKeys("args", "ports", "startupProbe", "livenessProbe", "readinessProbe");
        for (String same : List.of(
                "/metadata", "/spec/initContainers", "/spec/containers/0/env", "/spec/containers/0/volumeMounts")) {
            assertThat(pod.requiredAt(same)).as(same).isEqualTo(gateway.requiredAt(same));
        }
        assertThat(pod.at("/spec/volumes"))
                .as("room for a backup")
                .anySatisfy(volume -> assertThat(volume).hasToString("{\"name\":\"data\",\"emptyDir\":{}}"));
    }

    @Test
    void zeroReplicasAlsoStopTheMaintenancePod() throws IOException {
        assertThat(deployment(rendered(LEAST + "maintenance: true\nreplicas: 0"))
                        .at("/spec/replicas"))
                .hasToString("0");
    }

    /** The code blocks of one kind in the chart's README. */
    private static List<String> readmeBlocks(String readme, String kind) {
        return Pattern.compile("(?s)```" + kind + "\n(.*?)```")
                .matcher(Deployment.text("helm/tallygate/" + readme))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @Test
    void theReadmeHasTheSameCommandsInBothLanguages() {
        for (String kind : List.of("sh", "yaml")) {
            assertThat(readmeBlocks("README.zh-CN.md", kind)).isNotEmpty().isEqualTo(readmeBlocks("README.md", kind));
        }
    }

    @Test
    void theReadmeGivesEachPodItsOwnFileOfAuditHeads() throws IOException {
        Path example = Files.writeString(
                folder.resolve("audit.yaml"), readmeBlocks("README.md", "yaml").getFirst());
        var objects = rendered(template(LEAST).withValuesFile(example));
        JsonNode container = deployment(objects).at("/spec/template/spec/containers/0");
        String yaml = String.valueOf(Deployment.at(objects.get("ConfigMap/pay-tallygate"), "data", "tallygate.yaml"))
                .replaceAll("\\$\\{file:[^}]+}", "whsec_0123456789");

        judge(objects.get("Deployment/pay-tallygate"));
        assertThat(container.at("/env/1/valueFrom/fieldRef/fieldPath").asText()).isEqualTo("metadata.name");
        assertThat(container.findValuesAsText("mountPath")).contains("/audit");
        assertThat(GatewayConfig.parse(
                        yaml, folder, Map.of(container.at("/env/1/name").asText(), "pay-1")))
                .isInstanceOfSatisfying(
                        Loading.Loaded.class,
                        loaded -> assertThat(loaded.config().privacy().auditHeads())
                                .contains(Path.of("/audit/pay-1.jsonl")));
    }

    @Test
    void detectsAnUnknownField() {
        Map<String, Object> broken = new LinkedHashMap<>(least.get("PodDisruptionBudget/pay-tallygate"));
        Map<String, Object> spec = new LinkedHashMap<>(Deployment.map(broken.get("spec")));
        spec.put("minAvailabel", 1);
        broken.put("spec", spec);
        assertThatThrownBy(() -> judge(broken)).hasMessageContaining("minAvailabel");
    }

    private static Object container(Map<String, Map<String, Object>> objects) {
        Object pod = Deployment.at(objects.get("Deployment/pay-tallygate"), "spec", "template", "spec");
        return Deployment.list(Deployment.at(pod, "containers")).getFirst();
    }

    @Test
    void probesUseTheHealthEndpoints() {
        Object container = container(least);
        assertThat(Deployment.at(container, "livenessProbe", "httpGet", "path")).isEqualTo("/livez");
        assertThat(Deployment.at(container, "startupProbe", "httpGet", "path")).isEqualTo("/livez");
        assertThat(Deployment.at(container, "readinessProbe", "httpGet", "path"))
                .isEqualTo("/readyz");
        assertThat(Deployment.at(container, "readinessProbe", "httpGet", "port"))
                .isEqualTo("management");
    }

    @Test
    void runsAsNonRootWithAReadOnlyFileSystem() {
        Object container = container(least);
        assertThat(Deployment.at(container, "securityContext", "readOnlyRootFilesystem"))
                .isEqualTo(true);
        assertThat(Deployment.at(container, "securityContext", "allowPrivilegeEscalation"))
                .isEqualTo(false);
        assertThat(Deployment.at(container, "securityContext", "capabilities", "drop"))
                .isEqualTo(List.of("ALL"));
        Object pod = Deployment.at(least.get("Deployment/pay-tallygate"), "spec", "template", "spec");
        assertThat(Deployment.at(pod, "securityContext", "runAsNonRoot")).isEqualTo(true);
        assertThat(Deployment.at(pod, "automountServiceAccountToken")).isEqualTo(false);
    }

    @Test
    void gracePeriodCoversTheDrain() {
        Object pod = Deployment.at(least.get("Deployment/pay-tallygate"), "spec", "template", "spec");
        assertThat(Deployment.at(pod, "terminationGracePeriodSeconds")).isEqualTo(10 + 2 * 10 + 20);
        Object rolling = Deployment.at(least.get("Deployment/pay-tallygate"), "spec", "strategy", "rollingUpdate");
        assertThat(Deployment.at(rolling, "maxUnavailable")).isEqualTo(0);
    }

    @Test
    void autoscalesOnWaitingTasks() {
        Object metric = Deployment.list(
                        Deployment.at(everything.get("HorizontalPodAutoscaler/pay-tallygate"), "spec", "metrics"))
                .getFirst();
        assertThat(Deployment.at(metric, "external", "metric", "name")).isEqualTo("tallygate_queue_oldest_seconds");
        assertThat(Deployment.at(metric, "external", "target", "value")).isEqualTo("45");
        // Else a release sets the number back that the autoscaler chose.
        assertThat(Deployment.map(everything.get("Deployment/pay-tallygate").get("spec")))
                .doesNotContainKey("replicas");
    }

    @Test
    void gatewayConfigurationIsValid() {
        for (Map<String, Map<String, Object>> objects : List.of(least, everything)) {
            String yaml =
                    String.valueOf(Deployment.at(objects.get("ConfigMap/pay-tallygate"), "data", "tallygate.yaml"));
            // Files of secrets are there only in a pod.
            String inline =
                    yaml.replaceAll("\\$\\{file:[^}]+}", "whsec_0123456789").replaceAll("(?m)^ *tls:\n.*\n.*\n", "");
            Loading loading = GatewayConfig.parse(inline, folder, Map.of());
            assertThat(loading).as("%s", loading).isInstanceOf(Loading.Loaded.class);
        }
        assertThat(String.valueOf(Deployment.at(everything.get("ConfigMap/pay-tallygate"), "data", "tallygate.yaml")))
                .contains("proxy-protocol: required")
                .contains("certificate: /etc/tallygate/tls/tls.crt");
    }

    @Test
    void rejectsInvalidValues() throws IOException {
        for (String values : List.of(
                "",
                LEAST + "replica: 3",
                LEAST.replace("jdbc:mysql", "jdbc:mariadb"),
                LEAST + "ingress: { enabled: true }",
                LEAST + "serviceMonitor: { enabled: true }",
                LEAST + "replicas: 1",
                LEAST + "replicas: -1",
                LEAST + "paused: \"false\"",
                LEAST + "maintenance: \"false\"",
                LEAST + "callbacks: { proxyProtocol: maybe }")) {
            TemplateCommand command = template(values);
            assertThatThrownBy(command::call).as("%s", values).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void mergesAnySettingOverTheChartsOwn() throws IOException {
        var objects = rendered("""
            database: { url: "jdbc:mysql://db1,db2/pay-prod" }
            ingress: { enabled: true, host: pay.example.com }
            extraEnv: [{ name: REGION, value: eu }]
            extraEnvFrom: [{ secretRef: { name: more } }]
            extraVolumes: [{ name: ca, configMap: { name: ca } }]
            extraVolumeMounts: [{ name: ca, mountPath: /etc/ca }]
            config:
              privacy: { keys: [] }
              server:
                callbacks: { proxy-protocol: off, limits: { idle-timeout: 620s } }
                management: { approvals: off }
                drain: { wait: 1m }
              database: { accept-findings: [innodb_doublewrite] }
              statements: { shop: { format: stripe, fetch: on, merchants: [1900000109] } }
              endpoints: [{ name: shop, provider: stripe, secrets: [whsec_x], route: orders, path: /pay/notify.php }]
              routes: { orders: { handler: { kind: log } } }
            """);
        for (Map<String, Object> object : objects.values()) {
            judge(object);
        }
        String yaml = String.valueOf(Deployment.at(objects.get("ConfigMap/pay-tallygate"), "data", "tallygate.yaml"));

        assertThat(GatewayConfig.parse(
                        yaml.replace("${file:/run/secrets/tallygate/db-password}", "pw"), folder, Map.of()))
                .isInstanceOfSatisfying(Loading.Loaded.class, loaded -> {
                    GatewayConfig config = loaded.config();
                    assertThat(config.server().callbacks().limits().deadlines().idle())
                            .hasSeconds(620);
                    assertThat(config.server().management().bind().host()).isEqualTo("0.0.0.0");
                    assertThat(config.database().acceptedFindings()).containsExactly("innodb_doublewrite");
                    assertThat(config.statements().values())
                            .singleElement()
                            .matches(statement -> statement.fetch().isOn()
                                    && statement.merchants().contains("1900000109"));
                });
        assertThat(String.valueOf(objects.get("Ingress/pay-tallygate"))).contains("path=/pay/notify.php");
        assertThat(String.valueOf(objects.get("Deployment/pay-tallygate")))
                .contains("terminationGracePeriodSeconds=150", "REGION", "secretRef", "/etc/ca");
    }

    @Test
    void probesFollowTheManagementListenersTls() throws IOException {
        String values = LEAST + "  server: { management: { tls: { certificate: c, key: k } } }";

        assertThat(Deployment.at(container(rendered(values)), "readinessProbe", "httpGet", "scheme"))
                .isEqualTo("HTTPS");
        assertThat(Deployment.at(
                        container(rendered(values.replace("key: k", "key: k, client-ca: a"))),
                        "livenessProbe",
                        "tcpSocket",
                        "port"))
                .isEqualTo("management");
    }
}
