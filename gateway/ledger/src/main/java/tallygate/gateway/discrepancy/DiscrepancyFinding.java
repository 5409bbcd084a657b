package tallygate.gateway.discrepancy;

import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.task.TaskRow;

/**
 * A detected discrepancy, identified by source, reference and kind.
 *
 * @param kind a stable word of at most 32 characters, such as {@code callback-missing} or {@code effect-missing}
 * @param source the provider account
 * @param reference what it is about: the provider's transaction, the event or the task; never empty
 * @param statement where it was found: a file, a statement day or {@code probe}; truncated to 255 characters
 * @param task the task it is about; empty when there is none
 * @param bizId the merchant's order id; empty when unknown
 * @param oursMinor the gateway's amount, if any
 * @param theirsMinor the provider's amount, if any
 * @param currency ISO 4217; empty when no amount is involved
 * @param detail for the operator, without secrets or payload
 * @param day the statement day that it keeps incomplete
 * @param sentence the detail in any language
 * @param otherOrders those that it concerns too; stored, but not read back
 */
public record DiscrepancyFinding(
        String kind,
        String source,
        String reference,
        String statement,
        OptionalLong task,
        String bizId,
        OptionalLong oursMinor,
        OptionalLong theirsMinor,
        String currency,
        String detail,
        Optional<LocalDate> day,
        Sentence sentence,
        Delivery delivery,
        Set<String> otherOrders) {
    /** The sentence about an unpaid order whose total, its only argument, has no currency. */
    public static final String UNPAID_TOTAL = "finding.order-unpaid-total";

    /** Whether an operator can have the missing movement delivered. The ordinals are stored. */
    public enum Delivery {
        UNAVAILABLE,
        AVAILABLE,
        APPROVED
    }

    public DiscrepancyFinding {
        if (kind.isBlank() || kind.length() > 32) {
            throw new IllegalArgumentException("a discrepancy's kind has 1..32 characters, got '" + kind + "'");
        }
        if (source.isEmpty() || reference.isEmpty()) {
            throw new IllegalArgumentException("a discrepancy of kind " + kind + " needs a source and a reference");
        }
        if (currency.length() > 16) {
            throw new IllegalArgumentException("a currency has at most 16 characters, got " + currency.length());
        }
    }

    /** An order's total that {@link #theirsMinor} cannot hold, because minor units depend on the currency. */
    public Optional<Sentence> totalWithoutCurrency() {
        return sentence.arguments().stream()
                .filter(part -> part.key().equals(UNPAID_TOTAL))
                .flatMap(part -> part.arguments().stream())
                .findFirst();
    }

    /** A finding without amounts, such as an effect that a probe reports missing. */
    public static DiscrepancyFinding ofTask(String kind, TaskRow task, String foundBy, Sentence detail) {
        return of(kind, task.source(), task.id().toString(), foundBy, detail)
                .about(task.id().value(), task.bizId())
                .withOurs(task.amountMinor(), task.currency());
    }

    /** A finding without task, order, amounts or day, which the methods below add. */
    public static DiscrepancyFinding of(String kind, String source, String reference, String foundIn, Sentence detail) {
        return new DiscrepancyFinding(
                kind,
                source,
                reference,
                foundIn,
                OptionalLong.empty(),
                "",
                OptionalLong.empty(),
                OptionalLong.empty(),
                "",
                detail.english(),
                Optional.empty(),
                detail,
                Delivery.UNAVAILABLE,
                Set.of());
    }

    /** The same, with a detail in English only. */
    public static DiscrepancyFinding of(String kind, String source, String reference, String foundIn, String detail) {
        return of(kind, source, reference, foundIn, Sentence.verbatim(detail));
    }

    public DiscrepancyFinding aboutOrder(String order) {
        return about(task, order);
    }

    public DiscrepancyFinding about(long task, String order) {
        return about(OptionalLong.of(task), order);
    }

    public DiscrepancyFinding about(OptionalLong task, String order) {
        return new DiscrepancyFinding(
                kind,
                source,
                reference,
                statement,
                task,
                order,
                oursMinor,
                theirsMinor,
                currency,
                detail,
                day,
                sentence,
                delivery,
                otherOrders);
    }

    public DiscrepancyFinding alsoAbout(Stream<String> orders) {
        return new DiscrepancyFinding(
                kind,
                source,
                reference,
                statement,
                task,
                bizId,
                oursMinor,
                theirsMinor,
                currency,
                detail,
                day,
                sentence,
                delivery,
                orders.filter(order -> !order.isEmpty() && !order.equals(bizId)).collect(Collectors.toSet()));
    }

    public DiscrepancyFinding withOurs(OptionalLong minor, String currency) {
        return withAmounts(minor, theirsMinor, currency);
    }

    public DiscrepancyFinding withTheirs(OptionalLong minor, String currency) {
        return withAmounts(oursMinor, minor, currency);
    }

    public DiscrepancyFinding withAmounts(OptionalLong ours, OptionalLong theirs, String currency) {
        return new DiscrepancyFinding(
                kind,
                source,
                reference,
                statement,
                task,
                bizId,
                ours,
                theirs,
                currency,
                detail,
                day,
                sentence,
                delivery,
                otherOrders);
    }

    /** Without this, a finding counts for the day of its task. */
    public DiscrepancyFinding onDay(LocalDate day) {
        return new DiscrepancyFinding(
                kind,
                source,
                reference,
                statement,
                task,
                bizId,
                oursMinor,
                theirsMinor,
                currency,
                detail,
                Optional.of(day),
                sentence,
                delivery,
                otherOrders);
    }
}
