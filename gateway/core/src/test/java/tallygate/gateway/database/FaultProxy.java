package tallygate.gateway.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A database proxy that injects a fault at a chosen statement. It disconnects or hangs before or after forwarding it,
 * or replaces it with a ROLLBACK and reports a deadlock or lock timeout to the client.
 */
public final class FaultProxy implements AutoCloseable {
    /** Where the connection breaks. */
    public enum Cut {
        NOWHERE,
        BEFORE,
        AFTER,
        SILENT,
        UNANSWERED,
        /** The server gets half of the request, and then silence. */
        MID_REQUEST,
        /** Nobody reads the result, so a large one blocks the server. */
        MID_RESULT,
        DEADLOCK,
        LOCK_WAIT
    }

    /** COM_QUERY with this text. */
    private static final byte[] ROLLBACK = "\011\0\0\0\003ROLLBACK".getBytes(StandardCharsets.US_ASCII);

    /** @param after what the same transaction must have sent before */
    private record Plan(Cut cut, String text, int times, String after) {
        static final Plan NOTHING = new Plan(Cut.NOWHERE, "", 0, "");

        Plan next() {
            return times == 1 ? NOTHING : new Plan(cut, text, times - 1, after);
        }
    }

    private final ServerSocket listener;
    private final int serverPort;
    private final Thread acceptor;
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final AtomicReference<Plan> plan = new AtomicReference<>(Plan.NOTHING);

    public FaultProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.acceptor = Thread.ofVirtual().start(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Breaks once, at the next packet to the server that holds the text; a statement id works as well as words. */
    public void breakAt(Cut cut, String text) {
        breakAt(cut, text, 1);
    }

    public void breakAt(Cut cut, String text, int times) {
        plan.set(new Plan(cut, text, times, ""));
    }

    /** Goes silent at the commit of the next transaction that sends the text. The server is not told, and keeps its locks. */
    public void vanishBeforeCommitOf(String text) {
        breakAtCommitOf(Cut.SILENT, text);
    }

    public void breakAtCommitOf(Cut cut, String text) {
        plan.set(new Plan(cut, "COMMIT", 1, text));
    }

    public void heal() {
        plan.set(Plan.NOTHING);
    }

    /** Whether the planned fault has been injected. */
    public boolean hasBroken() {
        return plan.get().cut() == Cut.NOWHERE;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                join(listener.accept());
            } catch (IOException _) {
                return;
            }
        }
    }

    private void join(Socket client) {
        try {
            Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
            open.addAll(List.of(client, server));
            AtomicReference<Cut> broken = new AtomicReference<>(Cut.NOWHERE);
            // Waking a virtual thread for each packet costs several times the CPU.
            Thread.ofPlatform().daemon().start(() -> toServer(client, server, broken));
            Thread.ofPlatform().daemon().start(() -> toClient(server, client, broken));
        } catch (IOException _) {
            // The server is down: the client is told as it would be without a proxy.
            close(client);
        }
    }

    private void toServer(Socket client, Socket server, AtomicReference<Cut> broken) {
        byte[] buffer = new byte[1 << 20];
        try {
            InputStream in = client.getInputStream();
            OutputStream out = server.getOutputStream();
            var isMarked = new AtomicBoolean();
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                Cut cut = cutOf(buffer, n, isMarked);
                if (cut == Cut.BEFORE) {
                    break;
                }
                if (cut != Cut.NOWHERE) {
                    broken.set(cut);
                }
                if (cut == Cut.MID_REQUEST || cut == Cut.MID_RESULT) {
                    out.write(buffer, 0, cut == Cut.MID_REQUEST ? n / 2 : n);
                    return;
                }
                if (isRollback(broken.get())) {
                    out.write(ROLLBACK);
                } else if (broken.get() != Cut.SILENT) {
                    out.write(buffer, 0, n);
                }
            }
        } catch (IOException _) {
            // The other side is gone too.
        } finally {
            if (broken.get() == Cut.NOWHERE) {
                close(client, server);
            }
        }
    }

    private void toClient(Socket server, Socket client, AtomicReference<Cut> broken) {
        byte[] buffer = new byte[1 << 20];
        try {
            InputStream in = server.getInputStream();
            OutputStream out = client.getOutputStream();
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                Cut cut = broken.get();
                if (cut == Cut.AFTER || cut == Cut.MID_RESULT) {
                    break;
                }
                if (isRollback(cut)) {
                    broken.set(Cut.NOWHERE);
                    out.write(cut == Cut.DEADLOCK ? error(1213, "40001") : error(1205, "HY000"));
                } else if (cut != Cut.UNANSWERED) {
                    out.write(buffer, 0, n);
                }
            }
        } catch (IOException _) {
            // The other side is gone too.
        } finally {
            if (broken.get() == Cut.SILENT || broken.get() == Cut.UNANSWERED) {
                // The client does not learn either that the server has ended the session.
                close(server);
            } else if (broken.get() != Cut.MID_RESULT) {
                close(client, server);
            }
        }
    }

    private static boolean isRollback(Cut cut) {
        return cut == Cut.DEADLOCK || cut == Cut.LOCK_WAIT;
    }

    /** An ERR packet of the client/server protocol, as the first answer to a command. */
    private static byte[] error(int code, String state) {
        byte[] text = ("#" + state + "planted").getBytes(StandardCharsets.US_ASCII);
        byte[] packet = new byte[7 + text.length];
        packet[0] = (byte) (3 + text.length);
        packet[3] = 1;
        packet[4] = (byte) 0xff;
        packet[5] = (byte) code;
        packet[6] = (byte) (code >> 8);
        System.arraycopy(text, 0, packet, 7, text.length);
        return packet;
    }

    private Cut cutOf(byte[] buffer, int length, AtomicBoolean isMarked) {
        Plan now = plan.get();
        // The session's isolation level contains "COMMIT" too.
        String text = new String(buffer, 0, length, StandardCharsets.ISO_8859_1).replace("READ COMMITTED", "");
        boolean applies = isMarked.get() || text.contains(now.after());
        isMarked.set(applies && !now.after().isEmpty() && !text.contains("COMMIT"));
        if (now.cut() == Cut.NOWHERE
                || !applies
                || !text.contains(now.text())
                || !plan.compareAndSet(now, now.next())) {
            return Cut.NOWHERE;
        }
        return now.cut();
    }

    private static void close(Socket... sockets) {
        for (Socket socket : sockets) {
            try {
                socket.close();
            } catch (IOException _) {
                // It is closed already.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        try {
            // Until its accept call has returned, a closed listener can still take one connection.
            acceptor.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        close(open.toArray(Socket[]::new));
    }
}
