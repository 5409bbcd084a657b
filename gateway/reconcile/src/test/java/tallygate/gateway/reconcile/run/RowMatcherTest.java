package tallygate.gateway.reconcile.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RelatedMovements;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

class RowMatcherTest {
    private static final RelatedMovements.Parts NO_PARTS =
            new RelatedMovements.Parts(0, 0, List.of(), List.of(), false);
    private static final RelatedMovements NOTHING = related("", -1, 0);

    private static final TaskId TASK = new TaskId(7);
    private final RowMatcher judge = new RowMatcher("PG-", Optional.empty(), Instant.MIN, Instant.EPOCH);

    private static StatementRow paid(long gross) {
        return row(RowKind.PAY, new RowIds("T1", "", "PG-1", "", List.of("paid:T1")), gross);
    }

    private static StatementRow refund(long gross) {
        return row(RowKind.REFUND, new RowIds("R1", "T1", "PG-1", "RF", List.of("refunded:R1")), gross);
    }

    private static StatementRow row(RowKind kind, RowIds ids, long gross) {
        return new StatementRow(
                2,
                kind,
                ids,
                gross,
                "CNY",
                Fee.NOT_STATED,
                "",
                Instant.parse("2026-05-02T01:00:00Z"),
                Settlement.NOT_STATED);
    }

    private static LocalPayment local(String effect, long minor, String currency, TaskStatus status) {
        return new LocalPayment(
                TASK,
                "shop",
                "PG-1",
                effect,
                "T1",
                OptionalLong.of(minor),
                currency,
                status,
                false,
                false,
                Optional.of(Instant.parse("2026-05-02T01:00:00Z")).filter(_ -> !effect.isEmpty()),
                LocalPayment.Evidence.EVENT);
    }

    private static RowMatcher.Context known(RelatedMovements related, LocalPayment... tasks) {
        Map<String, LocalPayment> byEffect = Arrays.stream(tasks)
                .filter(t -> !t.effect().isEmpty())
                .collect(Collectors.toMap(LocalPayment::effect, t -> t));
        return new RowMatcher.Context(
                byEffect,
                Map.of(),
                Map.of("PG-1", List.of(tasks)),
                related,
                Map.of(),
                Map.of(),
                new OrderRefunds(Map.of(), Set.of()),
                Map.of(),
                new PaymentLinks.Link(Optional.empty(), List.of()),
                _ -> false);
    }

    private static RelatedMovements related(String first, long paid, long refunded) {
        return new RelatedMovements(
                OptionalLong.empty(),
                first,
                paid < 0 ? OptionalLong.empty() : OptionalLong.of(paid),
                refunded,
                NO_PARTS);
    }

    @Test
    void matchesByEffectKey() {
        assertThat(judge.match(paid(100), known(NOTHING, local("paid:T1", 100, "CNY", TaskStatus.SUCCESS))))
                .isEqualTo(new MatchResult.Matched(TASK));
    }

    @Test
    void checksTheAmountBeforeTheTaskState() {
        for (TaskStatus status : TaskStatus.values()) {
            assertThat(judge.match(paid(90), known(NOTHING, local("paid:T1", 100, "CNY", status))))
                    .isEqualTo(new MatchResult.AmountShort(TASK, 100));
            assertThat(judge.match(paid(110), known(NOTHING, local("paid:T1", 100, "CNY", status))))
                    .isEqualTo(new MatchResult.AmountOver(TASK, 100));
        }
    }

    @Test
    void reportsAPowerOfTenAsAUnitError() {
        assertThat(judge.match(paid(12_300), known(NOTHING, local("paid:T1", 123, "CNY", TaskStatus.SUCCESS))))
                .isInstanceOf(MatchResult.CurrencyOrUnit.class);
        assertThat(judge.match(paid(246), known(NOTHING, local("paid:T1", 123, "CNY", TaskStatus.SUCCESS))))
                .isInstanceOf(MatchResult.AmountOver.class);
        assertThat(judge.match(paid(123), known(NOTHING, local("paid:T1", 123, "USD", TaskStatus.SUCCESS))))
                .isInstanceOf(MatchResult.CurrencyOrUnit.class);
    }

    @Test
    void mapsEveryTaskStateToAResult() {
        assertThat(Arrays.stream(TaskStatus.values())
                        .map(status -> judge.match(paid(100), known(NOTHING, local("paid:T1", 100, "CNY", status)))
                                .code()))
                .containsExactly("task-open", "task-open", "matched", "task-failed", "matched");
    }

    @Test
    void reportsMissingCallbacksOnlyForOwnOrders() {
        assertThat(judge.match(paid(100), known(NOTHING))).isEqualTo(new MatchResult.CallbackMissing());
        StatementRow other = row(RowKind.PAY, new RowIds("T1", "", "SHOP2-1", "", List.of("paid:T1")), 100);
        assertThat(judge.match(other, known(NOTHING))).isEqualTo(new MatchResult.Foreign());
    }

    @Test
    void findsATaskWithoutAnEffectKeyByOrderAndTransaction() {
        LocalPayment same = local("", 100, "CNY", TaskStatus.SUCCESS);
        assertThat(judge.match(paid(100), known(NOTHING, same))).isInstanceOf(MatchResult.Contradiction.class);
        StatementRow second = row(RowKind.PAY, new RowIds("T2", "", "PG-1", "", List.of("paid:T2")), 100);
        assertThat(judge.match(second, known(NOTHING, same))).isEqualTo(new MatchResult.CallbackMissing());
    }

    @Test
    void reportsASecondPaymentOfAnOrder() {
        StatementRow second = row(RowKind.PAY, new RowIds("T2", "", "PG-1", "", List.of("paid:T2")), 100);

        assertThat(judge.match(second, known(related("T1", -1, 0), local("paid:T1", 100, "CNY", TaskStatus.SUCCESS))))
                .isEqualTo(new MatchResult.CallbackMissing(Optional.of(new MatchResult.PaidTwice("T1"))));
        assertThat(judge.match(second, known(related("T1", -1, 0), local("paid:T2", 100, "CNY", TaskStatus.SUCCESS))))
                .isEqualTo(new MatchResult.PaidTwice("T1"));
        assertThat(judge.match(
                        paid(100), known(related("T1", -1, 0), local("paid:T1", 100, "CNY", TaskStatus.SUCCESS))))
                .isEqualTo(new MatchResult.Matched(TASK));
    }

    @Test
    void reportsRefundsThatExceedThePayment() {
        LocalPayment back = local("refunded:R1", 40, "CNY", TaskStatus.SUCCESS);
        assertThat(judge.match(refund(40), known(related("", 100, 100), back)))
                .isEqualTo(new MatchResult.Matched(TASK));
        assertThat(judge.match(refund(40), known(related("", 100, 101), back)))
                .isEqualTo(new MatchResult.RefundedTooMuch(100, 101));
    }

    @Test
    void distinguishesUnknownRefundsFromUnknownPayments() {
        LocalPayment payment = local("paid:T1", 100, "CNY", TaskStatus.SUCCESS);
        assertThat(judge.match(refund(40), known(related("", -1, 40), payment)))
                .isEqualTo(new MatchResult.RefundUnknown());
        assertThat(judge.match(refund(40), known(related("", 100, 40)))).isEqualTo(new MatchResult.RefundUnknown());
        assertThat(judge.match(refund(40), known(related("", -1, 40))))
                .isEqualTo(new MatchResult.RefundWithoutPayment());
    }

    @Test
    void reportsTheReversalOfADeliveredPayment() {
        StatementRow undone = row(RowKind.REVERSED, new RowIds("T1:revoked", "T1", "PG-1", "", List.of()), 100);
        assertThat(judge.match(undone, known(NOTHING, local("paid:T1", 100, "CNY", TaskStatus.SUCCESS))))
                .isEqualTo(new MatchResult.StatusOver(TASK));
        assertThat(judge.match(undone, known(NOTHING, local("paid:T1", 100, "CNY", TaskStatus.PENDING))))
                .isEqualTo(new MatchResult.TaskOpen(TASK));
        assertThat(judge.match(undone, known(NOTHING))).isEqualTo(new MatchResult.RefundWithoutPayment());
    }

    @Test
    void reportsTwoAmountsForOneMovement() {
        RelatedMovements other = new RelatedMovements(OptionalLong.of(99), "T1", OptionalLong.empty(), 0, NO_PARTS);
        assertThat(judge.match(paid(100), known(other, local("paid:T1", 100, "CNY", TaskStatus.SUCCESS))))
                .isEqualTo(new MatchResult.Contradiction(Sentence.of("contradiction.row", "CNY 0.99")));
    }

    @Test
    void reportsUnknownChargebacksAndOnlyCountsFees() {
        StatementRow dispute = row(RowKind.CHARGEBACK, new RowIds("D1", "T1", "", "", List.of("charged-back:D1")), 100);
        assertThat(judge.match(dispute, known(NOTHING))).isEqualTo(new MatchResult.DisputeUnknown());
        StatementRow fee = row(RowKind.FEE, new RowIds("F1", "", "", "", List.of()), 1);
        assertThat(judge.match(fee, known(NOTHING))).isEqualTo(new MatchResult.Noted());
    }

    @Test
    void everyDiscrepancyKindCanBeResolvedByARun() {
        List<MatchResult> held = List.of(
                new MatchResult.CallbackMissing(),
                new MatchResult.TaskFailed(TASK),
                new MatchResult.AmountShort(TASK, 1),
                new MatchResult.AmountOver(TASK, 1),
                new MatchResult.CurrencyOrUnit(TASK, OptionalLong.empty(), ""),
                new MatchResult.PaidTwice("T"),
                new MatchResult.PaidElsewhere(Optional.of(TASK), "b", "T"),
                new MatchResult.PaidAfterClose(Optional.of(TASK)),
                new MatchResult.EffectMissing(TASK),
                new MatchResult.OrderFailed(Optional.of(TASK)),
                new MatchResult.RefundUnknown(),
                new MatchResult.RefundWithoutPayment(),
                new MatchResult.RefundedTooMuch(1, 2),
                new MatchResult.StatusOver(TASK),
                new MatchResult.DisputeUnknown(),
                new MatchResult.Contradiction(Sentence.verbatim("1")),
                new MatchResult.RefundUnderWay("PROCESSING"),
                new MatchResult.RefundFailed("ABNORMAL"),
                new MatchResult.RefundMiss(3),
                new MatchResult.NotUnderstood("mystery"),
                new MatchResult.BankMiss(3));
        List<String> ofRows = Stream.of(DiscrepancyKind.values())
                .filter(DiscrepancyKind::isOfRow)
                .map(DiscrepancyKind::code)
                .toList();
        assertThat(ofRows).contains(DiscrepancyKind.OUTCOME_UNKNOWN.code());
        assertThat(held)
                .extracting(MatchResult::code)
                .containsExactlyInAnyOrderElementsOf(ofRows.stream()
                        .filter(code -> !code.equals(DiscrepancyKind.OUTCOME_UNKNOWN.code()))
                        .toList());
        assertThat(held)
                .extracting(MatchResult::action)
                .doesNotContain(MatchResult.Action.NOTE, MatchResult.Action.WAIT);
        Findings findings = new Findings("shop", LocalDate.EPOCH);
        assertThat(held)
                .extracting(result -> findings.of(paid(100), known(NOTHING), result, Optional.empty(), false)
                        .sentence()
                        .in(Language.CHINESE))
                .doesNotHaveDuplicates();
        assertThat(held)
                .extracting(result -> MatchResult.label(result.code()).key())
                .doesNotContain("");
    }
}
