package tallygate.config;

import java.time.Duration;
import java.util.List;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.value.Size;

/**
 * Timeouts for each phase of a webhook request.
 *
 * @param header from the first byte, or the connection's start, to the end of the headers
 * @param body from the end of the headers to the end of the body
 * @param bodyRateMin minimum bytes per second; zero disables the check
 * @param response from the end of the body to the response, after which the provider gets 503
 * @param idle between requests on a connection
 * @param write for writing the response
 */
public record Deadlines(
        Duration header, Duration body, Size bodyRateMin, Duration response, Duration idle, Duration write) {
    private static final Key<Duration> HEADER =
            Key.of("deadlines.header-timeout", Kinds.duration("100ms", "5m")).or("5s");
    private static final Key<Duration> BODY =
            Key.of("deadlines.body-timeout", Kinds.duration("100ms", "5m")).or("10s");
    private static final Key<Size> BODY_RATE =
            Key.of("deadlines.body-rate-min", Kinds.size("0B", "1MiB")).or("512B");
    private static final Key<Duration> RESPONSE = Key.of("deadlines.response-deadline", Kinds.duration("500ms", "30s"))
            .or("3s")
            .atRestart();
    private static final Key<Duration> IDLE =
            Key.of("deadlines.idle-timeout", Kinds.duration("1s", "1h")).or("75s");
    private static final Key<Duration> WRITE =
            Key.of("deadlines.write-timeout", Kinds.duration("100ms", "5m")).or("10s");

    static final List<Key<?>> KEYS = List.of(HEADER, BODY, BODY_RATE, RESPONSE, IDLE, WRITE);

    public Deadlines {
        new Rules()
                .must(
                        header.isPositive() && body.isPositive(),
                        "header-timeout and body-timeout must be above zero",
                        "header-timeout")
                .must(response.isPositive(), "response-deadline must be above zero", "response-deadline")
                .must(
                        idle.isPositive() && write.isPositive(),
                        "idle-timeout and write-timeout must be above zero",
                        "idle-timeout")
                .throwIfBroken();
    }

    static Deadlines from(Section section) {
        return new Deadlines(
                section.value(HEADER),
                section.value(BODY),
                section.value(BODY_RATE),
                section.value(RESPONSE),
                section.value(IDLE),
                section.value(WRITE));
    }
}
