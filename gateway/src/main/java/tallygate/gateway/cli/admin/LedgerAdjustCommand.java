package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.RelativeTime;
import tallygate.gateway.reconcile.statement.Amounts;

/** Enters a movement by hand, or undoes a void. */
@Command(name = "adjust", mixinStandardHelpOptions = true)
final class LedgerAdjustCommand implements Callable<Integer> {
    @Mixin
    private AdminApiMixin gateway;

    @Mixin
    private CorrectionOptions correction;

    @Option(names = "--undo-void", paramLabel = "DELIVERY", descriptionKey = "ledger-undo-void")
    private Optional<String> voidedTask = Optional.empty();

    @ArgGroup(exclusive = false)
    private @Nullable Movement movement;

    static final class Movement {
        @Option(names = "--endpoint", required = true, paramLabel = "ENDPOINT", descriptionKey = "ledger-endpoint")
        String endpoint = "";

        @Option(names = "--order", required = true, paramLabel = "ORDER", descriptionKey = "ORDER")
        String order = "";

        @Option(names = "--kind", required = true, paramLabel = "KIND", descriptionKey = "ledger-kind")
        String kind = "";

        @Option(names = "--amount", required = true, paramLabel = "AMOUNT", descriptionKey = "ledger-amount")
        BigDecimal amount = BigDecimal.ZERO;

        @Option(names = "--currency", required = true, paramLabel = "CODE", descriptionKey = "ledger-currency")
        String currency = "";

        @Option(names = "--at", paramLabel = "TIME", converter = RelativeTime.class, descriptionKey = "ledger-at")
        Optional<String> time = Optional.empty();

        @Option(names = "--payment", paramLabel = "ID", descriptionKey = "ledger-payment")
        Optional<String> payment = Optional.empty();

        @Option(names = "--reference", paramLabel = "ID", descriptionKey = "ledger-reference")
        Optional<String> reference = Optional.empty();

        @Option(names = "--booked", descriptionKey = "ledger-booked")
        boolean isBooked;

        @Option(names = "--exceeds-payment", descriptionKey = "ledger-exceeds")
        boolean exceedsPayment;
    }

    @Override
    public Integer call() {
        if (movement == null && voidedTask.isPresent()) {
            return correction.run(gateway, voidedTask.get(), "undo-void", Optional.empty());
        }
        if (movement == null || voidedTask.isPresent() || correction.isDryRun) {
            throw gateway.usageError(message("ledger.adjust-usage"));
        }
        Map<String, Object> body = new HashMap<>(Map.of(
                "endpoint",
                movement.endpoint,
                "orderId",
                movement.order,
                "kind",
                movement.kind,
                "amountMinor",
                minor(movement),
                "currency",
                movement.currency,
                "booked",
                movement.isBooked,
                "exceedsPayment",
                movement.exceedsPayment,
                "reason",
                correction.reason(gateway)));
        movement.time.ifPresent(time -> body.put("occurredAt", time));
        movement.payment.ifPresent(id -> body.put("paymentId", id));
        movement.reference.ifPresent(id -> body.put("reference", id));
        return gateway.request(api -> api.post("/api/v1/ledger/adjust", body));
    }

    /** Never rounds. */
    private long minor(Movement given) {
        try {
            return given.amount
                    .scaleByPowerOfTen(Amounts.decimals(given.currency.toUpperCase(Locale.ROOT)))
                    .longValueExact();
        } catch (ArithmeticException _) {
            throw gateway.usageError(message("ledger.invalid-amount", given.amount.toString(), given.currency));
        }
    }
}
