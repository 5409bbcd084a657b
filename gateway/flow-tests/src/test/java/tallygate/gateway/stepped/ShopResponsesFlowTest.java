package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.stepped.StubReceiver.Reply;

/**
 * The bodies with which common shops and frameworks respond 200. {@code ID}, {@code TIME} and {@code TEXT} differ in
 * each response. WooCommerce ends a request to {@code wc-api} with {@code -1} unless the plugin has ended it.
 */
@Tag("slow")
class ShopResponsesFlowTest {
    private static final List<String> TEXTS = List.of("操作成功", "", "订单已处理", "Order paid", "error count: none");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        WooCommerce | original | ''                                                    | -1                                                  | reported
        WooCommerce | original | -1                                                    | <br /><b>Fatal error</b>:  Uncaught Error in ID     | reported
        ShopXO      | original | success                                               | error                                               | retried
        ShopXO      | envelope | {"msg":"TEXT","code":0,"data":"ID"}                   | {"msg":"资源不存在或已被删除","code":-1,"data":""}  | reported
        yudao       | envelope | {"code":0,"data":ID,"msg":"TEXT"}                     | {"code":1007002000,"data":null,"msg":"支付订单不存在"} | reported
        RuoYi       | envelope | {"msg":"TEXT","code":200,"data":{"status":ID}}        | {"msg":"操作失败","code":500}                       | retried
        RuoYi       | envelope | {"msg":"TEXT","code":200}                             | {"msg":"订单ID已关闭","code":601}                   | reported
        Jeepay      | envelope | {"code":0,"msg":"SUCCESS","data":{"state":ID},"sign":"FID"} | {"code":9999,"msg":"订单不存在"}              | reported
        Jeepay      | envelope | {"code":0,"msg":"SUCCESS"}                            | {"code":12,"msg":"数据库服务异常"}                  | reported
        FastAdmin   | envelope | {"code":1,"msg":"TEXT","time":"TIME","data":{"id":ID}} | {"code":0,"msg":"TEXT","time":"TIME","data":null}  | reported
        """)
    void itsSuccessIsAskedAboutAtMostOnceAndItsFailureIsNoticed(
            String shop, String format, String success, String failure, String result) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            approvals: off
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { retry: { schedule: [1s, 1h] }, handler: { kind: http, url: RECEIVER, format: %s } } }
            """.formatted(format))) {
            var responses = new AtomicInteger();
            gateway.receiver().respond("/", request -> {
                int number = responses.getAndIncrement();
                return Reply.json((request.body().contains("pi_lost") ? failure : success)
                        .replace("ID", Integer.toString(number * 97))
                        .replace("TIME", Long.toString(1_799_098_442L + number))
                        .replace("TEXT", TEXTS.get(number % TEXTS.size())));
            });
            for (int i = 0; i < 12; i++) {
                gateway.stripe("shop", gateway.payment("A" + i, 900));
            }
            gateway.runUntilIdle().advance(Duration.ofSeconds(5));
            assertThat(gateway.receiver().requests("/")).hasSize(12);
            boolean isUnusual = shop.equals("FastAdmin") || success.equals("-1");
            assertThat(gateway.discrepancyKinds()).hasSize(isUnusual ? 1 : 0);
            for (String id : gateway.column("SELECT id FROM discrepancy")) {
                gateway.command("reconcile", "answer", id, "success", "--reason=booked");
            }

            gateway.stripe("shop", gateway.payment("lost", 900));
            gateway.runUntilIdle().advance(Duration.ofSeconds(5));

            boolean isRetried = result.equals("retried");
            assertThat(gateway.receiver().requests("/")).hasSize(isRetried ? 14 : 13);
            assertThat(gateway.column("SELECT biz_id FROM discrepancy WHERE resolved_by = ''"))
                    .isEqualTo(isRetried ? List.of() : List.of("lost"));
        }
    }
}
