package tallygate.gateway.cli.bench;

import static tallygate.gateway.cli.support.Terminal.message;

import java.util.ArrayList;
import java.util.List;

/**
 * Judges the load runs of a benchmark. A <em>reason</em>, such as callbacks without a response, makes the result
 * invalid. A <em>caveat</em>, such as a busy machine, only says why the figures may be low.
 */
final class Validity {
    /** A result gets a caveat if other processes use more cores than this. */
    private static final double OTHERS_CORES_MAX = 0.3;

    private final List<String> reasons = new ArrayList<>();
    private double othersCoresMax;
    private long shed;

    void record(String what, LoadResult drive) {
        if (!drive.problem().isEmpty()) {
            reasons.add(what + " at " + drive.connections() + " connections: " + drive.problem());
        }
        othersCoresMax = Math.max(othersCoresMax, drive.othersCores());
        shed += drive.shed();
    }

    /** Why the result is not valid; empty if it is. */
    List<String> reasons() {
        return List.copyOf(reasons);
    }

    List<String> caveats(boolean isDatabaseLocal) {
        List<String> caveats = new ArrayList<>();
        if (othersCoresMax > OTHERS_CORES_MAX) {
            caveats.add(message("bench.caveat.shared", othersCoresMax));
        }
        if (shed > 0) {
            caveats.add(message("bench.caveat.shed", shed));
        }
        if (!isDatabaseLocal) {
            caveats.add(message("bench.caveat.database"));
        }
        return caveats;
    }
}
