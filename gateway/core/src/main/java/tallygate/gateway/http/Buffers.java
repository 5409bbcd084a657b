package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.MessageSizeEstimator;
import io.netty.channel.RecvByteBufAllocator;

/**
 * Limits and reports the memory of socket buffers. With the default head limit, a connection holds at most 256 KiB of
 * them, or 512 KiB with TLS. Request bodies have a budget of their own.
 */
final class Buffers {
    /** The largest read, which is also the most content that a TLS record has. */
    static final int READ_BYTES_MAX = 16 << 10;

    private static final RecvByteBufAllocator READ_SIZES =
            new AdaptiveRecvByteBufAllocator(64, 2 << 10, READ_BYTES_MAX).maxMessagesPerRead(16);

    /** Counts unsent output by the memory that it holds: TLS puts a response of 100 bytes into a buffer of 16 KiB. */
    private static final MessageSizeEstimator BY_CAPACITY =
            () -> message -> message instanceof ByteBuf bytes ? bytes.capacity() : 0;

    private Buffers() {}

    static void limit(Channel channel) {
        channel.config().setRecvByteBufAllocator(READ_SIZES).setMessageSizeEstimator(BY_CAPACITY);
    }

    /** The off-heap memory in use, which heap metrics do not show. */
    static long directBytes() {
        return ByteBufAllocator.DEFAULT instanceof ByteBufAllocatorMetricProvider allocator
                ? allocator.metric().usedDirectMemory()
                : 0;
    }
}
