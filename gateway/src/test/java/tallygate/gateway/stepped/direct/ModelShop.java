package tallygate.gateway.stepped.direct;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.stepped.direct.ProviderHistory.Event;

/** Keeps the last state that it was told, as plugins do, and counts how often it has booked each movement. */
final class ModelShop {
    private final Map<String, Event> lastTold = new HashMap<>();
    private final Map<String, Integer> bookings = new HashMap<>();
    private final Set<String> appliedKeys = new HashSet<>();

    /** A plugin recognises a movement that it has booked. */
    synchronized void tell(Event event) {
        lastTold.put(field(event), event);
        if (event.step().movesMoney()) {
            bookings.putIfAbsent(event.order() + " " + event.step().state, 1);
        }
    }

    /** A receiver of envelopes recognises only the keys that it has stored. */
    synchronized void book(String key, String order, String kind) {
        if (appliedKeys.add(key)) {
            bookings.merge(order + " " + kind, 1, Integer::sum);
        }
    }

    private static String field(Event event) {
        return event.order() + " " + event.step().field;
    }

    /** The fields in which this shop has an older state than the other one, and a wrong one. */
    synchronized List<String> statesBehind(ModelShop other, List<Event> history) {
        Map<String, String> truth = new HashMap<>();
        history.forEach(event -> truth.put(field(event), event.step().state));
        List<String> faults = new ArrayList<>();
        other.lastTold.forEach((field, theirs) -> {
            Event own = lastTold.get(field);
            if (own == null
                    || (own.number() < theirs.number() && !own.step().state.equals(truth.get(field)))) {
                faults.add("%s is %s instead of %s"
                        .formatted(field, own == null ? "unknown" : own.step().state, theirs.step().state));
            }
        });
        return faults;
    }

    /** The movements that this shop has booked twice, or lacks although the other one has them. */
    synchronized List<String> bookingsBehind(ModelShop other) {
        List<String> faults = new ArrayList<>();
        bookings.forEach((movement, times) -> {
            if (times > 1) {
                faults.add(movement + " is booked " + times + " times");
            }
        });
        other.bookings.keySet().stream()
                .filter(movement -> !bookings.containsKey(movement))
                .forEach(movement -> faults.add(movement + " is not booked"));
        return faults;
    }
}
