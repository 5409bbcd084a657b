package tallygate.gateway.ingest.rejection;

/** Requests the download of a provider certificate that a rejected callback names. Never blocks. */
@FunctionalInterface
public interface CertificateRequests {
    CertificateRequests NONE = (_, _) -> {};

    void request(String endpoint, String name);
}
