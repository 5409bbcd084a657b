package tallygate.gateway.jdbc;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * Names the numbers that columns hold. SQL writes {@code status = {task.failed}}, and the database gets
 * {@code status = 3}: a literal, unlike a parameter, lets it plan the statement once. Each module adds its own
 * through {@link ModuleCodes}.
 */
public final class Codes {
    private static final Pattern NAME = Pattern.compile("\\{([a-z]+\\.[a-z_]+)}");
    private static final Map<String, Integer> CODES = new Codes().numbers;

    private final Map<String, Integer> numbers = new HashMap<>();

    private Codes() {
        ServiceLoader.load(ModuleCodes.class, Codes.class.getClassLoader()).forEach(module -> module.addTo(this));
    }

    /** Names each value {@code group.its_name}. */
    public <E extends Enum<E>> void add(String group, E[] values, ToIntFunction<E> code) {
        for (E value : values) {
            numbers.put(group + "." + value.name().toLowerCase(Locale.ROOT), code.applyAsInt(value));
        }
    }

    /**
     * Replaces each {@code {group.name}} by its number. {@link JdbcSession#prepare} does this for every statement.
     *
     * @throws IllegalArgumentException for an unknown name
     */
    public static String expand(String sql) {
        if (sql.indexOf('{') < 0) {
            return sql;
        }
        return NAME.matcher(sql).replaceAll(name -> {
            Integer code = CODES.get(name.group(1));
            if (code == null) {
                throw new IllegalArgumentException("unknown code " + name.group());
            }
            return code.toString();
        });
    }
}
