package tallygate.callback;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The kind of a movement of money, which determines its sign. The codes are part of effect keys and never change. */
public enum EffectKind {
    AUTHORISED("authorised", 0),
    PAID("paid", 1),
    CAPTURED("captured", 1),
    /** A payment or capture that was reported as successful failed or was cancelled later. */
    PAYMENT_REVERSED("payment-reversed", -1),
    REFUNDED("refunded", -1),
    /** A refund failed and the money came back to the merchant. */
    REFUND_REVERSED("refund-reversed", 1),
    CHARGED_BACK("charged-back", -1),
    /** The merchant won the dispute, or it was withdrawn. */
    CHARGEBACK_REVERSED("chargeback-reversed", 1);

    private static final Map<String, EffectKind> BY_CODE =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(EffectKind::code, kind -> kind));

    private final String code;
    private final int sign;

    EffectKind(String code, int sign) {
        this.code = code;
        this.sign = sign;
    }

    public String code() {
        return code;
    }

    /** 1 if money comes in, -1 if it goes out, 0 if none moves. */
    public int sign() {
        return sign;
    }

    public boolean isReversal() {
        return this == PAYMENT_REVERSED || this == REFUND_REVERSED || this == CHARGEBACK_REVERSED;
    }

    /** Empty for a kind that an operator's own definition made up. */
    public static Optional<EffectKind> of(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }
}
