package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.Optional;
import tallygate.config.text.Language;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;

/** The queries about an order at one account, as the API shows them. */
record OrderQueryHistory(
        String account,
        int asked,
        Optional<Instant> askedAt,
        Optional<String> answer,
        String detail,
        Optional<Instant> nextAt,
        String text) {
    static OrderQueryHistory of(OrderQuestionStore.View view, Language language) {
        return new OrderQueryHistory(
                view.account(),
                view.queries(),
                view.askedAt(),
                Optional.of(view.answer()).filter(code -> !code.isEmpty()),
                view.detail(),
                view.next(),
                OrderQueryWording.history(view, Instant::toString).in(language));
    }
}
