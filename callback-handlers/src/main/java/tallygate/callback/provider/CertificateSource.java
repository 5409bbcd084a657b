package tallygate.callback.provider;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tallygate.callback.Sentence;
import tallygate.signature.RawRequest;

/** Downloads and validates a provider's signing certificates. Blocking; used by one thread at a time. */
public interface CertificateSource {
    /** The endpoint setting to which downloaded certificates are added. */
    String slot();

    /** The refresh interval; empty if certificates are only fetched when a request names one. */
    Optional<Duration> every();

    /** The certificate that a rejected request refers to, validated for {@link #fetch}; empty if none. */
    Optional<String> named(RawRequest refused);

    /**
     * Sets who is told when a response of the provider's API names a certificate that the endpoint lacks.
     *
     * @param listener takes a name for {@link #fetch}; called on any thread, and must not block
     */
    default void onUnknownCertificate(Consumer<String> listener) {}

    /**
     * @param name a result of {@link #named}, or empty for all current certificates
     * @throws InterruptedException when the thread was interrupted
     */
    Fetched fetch(String name, QueryTools tools) throws InterruptedException;

    /** The result of a download. */
    sealed interface Fetched {
        /**
         * The validated certificates.
         *
         * @param pems one entry per certificate, followed by its intermediates; empty if the provider has none of the
         *     requested name
         */
        record Certificates(List<String> pems) implements Fetched {
            public Certificates {
                pems = List.copyOf(pems);
            }
        }

        /**
         * The download failed.
         *
         * @param isOurs whether our credentials were rejected or the response failed verification. If so, the caller
         *     raises an alert at once
         */
        record Failed(Sentence why, boolean isOurs) implements Fetched {}
    }
}
