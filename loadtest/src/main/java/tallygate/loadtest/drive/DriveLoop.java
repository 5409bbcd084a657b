package tallygate.loadtest.drive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** A single-threaded selector loop that sends traffic over many connections and records the responses. */
final class DriveLoop implements AutoCloseable {
    private static final long CHECK_INTERVAL_NANOS = 50_000_000;

    private final Aim aim;
    private final IntFunction<ByteBuffer> messages;
    private final Traffic traffic;
    private final ResponseRecorder recorder;
    private final LongSupplier nanos;
    private final Selector selector;
    private final List<Connection> connections = new ArrayList<>();
    private final ArrayDeque<Connection> free = new ArrayDeque<>();
    private final ByteBuffer scratch = ByteBuffer.allocateDirect(64 << 10);

    private int inFlight;
    private long nextCheckAt;

    DriveLoop(Aim aim, IntFunction<ByteBuffer> messages, Traffic traffic, ResponseRecorder recorder, LongSupplier nanos)
            throws IOException {
        this.aim = aim;
        this.messages = messages;
        this.traffic = traffic;
        this.recorder = recorder;
        this.nanos = nanos;
        this.selector = Selector.open();
        for (int i = 0; i < aim.connections(); i++) {
            connections.add(new Connection(aim.targets().get(i % aim.targets().size())));
        }
    }

    /** Runs until the traffic ends and no request is in flight. */
    void run() throws IOException {
        nextCheckAt = nanos.getAsLong();
        while (!traffic.isOver(nanos.getAsLong()) || inFlight > 0) {
            long now = nanos.getAsLong();
            if (now >= nextCheckAt) {
                checkConnections(now);
            }
            long due = sendDue(now);
            selector.select(this::ready, waitMillis(due, nanos.getAsLong()));
        }
    }

    void wake() {
        selector.wakeup();
    }

    @Override
    public void close() throws IOException {
        connections.forEach(Connection::close);
        selector.close();
    }

    private long waitMillis(long due, long now) {
        long wake = Math.min(due, nextCheckAt);
        // Round up to avoid spinning. A timeout of zero would block forever.
        return Math.max(1, (wake - now + 999_999) / 1_000_000);
    }

    /** Sends as long as something is due and a connection is free. @return when the next message is due */
    private long sendDue(long now) {
        long due = traffic.nextDue(now);
        while (due <= now && !free.isEmpty()) {
            int message = traffic.take(now);
            if (message < 0) {
                return Traffic.NOTHING;
            }
            send(free.pop(), message, due, now);
            due = traffic.nextDue(now);
        }
        // Without a free connection, wait for a response instead of a timer.
        return due <= now ? Traffic.NOTHING : due;
    }

    private void send(Connection connection, int message, long due, long now) {
        recorder.sent();
        inFlight++;
        try {
            connection.send(message, messages.apply(message), traffic.countsFromDue() ? due : now, now);
        } catch (IOException e) {
            failed(connection, now);
        }
    }

    private void ready(SelectionKey key) {
        var connection = (Connection) key.attachment();
        try {
            if (key.isConnectable()) {
                connection.finishOpening();
                free.push(connection);
            }
            if (key.isValid() && key.isWritable()) {
                connection.write();
            }
            if (key.isValid() && key.isReadable()) {
                int status = connection.read(scratch);
                if (status != 0) {
                    long now = nanos.getAsLong();
                    answered(connection, status, now);
                    sendDue(now);
                }
            }
        } catch (IOException e) {
            failed(connection, nanos.getAsLong());
        }
    }

    private void answered(Connection connection, int status, long now) {
        if (!connection.isBusy()) {
            // After an unsolicited response the connection cannot be reused.
            connection.close();
            return;
        }
        int message = connection.message();
        recorder.answered(message, status, connection.latencyStart(), now);
        traffic.answered(message, status, now);
        connection.release();
        inFlight--;
        if (connection.isOpen()) {
            free.push(connection);
        } else if (status != 0 && !traffic.isOver(now)) {
            reopen(connection, now);
        }
    }

    private void failed(Connection connection, long now) {
        if (!connection.isConnected()) {
            recorder.connectFailed();
        } else if (!connection.isBusy()) {
            free.remove(connection);
        }
        connection.close();
        if (connection.isBusy()) {
            answered(connection, 0, now);
        }
        connection.reopenLater(now);
    }

    /** Fails timed-out requests and reopens closed connections. */
    private void checkConnections(long now) {
        nextCheckAt = now + CHECK_INTERVAL_NANOS;
        boolean over = traffic.isOver(now);
        for (Connection connection : connections) {
            if (connection.isBusy()
                    && now - connection.sentAt() > aim.patience().toNanos()) {
                failed(connection, now);
            }
            if (!over && !connection.isOpen() && now >= connection.reopenAt()) {
                reopen(connection, now);
            }
        }
    }

    private void reopen(Connection connection, long now) {
        try {
            if (connection.open(selector)) {
                free.push(connection);
            }
        } catch (IOException e) {
            failed(connection, now);
        }
    }
}
