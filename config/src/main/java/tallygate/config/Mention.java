package tallygate.config;

import java.util.List;
import java.util.Optional;
import tallygate.config.key.Rules;

/**
 * Someone whom a chat bot mentions.
 *
 * @param id as configured; it holds no character that is markup in the channel's service
 */
public record Mention(Type type, String id) {

    public enum Type {
        /** Everyone in the chat. */
        ALL,
        USER,
        /** A user, by mobile number. */
        MOBILE,
        /** A user group of Slack. */
        GROUP
    }

    private static final String MOBILE = "1\\d{10}|\\+\\d{1,4}-?\\d{4,14}";

    /** @throws IllegalArgumentException if a service of this kind cannot mention one of them */
    static List<Mention> parse(AlertChannelConfig.Kind kind, List<String> ids) {
        var rules = new Rules();
        ids.stream()
                .filter(id -> typeOf(kind, id).isEmpty())
                .findFirst()
                .ifPresent(id -> rules.must(false, refusal(kind, id), "mention", "kind"));
        rules.throwIfBroken();
        return ids.stream()
                .map(id -> id.equalsIgnoreCase("all") ? "all" : id)
                .distinct()
                .map(id -> new Mention(typeOf(kind, id).orElseThrow(), id))
                .toList();
    }

    private static Optional<Type> typeOf(AlertChannelConfig.Kind kind, String id) {
        Optional<Type> all = match(id, "(?i)all", Type.ALL);
        return switch (kind) {
            case WEBHOOK, EMAIL -> Optional.empty();
            case SLACK ->
                all.or(() -> match(id, "[UW][A-Z0-9]{8,}", Type.USER)).or(() -> match(id, "S[A-Z0-9]{8,}", Type.GROUP));
            case FEISHU -> all.or(() -> match(id, "ou_\\p{Alnum}+", Type.USER));
            case DINGTALK, WECOM ->
                all.or(() -> match(id, MOBILE, Type.MOBILE)).or(() -> match(id, "\\w[\\w.@-]*", Type.USER));
        };
    }

    private static Optional<Type> match(String id, String pattern, Type type) {
        return id.matches(pattern) ? Optional.of(type) : Optional.empty();
    }

    private static String refusal(AlertChannelConfig.Kind kind, String id) {
        return switch (kind) {
            case WEBHOOK, EMAIL -> "only a chat bot can mention people: kind slack, dingtalk, feishu or wecom";
            case SLACK ->
                "Slack cannot mention \"" + id + "\"; give a member id such as U012AB3CD, a user group's id such as"
                        + " SAZ94GDB8, or all";
            case FEISHU -> "Feishu cannot mention \"" + id + "\"; give an open id, which begins with ou_, or all";
            case DINGTALK, WECOM ->
                "the bot cannot mention \"" + id + "\"; give a mobile number, a user id or all, without a leading @";
        };
    }
}
