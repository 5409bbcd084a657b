package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RejectionLogTest {
    @Test
    void logsEachCauseOnceAndNothingThatWasSent() {
        var lines = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(ListenerState.class);
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        try (TestListener fixture = TestListener.answering()) {
            for (String name : List.of("X_Forwarded_For", "Transfer_Encoding", "x-real_ip", "Content-Length")) {
                try (RawClient client = fixture.connect()) {
                    client.send("POST /a HTTP/1.1\r\nHost: a\r\n" + name + ": s3cret\r\n\r\n");
                    assertThat(client.response().status()).isEqualTo(400);
                }
            }
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .noneMatch(line -> line.contains("s3cret"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("status=400 reason=header-name"),
                        line -> assertThat(line).contains("status=400 reason=length"));
    }
}
