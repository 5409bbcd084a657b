package tallygate.gateway.alert;

/** Maps an alert kind to its section in the runbooks. */
public final class Runbooks {
    private Runbooks() {}

    /** A path relative to the runbooks folder. */
    public static String link(String kind) {
        String page = switch (kind) {
            case "task-failed",
                    "failed-task-ratio",
                    "route-failing",
                    "receiver-away",
                    "lane-paused",
                    "order-blocked",
                    "early-overdue",
                    "effect-missing" -> "deliveries";
            case "backlog-age", "work-delay", "consumers-gone" -> "backlog";
            case "endpoint-refuses-everything",
                    "key-ends",
                    "certificates-not-fetched",
                    "provider-not-asked",
                    "own-merchant-rejected",
                    "webhook-misconfigured",
                    "event-conflict",
                    "event-quarantined",
                    "provider-fault" -> "webhooks";
            case "database-down", "callbacks-not-stored", "booking-stalled", "plan-unsafe" -> "database";
            case "job-stale", "clock-skew", "clock-stops-work", "lane-order-unknown", "test" -> "nodes";
            case "state-unexplained", "illegal-move", "payload-unreadable", "audit-heads" -> "integrity";
            case "reconcile",
                    "not-reconciled",
                    "statement-late",
                    "statement-not-fetched",
                    "statement-refused",
                    "statement-test-rows",
                    "discrepancies-open",
                    "discrepancies-capped" -> "reconciliation";
            case "saga-waiting",
                    "saga-compensation-stuck",
                    "saga-dead-letter",
                    "saga-patrol",
                    "saga-held",
                    "saga-rolled-back",
                    "saga-step-slow",
                    "saga-unknown-kind" -> "sagas";
            default -> "README";
        };
        return page + ".md#" + kind;
    }
}
