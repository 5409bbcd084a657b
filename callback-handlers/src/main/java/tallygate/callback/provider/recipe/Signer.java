package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiFunction;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.SignatureMaker;

/**
 * Signs test callbacks and re-signed webhooks with one key. Never printed.
 *
 * @param secret for schemes whose signed content includes it; empty for a private key
 */
record Signer(String secret, BiFunction<Algorithm, byte[][], byte[]> function) {
    /** For HMACs, digests and tokens. */
    static Signer symmetric(String secret, SecretDecoding decoding) {
        byte[] key = decoding.decode(secret).orElse(secret.getBytes(StandardCharsets.UTF_8));
        return new Signer(secret, (algorithm, content) -> switch (algorithm) {
            case Algorithm.Keyed keyed -> keyed.hash().keyed(key).of(content);
            case Algorithm.Plain plain -> plain.hash().of(content);
            case Algorithm.Equal _ -> Template.joined(List.of(content));
            case Algorithm.Public _ -> throw new IllegalStateException("a public-key scheme has no secret");
        });
    }

    static Signer asymmetric(SignatureMaker maker) {
        return new Signer("", (_, content) -> maker.sign(Template.joined(List.of(content))));
    }

    /** Renders the content and signs it with the algorithm that the request selects. */
    byte[] sign(Mode mode, Template content, Scope scope) throws UnreadableException {
        scope.secret(secret);
        return function.apply(mode.algorithm().of(scope).orElse(mode.algorithm().byDefault()), content.render(scope));
    }

    @Override
    public String toString() {
        return "Signer[***]";
    }
}
