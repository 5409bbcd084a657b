package tallygate.gateway.saga.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The time between two instants. It is empty unless the second is the later one. */
public record TimeSpan(Instant from, Instant to) {
    /** How much of this span the others cover. Where they overlap, the time counts once. */
    public Duration coveredBy(List<TimeSpan> others) {
        Duration covered = Duration.ZERO;
        Instant reached = from;
        for (TimeSpan other :
                others.stream().sorted(Comparator.comparing(TimeSpan::from)).toList()) {
            Instant start = Collections.max(List.of(reached, other.from));
            Instant end = Collections.min(List.of(to, other.to));
            if (end.isAfter(start)) {
                covered = covered.plus(Duration.between(start, end));
                reached = end;
            }
        }
        return covered;
    }
}
