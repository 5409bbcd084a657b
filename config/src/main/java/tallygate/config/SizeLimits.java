package tallygate.config;

import java.util.List;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.value.Size;

/**
 * Size limits for one request and for all requests in flight.
 *
 * @param headerBytesMax covers the request line and all headers
 * @param bodyBytesInFlightMax covers all bodies being received or processed
 */
public record SizeLimits(
        Size lineBytesMax,
        Size headerBytesMax,
        int headerCountMax,
        Size bodyBytesMax,
        Size bodyBytesInFlightMax,
        int inFlightMax) {
    private static final Key<Size> LINE_BYTES =
            Key.of("size-limits.line-bytes-max", Kinds.size("512B", "64KiB")).or("4KiB");
    private static final Key<Size> HEADER_BYTES =
            Key.of("size-limits.header-bytes-max", Kinds.size("1KiB", "1MiB")).or("8KiB");
    private static final Key<Integer> HEADER_COUNT =
            Key.of("size-limits.header-count-max", Kinds.integer(8, 1000)).or("64");
    private static final Key<Size> BODY_BYTES =
            Key.of("size-limits.body-bytes-max", Kinds.size("1KiB", "16MiB")).or("1MiB");
    private static final Key<Size> BODY_BYTES_IN_FLIGHT = Key.of(
                    "size-limits.body-bytes-in-flight-max", Kinds.size("1MiB", "16GiB"))
            .or("64MiB");
    private static final Key<Integer> IN_FLIGHT =
            Key.of("size-limits.in-flight-max", Kinds.integer(1, 1_000_000)).or("4096");

    static final List<Key<?>> KEYS =
            List.of(LINE_BYTES, HEADER_BYTES, HEADER_COUNT, BODY_BYTES, BODY_BYTES_IN_FLIGHT, IN_FLIGHT);

    public SizeLimits {
        new Rules()
                .atMost("line-bytes-max", lineBytesMax, "header-bytes-max", headerBytesMax)
                .atMost("body-bytes-max", bodyBytesMax, "body-bytes-in-flight-max", bodyBytesInFlightMax)
                .throwIfBroken();
    }

    /** The defaults. */
    public static SizeLimits standard() {
        return LimitsConfig.standard().sizes();
    }

    static SizeLimits from(Section section) {
        return section.make(
                () -> new SizeLimits(
                        section.value(LINE_BYTES),
                        section.value(HEADER_BYTES),
                        section.value(HEADER_COUNT),
                        section.value(BODY_BYTES),
                        section.value(BODY_BYTES_IN_FLIGHT),
                        section.value(IN_FLIGHT)),
                SizeLimits::standard);
    }
}
