package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** An operator's word is contradicted, by another operator or by the provider. */
@Tag("slow")
@Tag("mysql")
class ContradictionFlowTest {
    @TempDir
    private Path folder;

    private ReportingShop shop;
    private SteppedGateway gateway;

    private OrderProvider open(String name) throws Exception {
        OrderProvider provider = OrderProvider.of(name, "till");
        shop = new ReportingShop(folder, List.of(provider), "route: orders", "approvals: off");
        gateway = shop.gateway;
        provider.pay("A", 5000);
        return provider;
    }

    @AfterEach
    void close() throws Exception {
        shop.close();
    }

    private int post(String path, String fields) {
        return gateway.post("/api/v1" + path, "{" + fields.replace('\'', '"') + "\"reason\":\"checked\"}")
                .status();
    }

    @ParameterizedTest
    @CsvSource({"true, 5000", "false, 10000"})
    void ofTwoOppositeAnswersTheSecondIsRefused(boolean isSameFirst, long expected) throws Exception {
        OrderProvider till = open("wechatpay-v3");
        post("/ledger/adjust", "'endpoint':'till','orderId':'A','kind':'paid','amountMinor':5000,'currency':'CNY',");
        gateway.advance(ofSeconds(3));
        till.notifyPayment("A");
        gateway.advance(ofSeconds(3));
        String same = "/discrepancies/" + gateway.number("SELECT id FROM discrepancy") + "/resolve";
        String version = "'version':" + gateway.number("SELECT version FROM discrepancy") + ",";
        String another = "/tasks/" + gateway.number("SELECT task_id FROM discrepancy") + "/release";

        assertThat(isSameFirst ? post(same, version) : post(another, "")).isEqualTo(200);
        assertThat(isSameFirst ? post(another, "") : post(same, version)).isBetween(400, 499);

        gateway.advance(ofSeconds(5));
        assertThat(shop.booked()).isEqualTo(Map.of("A", expected));
        assertThat(shop.discrepancies()).isEmpty();
    }

    static Stream<Arguments> providersAndOrders() {
        return OrderProvider.ALL.stream().flatMap(name -> Stream.of(arguments(name, true), arguments(name, false)));
    }

    @ParameterizedTest
    @MethodSource("providersAndOrders")
    void aRefundOfAVoidedPaymentIsReportedUntilTheVoidIsUndone(String name, boolean isVoidFirst) throws Exception {
        OrderProvider till = open(name);
        till.notifyPayment("A");
        gateway.advance(ofSeconds(3));
        String task = "/tasks/" + gateway.number("SELECT task_id FROM ledger_entry");
        if (isVoidFirst) {
            assertThat(post(task + "/void", "")).isEqualTo(200);
            gateway.advance(ofSeconds(3));
        }
        till.refundInFull("A");
        till.notifyRefund("A");
        if (!isVoidFirst) {
            gateway.advance(ofSeconds(3));
            assertThat(post(task + "/void", "")).isEqualTo(200);
        }
        // Alipay's running total is reported as a gap, which first waits for further events.
        gateway.advance(Duration.ofMinutes(11));

        assertThat(shop.discrepancies()).isEqualTo(shop.booked().isEmpty() ? List.of() : List.of("unbooked-event A"));
        post(task + "/undo-void", "");
        gateway.advance(ofSeconds(10));
        assertThat(shop.booked()).isEmpty();
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void voidingOneOfTwoRefundTotalsTellsAPluginThatTheSumStays() throws Exception {
        OrderProvider till = OrderProvider.of("alipay", "till");
        shop = new ReportingShop(folder, List.of(till), "route: plugin", "approvals: off");
        gateway = shop.gateway;
        gateway.receiver().respond("/plugin", _ -> Reply.json("success"));
        till.pay("A", 5000);
        till.notifyPayment("A");
        for (long total : List.of(1000L, 3000L)) {
            gateway.advance(ofSeconds(3));
            till.refundUpTo("A", total);
            till.notifyRefund("A");
        }
        gateway.advance(ofSeconds(3));

        post("/tasks/" + gateway.number("SELECT task_id FROM ledger_entry WHERE delta_minor = -1000") + "/void", "");
        gateway.advance(ofSeconds(10));

        assertThat(gateway.column("SELECT status FROM async_task")).containsOnly("2");
        assertThat(shop.discrepancies()).containsExactly("correction-undelivered A");
        assertThat(gateway.command("payments", "show", "A").out())
                .containsSubsequence("net CNY 20.00", "none of this money on order A", "-30.00 on order A");
    }
}
