package tallygate.gateway.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.ingest.commit.IntakeRig;
import tallygate.gateway.ingest.commit.Receipt;
import tallygate.gateway.ingest.commit.Receipts;
import tallygate.gateway.runtime.StoreException.Kind;

class AcknowledgementTest {
    private final IntakeRig rig = new IntakeRig();
    private final TextProvider provider = new TextProvider(false);

    @Test
    void respondsOnlyAfterCommit() {
        Exchange exchange = rig.post("evt_1 100");
        assertThat(exchange.isAnswered()).isFalse();
        assertThat(rig.rows()).isEmpty();
        rig.work();
        assertThat(exchange.answer().status()).isEqualTo(200);
        assertThat(exchange.answer().contentType()).isEqualTo("text/plain");
        assertThat(exchange.answer().body()).isEqualTo("stored".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        assertThat(exchange.answer().headers()).isEmpty();
    }

    @Test
    @Tag("O-090")
    void acknowledgesOnceAllEventsAreCommitted() {
        Exchange exchange = rig.deliver("evt_1 100\nevt_2 200\nevt_3 300");
        assertThat(exchange.isAcknowledged()).isTrue();
        assertThat(rig.rows()).hasSize(3);
    }

    @Test
    @Tag("O-091")
    void storesOnlyNewEventsOfAnOverlappingRequest() {
        rig.deliver("A 1\nB 2\nC 3");
        Exchange exchange = rig.deliver("B 2\nC 3\nD 4");
        assertThat(exchange.isAcknowledged()).isTrue();
        assertThat(rig.rows()).extracting(r -> r.eventId()).containsExactlyInAnyOrder("A", "B", "C", "D");
        assertThat(rig.workers.given).hasSize(4);
    }

    @Test
    void aRequestThatNamesOneEventTwiceStoresItOnce() {
        Exchange exchange = rig.deliver("A 1\nA 1");
        assertThat(exchange.isAcknowledged()).isTrue();
        assertThat(rig.rows()).hasSize(1);
    }

    @Test
    void doesNotAcknowledgeIfAnyEventFails() {
        IntakeRig picky = new IntakeRig(IntakeRig.Setup.standard().around(behind -> {
            ScriptedStore store = new ScriptedStore(behind);
            store.breakQuarantine();
            return store;
        }));
        Exchange exchange = picky.deliver("A 1\nB 2   CURRENCY_THAT_IS_TOO_LONG\nC 3");
        assertThat(exchange.status()).isEqualTo(503);
        assertThat(picky.rows()).extracting(r -> r.eventId()).containsExactlyInAnyOrder("A", "C");
        assertThat(picky.count("tallygate.callbacks", "endpoint", "shop", "answer", "acknowledged"))
                .isZero();
    }

    @Test
    void acknowledgesVerifiedCallbackWithoutEvents() {
        assertThat(rig.post("nothing").isAcknowledged()).isTrue();
        assertThat(rig.rows()).isEmpty();
    }

    @Test
    void respondsToHandshakeWithoutStoring() {
        Exchange exchange = rig.post("challenge 4711");
        assertThat(exchange.body()).isEqualTo("4711");
        assertThat(rig.rows()).isEmpty();
    }

    @Test
    @Tag("O-097")
    void providerErrorFailsOnlyItsOwnRequest() {
        assertThat(rig.post("bug").status()).isEqualTo(503);
        assertThat(rig.post("overflow").status()).isEqualTo(503);
        assertThat(rig.deliver("evt_1 100").isAcknowledged()).isTrue();
        assertThat(rig.count("tallygate.provider.faults", "endpoint", "shop")).isEqualTo(2);
    }

    @Test
    void requiresAReceiptForEveryEvent() {
        VerificationResult.Genuine two = genuine("A 1\nB 2");
        Receipt receipt = Receipts.fresh(1);
        assertThatThrownBy(() -> Acknowledgement.stored(two, List.of(receipt)))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> Acknowledgement.stored(two, List.of())).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> Acknowledgement.nothingToStore(two)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void countersMatchStoredRows() {
        ScriptedStore[] store = new ScriptedStore[1];
        IntakeRig counted = new IntakeRig(IntakeRig.Setup.standard().around(behind -> {
            store[0] = new ScriptedStore(behind);
            return store[0];
        }));
        counted.deliver("A 1");
        counted.deliver("A 1");
        store[0].thenFail(Kind.UNAVAILABLE);
        counted.deliver("B 1");
        counted.clock.tick(java.time.Duration.ofSeconds(2));
        store[0].thenCommitSilently();
        counted.deliver("B 1");
        counted.deliver("C 1 pay_1");
        counted.deliver("D 1 pay_1");
        counted.deliver("forged");
        assertThat(counted.rows()).hasSize(4);
        assertThat(counted.count("tallygate.events.stored", "endpoint", "shop")).isEqualTo(4);
        assertThat(counted.count("tallygate.callbacks", "endpoint", "shop", "answer", "acknowledged"))
                .isEqualTo(5);
        assertThat(counted.count("tallygate.callbacks", "endpoint", "shop", "answer", "try-again"))
                .isEqualTo(1);
        assertThat(counted.count("tallygate.callbacks", "endpoint", "shop", "answer", "refused"))
                .isEqualTo(1);
        assertThat(counted.meters.get("tallygate.ack.time").timer().count()).isEqualTo(5);
    }

    private VerificationResult.Genuine genuine(String text) {
        return (VerificationResult.Genuine)
                provider.judge(IntakeRig.request("POST", "/callbacks/shop", text), Optional.empty());
    }
}
