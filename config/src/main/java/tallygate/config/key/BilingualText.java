package tallygate.config.key;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/** The same sentence in English and in Simplified Chinese. */
public record BilingualText(String english, String chinese) {
    public static final BilingualText NONE = same("");

    /** A message of the {@code config} bundle. */
    public static BilingualText of(String key, Object... arguments) {
        return from("config", key, arguments);
    }

    /** @param arguments may be bilingual texts themselves */
    public static BilingualText from(String bundle, String key, Object[] arguments) {
        return new BilingualText(
                render(bundle, Language.ENGLISH, key, arguments), render(bundle, Language.CHINESE, key, arguments));
    }

    private static String render(String bundle, Language language, String key, Object[] arguments) {
        Object[] translated = Stream.of(arguments)
                .map(argument -> argument instanceof BilingualText text ? text.in(language) : argument)
                .toArray();
        return Messages.of(bundle, language).get(key, translated);
    }

    /** For names and numbers that read the same in both. */
    public static BilingualText same(String text) {
        return new BilingualText(text, text);
    }

    public static BilingualText join(List<BilingualText> parts) {
        return new BilingualText(
                parts.stream().map(BilingualText::english).collect(Collectors.joining("; ")),
                parts.stream().map(BilingualText::chinese).collect(Collectors.joining("；")));
    }

    public String in(Language language) {
        return switch (language) {
            case ENGLISH -> english;
            case CHINESE -> chinese;
        };
    }
}
