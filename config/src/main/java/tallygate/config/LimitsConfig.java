package tallygate.config;

import tallygate.config.key.Group;
import tallygate.config.key.Section;

/** Limits of the webhook listener. A request over a limit gets an error instead of queueing. */
public record LimitsConfig(SizeLimits sizes, ConnectionLimits connections, Deadlines deadlines) {
    static final Group GROUP = Group.of("limits", "limits.section")
            .plus(SizeLimits.KEYS)
            .plus(ConnectionLimits.KEYS)
            .plus(Deadlines.KEYS);

    /** The defaults. */
    public static LimitsConfig standard() {
        return Section.defaults(GROUP, LimitsConfig::from);
    }

    /** Keeps the other's response deadline, because ingestion and database timeouts are derived from it at startup. */
    LimitsConfig withResponseDeadlineOf(LimitsConfig other) {
        var mixed = new Deadlines(
                deadlines.header(),
                deadlines.body(),
                deadlines.bodyRateMin(),
                other.deadlines.response(),
                deadlines.idle(),
                deadlines.write());
        return new LimitsConfig(sizes, connections, mixed);
    }

    static LimitsConfig from(Section section) {
        return new LimitsConfig(SizeLimits.from(section), ConnectionLimits.from(section), Deadlines.from(section));
    }
}
