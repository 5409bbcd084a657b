package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/**
 * The listener's end of a connection, without a network: the test decides where each read ends and when the client
 * takes the output. It has an allocator of its own, which counts every buffer of its pipeline. Use it on its loop.
 */
final class ScriptedSocket extends NioSocketChannel {
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false, true);
    private final Consumer<ByteBuf> client;
    private boolean clientReads = true;
    private boolean readRequested;
    private long peakBytes;

    ScriptedSocket(Consumer<ByteBuf> client) {
        this.client = client;
        config().setAllocator(allocator);
    }

    long heldBytes() {
        return allocator.metric().usedHeapMemory() + allocator.metric().usedDirectMemory();
    }

    /** The most that was held before or after a read, or before a write. */
    long peakBytes() {
        return peakBytes;
    }

    boolean wantsInput() {
        return isOpen() && (config().isAutoRead() || readRequested);
    }

    /** One read of up to {@code max} bytes, into a buffer of the size that the transport would choose. */
    @SuppressWarnings("deprecation") // The transports use the same handle.
    void receive(ByteBuf input, int max) {
        RecvByteBufAllocator.Handle sizes = unsafe().recvBufAllocHandle();
        ByteBuf read = allocator.heapBuffer(sizes.guess());
        read.writeBytes(input, Math.min(Math.min(max, input.readableBytes()), read.capacity()));
        sizes.attemptedBytesRead(read.capacity());
        sizes.lastBytesRead(read.readableBytes());
        readRequested = false;
        peakBytes = Math.max(peakBytes, heldBytes());
        pipeline().fireChannelRead(read);
        peakBytes = Math.max(peakBytes, heldBytes());
    }

    void clientReads(boolean reads) {
        clientReads = reads;
        unsafe().forceFlush();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) {
        peakBytes = Math.max(peakBytes, heldBytes());
        while (clientReads && output.current() instanceof ByteBuf bytes) {
            client.accept(Unpooled.copiedBuffer(bytes));
            output.remove();
        }
    }

    @Override
    protected void doBeginRead() {
        readRequested = !config().isAutoRead();
    }

    @Override
    public ChannelFuture shutdownOutput() {
        return newSucceededFuture();
    }

    @Override
    public boolean isActive() {
        return isOpen();
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    }
}
