package tallygate.gateway.task.admin;

/** An event type that a route's receiver has only ever refused, while it accepted others. */
public record RefusedType(String route, String type, boolean movesMoney) {}
