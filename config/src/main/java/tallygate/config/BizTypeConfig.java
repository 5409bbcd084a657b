package tallygate.config;

import java.time.Duration;
import java.util.Optional;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * Overrides for one business type. Omitted values come from the route.
 *
 * @param scan the polling interval
 */
public record BizTypeConfig(Optional<Duration> scan, RetryConfig retry, EarlyConfig early) {
    private static final int TYPE_MAX = 32;

    static final Key<Duration> SCAN = Key.optional("biz-type.scan", Kinds.duration("10ms", "1h"));

    static Optional<BizTypeConfig> from(String type, Section section, RetryConfig ofRoute, EarlyConfig earlyOfRoute) {
        if (type.length() > TYPE_MAX) {
            section.problem("a biz-type has at most 32 characters");
        }
        if (!section.isWritten("retry") && !section.isWritten("early") && !section.isWritten("scan")) {
            section.problem("retry", "is missing; a biz-type needs retry, early or scan");
        }
        Optional<Duration> scan = section.optional(SCAN);
        RetryConfig retry = section.optional("retry", below -> Optional.of(RetryConfig.from(below)))
                .orElse(ofRoute);
        EarlyConfig early = section.optional("early", below -> Optional.of(EarlyConfig.from(below)))
                .orElse(earlyOfRoute);
        return Optional.of(new BizTypeConfig(scan, retry, early));
    }
}
