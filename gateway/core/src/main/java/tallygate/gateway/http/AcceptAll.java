package tallygate.gateway.http;

import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Makes a server channel accept all waiting connections in one turn of its event loop. Netty's epoll transport accepts
 * one a turn, whatever its limit, so a busy loop would leave the others in the kernel's queue, where no deadline runs.
 */
final class AcceptAll extends DefaultMaxMessagesRecvByteBufAllocator {
    /** @param backlog bounds a turn, so that a flood of connections cannot stop the open ones */
    AcceptAll(int backlog) {
        super(backlog);
    }

    @Override
    public ExtendedHandle newHandle() {
        return new MaxMessageHandle() {
            private int accepted;

            @Override
            public void reset(ChannelConfig config) {
                super.reset(config);
                accepted = 0;
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
                return ++accepted < maxMessagesPerRead();
            }

            @Override
            public int guess() {
                return 0; // accepting needs no buffer
            }
        };
    }
}
