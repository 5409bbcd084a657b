package tallygate.loadtest.drive;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A keep-alive connection with at most one request in flight. Not thread-safe. */
final class Connection {
    private static final ByteBuffer NOTHING_TO_WRITE = ByteBuffer.allocate(0);

    private final InetSocketAddress target;
    private final ResponseParser reader = new ResponseParser();

    private @Nullable SocketChannel channel;
    private @Nullable SelectionKey key;
    private ByteBuffer out = NOTHING_TO_WRITE;
    private boolean connected;
    private boolean busy;
    private int message;
    private long latencyStart;
    private long sentAt;
    private int failuresInRow;
    private long reopenAt;

    Connection(InetSocketAddress target) {
        this.target = target;
    }

    /** Begins to connect. @return true when it is connected at once */
    boolean open(Selector selector) throws IOException {
        SocketChannel fresh = SocketChannel.open();
        channel = fresh;
        fresh.configureBlocking(false);
        fresh.setOption(StandardSocketOptions.TCP_NODELAY, true);
        connected = fresh.connect(target);
        key = fresh.register(selector, connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, this);
        return connected;
    }

    /** Completes the connection attempt started by {@link #open}. */
    void finishOpening() throws IOException {
        if (opened().finishConnect()) {
            registered().interestOps(SelectionKey.OP_READ);
            connected = true;
            failuresInRow = 0;
        }
    }

    /** @param latencyStart the start time for measuring latency */
    void send(int message, ByteBuffer request, long latencyStart, long now) throws IOException {
        this.busy = true;
        this.message = message;
        this.latencyStart = latencyStart;
        this.sentAt = now;
        this.out = request;
        write();
    }

    /** Writes as much of the remaining request as the socket accepts. */
    void write() throws IOException {
        opened().write(out);
        registered()
                .interestOps(out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    /**
     * Reads the available bytes.
     *
     * @param buffer scratch space shared by the loop's connections
     * @return the status of a completed response, or 0
     * @throws IOException if the response is truncated or malformed
     */
    int read(ByteBuffer buffer) throws IOException {
        buffer.clear();
        int bytes = opened().read(buffer);
        buffer.flip();
        try {
            if (bytes < 0 ? busy && reader.endsWithStream() : reader.read(buffer)) {
                int status = reader.status();
                boolean keepAlive = reader.isKeepAlive() && busy && !buffer.hasRemaining() && !out.hasRemaining();
                reader.reset();
                if (!keepAlive) {
                    close();
                }
                return status;
            }
        } catch (ResponseParser.MalformedResponseException e) {
            throw new IOException("malformed HTTP response: " + e.getMessage(), e);
        }
        if (bytes < 0) {
            throw new IOException("connection closed by peer");
        }
        return 0;
    }

    /** Frees the connection after a response or failure. */
    void release() {
        busy = false;
        out = NOTHING_TO_WRITE;
    }

    void close() {
        SocketChannel open = channel;
        channel = null;
        key = null;
        connected = false;
        reader.reset();
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // Nothing can be done about a socket that fails to close, and nothing depends on it.
            }
        }
    }

    /** Schedules a reconnect with exponential backoff, from 10 ms to 320 ms. */
    void reopenLater(long now) {
        reopenAt = now + (10_000_000L << Math.min(failuresInRow++, 5));
    }

    boolean isOpen() {
        return channel != null;
    }

    /** False also while it is still being opened. */
    boolean isConnected() {
        return connected;
    }

    boolean isBusy() {
        return busy;
    }

    int message() {
        return message;
    }

    long latencyStart() {
        return latencyStart;
    }

    long sentAt() {
        return sentAt;
    }

    long reopenAt() {
        return reopenAt;
    }

    private SocketChannel opened() throws IOException {
        SocketChannel open = channel;
        if (open == null) {
            throw new IOException("not connected");
        }
        return open;
    }

    private SelectionKey registered() throws IOException {
        SelectionKey registered = key;
        if (registered == null) {
            throw new IOException("not connected");
        }
        return registered;
    }
}
