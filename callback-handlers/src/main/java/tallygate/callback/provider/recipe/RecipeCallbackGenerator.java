package tallygate.callback.provider.recipe;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;

/**
 * Generates signed test callbacks for a provider that is defined in YAML. The definition has a <em>sample</em>: a
 * request with placeholders such as <code>${order}</code>. The signature is part of that request, so the sample is
 * rendered with a dummy signature, signed, and rendered again with the real one.
 */
final class RecipeCallbackGenerator implements CallbackMaker {
    private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("\\$\\{([^}]+)}");
    private static final int PLACEHOLDER_DIGITS = 64;
    private static final String LITERAL_BODY = "literal-body";
    private static final long DEFAULT_AMOUNT = 1099;
    private static final String DEFAULT_CURRENCY = "EUR";

    private final Sample sample;
    private final Mode mode;
    private final Endpoint endpoint;
    private final Signers signers;

    RecipeCallbackGenerator(Sample sample, Mode mode, Endpoint endpoint, Signers signers) {
        this.sample = sample;
        this.mode = mode;
        this.endpoint = endpoint;
        this.signers = signers;
    }

    @Override
    public RawRequest genuine(SampleEvent event, String url, Instant at) {
        return generate(event, url, at, signers.genuineSigner());
    }

    @Override
    public RawRequest forged(SampleEvent event, String url, Instant at) {
        return generate(event, url, at, signers.forger());
    }

    @Override
    public Optional<RawRequest> withBody(String body, SampleEvent event, String url, Instant at) {
        if (sample.body().contains("${signature}")) {
            return Optional.empty();
        }
        Map<String, String> values = values(event, url, at);
        values.put(LITERAL_BODY, body);
        return Optional.of(request(values, url, signature(values, url, signers.genuineSigner())));
    }

    @Override
    public boolean signsTime() {
        return mode.time().map(TimeRule::isAlwaysChecked).orElse(false);
    }

    /** Alters the amount after signing, or the order if there is no amount. */
    @Override
    public Optional<RawRequest> spoiled(SampleEvent event, String url, Instant at, Spoil how) {
        return how == Spoil.BODY ? altered(event, url, at) : CallbackMaker.super.spoiled(event, url, at, how);
    }

    private Optional<RawRequest> altered(SampleEvent event, String url, Instant at) {
        if (mode.algorithm().byDefault() instanceof Algorithm.Equal) {
            return Optional.empty(); // A token does not cover the body.
        }
        Map<String, String> values = values(event, url, at);
        String signature = signature(values, url, signers.genuineSigner());
        values.put("order", values.get("order") + "9");
        values.put("transaction", values.get("transaction") + "9");
        long amount = event.amountMinor().orElse(DEFAULT_AMOUNT);
        values.put("amount", sample.amounts().text(amount + 1, values.getOrDefault("iso-currency", DEFAULT_CURRENCY)));
        return Optional.of(request(values, url, signature));
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Signer signer) {
        Map<String, String> values = values(event, url, at);
        return request(values, url, signature(values, url, signer));
    }

    private String signature(Map<String, String> values, String url, Signer signer) {
        Scope scope = new Scope(request(values, url, placeholder()), endpoint);
        scope.useMode(mode);
        try {
            if (mode.perItem().isPresent()) {
                List<JsonValue> items = mode.perItem().get().in(scope.json()).orElseGet(List::of);
                scope.item(items.getFirst());
            }
            mode.form().in(scope).ifPresent(scope::parsedSignature);
            return mode.text().encode(signer.sign(mode, mode.contents().getFirst(), scope));
        } catch (UnreadableException e) {
            throw new IllegalStateException("the sample of " + mode.name() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** A placeholder that parses as a signature. */
    private String placeholder() {
        int digits = switch (mode.algorithm().byDefault()) {
            case Algorithm.Plain plain -> plain.hash().of().length * 2;
            case Algorithm.Keyed _, Algorithm.Public _, Algorithm.Equal _ -> PLACEHOLDER_DIGITS;
        };
        return "0".repeat(digits);
    }

    private Map<String, String> values(SampleEvent event, String url, Instant at) {
        Map<String, String> values = new HashMap<>(sample.defaults());
        putUnlessEmpty(values, "type", event.type());
        putUnlessEmpty(values, "currency", event.currency());
        String currency = values.getOrDefault("currency", DEFAULT_CURRENCY);
        values.put("iso-currency", currency);
        values.put("currency-lower", LetterCase.lower(currency));
        values.put("event", event.eventId());
        values.put("order", event.orderId());
        values.put("transaction", transactionId(event));
        OptionalLong amount = event.amountMinor();
        values.put("amount", sample.amounts().text(amount.orElse(DEFAULT_AMOUNT), currency));
        values.put("delivery", Integer.toString(event.delivery()));
        values.put("nonce", nonce(event, at));
        values.put("url", url);
        values.put("epoch", Long.toString(at.getEpochSecond()));
        values.put("epoch-ms", Long.toString(at.toEpochMilli()));
        values.put("iso", at.truncatedTo(ChronoUnit.SECONDS).toString());
        // When the event happened: the same for all deliveries of a day, and never older than the dedup memory.
        LocalDate day = LocalDate.ofInstant(at, ZoneOffset.UTC);
        values.put("day", day.toString());
        values.put("day-digits", day.format(DateTimeFormatter.BASIC_ISO_DATE));
        values.put("day-epoch", Long.toString(at.truncatedTo(ChronoUnit.DAYS).getEpochSecond()));
        values.put("ts", mode.time().map(time -> time.unit().write(at)).orElse(Long.toString(at.getEpochSecond())));
        endpoint.settings().forEach((name, word) -> values.put("key:" + name, word));
        values.put("key-id", signers.keyId());
        putUnlessEmpty(values, LITERAL_BODY, event.content());
        return values;
    }

    /** Where the sample writes the id as a JSON number, any other id is replaced by digits derived from it. */
    private String transactionId(SampleEvent event) {
        String id = event.transactionId();
        return sample.body().contains("\":${transaction}") && !id.matches("[0-9]+")
                ? Long.toString(Long.parseLong(HashAlgorithm.SHA256.hex(id), 0, 12, 16))
                : id;
    }

    private static void putUnlessEmpty(Map<String, String> values, String name, String value) {
        if (!value.isEmpty()) {
            values.put(name, value);
        }
    }

    /** Differs for each delivery. */
    private static String nonce(SampleEvent event, Instant at) {
        String seed = event.eventId() + "/" + event.delivery() + "/" + at;
        return HashAlgorithm.MD5.hex(seed.getBytes(StandardCharsets.UTF_8));
    }

    private RawRequest request(Map<String, String> values, String url, String signature) {
        Map<String, String> all = new HashMap<>(values);
        all.put("signature", signature);
        String query = fill(sample.query(), all, RecipeCallbackGenerator::urlEncoded);
        URI base = URI.create(query.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + query);
        List<Header> headers = new ArrayList<>();
        sample.headers().forEach((name, value) -> headers.add(new Header(name, fill(value, all, plain -> plain))));
        UnaryOperator<String> escape =
                sample.isForm() ? RecipeCallbackGenerator::urlEncoded : RecipeCallbackGenerator::jsonEscaped;
        String target = base.getRawPath() + (base.getRawQuery() == null ? "" : "?" + base.getRawQuery());
        return new RawRequest(
                sample.method(),
                base.getScheme(),
                base.getRawAuthority(),
                target.startsWith("/") ? target : "/" + target,
                headers,
                body(all, escape).getBytes(StandardCharsets.UTF_8),
                "");
    }

    private String body(Map<String, String> values, UnaryOperator<String> escape) {
        String literal = values.get(LITERAL_BODY);
        if (literal == null) {
            return fill(sample.body(), values, escape);
        }
        String marker = "${signature}";
        return sample.body().contains(marker) ? literal.replace(marker, fill(marker, values, escape)) : literal;
    }

    private static String fill(String text, Map<String, String> values, UnaryOperator<String> escape) {
        return PLACEHOLDER_PATTERN.matcher(text).replaceAll(marker -> {
            String value = values.get(marker.group(1));
            if (value == null) {
                throw new IllegalStateException("the sample has no value '" + marker.group(1) + "'");
            }
            return Matcher.quoteReplacement(escape.apply(value));
        });
    }

    private static String urlEncoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String jsonEscaped(String text) {
        String quoted = JsonWriter.quoted(text);
        return quoted.substring(1, quoted.length() - 1);
    }
}
