package tallygate.gateway.operations;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.task.TaskId;

/** A duplicate whose payload differs from the stored event. */
public record ConflictRow(
        long id,
        TaskId task,
        String source,
        String eventId,
        String endpoint,
        OptionalLong amountMinor,
        String currency,
        Instant firstSeen,
        Optional<Instant> resolvedAt,
        String resolvedBy,
        String resolution) {}
