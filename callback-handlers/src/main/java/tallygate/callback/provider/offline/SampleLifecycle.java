package tallygate.callback.provider.offline;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.signature.LetterCase;

/**
 * Generates a provider's test webhooks for one payment with a partial refund and a dispute, by filling in the templates
 * of {@code lifecycles.yaml}. The command line signs them, so that a shop can be tested without the provider.
 */
public final class SampleLifecycle {
    /** A stage of the sample payment. */
    public enum Step {
        CHECKOUT,
        REFUND,
        DISPUTE
    }

    /**
     * The payment to play. The dispute covers what is not refunded.
     *
     * @param currency empty for the provider's usual one
     * @param identity the endpoint's {@code merchant-id} and {@code app-id}, where it has them
     */
    public record Payment(
            String order, long amountMinor, long refundMinor, String currency, Map<String, String> identity) {}

    private static final String RESOURCE = "/tallygate/callback/provider/lifecycles.yaml";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z-]+)}");
    private static final String DEFAULT_IDENTITY = "1900000001";
    private static final long ID_MIN = 100_000_000_000_000L;

    /** 100% in thousandths of a percent. */
    private static final double WHOLE_SHARE = 100_000;

    private final Map<?, ?> definition;

    private SampleLifecycle(Map<?, ?> definition) {
        this.definition = definition;
    }

    /** By provider name. */
    public static SortedMap<String, SampleLifecycle> all() {
        try (InputStream in = Objects.requireNonNull(SampleLifecycle.class.getResourceAsStream(RESOURCE), RESOURCE)) {
            SortedMap<String, SampleLifecycle> all = new TreeMap<>();
            ((Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromInputStream(in))
                    .forEach((name, definition) ->
                            all.put(name.toString(), new SampleLifecycle((Map<?, ?>) definition)));
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The currency of the payment's webhooks. */
    public String currency(Payment payment) {
        return payment.currency().isEmpty() ? text(definition, "currency") : LetterCase.upper(payment.currency());
    }

    /** What a {@link CallbackMaker} signs; empty if the provider reports no such step. */
    public List<SampleEvent> events(Step step, Payment payment, Instant at) {
        if (!(definition.get(LetterCase.lower(step.name())) instanceof List<?> webhooks)) {
            return List.of();
        }
        List<SampleEvent> events = new ArrayList<>();
        for (Object entry : webhooks) {
            Map<?, ?> webhook = (Map<?, ?>) entry;
            String seed = payment + "/" + step + "/" + events.size() + "/" + at;
            String eventId = digits(UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)));
            String id = digits(UUID.nameUUIDFromBytes(payment.order().getBytes(StandardCharsets.UTF_8)));
            Map<String, String> values = values(payment, at);
            values.put("event", eventId);
            values.put("id", id);
            events.add(new SampleEvent(
                    text(webhook, "type"),
                    eventId,
                    1,
                    payment.order(),
                    id,
                    OptionalLong.of(payment.amountMinor()),
                    currency(payment),
                    fill(text(webhook, "body"), values)));
        }
        return List.copyOf(events);
    }

    /** The body of an event that no receiver acts on; empty if none is defined. */
    public String harmless(String id, boolean isLive, Instant at) {
        return fill(
                text(definition, "harmless"),
                Map.of("event", id, "live", Boolean.toString(isLive), "epoch", Long.toString(at.getEpochSecond())));
    }

    private Map<String, String> values(Payment payment, Instant at) {
        String currency = currency(payment);
        Amounts amounts = amounts();
        Map<String, String> values = new HashMap<>(Map.of("merchant-id", DEFAULT_IDENTITY, "app-id", DEFAULT_IDENTITY));
        values.putAll(payment.identity());
        values.put("order", payment.order());
        values.put("order-in-json", escape(payment.order(), "{"));
        values.put("amount", amounts.text(payment.amountMinor(), currency));
        values.put("refund", amounts.text(payment.refundMinor(), currency));
        values.put("rest", amounts.text(payment.amountMinor() - payment.refundMinor(), currency));
        values.put("refund-minor", Long.toString(payment.refundMinor()));
        values.put(
                "refund-share", Long.toString(Math.round(WHOLE_SHARE * payment.refundMinor() / payment.amountMinor())));
        values.put("currency", currency);
        values.put("currency-lower", LetterCase.lower(currency));
        values.put("time", at.truncatedTo(ChronoUnit.SECONDS).toString());
        values.put("epoch", Long.toString(at.getEpochSecond()));
        return values;
    }

    private Amounts amounts() {
        String unit = text(definition, "unit");
        Map<String, Integer> decimals = new HashMap<>();
        if (definition.get("decimals") instanceof Map<?, ?> own) {
            own.forEach((currency, digits) -> decimals.put(currency.toString(), (Integer) digits));
        }
        return new Amounts(unit.isEmpty() ? AmountUnit.MINOR : AmountUnit.valueOf(LetterCase.upper(unit)), decimals);
    }

    /** Leaves {@code ${signature}} to the signer. */
    private static String fill(String template, Map<String, String> values) {
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            String value = values.get(found.group(1));
            return Matcher.quoteReplacement(value == null ? found.group() : escape(value, template));
        });
    }

    private static String escape(String value, String template) {
        if (template.startsWith("{")) {
            return new String(JsonStringEncoder.getInstance().quoteAsString(value));
        }
        return template.startsWith("<")
                ? value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                : URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Fifteen digits, because some providers write ids as JSON numbers. */
    private static String digits(UUID source) {
        return Long.toString(ID_MIN + Math.floorMod(source.getLeastSignificantBits(), 9 * ID_MIN));
    }

    private static String text(Map<?, ?> mapping, String key) {
        return Objects.toString(mapping.get(key), "");
    }
}
