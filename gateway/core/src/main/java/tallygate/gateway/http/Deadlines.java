package tallygate.gateway.http;

import java.time.Duration;
import tallygate.gateway.http.codec.SettingChecks;

/**
 * Timeouts for each phase of a connection. Each runs from the start of its phase, so trickling bytes cannot extend it.
 *
 * @param head from the accepted connection, or from the first byte of a later request, to the end of the headers; TLS
 *     handshake and PROXY header included
 * @param body from the end of the headers to the end of the body
 * @param bodyBytesPerSecond minimum body rate, enforced after two seconds; 0 disables it
 * @param answer from the end of the body to the handler's response; then 503 is sent
 * @param idle between two requests; must be longer than a proxy in front keeps unused connections
 * @param write until the last byte of a response is in the kernel's buffer
 * @param linger after the final response, for the client to read it and close
 */
public record Deadlines(
        Duration head,
        Duration body,
        int bodyBytesPerSecond,
        Duration answer,
        Duration idle,
        Duration write,
        Duration linger) {
    public Deadlines {
        SettingChecks.requirePositive("head", head);
        SettingChecks.requirePositive("body", body);
        SettingChecks.require("bodyBytesPerSecond", bodyBytesPerSecond, 0, 1 << 30);
        SettingChecks.requirePositive("answer", answer);
        SettingChecks.requirePositive("idle", idle);
        SettingChecks.requirePositive("write", write);
        SettingChecks.requirePositive("linger", linger);
    }

    public static Deadlines defaults() {
        return new Deadlines(
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                512,
                Duration.ofSeconds(5),
                Duration.ofSeconds(75),
                Duration.ofSeconds(10),
                Duration.ofSeconds(5));
    }
}
