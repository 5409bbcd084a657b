package tallygate.gateway.local;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tallygate.callback.guard.EffectGuard;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;
import tallygate.config.value.DurationText;

/**
 * What would keep local handlers from running. Checking runs none of the user's code.
 *
 * @param problems mistakes in the installation
 * @param unreachable databases that could not be checked; deliveries wait for them
 * @param warnings risks that depend on what the handler does
 */
public record HandlerChecks(List<Problem> problems, List<Problem> unreachable, List<Problem> warnings) {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);
    private static final int TABLES_TIMEOUT_SECONDS = 2;
    private static final int TABLES_NAMED_MAX = 10;
    private static final String TABLES_WITHOUT_ROLLBACK = """
        SELECT t.TABLE_NAME AS table_name, t.ENGINE AS engine
        FROM information_schema.TABLES t JOIN information_schema.ENGINES e ON e.ENGINE = t.ENGINE
        WHERE t.TABLE_SCHEMA = DATABASE() AND e.TRANSACTIONS = 'NO'
        ORDER BY t.TABLE_NAME\
        """;

    /** Checks the class, the driver, the login and the table of keys of every local handler. */
    public static HandlerChecks of(GatewayConfig config) {
        return ofChanged(config, Map.of());
    }

    /**
     * Leaves out the handlers that already run like this, so that a broken one cannot block a reload of other settings.
     */
    public static HandlerChecks ofChanged(GatewayConfig config, Map<String, RouteConfig> running) {
        var found = new HandlerChecks(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        config.routes().forEach((name, route) -> {
            changedHandler(route, running).ifPresent(local -> {
                String path = "routes." + name + ".handler";
                found.checkClass(path + ".class", local);
                local.database()
                        .filter(database ->
                                database.url().isPresent() || !config.database().isEmbedded())
                        .ifPresent(
                                database -> found.checkDatabase(path + ".database", database, new FailureText(local)));
            });
        });
        return found;
    }

    static Optional<LocalHandlerConfig> changedHandler(RouteConfig route, Map<String, RouteConfig> running) {
        RouteConfig before = running.get(route.name());
        return route.handler() instanceof LocalHandlerConfig local
                        && (before == null || !before.handler().equals(local))
                ? Optional.of(local)
                : Optional.empty();
    }

    /** The routes whose jar on disk is no longer the one that runs. */
    public static List<String> routesWithReplacedJar(GatewayConfig config) {
        return config.routes().values().stream()
                .filter(route -> route.handler() instanceof LocalHandlerConfig local
                        && new HandlerClass(local.className()).isJarReplaced())
                .map(RouteConfig::name)
                .toList();
    }

    private void checkClass(String path, LocalHandlerConfig local) {
        try {
            new HandlerClass(local.className()).constructor();
        } catch (HandlerSetupException e) {
            problems.add(new Problem(path, Origin.NOWHERE, String.valueOf(e.getMessage())));
        }
    }

    private void checkDatabase(String path, HandlerDatabaseConfig database, FailureText text) {
        var check = new FutureTask<>(() -> checkTables(database));
        Thread.startVirtualThread(check);
        try {
            List<String> tables = check.get(CHECK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (!tables.isEmpty()) {
                warnings.add(cannotRollBack(path, tables));
            }
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            // Classes 28, 3D and 42: a wrong login, an unknown database, a missing privilege or column.
            if (cause instanceof SQLException error
                    && !String.valueOf(error.getSQLState()).matches("(28|3D|42).*")) {
                unreachable.add(notChecked(path, text.reason(error)));
            } else {
                problems.add(new Problem(path, Origin.NOWHERE, text.reason(cause)));
            }
        } catch (TimeoutException _) {
            unreachable.add(notChecked(path, "no response within " + DurationText.format(CHECK_TIMEOUT)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            check.cancel(true);
        }
    }

    private static Problem notChecked(String path, String why) {
        return new Problem(
                path, Origin.NOWHERE, "cannot be reached, so its table applied_effect was not checked: " + why);
    }

    private static Problem cannotRollBack(String path, List<String> tables) {
        int named = Math.min(tables.size(), TABLES_NAMED_MAX);
        return new Problem(
                path,
                Origin.NOWHERE,
                "these tables cannot roll back, so each retry would write to them again: "
                        + String.join(", ", tables.subList(0, named))
                        + (named < tables.size() ? " and " + (tables.size() - named) + " more" : "")
                        + ". Convert those that the handler writes with ALTER TABLE ... ENGINE = InnoDB");
    }

    /** Each with its engine. Only MySQL and MariaDB have such tables. */
    private static List<String> tablesWithoutRollback(Connection connection) {
        List<String> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (connection.getMetaData().getDatabaseProductName().matches("MySQL|MariaDB")) {
                statement.setQueryTimeout(TABLES_TIMEOUT_SECONDS);
                try (ResultSet rows = statement.executeQuery(TABLES_WITHOUT_ROLLBACK)) {
                    while (rows.next()) {
                        tables.add(rows.getString("table_name") + " (" + rows.getString("engine") + ")");
                    }
                }
            }
        } catch (SQLException _) {
            // A proxy may lack these views. The handler works without them, so a reload must not be refused.
        }
        return tables;
    }

    /**
     * Stores one key twice and rolls back, which needs the table, the privileges, a unique index and transactions.
     *
     * @return the other tables that cannot roll back
     */
    private static List<String> checkTables(HandlerDatabaseConfig database) throws SQLException {
        EffectGuard guard = EffectGuard.on("applied_effect");
        String key = "tallygate:check-config";
        try (Connection connection = HandlerDatabase.connect(database)) {
            connection.setAutoCommit(false);
            boolean takesDuplicates = guard.beginWith(connection, key, key);
            connection.rollback();
            if (takesDuplicates) {
                throw new HandlerSetupException(
                        "applied_effect takes a key twice; make idempotency_key its primary key", null);
            }
            if (guard.isApplied(connection, key)) {
                throw new HandlerSetupException(
                        "applied_effect kept a row after a rollback; convert it and your own tables to InnoDB,"
                                + " and delete the row " + key,
                        null);
            }
            return tablesWithoutRollback(connection);
        } catch (SQLException e) {
            HandlerDatabase.rethrowIfTableIsMissing(e);
            throw e;
        }
    }
}
