package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import tallygate.gateway.json.PlainJson;

/** A discrepancy for display, read from the management API. */
record OpenDiscrepancy(ObjectNode json) {

    static OpenDiscrepancy of(JsonNode view) {
        ObjectNode node = PlainJson.MAPPER
                .createObjectNode()
                .put("id", view.path("id").asLong())
                .put("kind", view.path("kind").asText())
                .put("account", view.path("source").asText())
                .put("reference", view.path("reference").asText())
                .put("orderId", view.path("bizId").asText());
        for (String same : new String[] {"currency", "detail", "status", "owner", "note", "openedAt"}) {
            node.put(same, view.path(same).asText());
        }
        for (String amount : new String[] {"oursMinor", "theirsMinor"}) {
            if (view.path(amount).isNumber()) {
                node.put(amount, view.path(amount).asLong());
            }
        }
        return new OpenDiscrepancy(node);
    }

    String text() {
        String owner = text("owner");
        return "#" + text("id") + " " + text("kind") + " " + text("account") + " " + text("reference")
                + (owner.isEmpty() ? "" : " owner " + owner) + ": " + text("detail");
    }

    private String text(String name) {
        return json.path(name).asText();
    }
}
