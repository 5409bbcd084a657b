package tallygate.gateway.response;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.response.StoredForm.Verdict;

/**
 * The content of a {@code success-doubted} discrepancy, which asks an operator whether an unusual 2xx response means
 * success. A <em>form</em> is the shape of a response's body, such as {@code JSON code=500}. A <em>responder</em> is
 * the route or saga step that gave it.
 *
 * @param form the form in question
 * @param forms all forms of its responder
 * @param affected the oldest deliveries or sagas that still count as done on this response
 * @param hasMore there are more than {@link #LISTED_MAX}
 */
public record FormReport(StoredForm form, List<StoredForm> forms, List<Affected> affected, boolean hasMore) {
    public static final int LISTED_MAX = 500;

    private static final String OF_STEP = "saga";
    private static final String OF_ROUTE = "delivery";
    private static final int ORDERS_NAMED = 3;
    private static final int ORDER_LENGTH_MAX = 64;

    /**
     * A delivery or a saga.
     *
     * @param task 0 for a saga
     * @param saga empty for a delivery
     * @param movement equal for deliveries that report the same money
     * @param money signed; for a saga, that of the delivery which started it
     * @param version the delivery's {@code status.epoch.retries}
     * @param sample empty once the payload is erased or has expired
     */
    public record Affected(
            long task,
            String saga,
            String order,
            String movement,
            Optional<Money> money,
            String version,
            String sample) {}

    /** The responder that a discrepancy is about; empty for another kind, and for one that 0.11.0 has opened. */
    public static Optional<Responder> responderOf(DiscrepancyFinding finding) {
        int end = finding.reference().lastIndexOf('#');
        return finding.kind().equals(DiscrepancyKind.SUCCESS_DOUBTED.code()) && end > 0
                ? Optional.of(new Responder(
                        finding.statement().equals(OF_STEP), finding.reference().substring(0, end)))
                : Optional.empty();
    }

    /** The first form, if it is another one and may still be the success. */
    public Optional<StoredForm> first() {
        return forms.stream()
                .filter(other -> other.isFirst() && other.mayBeSuccess() && !other.equals(form))
                .findFirst();
    }

    public List<StoredForm> successes() {
        return forms.stream()
                .filter(other -> other.verdict() == Verdict.SUCCESS)
                .toList();
    }

    public String sample() {
        return affected.stream()
                .map(Affected::sample)
                .filter(sample -> !sample.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Requires an affected delivery or saga. */
    public DiscrepancyFinding finding() {
        boolean isStep = form.responder().isStep();
        String key = isStep ? "form.step-" : "form.route-";
        Sentence success =
                successes().stream().findFirst().map(StoredForm::quoted).orElseGet(() -> Sentence.of("form.none"));
        Sentence detail = Sentence.of(
                key + (form.verdict() == Verdict.FAILURE ? "failure" : "doubted"),
                form.responder().name(),
                form.quoted(),
                success,
                count(),
                sums(),
                orders());
        var finding = DiscrepancyFinding.of(
                DiscrepancyKind.SUCCESS_DOUBTED.code(),
                form.source(),
                form.reference(),
                isStep ? OF_STEP : OF_ROUTE,
                detail);
        Affected oldest = affected.getFirst();
        return isStep ? finding.aboutOrder(oldest.order()) : finding.about(oldest.task(), oldest.order());
    }

    public String count() {
        return affected.size() + (hasMore ? "+" : "");
    }

    /** One sum per currency, in which each movement counts once. */
    public String sums() {
        Map<String, Money> movements = affected.stream()
                .filter(one -> one.money().isPresent())
                .collect(Collectors.toMap(Affected::movement, one -> one.money().orElseThrow(), (one, _) -> one));
        return movements.isEmpty() ? "–" : Money.sums(List.copyOf(movements.values()));
    }

    public String orders() {
        List<String> orders = affected.stream()
                .map(Affected::order)
                .filter(order -> !order.isEmpty() && order.length() <= ORDER_LENGTH_MAX)
                .distinct()
                .toList();
        return orders.isEmpty()
                ? "–"
                : orders.stream().limit(ORDERS_NAMED).collect(Collectors.joining(", "))
                        + (orders.size() > ORDERS_NAMED ? ", …" : "");
    }
}
