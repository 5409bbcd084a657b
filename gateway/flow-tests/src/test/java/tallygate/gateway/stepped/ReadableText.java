package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds a text in whatever someone without the keys can read: every column, the log and the data folder. */
final class ReadableText {
    private ReadableText() {}

    /** @return places such as {@code async_task.payload} */
    static Set<String> find(SteppedGateway gateway, String text) throws SQLException, IOException {
        Set<String> places = new TreeSet<>();
        try (Connection connection = gateway.database().connectAsRoot();
                Statement sql = connection.createStatement()) {
            for (String table : gateway.column("SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")) {
                try (ResultSet rows = sql.executeQuery("SELECT * FROM " + table)) {
                    while (rows.next()) {
                        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                            byte[] value = rows.getBytes(column);
                            if (value != null && new String(value, ISO_8859_1).contains(text)) {
                                places.add(table + "." + rows.getMetaData().getColumnName(column));
                            }
                        }
                    }
                }
            }
        }
        if (gateway.log().contains(text)) {
            places.add("log");
        }
        try (Stream<Path> files = Files.walk(gateway.configFile().resolveSibling("data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    places.add("file " + file.getFileName());
                }
            }
        }
        return places;
    }
}
