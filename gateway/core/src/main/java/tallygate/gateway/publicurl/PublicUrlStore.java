package tallygate.gateway.publicurl;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;

/** The status of each public URL, shared by all nodes. */
public interface PublicUrlStore {
    /** In the order of the URLs. Reads nothing if there are none. */
    List<UrlStatus> read(List<PublicUrl> urls);

    void noteWebhook(PublicUrl url);

    /** Begins a check. Returns false if another node has begun one since the status was read. */
    boolean claim(UrlStatus status);

    /** Ignored if a later check has begun. */
    void recordPass(UrlStatus claimed, RecentChecks recent, Optional<CertificateLife> certificate);

    /** Ignored if a later check has begun. */
    void recordFailure(UrlStatus claimed, Sentence error, UrlStatus.Failure failure);
}
