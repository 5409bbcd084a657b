package tallygate.baselines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Books a stored event in this process. db-scheduler runs a task at least once, so a key commits with the writes. */
@Component
class EventBooking {
    private final ObjectMapper json;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    EventBooking(ObjectMapper json, JdbcTemplate jdbc, TransactionTemplate transaction) {
        this.json = json;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    void book(String eventId) {
        transaction.executeWithoutResult(_ -> {
            if (isNew(eventId)) {
                jdbc.query("SELECT order_id, payload FROM webhook_event WHERE event_id = ?", this::write, eventId);
            }
        });
    }

    private void write(ResultSet event) throws SQLException {
        OrderBooking.book(
                event.getStatement().getConnection(),
                event.getString("order_id"),
                deltaMinor(event.getBytes("payload")));
    }

    private long deltaMinor(byte[] payload) {
        try {
            JsonNode event = json.readTree(payload);
            if (event.has("mchid")) {
                return event.has("refund_id")
                        ? -event.at("/amount/refund").asLong()
                        : event.at("/amount/total").asLong();
            }
            long amount = event.at("/data/object/amount").asLong();
            return event.path("type").asText().equals("refund.created") ? -amount : amount;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isNew(String eventId) {
        try {
            return jdbc.update("INSERT INTO applied_effect VALUES (?)", eventId) == 1;
        } catch (DuplicateKeyException _) {
            return false;
        }
    }
}
