package tallygate.gateway.bootstrap.factory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.config.DatabaseConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.Loading;
import tallygate.config.value.Secret;
import tallygate.gateway.database.Database;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.embedded.EmbeddedDatabase;
import tallygate.gateway.embedded.EmbeddedSettings;
import tallygate.gateway.embedded.Progress;
import tallygate.gateway.jdbc.DatabaseSettings;

/** The database to use: an external server, or an embedded one that starts and stops with this process. */
public final class DatabaseSource implements AutoCloseable {
    private final DatabaseSettings settings;
    private final @Nullable EmbeddedDatabase embedded;

    private DatabaseSource(DatabaseSettings settings, @Nullable EmbeddedDatabase embedded) {
        this.settings = settings;
        this.embedded = embedded;
    }

    /**
     * Blocks until an embedded server takes connections; an external one is not called here.
     *
     * @param lock of the data directory, held by the caller
     * @param home the distribution's folder, where the embedded server's archive lies; empty: it is on the class path
     */
    public static DatabaseSource of(GatewayConfig config, DataDirLock lock, Optional<Path> home, Progress progress) {
        return switch (config.database().location()) {
            case DatabaseConfig.Location.External _ ->
                new DatabaseSource(external(config).orElseThrow(), null);
            case DatabaseConfig.Location.Embedded _ -> {
                Optional<Path> archive =
                        home.map(h -> h.resolve("lib").resolve("embedded")).filter(Files::isDirectory);
                EmbeddedDatabase embedded = EmbeddedDatabase.start(
                        EmbeddedSettings.below(config.dataDir(), archive), lock, new SecureRandom(), progress);
                var address = embedded.address();
                yield new DatabaseSource(
                        settings(config, address.jdbcUrl(), address.user(), address.password()), embedded);
            }
        };
    }

    /** The settings of an external server; empty if none is configured. */
    public static Optional<DatabaseSettings> external(GatewayConfig config) {
        return switch (config.database().location()) {
            case DatabaseConfig.Location.External external ->
                Optional.of(settings(
                        config,
                        external.url(),
                        external.username(),
                        external.password().reveal()));
            case DatabaseConfig.Location.Embedded _ -> Optional.empty();
        };
    }

    /** Points a local handler at its schema on the embedded server, if the gateway runs on that server. */
    public static HandlerDatabaseConfig withEmbeddedSchema(
            HandlerDatabaseConfig handler, GatewayConfig config, DatabaseSettings own) {
        if (!config.database().isEmbedded()) {
            return handler;
        }
        String url = own.url().replaceFirst("(//[^/]+/)[^?]*", "$1" + EmbeddedDatabase.HANDLER_SCHEMA);
        return new HandlerDatabaseConfig(
                Optional.of(new Secret(url)),
                Optional.of(own.username()),
                Optional.of(new Secret(own.password())),
                handler.poolSize());
    }

    /** The same for a command, which finds the server in the data directory. */
    public static HandlerDatabaseConfig withEmbeddedSchema(HandlerDatabaseConfig handler, GatewayConfig config) {
        return EmbeddedDatabase.handlerSchemaOf(config.dataDir())
                .map(address -> withEmbeddedSchema(
                        handler, config, settings(config, address.jdbcUrl(), address.user(), address.password())))
                .orElse(handler);
    }

    /** Has new connections use this configuration's password, and read its file again when the server refuses it. */
    public static void followPassword(Loading.Loaded loaded, Database database) {
        external(loaded.config())
                .ifPresent(settings -> database.connections()
                        .usePassword(
                                settings.password(),
                                () -> loaded.effective()
                                        .rereadDatabasePassword()
                                        .map(Secret::reveal)));
    }

    private static DatabaseSettings settings(GatewayConfig config, String url, String username, String password) {
        return new DatabaseSettings(
                url,
                username,
                password,
                new DatabaseSettings.Timeouts(
                        config.server().callbacks().limits().deadlines().response(),
                        config.database().connectTimeout(),
                        config.database().statementTimeout()),
                config.database().poolSize());
    }

    public DatabaseSettings settings() {
        return settings;
    }

    /**
     * Kills the embedded server, for drills. It restarts automatically.
     *
     * @throws IllegalStateException if the server is external
     */
    public void crash() {
        if (embedded == null) {
            throw new IllegalStateException("only the embedded database can be crashed");
        }
        embedded.crash();
    }

    @Override
    public void close() {
        if (embedded != null) {
            embedded.close();
        }
    }
}
