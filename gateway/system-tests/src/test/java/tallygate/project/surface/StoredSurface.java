package tallygate.project.surface;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.callback.Cause;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.saga.payment.UndoneSaga;
import tallygate.gateway.schema.ReleasedSchema;
import tallygate.gateway.stepped.SteppedGateway;

/**
 * What a version leaves in the database: the schema, and the numbers, names and texts that later versions read back.
 */
final class StoredSurface {
    private static final String GATEWAY = "tallygate.gateway.";

    /** Enums stored by position, besides those that {@code Codes} names. */
    private static final List<String> BY_ORDINAL = List.of(
            "reconcile.ShopOrder$State",
            "reconcile.statement.Contents",
            "reconcile.statement.StatedBalance$Origin",
            "saga.Direction");

    /** Enums stored by name. Those with a {@code code()} or {@code word()} are found without a list. */
    private static final List<String> BY_NAME = List.of(
            "alert.Alert$Severity",
            "ledger.Fact$Admission$State",
            "ledger.Fact$Source",
            "ledger.Gap$Cause",
            "ledger.HandBooking$State",
            "ledger.OrderReference$Tier",
            "ledger.Report$Basis",
            "payment.HandQuestion$Answer",
            "payment.HandQuestion$Outcome",
            "payment.store.LedgerCheckStore$Scan",
            "payment.LedgerState",
            "selection.Decision",
            "operations.RetentionStore$Pass");

    /** Classes whose one-word string constants are stored as field names or keys. */
    private static final List<String> CODECS = List.of(
            "approval.AdjustHandler",
            "encryption.PaymentColumns",
            "payment.store.PaymentCodec",
            "reconcile.books.Settled");

    /** Records, nested ones included, that are written as JSON or whose {@code toString()} is hashed. */
    private static final Pattern RECORDS = Pattern.compile(".*\\.(BenchResult|RebuildPreview|Sentence)(\\$.*)?");

    /** Constants that are stored, that are compared with stored text, or that split it. */
    private static final List<String> TEXTS = List.of(
            "callback.PaymentFacts.SUBSCRIPTION",
            "callback.provider.recipe.KeyVerifier.DERIVED_ID_PREFIX",
            "gateway.ingest.Reverification.TAKEN",
            "gateway.ingest.UnsignedNotifications.PREFIX",
            "gateway.ledger.Fact.ADJUSTMENT_PREFIX",
            "gateway.ledger.Fact.BY_HAND_PREFIX",
            "gateway.approval.EditPayloadHandler.SEPARATOR",
            "gateway.approval.RevokeKeyHandler.SEPARATOR",
            "gateway.jdbc.IdColumns.PREFIX",
            "gateway.text.FormerErrors.BOOKED_BY_HAND",
            "gateway.text.FormerErrors.WITHDRAWN",
            "gateway.operations.AdjustmentTasks.EVENT_TYPE",
            "gateway.payment.FollowUp.CORRECTION_TYPE",
            "gateway.payment.FollowUp.EVENT_ID_PREFIX",
            "gateway.payment.plan.LedgerFindings.FOUND_BY",
            "gateway.payment.plan.LedgerFindings.FOUND_BY_GAP",
            "gateway.privacy.CvvRedactor.MARK",
            "gateway.privacy.CvvRedactor.MARKED",
            "gateway.reconcile.recovery.SkippedMoney.REFERENCE",
            "gateway.reconcile.run.Findings.OF_STATEMENT",
            "gateway.task.RecoveredRequests.FROM_EVENT_LIST",
            "gateway.task.RecoveredRequests.MARK",
            "gateway.task.routing.EventRouting.TRIAL_PREFIX",
            "gateway.task.routing.OpeningFacts.ID_PREFIX");

    /** A stored text that has no constant, and a class that writes or reads it. */
    private record Literal(String type, String text) {}

    private static final List<Literal> LITERALS = List.of(
            new Literal("reconcile.recovery.SkippedMoney", " in the event list and statements"),
            new Literal("saga.run.PaymentStep", "waitedMillis"),
            new Literal("saga.SagaLogEntry", "/waitedMillis"),
            new Literal("ingest.Reverification", " task="),
            new Literal("approval.ErasePayloadHandler", "task="),
            new Literal("reconcile.run.FundCheck", "fund:"),
            new Literal("reconcile.run.DiscrepancyTracker", "fund:"),
            new Literal("cli.support.OfflineDatabase", "command/"),
            new Literal("node.NodeSql", "'command/%'"));

    private static final String COLUMNS = """
         FROM information_schema.columns
        WHERE table_schema = DATABASE()
        """;

    private StoredSurface() {}

    static void addSchema(Surface surface, SteppedGateway gateway) throws SQLException {
        ReleasedSchema.checksums().forEach((file, sum) -> surface.add("migration", file, sum.toString()));
        for (String query : List.of(
                "SELECT CONCAT('table ', table_name)" + COLUMNS,
                """
                    SELECT CONCAT('column ', table_name, '.', column_name, ' ', REGEXP_REPLACE(data_type, '^(tiny|small|medium|big|long)', ''),
                                  ' >= ', COALESCE(character_maximum_length, numeric_precision, datetime_precision, 0))
                    """ + COLUMNS,
                "SELECT CONCAT('column ', table_name, '.', column_name, ' accepts null')" + COLUMNS
                        + "AND is_nullable = 'YES'",
                // The manual shows an INSERT into this table, which a new column without a default would break.
                "SELECT CONCAT('table ', table_name, ' requires ', column_name)" + COLUMNS + """
                    AND is_nullable = 'NO' AND column_default IS NULL AND extra NOT REGEXP 'auto_increment|GENERATED'
                    AND table_name = 'async_task'
                    """)) {
            gateway.column(query).forEach(surface::add);
        }
    }

    static void addCodes(Surface surface, CompiledClasses classes) throws ReflectiveOperationException {
        ((Map<?, ?>) CompiledClasses.constant(GATEWAY + "jdbc.Codes", "CODES"))
                .forEach((name, code) -> surface.add("code " + name + " = " + code));
        for (String type : BY_ORDINAL) {
            constants(GATEWAY + type)
                    .forEach(one -> surface.add("code", shortName(type), one.name() + " = " + one.ordinal()));
        }
        for (String type : BY_NAME) {
            constants(GATEWAY + type).forEach(one -> surface.add("code", shortName(type), one.name()));
        }
        for (String type : CODECS) {
            classes.literals(GATEWAY + type).stream()
                    .filter(text -> text.matches("[a-zA-Z-]+"))
                    .forEach(word -> surface.add("code", shortName(type), word));
        }
        for (var entry : classes.byName().entrySet()) {
            String type = entry.getKey();
            if (entry.getValue().flags().has(AccessFlag.ENUM)) {
                addEnumCodes(surface, type, entry.getValue());
            } else if (RECORDS.matcher(type).matches()) {
                entry.getValue().findAttribute(Attributes.record()).stream()
                        .flatMap(record -> record.components().stream())
                        .forEach(component -> surface.add(
                                "code", shortName(type), component.name().stringValue()));
            }
        }
    }

    private static void addEnumCodes(Surface surface, String type, ClassModel model)
            throws ReflectiveOperationException {
        for (MethodModel method : model.methods()) {
            String name = method.methodName().stringValue();
            if (List.of("code", "word").contains(name)
                    && method.methodTypeSymbol().parameterCount() == 0) {
                Method code = Class.forName(type).getDeclaredMethod(name);
                code.setAccessible(true);
                for (Enum<?> one : constants(type)) {
                    surface.add("code", shortName(type), one.name() + " = " + code.invoke(one));
                }
            }
        }
    }

    static void addTexts(Surface surface, CompiledClasses classes) throws ReflectiveOperationException {
        for (String constant : TEXTS) {
            String type = "tallygate." + constant.substring(0, constant.lastIndexOf('.'));
            Object value = CompiledClasses.constant(type, shortName(constant));
            surface.add("text", shortName(type) + "." + shortName(constant), "'" + value + "'");
        }
        for (Literal literal : LITERALS) {
            Pattern asWord = Pattern.compile("(?<!\\w)" + Pattern.quote(literal.text()) + "(?!\\w)");
            if (classes.literals(GATEWAY + literal.type()).stream().anyMatch(asWord.asPredicate())) {
                surface.add("text", shortName(literal.type()), "has \"" + literal.text() + "\"");
            }
        }
        for (Field field : Cause.class.getFields()) {
            if (field.get(null) instanceof Cause(String code) && !code.isEmpty()) {
                surface.add("code Cause", code);
            }
        }
        var undone = DiscrepancyFinding.of("paid-but-undone", "shop", "SAGA #2", "saga", "");
        surface.add(
                "text paid-but-undone",
                "'" + undone.reference() + "' is of",
                UndoneSaga.sagaOf(undone).value());
        surface.add("text DiscrepancyStore.RECONCILE", DiscrepancyStore.RECONCILE.name());
        Pattern.compile(" (\\w+\\.)")
                .matcher(String.join("\n", classes.literals(GATEWAY + "reconcile.books.PeriodReport")))
                .results()
                .forEach(prefix -> surface.add("text PeriodReport.totals", prefix.group(1)));

        // A stored sentence names its message. The console has a label for each approved action and each audit or
        // timeline event.
        messageKeys("findings").forEach(key -> surface.add("message", key));
        messageKeys("outcomes").forEach(key -> surface.add("message", key));
        Set<String> ofApprovals = classes.literals(GATEWAY + "approval.");
        Set<String> ofGateway = classes.literals(GATEWAY);
        for (String key : messageKeys("console")) {
            String code = key.substring(key.indexOf('.') + 1);
            if (key.startsWith("effect.")) {
                surface.add("message", key);
            } else if ((key.startsWith("action.") && ofApprovals.contains(code))
                    || (key.startsWith("event.") && ofGateway.contains(code))) {
                surface.add("code", key);
            }
        }
    }

    private static Set<String> messageKeys(String bundle) {
        return english(bundle).keySet();
    }

    private static ResourceBundle english(String bundle) {
        return ResourceBundle.getBundle("tallygate.messages." + bundle, Locale.ENGLISH);
    }

    private static List<Enum<?>> constants(String type) throws ClassNotFoundException {
        return List.of((Enum<?>[]) Objects.requireNonNull(Class.forName(type).getEnumConstants()));
    }

    private static String shortName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
