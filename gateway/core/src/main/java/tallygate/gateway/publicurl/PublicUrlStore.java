package tallygate.gateway.publicurl;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;

/**
 * Stores in {@code public_url}, for all nodes, the results of the gateway's checks that its own public URLs reach it. A
 * node claims a check by increasing the column {@code checks}, and its result is written only if that number is
 * unchanged. {@link UrlStatus} explains the other columns.
 */
public final class PublicUrlStore {
    private static final int ERROR_MAX = 500;

    /** Gives one row even if the table is empty, for the time. */
    private static final String READ = """
        SELECT UTC_TIMESTAMP(3) AS read_at, endpoint, url_digest, checks, started_at, webhook_at, passed_at, failures,
               error, error_sentence, certificate_from, certificate_until, contradicted_since, recent_failures, in_alert, failing_since,
               IF(passed_at >= contradicted_since, 0, contradictions) AS contradictions
          FROM (SELECT 1) one LEFT JOIN public_url ON TRUE
        """;

    private static final String ADD =
            "INSERT INTO public_url (endpoint, url_digest) VALUES (?, ?) ON DUPLICATE KEY UPDATE checks = checks";

    private static final String NOTE_WEBHOOK =
            "UPDATE public_url SET webhook_at = UTC_TIMESTAMP(3) WHERE endpoint = ? AND url_digest = ?";

    private static final String CLAIM = """
        UPDATE public_url SET checks = checks + 1, started_at = UTC_TIMESTAMP(3)
         WHERE endpoint = ? AND url_digest = ? AND checks = ?
        """;

    private static final String PASS = """
        UPDATE public_url
           SET passed_at = UTC_TIMESTAMP(3), failures = 0, recent_failures = ?, in_alert = ?,
               error = IF(in_alert, error, ''), error_sentence = IF(in_alert, error_sentence, NULL),
                   certificate_from = ?, certificate_until = ?
         WHERE endpoint = ? AND url_digest = ? AND checks = ?
        """;

    private static final String FAIL = """
        UPDATE public_url
           SET failing_since = IF(recent_failures = 0, started_at, failing_since), recent_failures = ?, in_alert = ?,
               failures = ?, contradictions = ?, contradicted_since = ?, error = ?, error_sentence = ?,
                   passed_at = IF(? = 1, NULL, passed_at)
         WHERE endpoint = ? AND url_digest = ? AND checks = ?
        """;

    private final Transactor transactor;

    public PublicUrlStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** In the order of the URLs. Reads nothing if there are none. */
    public List<UrlStatus> read(List<PublicUrl> urls) {
        if (urls.isEmpty()) {
            return List.of();
        }
        return transactor.read("public URLs", session -> {
            List<UrlStatus> found = new ArrayList<>();
            session.prepare(READ).forEach(row -> {
                Instant now = row.instant("read_at");
                if (found.isEmpty()) {
                    urls.forEach(url -> found.add(UrlStatus.unchecked(url, now)));
                }
                for (int i = 0; i < urls.size(); i++) {
                    PublicUrl url = urls.get(i);
                    if (url.endpoint().equals(row.text("endpoint"))
                            && url.digest().equals(row.text("url_digest"))) {
                        found.set(i, status(url, now, row));
                    }
                }
            });
            return found;
        });
    }

    private static UrlStatus status(PublicUrl url, Instant now, Row row) throws SQLException {
        Optional<Instant> until = row.optionalInstant("certificate_until");
        return new UrlStatus(
                url,
                now,
                row.getLong("checks"),
                row.optionalInstant("started_at"),
                row.optionalInstant("webhook_at"),
                row.optionalInstant("passed_at"),
                row.getInt("failures"),
                ErrorColumns.read(row, "error"),
                row.optionalInstant("certificate_from")
                        .flatMap(from -> until.map(end -> new CertificateLife(from, end))),
                new UrlStatus.Contradictions(
                        row.getInt("contradictions"),
                        row.optionalInstant("contradicted_since").orElse(Instant.EPOCH)),
                new RecentChecks(row.getInt("recent_failures"), row.getBoolean("in_alert")),
                row.optionalInstant("failing_since"));
    }

    public void noteWebhook(PublicUrl url) {
        transactor.transaction("note webhook", session -> session.update(NOTE_WEBHOOK, url.endpoint(), url.digest()));
    }

    /** Begins a check. Returns false if another node has begun one since the status was read. */
    public boolean claim(UrlStatus status) {
        PublicUrl url = status.url();
        return transactor.transaction("claim URL check", session -> {
            if (status.checks() == 0) {
                session.update(ADD, url.endpoint(), url.digest());
            }
            return session.update(CLAIM, url.endpoint(), url.digest(), status.checks()) == 1;
        });
    }

    /** Ignored if a later check has begun. */
    public void recordPass(UrlStatus claimed, RecentChecks recent, Optional<CertificateLife> certificate) {
        transactor.transaction(
                "record URL check",
                session -> update(
                        session.prepare(PASS, recent.failures(), recent.isInAlert())
                                .addOrNull(certificate
                                        .map(life -> Params.text(life.from()))
                                        .orElse(null))
                                .addOrNull(certificate
                                        .map(life -> Params.text(life.until()))
                                        .orElse(null)),
                        claimed));
    }

    /** Ignored if a later check has begun. */
    public void recordFailure(UrlStatus claimed, Sentence error, UrlStatus.Failure failure) {
        var stored = ErrorColumns.of(error);
        transactor.transaction(
                "record URL check",
                session -> update(
                        session.prepare(
                                FAIL,
                                failure.recent().failures(),
                                failure.recent().isInAlert(),
                                failure.failures(),
                                failure.contradictions().count(),
                                failure.contradictions().since(),
                                TextColumns.truncate(stored.text(), ERROR_MAX),
                                stored.sentence(),
                                failure.forgetsPasses() ? 1 : 0),
                        claimed));
    }

    private static int update(Params statement, UrlStatus claimed) throws SQLException {
        return statement
                .add(claimed.url().endpoint())
                .add(claimed.url().digest())
                .add(claimed.checks() + 1)
                .update();
    }
}
