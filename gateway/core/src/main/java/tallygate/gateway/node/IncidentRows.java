package tallygate.gateway.node;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.signature.HashAlgorithm;

/** Stores incidents, the groups of alerts that operators are notified of, as JSON in the table {@code incident}. */
public final class IncidentRows {
    private static final Logger log = LoggerFactory.getLogger(IncidentRows.class);
    private static final Duration KEPT = Duration.ofDays(90);

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final String REMEMBERED = """
        SELECT state
          FROM incident
         WHERE ended_at IS NULL OR ended_at > UTC_TIMESTAMP(3) - INTERVAL ? SECOND
         ORDER BY opened_at
        """;

    private static final String BETWEEN = """
        SELECT state
          FROM incident
         WHERE kind <> 'none' AND opened_at < ?
           AND (ended_at IS NULL OR (ended_at >= ? AND ended_at > UTC_TIMESTAMP(3) - INTERVAL ? DAY))
         ORDER BY opened_at DESC
         LIMIT ?
        """;

    private static final String SAVE = """
        INSERT INTO incident (opened_at, identity, kind, ended_at, state)
        VALUES (?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE ended_at = VALUES(ended_at), state = VALUES(state)
        """;

    private static final String DELETE = "DELETE FROM incident WHERE opened_at = ? AND identity = ?";

    private static final String DELETE_OLD =
            "DELETE FROM incident WHERE ended_at < UTC_TIMESTAMP(3) - INTERVAL ? DAY ORDER BY ended_at, opened_at,"
                    + " identity LIMIT 1000";

    private IncidentRows() {}

    /** The open ones and those that have ended lately, oldest first. */
    static List<TrackedIncident> remembered(JdbcSession session) throws SQLException {
        return read(session.prepare(REMEMBERED, Incidents.REMEMBERED.toSeconds()));
    }

    /** Those that were open at some time in the span, newest first. */
    public static List<TrackedIncident> between(JdbcSession session, Instant from, Instant until, int limit)
            throws SQLException {
        return read(session.prepare(BETWEEN, until, from, KEPT.toDays(), limit));
    }

    private static List<TrackedIncident> read(Params query) throws SQLException {
        return query.list(row -> parse(row.getString("state"))).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** One that cannot be read must not stop the notifications. Its alerts open another. */
    private static Optional<TrackedIncident> parse(String state) {
        try {
            return Optional.of(JSON.readValue(state, TrackedIncident.class));
        } catch (JsonProcessingException e) {
            log.debug("a stored incident cannot be read: {}", e.getClass().getSimpleName());
            return Optional.empty();
        }
    }

    static void save(JdbcSession session, List<TrackedIncident> changed, List<TrackedIncident> dropped)
            throws SQLException {
        for (TrackedIncident incident : dropped) {
            session.update(DELETE, incident.openedAt(), identity(incident));
        }
        for (TrackedIncident incident : changed) {
            session.update(
                    SAVE,
                    incident.openedAt(),
                    identity(incident),
                    incident.worst().key().kind().code(),
                    incident.endedAt(),
                    JSON.valueToTree(incident).toString());
        }
        if (changed.stream().anyMatch(incident -> incident.endedAt().isPresent())) {
            session.update(DELETE_OLD, KEPT.toDays());
        }
    }

    private static String identity(TrackedIncident incident) {
        Incident.Key key = incident.worst().key();
        return HashAlgorithm.SHA256.hex(String.join("\n", key.kind().code(), key.scope(), key.topic()));
    }
}
