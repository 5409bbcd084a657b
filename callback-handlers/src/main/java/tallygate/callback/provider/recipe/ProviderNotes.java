package tallygate.callback.provider.recipe;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.provider.read.Moments;

/**
 * A provider's documentation: where to register the URL, its retry period and how the definition was validated. The
 * gateway also reads facts from it, such as the event types to subscribe to and the refunds that are not notified.
 *
 * @param page the {@code page} section of the YAML file: facts such as {@code retries-for}, and texts by name and
 *     language, such as {@code retries-en} and {@code retries-zh}
 * @param sources where each fact is from
 */
public record ProviderNotes(Map<String, String> page, List<String> sources) {
    static final String RETRIES_FOR = "retries-for";
    private static final String NOT_SENT = "not-sent";
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,4})(m|h|d)");

    public ProviderNotes {
        page = Map.copyOf(page);
        sources = List.copyOf(sources);
    }

    /**
     * Parses a file with the {@code page} and {@code sources} sections of a recipe.
     *
     * @throws IllegalStateException if the file is invalid, which is a bug because only built-in files are read
     */
    public static ProviderNotes read(String file, String yaml) {
        DefinitionErrors errors = new DefinitionErrors(file);
        Section root = Section.root(yaml, errors);
        ProviderNotes notes = new ProviderNotes(root.textMap("page"), root.texts("sources"));
        root.rejectUnknownKeys();
        if (!notes.hasValidRetryPeriod()) {
            errors.add(1, "page." + RETRIES_FOR, "must be a duration such as 30m, 24h or 30d");
        }
        if (!errors.all().isEmpty()) {
            throw new IllegalStateException(String.join("\n", errors.all()));
        }
        return notes;
    }

    /** Fills in missing texts from the other notes. */
    public ProviderNotes with(ProviderNotes others) {
        Map<String, String> all = new HashMap<>(others.page);
        all.putAll(page);
        return new ProviderNotes(all, sources);
    }

    /** False if the retry period is present but invalid. */
    boolean hasValidRetryPeriod() {
        return !page.containsKey(RETRIES_FOR)
                || DURATION.matcher(page.getOrDefault(RETRIES_FOR, "")).matches();
    }

    /** The provider's retry period; zero if unknown. */
    public Duration retriesFor() {
        return Moments.duration(page.getOrDefault(RETRIES_FOR, ""), DURATION).orElse(Duration.ZERO);
    }

    /**
     * A text of the page; empty when there is none.
     *
     * @param language {@code en} or {@code zh}
     */
    public String text(String what, String language) {
        return page.getOrDefault(what + "-" + language, "");
    }

    /** How much of a provider's traffic the gateway can book. */
    public enum Support {
        LIFECYCLE,
        PAYMENT_ONLY,
        SIGNATURE_ONLY
    }

    public Support support() {
        return switch (page.getOrDefault("support", "")) {
            case "lifecycle" -> Support.LIFECYCLE;
            case "payment-only" -> Support.PAYMENT_ONLY;
            default -> Support.SIGNATURE_ONLY;
        };
    }

    /**
     * The movements that the provider does not notify, or not always. The page says so with {@code not-sent} under
     * {@code refunds} or {@code chargebacks}, or with {@code refund-notice: optional} if only some refunds are
     * notified.
     */
    public Set<EffectKind> optionalNotices() {
        Set<EffectKind> kinds = EnumSet.noneOf(EffectKind.class);
        if (NOT_SENT.equals(page.get("refunds"))) {
            kinds.addAll(List.of(EffectKind.REFUNDED, EffectKind.REFUND_REVERSED));
        }
        if ("optional".equals(page.get("refund-notice"))) {
            kinds.add(EffectKind.REFUNDED);
        }
        if (NOT_SENT.equals(page.get("chargebacks"))) {
            kinds.addAll(List.of(EffectKind.CHARGED_BACK, EffectKind.CHARGEBACK_REVERSED));
        }
        return kinds;
    }

    /**
     * Whether refunds are notified only if the merchant asks for it, which the page says with
     * {@code refund-notice: on-request}.
     */
    public boolean notifiesRefundsOnRequest() {
        return "on-request".equals(page.get("refund-notice"));
    }

    /** The event types to select in the provider's dashboard. Empty if there is no selection, or nothing is booked. */
    public List<String> eventsToSubscribe() {
        return list("subscribe");
    }

    /** Event types and patterns of types that neither the subscription nor a rule names. */
    public List<String> otherTypes() {
        return list("other-types");
    }

    /** Whether the provider has no event types beyond those that the definition names or matches. */
    public boolean knowsAllTypes() {
        return page.getOrDefault("types", "").equals("complete");
    }

    private List<String> list(String key) {
        return Pattern.compile("[ ,]+")
                .splitAsStream(page.getOrDefault(key, ""))
                .filter(type -> !type.isEmpty())
                .toList();
    }
}
