package tallygate.gateway.admin.console.view;

import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.OrderQueryWording;
import tallygate.gateway.admin.api.OrderTimeline;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.reconcile.MatchResult;

/** Puts the entries of a delivery's timeline into words. */
public final class TimelineWording {
    private TimelineWording() {}

    /**
     * An entry's head, such as an attempt's number or a saga's request, and then what was stored about it.
     */
    public static String detail(PageContext context, TimelineEntry entry) {
        String head = entry.head();
        Sentence detail = entry.detail();
        if (entry.kind().equals("copy")) {
            return detail.isEmpty()
                    ? context.text("order.duplicate-number", head)
                    : context.text("order.duplicate-from", head, detail.english());
        }
        if (entry.kind().equals(OrderTimeline.QUERY)) {
            String[] query = head.split(": ", 3);
            return context.text(
                    "order-query.of-account", query[0], context.text(OrderQueryWording.meaning(query[1], query[2])));
        }
        if (entry.kind().equals("statement-row") && !detail.isEmpty()) {
            return context.text("saga.with-detail", head, context.text(MatchResult.label(detail.english())));
        }
        boolean isNumbered = entry.actor() == TimelineEntry.Actor.WORKER && head.matches("\\d+");
        String label = entry.kind().startsWith("probe-") ? "order.probe-query" : "order.attempt";
        String subject = isNumbered ? context.text(label, head) : head;
        if (detail.isEmpty()) {
            return subject;
        }
        return context.text("saga.with-detail", subject, context.text(detail));
    }
}
