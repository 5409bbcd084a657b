package tallygate.gateway.jdbc;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.gateway.text.ErrorText;

/**
 * Decides which of the server's messages may be shown. Many quote a value of a row or a part of the statement, not
 * always within quotation marks, and a trigger can say anything. So only errors are quoted whose text, on both MySQL and
 * MariaDB, names nothing but tables, columns, indexes, files, accounts and settings. Any other keeps only its number.
 */
final class ServerMessages {
    private static final int CHARS_MAX = 250;

    /** A table, an index or a file is damaged, full or cannot be opened. */
    private static final Set<Integer> STORAGE = Set.of(
            1004, 1016, 1017, 1021, 1024, 1026, 1030, 1032, 1033, 1034, 1035, 1036, 1114, 1180, 1181, 1194, 1195, 1286,
            1712, 1812, 1814, 1817, 1877, 1932, 3185);

    /** A part of the schema is missing or has changed. */
    private static final Set<Integer> SCHEMA = Set.of(1049, 1054, 1146, 1176, 1356, 1412, 1449);

    /** The server refuses the account, or any write. */
    private static final Set<Integer> ACCESS =
            Set.of(1044, 1045, 1047, 1129, 1130, 1142, 1143, 1227, 1290, 1598, 1820, 1836, 1862, 3118);

    /** A limit of the server is reached. */
    private static final Set<Integer> LIMITS = Set.of(1037, 1038, 1041, 1135, 1197, 1203, 1206, 1226, 1461, 1637);

    /** How the server begins those messages in English. A trigger's SIGNAL can give its own text any number. */
    private static final Pattern BEGINNING =
            Pattern.compile("(Table(space)?|Index|Key|View|Host|User|Disk|Unknown|WSREP|Can't|Got error|Error"
                    + " (reading|writing)|Incorrect (information|key file)|Old key file|InnoDB: Index|The (table|user"
                    + " specified|total number|M\\w+ server)|Access denied|[A-Z ]+ command denied|Running in|Out of|Too"
                    + " many|Multi-statement|Binary logging|You must|Your password)[ ;].*");

    private ServerMessages() {}

    static Optional<String> quotable(SQLException error) {
        int code = error.getErrorCode();
        boolean isHarmless =
                STORAGE.contains(code) || SCHEMA.contains(code) || ACCESS.contains(code) || LIMITS.contains(code);
        if (!isHarmless || String.valueOf(error.getSQLState()).startsWith("45")) {
            return Optional.empty();
        }
        Throwable source = error instanceof Transactor.CommitFailed ? error.getCause() : error;
        // The driver can be set to append the statement on further lines.
        return Optional.ofNullable(source)
                .map(Throwable::getMessage)
                .flatMap(message -> message.lines().findFirst())
                .filter(BEGINNING.asMatchPredicate())
                .map(line -> ErrorText.of(line, CHARS_MAX));
    }
}
