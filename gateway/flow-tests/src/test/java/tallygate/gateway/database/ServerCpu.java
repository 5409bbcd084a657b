package tallygate.gateway.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;

/** CPU time of a local database server, from scheduler statistics; per-process accounting has only 10 ms resolution. */
public record ServerCpu(Path pidFile) {
    public static ServerCpu of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT @@pid_file, @@datadir")) {
            row.next();
            return new ServerCpu(Path.of(row.getString(2)).resolve(row.getString(1)));
        }
    }

    /** Summed over its current threads; 0 if unavailable. */
    public long micros() {
        try (Stream<Path> threads =
                Files.list(Path.of("/proc", Files.readString(pidFile).strip(), "task"))) {
            long nanos = 0;
            for (Path thread : threads.toList()) {
                nanos += Long.parseLong(
                        Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
            }
            return nanos / 1_000;
        } catch (IOException e) {
            return 0;
        }
    }
}
