package tallygate.gateway.admin.api;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.IncidentWording;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.identity.Permission;

/** Lists the incidents of the last 90 days. */
public final class IncidentsApi {
    /** Reads the stored incidents that were open at some time in a span, newest first. */
    @FunctionalInterface
    public interface Store {
        List<TrackedIncident> between(Instant from, Instant until, int limit);
    }

    /**
     * An incident as it was at its worst.
     *
     * @param title has the present figures while the incident is open
     * @param until when its last alert closed; absent while one is open
     * @param endedAt when its quiet time was over
     * @param count orders, or webhooks for {@code not-recorded}
     * @param sentAt when each channel first got it
     */
    public record IncidentView(
            String kind,
            String scope,
            String topic,
            String severity,
            String title,
            String cause,
            String error,
            Instant since,
            Optional<Instant> until,
            Optional<Instant> endedAt,
            long count,
            String money,
            String newestOrder,
            Map<String, Instant> sentAt,
            List<EvidenceView> evidence) {}

    public record EvidenceView(String kind, String subject, String summary) {}

    /** @param until empty while one of its alerts is open */
    public record Recorded(TrackedIncident incident, Optional<Instant> until) {}

    private final Store store;
    private final Supplier<List<Incident>> active;
    private final InstantSource clock;

    public IncidentsApi(Store store, Supplier<List<Incident>> active, InstantSource clock) {
        this.store = store;
        this.active = active;
        this.clock = clock;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get(
                        "/api/v1/incidents",
                        Permission.READ,
                        "incidents.list",
                        call -> AdminResponse.list(views(call.limit())))
                .query(Parameter.LIMIT)
                .lists(IncidentView.class));
    }

    /** Those that have an open alert. */
    public List<Incident> active() {
        return active.get();
    }

    public List<Recorded> latest(int limit) {
        return between(Instant.EPOCH, clock.instant().plus(1, ChronoUnit.DAYS), limit);
    }

    /** Newest first. */
    public List<Recorded> between(Instant from, Instant until, int limit) {
        List<Incident.Key> open = active().stream().map(Incident::key).toList();
        return store.between(from, until, limit).stream()
                .map(one -> new Recorded(
                        one,
                        Optional.of(seconds(one.activeAt()))
                                .filter(_ -> one.endedAt().isPresent()
                                        || !open.contains(one.worst().key()))))
                .toList();
    }

    private List<IncidentView> views(int limit) {
        List<Incident> active = active();
        return latest(limit).stream().map(recorded -> view(recorded, active)).toList();
    }

    private static IncidentView view(Recorded recorded, List<Incident> active) {
        Incident worst = recorded.incident().worst();
        Incident present = active.stream()
                .filter(open -> recorded.until().isEmpty() && open.key().equals(worst.key()))
                .findFirst()
                .orElse(worst);
        Map<String, Instant> sentAt = new TreeMap<>(recorded.incident().sentAt());
        sentAt.replaceAll((_, at) -> seconds(at));
        return new IncidentView(
                worst.key().kind().code(),
                worst.key().scope(),
                worst.key().topic(),
                worst.severity().name().toLowerCase(Locale.ROOT),
                new IncidentWording(Language.ENGLISH).title(present),
                worst.cause(),
                worst.error().map(Sentence::english).orElse(""),
                worst.since(),
                recorded.until(),
                recorded.incident().endedAt().map(IncidentsApi::seconds),
                worst.count().orders(),
                worst.count().money(),
                worst.count().newestOrder(),
                sentAt,
                worst.evidence().stream()
                        .map(alert -> new EvidenceView(alert.kind(), alert.subject(), alert.summary()))
                        .toList());
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
