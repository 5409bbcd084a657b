package tallygate.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/** Validates a URL that may contain a password, and treats all of it as a secret. */
final class BrokerUrl {
    private BrokerUrl() {}

    static Kind<Secret> kind(List<String> schemes) {
        String english = String.join(":// or ", schemes) + "://";
        return Kinds.secret(Kinds.text(
                text -> checked(text, schemes, english),
                Secret::toString,
                BilingualText.of("broker-url.format", String.join("://, ", schemes) + "://"),
                "^.+$"));
    }

    private static Secret checked(String text, List<String> schemes, String english) {
        URI url;
        try {
            // URI finds no host in a name with underscores, which our clients accept.
            url = new URI(text.replace('_', 'x'));
        } catch (URISyntaxException e) {
            throw new UnfitException("is not a URL; characters such as @ and / in a password are written %40 and %2F");
        }
        if (!schemes.contains(String.valueOf(url.getScheme()))) {
            throw new UnfitException("does not begin with " + english);
        }
        if (url.getHost() == null) {
            throw new UnfitException("has no usable host");
        }
        return new Secret(text);
    }
}
