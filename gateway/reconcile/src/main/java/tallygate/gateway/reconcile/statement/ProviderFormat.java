package tallygate.gateway.reconcile.statement;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Stream;

/** The built-in statement formats, one row each. The codes are stored. */
public enum ProviderFormat implements StatementFormat {
    WECHAT("wechat", TimeZones.BEIJING, 0, Kind.TRADES),
    WECHAT_FUND("wechat-fund", TimeZones.BEIJING, 0, Kind.FUNDS),
    ALIPAY("alipay", TimeZones.BEIJING, 0, Kind.TRADES),
    ALIPAY_FUND("alipay-fund", TimeZones.BEIJING, 0, Kind.FUNDS),
    UNIONPAY("unionpay", TimeZones.BEIJING, 0, Kind.TRADES),
    STRIPE("stripe", ZoneOffset.UTC, 1, Kind.TRADES),
    PAYPAL("paypal", ZoneId.of("America/Los_Angeles"), 0, Kind.TRADES),
    ADYEN("adyen", ZoneOffset.UTC, 7, Kind.SETTLEMENTS),
    SQUARE("square", ZoneOffset.UTC, 0, Kind.TRADES),
    MOLLIE("mollie", ZoneId.of("Europe/Amsterdam"), 7, Kind.SETTLEMENTS),
    RAZORPAY("razorpay", ZoneId.of("Asia/Kolkata"), 7, Kind.SETTLEMENTS);

    /** What a day's file lists. */
    private enum Kind {
        TRADES,
        /** What that day's payouts consist of. */
        SETTLEMENTS,
        /** The account's movements. It comes beside the trade bill whose code it extends by {@code -fund}. */
        FUNDS
    }

    private final String code;
    private final ZoneId zone;
    private final int daysLate;
    private final Kind kind;

    ProviderFormat(String code, ZoneId zone, int daysLate, Kind kind) {
        this.code = code;
        this.zone = zone;
        this.daysLate = daysLate;
        this.kind = kind;
    }

    public static Optional<ProviderFormat> of(String code) {
        return Stream.of(values()).filter(format -> format.code.equals(code)).findFirst();
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public ZoneId zone() {
        return zone;
    }

    @Override
    public Charset charset() {
        // GB18030 is a superset of GBK.
        return this == ALIPAY || this == ALIPAY_FUND || this == UNIONPAY
                ? Charset.forName("GB18030")
                : StandardCharsets.UTF_8;
    }

    @Override
    public int daysLate() {
        return daysLate;
    }

    @Override
    public boolean isDatedByPayout() {
        return kind == Kind.SETTLEMENTS;
    }

    @Override
    public boolean isFund() {
        return kind == Kind.FUNDS;
    }
}
