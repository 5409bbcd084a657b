package tallygate.callback.receiver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Adds each order's {@code balanceMinor} to the response to a <em>probe</em>: Tallygate's request that asks a shop
 * which deliveries it has booked and how much money it shows for their orders. Use this class directly only if each
 * balance is read in a transaction of its own, as in the Spring Boot starter. Otherwise pass the function to
 * {@code Receiver.answerProbe}.
 */
public final class BalanceAnswers {
    private static final Logger log = Logger.getLogger(BalanceAnswers.class.getName());

    /** Tallygate takes anything but a whole number or null as an error, and asks again. */
    private static final JsonNode ERROR = TextNode.valueOf("error");

    private BalanceAnswers() {}

    /**
     * @param probe the request's body
     * @param answers what {@code Receiver.answerProbe} returned for it, having verified its signature
     * @param balance is called once for each order
     * @return the JSON to respond with
     */
    public static byte[] add(byte[] probe, byte[] answers, Receiver.Balance balance) {
        JsonNode response = Envelope.read(answers);
        Map<String, JsonNode> balances = new HashMap<>();
        int position = 0;
        for (JsonNode question : Envelope.read(probe).path("questions")) {
            ObjectNode answer = (ObjectNode) response.path("answers").path(position++);
            String order = question.path("bizId").asText("");
            if (!order.isEmpty()) {
                answer.set("balanceMinor", balances.computeIfAbsent(order, unread -> read(balance, unread)));
            }
        }
        return response.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static JsonNode read(Receiver.Balance balance, String order) {
        try {
            Long minor = balance.of(order);
            return minor == null ? NullNode.getInstance() : LongNode.valueOf(minor);
        } catch (Throwable failure) {
            log.log(
                    Level.SEVERE,
                    "could not read the balance of order " + order + "; Tallygate will ask again",
                    failure);
            return ERROR;
        }
    }
}
