package tallygate.gateway.admin.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenConnectionsTest {
    private final CompletableFuture<Void> entered = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final WebServer web = WebServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            (request, _) -> {
                if (request.path().equals("/slow")) {
                    entered.complete(null);
                    released.join();
                }
                return AdminResponse.ok("ok");
            },
            64 << 20,
            50);

    @AfterEach
    void close() throws IOException {
        released.complete(null);
        for (Socket socket : sockets) {
            socket.close();
        }
        web.close();
    }

    private Socket send(String text) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), web.port());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    private static String statusLine(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "GET / HTTP/1.1\r\nHost: a", "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n1"})
    void unfinishedRequestsKeepNoProbeOutAndEndNoRequestThatIsBeingWorkedOn(String unfinished) throws IOException {
        Socket slow = send("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
        entered.join();

        for (int round = 0; round < 20; round++) {
            for (int stranger = 0; stranger < 20; stranger++) {
                send(unfinished);
            }
            assertThat(statusLine(send("GET /readyz HTTP/1.1\r\nHost: a\r\n\r\n")))
                    .contains("200");
        }

        released.complete(null);
        assertThat(statusLine(slow)).contains("200");
    }
}
