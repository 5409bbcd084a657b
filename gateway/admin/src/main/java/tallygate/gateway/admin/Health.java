package tallygate.gateway.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import tallygate.gateway.json.PlainJson;

/**
 * The node's liveness and readiness.
 *
 * @param live false if the process should be restarted
 * @param ready whether to send it webhooks; false while starting or draining
 * @param parts the state of each component, without secrets
 */
public record Health(boolean live, boolean ready, Map<String, String> parts) {
    public Health {
        parts = Map.copyOf(parts);
    }

    String json() {
        ObjectNode json = PlainJson.MAPPER.createObjectNode().put("live", live).put("ready", ready);
        new TreeMap<>(parts).forEach(json.putObject("parts")::put);
        return json + "\n";
    }
}
