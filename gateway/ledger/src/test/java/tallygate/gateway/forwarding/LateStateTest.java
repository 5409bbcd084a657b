package tallygate.gateway.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Announcement.Direction;
import tallygate.gateway.task.TaskId;

class LateStateTest {
    /**
     * Each event is its type, perhaps with a status after a slash, the second at which it happened and that at which it
     * arrived. The last one is delivered now. A number after # tells invoices apart.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        created 0 900, updated 5 901                 | in order
        created 0 900, updated 0 901                 | in order
        updated 0 900, deleted 0 901                 | in order
        deleted 5 6, updated 0 900                   | deleted repeated reported
        updated 1 2, created 0 3                     | in order
        updated 0 2, created 0 3                     | in order
        updated 0 2, created 0 900                   | updated repeated reported
        deleted 9 10, paused 5 11, updated 0 900     | deleted repeated reported
        deleted 5 6, updated 0 1                     | deleted repeated reported
        created 0 1, deleted 5 6, updated 0 900      | deleted repeated reported
        paid:p 5 6, failed 0 900                     | paid:p reported
        created 0 1, paid:p 5 6, failed 0 900        | paid:p reported
        refunded:r 5 6, paid:p 0 900                 | refunded:r reported
        invoice 5 6, updated 0 900                   | invoice reported
        updated 5 6, paid:p 0 900                    | in order
        paid:p 0 1, refunded:r 5 6, paid:p 0 7776000 | in order
        deleted 5 6, updated 0 1 undelayed           | in order
        customer.subscription.deleted 1 2, invoice.paid 0 900           | customer.subscription.deleted repeated reported
        customer.subscription.deleted 1 2, invoice.payment_failed 0 900 | customer.subscription.deleted repeated reported
        customer.subscription.updated 99 99, invoice.paid 0 900         | customer.subscription.updated repeated reported
        customer.subscription.updated 1 2, invoice.paid 0 900           | in order
        customer.subscription.deleted 1 2, invoice.paid 0 3             | customer.subscription.deleted repeated reported
        customer.subscription.deleted 1 2, invoice.paid 5 900           | in order
        customer.subscription.deleted 1 2, invoice.sent 0 900           | in order
        invoice.paid 1 2, invoice.payment_succeeded 0 900               | in order
        invoice.paid 1 2, invoice.created 0 900                         | in order
        invoice.paid 1 2, invoice.payment_failed 0 900                  | invoice.paid reported
        customer.subscription.trial_will_end 5 6, customer.subscription.created 0 900 | in order
        paid:p 5 6, checkout.session.completed/unpaid 0 900                           | paid:p reported
        paid:p 5 6, checkout.session.completed/paid 0 900                             | in order
        paid:p 5 6, checkout.session.completed/no_payment_required 0 900              | in order
        invoice.updated 0 1, paid:p 5 6, invoice.payment_failed 0 900                 | paid:p reported
        invoice.payment_failed#2 5 6, invoice.paid 0 900                              | invoice.payment_failed reported
        invoice.payment_failed#2 5 6, invoice.paid 0 7 undelayed                      | in order
        invoice.payment_failed#2 0 1, invoice.paid 5 900                              | in order
        invoice.payment_failed#2 5 6, invoice.paid#2 7 8, invoice.paid 0 900          | in order
        invoice.paid#2 5 6, invoice.payment_failed 0 900                              | invoice.paid reported
        invoice.paid#2 5 6, checkout.session.completed/unpaid 0 900                   | invoice.paid reported
        customer.subscription.updated/active 1 2, invoice.paid 0 900                  | in order
        customer.subscription.updated/active 99 99, invoice.paid 0 900                | customer.subscription.updated repeated reported
        customer.subscription.updated/past_due 1 2, invoice.paid 0 900                | customer.subscription.updated repeated reported
        customer.subscription.updated/past_due 1 2, invoice.payment_failed 0 900      | in order
        customer.subscription.updated/active 1 2, invoice.payment_failed 0 900        | customer.subscription.updated repeated reported
        customer.subscription.updated/past_due 1 2, invoice.payment_failed#2 2 3, invoice.paid 0 900 | customer.subscription.updated repeated reported
        customer.subscription.updated/past_due 1 2, customer.subscription.updated/active 3 4, invoice.paid 0 900 | in order
        """)
    void repeatsOnlyAStateAndReportsWhatADirectShopMightNotHaveSeen(String history, String expected) {
        List<RelatedTask> tasks = new ArrayList<>();
        Map<TaskId, StripeEvents.Billing> billing = new HashMap<>();
        for (String step : history.split(", ")) {
            String[] words = step.split(" ");
            long arrival = Long.parseLong(words[2]);
            String type = words[0].replaceFirst("[/#].*", "");
            var event = new RelatedEvent(
                    type,
                    type.startsWith("customer.") ? "sub_1" : "object" + words[0].replaceFirst("[^#]*", ""),
                    Instant.ofEpochSecond(Long.parseLong(words[1])),
                    words[0].contains(":") ? words[0] : "",
                    Direction.NOTHING,
                    false);
            // The ids run against the order of arrival, as they can with several writers.
            tasks.add(new RelatedTask(
                    new Arrival(Instant.ofEpochSecond(arrival), new TaskId(10_000_000 - arrival)),
                    event,
                    words[0].startsWith("invoice"),
                    true,
                    false));
            String content = """
                {"data":{"object":{"id":"%s","subscription":"sub_1","status":"%2$s","payment_status":"%2$s"}}}
                """.formatted(event.object(), words[0].replaceFirst("[^/]*/?", ""));
            StripeEvents.billingOf(type, content.getBytes(UTF_8))
                    .ifPresent(said -> billing.put(tasks.getLast().task(), said));
        }

        assertThat(LateState.of(tasks.getLast(), !history.endsWith("undelayed"), tasks, billing)
                        .map(late -> late.newest().event().type()
                                + (late.canRepeatNewest() ? " repeated" : "")
                                + " reported")
                        .orElse("in order"))
                .isEqualTo(expected);
    }
}
