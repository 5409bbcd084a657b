package tallygate.project;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.sql.PreparedStatement;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tallygate.callback.provider.Judgement;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;

/** Dependency and security rules. They share one class because importing the bytecode is slow. */
@AnalyzeClasses(packages = "tallygate", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("ci")
class ArchitectureTest {
    /** The gateway packages that each gateway package may depend on. */
    private static final Map<String, Set<String>> DEPENDENCIES = Map.ofEntries(
            Map.entry(
                    "admin",
                    Set.of(
                            "alert",
                            "audit",
                            "discrepancy",
                            "http",
                            "identity",
                            "ingest",
                            "ledger",
                            "node",
                            "operations",
                            "order",
                            "payment",
                            "privacy",
                            "publicurl",
                            "reconcile",
                            "runtime",
                            "saga",
                            "selection",
                            "task")),
            Map.entry("alert", Set.of("ledger", "text")),
            Map.entry("audit", Set.of("alert")),
            Map.entry(
                    "bootstrap",
                    Set.of(
                            "admin",
                            "alert",
                            "audit",
                            "confirm",
                            "discrepancy",
                            "embedded",
                            "http",
                            "identity",
                            "ingest",
                            "ledger",
                            "local",
                            "mysql",
                            "node",
                            "operations",
                            "order",
                            "payment",
                            "privacy",
                            "provider",
                            "publicurl",
                            "reconcile",
                            "runtime",
                            "saga",
                            "selection",
                            "task",
                            "worker")),
            Map.entry("confirm", Set.of("alert", "discrepancy", "ingest", "ledger", "provider", "runtime", "task")),
            Map.entry("provider", Set.of("alert", "runtime")),
            Map.entry("discrepancy", Set.of("audit", "task", "text")),
            Map.entry("embedded", Set.of()),
            Map.entry("http", Set.of()),
            Map.entry("identity", Set.of("audit")),
            Map.entry("ingest", Set.of("alert", "audit", "http", "privacy", "publicurl", "runtime", "task", "trace")),
            Map.entry(
                    "mysql",
                    Set.of(
                            "alert",
                            "audit",
                            "discrepancy",
                            "identity",
                            "ledger",
                            "node",
                            "operations",
                            "order",
                            "payment",
                            "privacy",
                            "publicurl",
                            "reconcile",
                            "saga",
                            "selection",
                            "task")),
            Map.entry("node", Set.of("alert", "ingest", "runtime", "task")),
            Map.entry("operations", Set.of("audit", "discrepancy", "identity", "task")),
            Map.entry("order", Set.of("ledger", "payment", "task")),
            Map.entry("ledger", Set.of()),
            Map.entry("local", Set.of("alert", "privacy", "runtime", "task")),
            Map.entry("payment", Set.of("alert", "audit", "discrepancy", "ledger", "provider", "runtime", "task")),
            Map.entry("privacy", Set.of()),
            Map.entry("publicurl", Set.of("alert")),
            Map.entry("reconcile", Set.of("alert", "audit", "discrepancy", "ledger", "payment", "task")),
            Map.entry("runtime", Set.of("alert", "task", "trace")),
            Map.entry("saga", Set.of("alert", "audit", "discrepancy", "ledger", "runtime", "task", "trace")),
            Map.entry("selection", Set.of("discrepancy", "ledger", "payment", "task")),
            Map.entry("task", Set.of("audit", "privacy")),
            Map.entry("text", Set.of()),
            Map.entry("trace", Set.of()),
            Map.entry(
                    "worker",
                    Set.of(
                            "alert",
                            "audit",
                            "discrepancy",
                            "ledger",
                            "payment",
                            "runtime",
                            "selection",
                            "task",
                            "trace")));

    /** The modules that each module may depend on. */
    private static final Map<String, Set<String>> MODULES = Map.of(
            "config", Set.of(),
            "signature", Set.of(),
            "callback", Set.of("signature"),
            "gateway", Set.of("config", "signature", "callback"));

    /** Only a stored alert may have a code that this version does not know. */
    @ArchTest
    static void alertsAreRaisedByKind(JavaClasses classes) {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Alert.class)
                .and()
                .resideOutsideOfPackage("tallygate.gateway.mysql..")
                .should()
                .callConstructor(Alert.class, String.class, String.class, Alert.Severity.class, String.class, Map.class)
                .check(classes);
    }

    @ArchTest
    static void packagesUseOnlyTheirAllowedDependencies(JavaClasses classes) {
        DEPENDENCIES.forEach((name, allowed) -> {
            Set<String> forbidden = new TreeSet<>(DEPENDENCIES.keySet());
            forbidden.removeAll(allowed);
            forbidden.remove(name);
            forbidden.add("cli");
            noClasses()
                    .that(resideInAPackage("tallygate.gateway." + name + ".."))
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(forbidden.stream()
                            .map(s -> "tallygate.gateway." + s + "..")
                            .toArray(String[]::new)))
                    .check(classes);
        });
        assertThat(classes.stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> name.startsWith("tallygate.gateway."))
                        .map(name -> name.split("\\.")[2])
                        .filter(name -> !Set.of("cli", "command", "json").contains(name))
                        .distinct())
                .as("every package has a rule, except the commands and the JSON mapper")
                .containsExactlyInAnyOrderElementsOf(DEPENDENCIES.keySet());
    }

    @ArchTest
    static void modulesUseOnlyTheirAllowedDependencies(JavaClasses classes) {
        MODULES.forEach((name, allowed) -> {
            Set<String> forbidden = new TreeSet<>(MODULES.keySet());
            forbidden.removeAll(allowed);
            forbidden.remove(name);
            noClasses()
                    .that(resideInAPackage("tallygate." + name + ".."))
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(
                            forbidden.stream().map(s -> "tallygate." + s + "..").toArray(String[]::new)))
                    .check(classes);
        });
        assertThat(classes.stream()
                        .map(type -> type.getPackageName().split("\\.")[1])
                        .distinct())
                .as("every module on the gateway's class path has a rule")
                .containsExactlyInAnyOrderElementsOf(MODULES.keySet());
    }

    /** Only a commit produces a receipt, and only a receipt a success response. */
    @ArchTest
    static void onlyAcknowledgementBuildsSuccessResponses(JavaClasses classes) {
        String receipt = classes.get("tallygate.gateway.ingest.commit.Receipt").getName();
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("tallygate.gateway.ingest.Acknowledgement")
                .and()
                .resideInAPackage("tallygate.gateway.ingest..")
                .should()
                .callMethod(Judgement.Genuine.class, "success")
                .check(classes);
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(receipt)
                .should()
                .callConstructor(receipt, TaskId.class.getName(), "boolean")
                .check(classes);
        noClasses()
                .that()
                .resideInAPackage("tallygate.gateway.ingest..")
                .should()
                .callConstructor(Insertion.Fresh.class, TaskId.class)
                .orShould()
                .callConstructor(Insertion.Duplicate.class, TaskId.class)
                .check(classes);
    }

    @ArchTest
    static final ArchRule noCycles =
            slices().matching("tallygate.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule jdbcOnlyInMysql = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "tallygate.gateway.mysql..",
                    // These work on the user's database.
                    "tallygate.gateway.local..",
                    "tallygate.callback.receiver..",
                    "tallygate.callback.guard..",
                    "tallygate.callback.participant..",
                    "tallygate.loadtest..")
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("java.sql..", "javax.sql..", "com.zaxxer.hikari..", "org.flywaydb.."));

    @ArchTest
    static final ArchRule nettyOnlyInHttp = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "tallygate.gateway.http..", "tallygate.callback.outbound..", "tallygate.loadtest..")
            .should()
            .dependOnClassesThat(resideInAPackage("io.netty.."));

    /**
     * Every URL passes the guard of {@code callback.outbound}; only handlers' URLs, which the operator configures, are
     * trusted.
     */
    @ArchTest
    @ArchTag("T-07")
    @ArchTag("T-08")
    static final ArchRule outboundCallsUseTheGuard = noClasses()
            .that()
            .resideOutsideOfPackages("tallygate.callback.outbound..", "tallygate.gateway.cli..", "tallygate.loadtest..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.net.http.."))
            .orShould()
            .callMethod(java.net.URI.class, "toURL")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(java.net.HttpURLConnection.class);

    @ArchTest
    static final ArchRule onlyHandlersCallWithoutTheGuard = noClasses()
            .that()
            // An operator's own handlers and participants: their URLs are configuration.
            .resideOutsideOfPackages(
                    "tallygate.callback.outbound..", "tallygate.callback.handler..", "tallygate.callback.saga..")
            // Calls only the loopback port that the warm-up has just opened.
            .and()
            .doNotHaveFullyQualifiedName("tallygate.gateway.cli.warmup.WarmUpSender")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("tallygate.callback.outbound.HttpCalls");

    /** Connector/J cuts the fraction of bound temporal values on servers that announce themselves as 5.5. */
    @ArchTest
    static final ArchRule temporalValuesAreNeverBound = noClasses()
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "a temporal setter of PreparedStatement",
                    call -> call.getTargetOwner().isAssignableTo(PreparedStatement.class)
                            && Set.of("setTimestamp", "setDate", "setTime", "setObject")
                                    .contains(call.getTarget().getName())
                            // Only setObject can say that bytes are a blob; this method is given nothing but bytes.
                            && !call.getOrigin()
                                    .getFullName()
                                    .equals("tallygate.gateway.mysql.jdbc.Params.add([B, int)")));

    @ArchTest
    static final ArchRule clocksAreInjected = noClasses()
            .that(outsideOfTheEdges())
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Clock.class, "systemUTC")
            .orShould()
            .callMethod("java.util.UUID", "randomUUID")
            .orShould()
            .callConstructor(java.util.Random.class);

    @ArchTest
    static final ArchRule openTelemetryOnlyInTrace = noClasses()
            .that()
            .resideOutsideOfPackage("tallygate.gateway.trace..")
            .should()
            .dependOnClassesThat(resideInAPackage("io.opentelemetry.."));

    /** A comparison that stops at the first difference leaks how much of a signature is correct. */
    @ArchTest
    @ArchTag("T-04")
    static final ArchRule signaturesAreComparedInConstantTime = noClasses()
            .that(resideInAnyPackage(
                    "tallygate.signature..",
                    "tallygate.callback.provider.code..",
                    "tallygate.callback.provider.recipe..",
                    "tallygate.gateway.identity.."))
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "an early end in a comparison of bytes",
                    call -> (call.getTargetOwner().isEquivalentTo(Arrays.class)
                                            && Set.of("equals", "mismatch", "compare")
                                                    .contains(call.getTarget().getName())
                                    || call.getTarget().getName().equals("contentEquals"))
                            && !call.getOrigin().getName().equals("equals")));

    /** Java serialization is never used. The launcher's serial filter also rejects it. */
    @ArchTest
    @ArchTag("T-39")
    static final ArchRule objectsAreNeverDeserialized =
            noClasses().should().dependOnClassesThat().areAssignableTo(java.io.ObjectInputStream.class);

    /** All XML goes through one reader, which rejects a DOCTYPE. */
    @ArchTest
    @ArchTag("T-17")
    static final ArchRule xmlIsReadInOnePlace = noClasses()
            .that()
            .resideOutsideOfPackage("tallygate.callback.provider.read..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("javax.xml..", "org.xml.sax..", "org.w3c.dom.."));

    private static DescribedPredicate<JavaClass> outsideOfTheEdges() {
        return DescribedPredicate.describe(
                "outside of Main, the wiring, commands, the receiver library and the load driver",
                c -> !c.getPackageName().startsWith("tallygate.gateway.bootstrap")
                        && !c.getPackageName().startsWith("tallygate.gateway.cli")
                        && !c.getPackageName().equals("tallygate.callback.receiver")
                        && !c.getPackageName().startsWith("tallygate.loadtest"));
    }
}
