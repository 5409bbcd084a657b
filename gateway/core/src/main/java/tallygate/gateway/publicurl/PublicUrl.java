package tallygate.gateway.publicurl;

import java.net.URI;
import tallygate.signature.HashAlgorithm;

/** The URL that the provider of an endpoint calls. */
public record PublicUrl(String endpoint, URI url) {
    /** A user and password in a registered URL are for the provider. The check needs none. */
    public static URI withoutUser(String url) {
        return URI.create(url.replaceFirst("//[^/?]*@", "//"));
    }

    /** Identifies the URL without storing it. */
    public String digest() {
        return HashAlgorithm.SHA256.hex(url.toString());
    }

    /** Without the query, which may be the endpoint's secret. */
    public String shown() {
        return url.toString().replaceFirst("[?#].*", "");
    }

    @Override
    public String toString() {
        return shown();
    }
}
