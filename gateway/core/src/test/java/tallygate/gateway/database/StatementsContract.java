package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;
import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.jdbc.MultiRowSql;

/**
 * The server prepares every SQL constant of a module. That finds a wrong name or syntax even in a statement that only
 * the flows in {@code gateway} execute. It cannot find a wrong condition.
 */
@Tag("slow")
@Tag("mysql")
public abstract class StatementsContract {
    private static final Pattern STATEMENT = Pattern.compile("(?s)[\\s(]*(SELECT|INSERT|UPDATE|DELETE|WITH)\\s.*");
    private static final Pattern PLACEHOLDER = Pattern.compile("%(\\d\\$)?[sd]");

    private final Class<?> stores;
    private final Set<String> fragments;

    /**
     * @param stores any class of the module
     * @param fragments constants that are only a part of a statement, as {@code Class.FIELD}
     */
    protected StatementsContract(Class<?> stores, String... fragments) {
        this.stores = stores;
        this.fragments = Set.of(fragments);
    }

    @Test
    void everyStatementFitsTheSchema() throws Exception {
        Map<String, String> statements = statements();
        Map<String, String> errors = new TreeMap<>();
        try (var connection = TestDatabases.embedded().connect();
                var set = connection.prepareStatement("SET @statement = ?");
                var prepare = connection.createStatement()) {
            for (var statement : statements.entrySet()) {
                set.setString(1, Codes.expand(statement.getValue()));
                set.execute();
                try {
                    prepare.execute("PREPARE checked FROM @statement");
                } catch (SQLException e) {
                    errors.put(statement.getKey(), e.getMessage());
                }
            }
        }

        assertThat(statements).hasSizeGreaterThan(50);
        assertThat(errors.keySet()).as("refused: %s", errors).isEqualTo(fragments);
    }

    private Map<String, String> statements() throws Exception {
        var module = stores.getProtectionDomain().getCodeSource().getLocation().toURI();
        Map<String, String> statements = new TreeMap<>();
        // The SQL of local handlers is for the shop's database.
        for (Class<?> type :
                ReflectionSupport.findAllClassesInClasspathRoot(module, _ -> true, name -> !name.contains(".local."))) {
            for (Field field : type.getDeclaredFields()) {
                String text = textOf(field);
                if (STATEMENT.matcher(text).matches()) {
                    statements.put(type.getSimpleName() + "." + field.getName(), text);
                }
            }
        }
        return statements;
    }

    private static String textOf(Field field) throws IllegalAccessException {
        if (!Modifier.isStatic(field.getModifiers())) {
            return "";
        }
        field.setAccessible(true);
        return switch (field.get(null)) {
            case String text -> PLACEHOLDER.matcher(text).replaceAll("").replace("((…))", "(?)");
            case MultiRowSql sql -> sql.exactly(2);
            case null, default -> "";
        };
    }
}
