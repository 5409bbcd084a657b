package tallygate.baselines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Acknowledges a webhook once it is committed together with its delivery task. */
@RestController
class CallbackController {
    private static final String INSERT = "INSERT INTO webhook_event (event_id, order_id, payload) VALUES (?, ?, ?)";

    private final Signatures signatures;
    private final WeChatPay weChatPay;
    private final ObjectMapper json;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final SchedulerClient scheduler;
    private final OneTimeTask<Void> deliveryTask;

    CallbackController(
            Signatures signatures,
            WeChatPay weChatPay,
            ObjectMapper json,
            JdbcTemplate jdbc,
            TransactionTemplate transaction,
            SchedulerClient scheduler,
            OneTimeTask<Void> deliveryTask) {
        this.signatures = signatures;
        this.weChatPay = weChatPay;
        this.json = json;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.scheduler = scheduler;
        this.deliveryTask = deliveryTask;
    }

    @PostMapping("/callbacks/shop")
    ResponseEntity<Void> receive(@RequestHeader("Stripe-Signature") String signature, @RequestBody byte[] body)
            throws IOException {
        if (!signatures.isValid(signature, body)) {
            return ResponseEntity.status(HttpStatus.UNAUTHORIZED).build();
        }
        JsonNode event = json.readTree(body);
        JsonNode subject = event.at("/data/object");
        String id = event.path("id").asText();
        String order = subject.path("client_reference_id")
                .asText(subject.at("/metadata/order_id").asText());
        return store(id, order, body);
    }

    /** Stores the decrypted resource, so that the task need not decrypt it again. */
    @PostMapping(path = "/callbacks/shop", headers = "Wechatpay-Signature")
    ResponseEntity<Void> receiveWeChatPay(
            @RequestHeader("Wechatpay-Signature") String signature,
            @RequestHeader("Wechatpay-Timestamp") long timestamp,
            @RequestHeader("Wechatpay-Nonce") String nonce,
            @RequestBody byte[] body)
            throws IOException, GeneralSecurityException {
        if (!weChatPay.isValid(signature, timestamp, nonce, body)) {
            return ResponseEntity.status(HttpStatus.UNAUTHORIZED).build();
        }
        JsonNode event = json.readTree(body);
        byte[] resource = weChatPay.decrypt(event.path("resource"));
        return store(
                event.path("id").asText(),
                json.readTree(resource).path("out_trade_no").asText(),
                resource);
    }

    private ResponseEntity<Void> store(String id, String order, byte[] body) {
        try {
            transaction.executeWithoutResult(_ -> {
                jdbc.update(INSERT, id, order, body);
                // Unlike scheduleIfNotExists, this needs no SELECT first.
                scheduler.scheduleBatch(List.of(deliveryTask.instance(id)), Instant.now());
            });
        } catch (DuplicateKeyException _) {
            // The event is already stored with its task, so the provider may stop sending it.
        }
        return ResponseEntity.ok().build();
    }
}
