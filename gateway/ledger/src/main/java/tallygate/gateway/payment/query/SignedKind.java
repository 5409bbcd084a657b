package tallygate.gateway.payment.query;

import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;

/**
 * A kind of entry, and the sign of its amount. A correction has the kind of what it corrects, and may have either sign.
 *
 * @param sign -1, 0 or 1
 */
public record SignedKind(EffectKind kind, int sign) {
    public static final List<SignedKind> ALL = Stream.of(EffectKind.values())
            .flatMap(kind -> Stream.of(-1, 0, 1).map(sign -> new SignedKind(kind, sign)))
            .toList();
}
