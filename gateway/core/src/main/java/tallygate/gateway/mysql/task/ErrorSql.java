package tallygate.gateway.mysql.task;

import java.util.stream.Collectors;
import tallygate.gateway.task.ErrorCause;

/** Lets a query ask for an {@link ErrorCause}. */
public final class ErrorSql {
    private ErrorSql() {}

    /** A condition on a column that holds an error; null if the column is. */
    public static String has(String column, ErrorCause cause) {
        return cause.prefixes().stream()
                .map(prefix -> column + " LIKE '" + prefix.replace("'", "''") + "%'")
                .collect(Collectors.joining(" OR ", "(", ")"));
    }
}
