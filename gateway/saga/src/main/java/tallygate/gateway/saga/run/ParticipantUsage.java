package tallygate.gateway.saga.run;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.saga.Participant;

/** Closes participants that a reload removed or changed, once no running saga can call them. */
final class ParticipantUsage {
    private static final Logger log = LoggerFactory.getLogger(ParticipantUsage.class);

    private final IdentityHashMap<Participant, Integer> runs = new IdentityHashMap<>();
    private Set<Participant> current = Set.of();

    /** Replaces the configured participants. */
    synchronized void setConfigured(SagaCatalog catalog) {
        Set<Participant> before = current;
        current = Collections.newSetFromMap(new IdentityHashMap<>());
        current.addAll(catalog.participants().values());
        before.forEach(this::closeIfIdle);
    }

    synchronized void acquire(SagaCatalog catalog) {
        catalog.participants().values().forEach(participant -> runs.merge(participant, 1, Integer::sum));
    }

    synchronized void release(SagaCatalog catalog) {
        for (Participant participant : catalog.participants().values()) {
            runs.computeIfPresent(participant, (_, count) -> count == 1 ? null : count - 1);
            closeIfIdle(participant);
        }
    }

    private void closeIfIdle(Participant participant) {
        if (!current.contains(participant) && !runs.containsKey(participant)) {
            close(participant);
        }
    }

    synchronized void closeAll() {
        current.forEach(ParticipantUsage::close);
        runs.keySet().stream()
                .filter(participant -> !current.contains(participant))
                .forEach(ParticipantUsage::close);
        current = Set.of();
        runs.clear();
    }

    private static void close(Participant participant) {
        try {
            participant.close();
        } catch (Exception e) {
            log.warn("a participant could not be closed: {}", e.toString());
        }
    }
}
