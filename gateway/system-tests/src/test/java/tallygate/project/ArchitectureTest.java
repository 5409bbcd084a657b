package tallygate.project;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.Decimals;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.ingest.commit.DedupCache;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;

/** Dependency and security rules. They share one class because importing the bytecode is slow. */
@AnalyzeClasses(
        packages = "tallygate",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.WithoutTestJars.class})
@ArchTag("slow")
class ArchitectureTest {
    static final class WithoutTestJars implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar");
        }
    }

    /**
     * The packages of its own module that a package may use; one paragraph for each module that has several. Maven
     * enforces the order of the modules. A subpackage {@code store} has transactions that span features, and may use any.
     */
    private static final String DEPENDENCIES = """
        alert: text
        audit: alert jdbc runtime text
        embedded:
        jdbc: runtime text
        privacy: alert runtime text
        runtime: alert text trace
        schema: jdbc runtime
        text:
        trace:

        encryption: task
        history: task
        http:
        ingest: encryption history http publicurl task
        local: task
        node: encryption ingest task
        publicurl:
        task: encryption
        worker: history task

        confirm: discrepancy ledger provider
        discrepancy:
        forwarding: discrepancy
        ledger:
        order: ledger payment
        payment: discrepancy ledger provider
        probe: discrepancy forwarding ledger payment
        provider: ledger
        response: discrepancy ledger
        selection: discrepancy forwarding ledger payment

        admin: identity operations
        approval: identity operations
        identity:
        operations: identity
        """;

    /** Only a stored alert may have a code that this version does not know. */
    @ArchTest
    static void alertsAreRaisedByKind(JavaClasses classes) {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Alert.class)
                .and()
                .resideOutsideOfPackage("tallygate.gateway.node")
                .should()
                .callConstructor(Alert.class, String.class, String.class, Alert.Severity.class, String.class, Map.class)
                .check(classes);
    }

    @ArchTest
    static void packagesUseOnlyTheirAllowedDependencies(JavaClasses classes) {
        Set<String> withRule = new TreeSet<>(
                Set.of("bootstrap", "cli", "command", "core", "database", "json", "platform", "reconcile", "saga"));
        for (String module : DEPENDENCIES.split("\n\n")) {
            List<List<String>> rows =
                    module.lines().map(row -> List.of(row.split("[: ]+"))).toList();
            for (List<String> row : rows) {
                withRule.add(row.getFirst());
                noClasses()
                        .that(resideInAPackage("tallygate.gateway." + row.getFirst() + "..")
                                .and(not(resideInAPackage("..store"))))
                        .should()
                        .dependOnClassesThat(resideInAnyPackage(rows.stream()
                                .map(List::getFirst)
                                .filter(other -> !row.contains(other))
                                .map(other -> "tallygate.gateway." + other + "..")
                                .toArray(String[]::new)))
                        .check(classes);
            }
        }
        assertThat(classes.stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> name.startsWith("tallygate.gateway."))
                        .map(name -> name.split("\\.")[2])
                        .distinct())
                .as("a new package needs a row")
                .containsExactlyInAnyOrderElementsOf(withRule);
    }

    @ArchTest
    static final ArchRule wiringKnowsNoCommand = noClasses()
            .that()
            .resideInAnyPackage("tallygate.gateway.database..", "tallygate.gateway.bootstrap..")
            .should()
            .dependOnClassesThat(resideInAPackage("tallygate.gateway.cli.."));

    @ArchTest
    static void noPackageSpansTwoModules(JavaClasses classes) {
        Map<String, Set<String>> modules = new TreeMap<>();
        for (Path file : Repository.applicationSources()) {
            String[] parts = file.getParent().toString().split("/src/main/java/");
            if (parts.length == 2) {
                modules.computeIfAbsent(parts[1], _ -> new TreeSet<>()).add(parts[0]);
            }
        }
        assertThat(modules)
                .isNotEmpty()
                .allSatisfy((name, homes) -> assertThat(homes).as(name).hasSize(1));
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
                .callMethod(VerificationResult.Genuine.class, "success")
                .check(classes);
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(receipt)
                .should()
                .callConstructor(receipt, TaskId.class.getName(), "boolean")
                .check(classes);
        noClasses()
                .that()
                .doNotBelongToAnyOf(DedupCache.class)
                .should()
                .callConstructorWhere(DescribedPredicate.describe(
                        "a row of the cache", call -> call.getTargetOwner().isEquivalentTo(DedupCache.CachedRow.class)))
                .check(classes);
        noClasses()
                .that()
                .resideInAPackage("tallygate.gateway.ingest..")
                .and()
                .resideOutsideOfPackage("..store")
                .should()
                .callConstructor(Insertion.Fresh.class, TaskId.class)
                .orShould()
                .callConstructor(Insertion.Duplicate.class, TaskId.class)
                .check(classes);
    }

    @ArchTest
    static final ArchRule noCycles =
            slices().matching("tallygate.(**)").should().beFreeOfCycles();

    /** Packages that are all SQL. The last five work on the user's database. */
    private static final DescribedPredicate<JavaClass> SQL_PACKAGES = resideInAnyPackage(
            "..store",
            "..sql",
            "tallygate.gateway.approval",
            "tallygate.gateway.core",
            "tallygate.gateway.database..",
            "tallygate.gateway.encryption",
            "tallygate.gateway.jdbc",
            "tallygate.gateway.schema",
            "tallygate.gateway.local..",
            "tallygate.callback.receiver..",
            "tallygate.callback.guard..",
            "tallygate.callback.participant..",
            "tallygate.loadtest..");

    /** The other classes that run SQL. Each is a store, or a part of one. */
    private static final String STORE_NAMES =
            "MySql.*|.*(Store|Sql|Rows)|CustomerSearch|EntryScan|Grants|HourSummaries|ImportedTasks|OrderQuestions|PaymentClaim|PaymentLineReader|PaymentList|PaymentOrder|Purchases|RefusedTasks|RejectedPayments|RelatedTasks|Relatives|RequesterRights|Rights|SummarySearch|SuspectList|TaskImport|TaskIndexScan|Timeline|WebhookHistory";

    @ArchTest
    static final ArchRule onlyStoresUseJdbc = noClasses()
            .that(not(SQL_PACKAGES))
            .and()
            .haveNameNotMatching(".*\\.(" + STORE_NAMES + ")(\\$.*)?")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.sql..", "javax.sql..", "com.zaxxer.hikari..")
                    .or(belongToAnyOf(Transactor.class, JdbcSession.class)));

    /** The management listener closes connections, which Armeria gives it only as Netty's. */
    @ArchTest
    static final ArchRule nettyOnlyInHttp = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "tallygate.gateway.http..",
                    "tallygate.gateway.admin.web",
                    "tallygate.callback.outbound..",
                    "tallygate.loadtest..")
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
                            && !call.getOrigin().getFullName().equals("tallygate.gateway.jdbc.Params.add([B, int)")));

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

    /** The JDK's own methods take quadratic time, or worse, on some texts that a request can hold. */
    @ArchTest
    static final ArchRule requestsAreReadAtLinearCost = noClasses()
            .that(resideInAnyPackage("tallygate.callback.provider..", "tallygate.gateway.privacy.."))
            .and()
            .doNotBelongToAnyOf(Decimals.class)
            .should()
            .callConstructor(BigDecimal.class, String.class)
            .orShould()
            .callMethod(String.class, "toUpperCase", Locale.class)
            .orShould()
            .callMethod(String.class, "toLowerCase", Locale.class)
            .because("Decimals and LetterCase bound the work");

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
            .and()
            // The receiver library runs in shops, without the providers' module.
            .doNotHaveFullyQualifiedName("tallygate.callback.receiver.PayloadFields")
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
