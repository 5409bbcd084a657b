package tallygate.gateway.http.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class BodyBytesTest {
    private static final int BUDGET = 1 << 20;
    private final Budget budget = new Budget();

    private boolean receive(int bytes) {
        return new BodyBytes(bytes, budget, BUDGET).append(Unpooled.wrappedBuffer(new byte[bytes]), bytes);
    }

    @Test
    void largeBodiesLeaveRoomForWebhooksWhichAreBoundedToo() {
        assertThat(receive(BUDGET)).isTrue();
        assertThat(receive(17 << 10)).isFalse();

        for (int webhook = 0; webhook < 64; webhook++) {
            assertThat(receive(16 << 10)).isTrue();
        }
        assertThat(receive(1)).isFalse();
    }
}
