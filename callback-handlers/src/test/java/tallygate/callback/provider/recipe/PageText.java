package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;

/** Generates a provider's documentation page from its definition. What all providers share is on the index page. */
record PageText(Language language, ProviderNotes notes) {
    private static final String USUAL_RESPONSES = "stored: 200; rejected: 401; temporarily unavailable: 503";
    private static final String USUAL_PROOF = "not tested against an SDK; implemented as public integrations use it";

    /** The keys that the index page describes. */
    static final List<CredentialKey> SHARED_KEYS =
            Providers.endpointKeys(Providers.builtIn().named("stripe").orElseThrow()).stream()
                    .filter(key -> !Set.of("secrets", "api-key", "event-types").contains(key.name()))
                    .toList();

    /** The languages of the documentation. */
    enum Language {
        EN,
        ZH;

        String folder() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    String of(ProviderDefinition definition) {
        StringBuilder out = new StringBuilder("# " + (text("title").isEmpty() ? definition.title() : text("title"))
                + " (`" + definition.name() + "`)\n\n");
        out.append(text("limit").isEmpty() ? "" : "**" + text("limit") + "**\n\n");
        out.append(say(
                "Support level: **" + support()
                        + "**. See also [what all providers share](README.md#what-all-providers-share).\n\n",
                "支持级别：**" + support() + "**。另见[各渠道的通用说明](README.md#各渠道的通用说明)。\n\n"));
        dashboard(out);
        required(out, definition);
        booking(out, definition);
        keys(out, definition);
        if (definition instanceof RecipeDefinition recipe) {
            checks(out, recipe.recipe());
            events(out, recipe.recipe());
            answers(out, recipe.recipe());
        } else {
            written(out);
        }
        retries(out);
        if (!text("statements").isEmpty()) {
            heading(out, "Statements", "账单");
            out.append(text("statements")).append("\n\n");
        }
        proof(out);
        return out.toString();
    }

    private String say(String english, String chinese) {
        return language == Language.EN ? english : chinese;
    }

    private void heading(StringBuilder out, String english, String chinese) {
        out.append("## ").append(say(english, chinese)).append("\n\n");
    }

    private void dashboard(StringBuilder out) {
        heading(out, "Setup", "接入");
        out.append(capital(text("dashboard"))).append("\n\n");
        if (notes.eventsToSubscribe().isEmpty()) {
            return;
        }
        out.append(say("Subscribe to these events:\n\n", "需要订阅的事件：\n\n"));
        notes.eventsToSubscribe()
                .forEach(type -> out.append("- ").append(code(type)).append('\n'));
        out.append('\n');
    }

    /** Some are required only beside a key that the provider shares, and some only without another key. */
    private void required(StringBuilder out, ProviderDefinition definition) {
        Credentials verifying = new Credentials(definition.keys().stream()
                .filter(key -> key.kind() != CredentialKey.Kind.PLAIN)
                .collect(Collectors.toMap(CredentialKey::name, key -> new Credentials.Value.Text(key.name()))));
        List<String> lines = Stream.of(verifying, new Credentials(Map.of()))
                .flatMap(keys -> Providers.builtIn().missingSettings(definition.name(), keys).stream())
                .map(setting -> "- " + code(setting.key()) + say(": ", "：") + setting.why(Locale.of(language.folder()))
                        + say(".\n", "。\n"))
                .distinct()
                .toList();
        if (!lines.isEmpty()) {
            out.append(
                    say("[Required in production](README.md#required-settings):\n\n", "[生产环境必填](README.md#必填设置)：\n\n"));
            lines.forEach(out::append);
            out.append('\n');
        }
    }

    private String support() {
        return switch (notes.support()) {
            case LIFECYCLE -> say("lifecycle", "完整生命周期");
            case PAYMENT_ONLY -> say("payment only", "仅支付");
            case SIGNATURE_ONLY -> say("signature only", "仅验签");
        };
    }

    private void booking(StringBuilder out, ProviderDefinition definition) {
        Optional<EventRule> rule = definition instanceof RecipeDefinition recipe
                ? Optional.of(recipe.recipe().events())
                : Optional.empty();
        heading(out, "Order number", "订单号");
        String fields = rule.filter(_ -> !notes.page().containsKey("order"))
                .map(events -> Stream.of(
                                events.overrides().order(), events.fields().order())
                        .flatMap(choice -> choice.alternatives().stream())
                        .map(alternative -> alternative.value().written())
                        .filter(source -> !source.startsWith("event:")))
                .orElseGet(() -> Stream.of(
                        Objects.requireNonNull(notes.page().get("order")).split(", ")))
                .distinct()
                .map(PageText::field)
                .collect(Collectors.joining(", "));
        out.append(
                fields.isEmpty()
                        ? say("No order number is read by default.\n\n", "默认不读取订单号。\n\n")
                        : say("`bizId` is read from " + fields + ".\n\n", "`bizId` 取自 " + fields + "。\n\n"));
        heading(out, "Events that move money", "产生资金变动的事件");
        if (notes.support() == ProviderNotes.Support.SIGNATURE_ONLY) {
            out.append(say("None is booked.\n\n", "均不入账。\n\n"));
        } else {
            rule.filter(events -> !events.effects().isEmpty()).ifPresent(events -> effects(out, events));
        }
        if (!text("booking").isEmpty()) {
            out.append(text("booking")).append("\n\n");
        }
        if (!text("reconciliation-only").isEmpty()) {
            out.append("**").append(text("reconciliation-only")).append("**\n\n");
        }
        if (definition.keys().stream().anyMatch(key -> key.name().equals("trust-unsigned-fields"))) {
            out.append(say(
                    "This provider does not sign every field that booking relies on: someone who obtains one"
                            + " request could alter and resend it. Such fields are booked only with"
                            + " `trust-unsigned-fields: true`. If you set it, restrict `allow-from` to the"
                            + " provider's addresses.\n\n",
                    "该渠道的签名未覆盖入账所需的全部字段，获得一条请求的人可以篡改后重发。只有设置 `trust-unsigned-fields: true` 才按这些字段入账；设置时请用"
                            + " `allow-from` 限定渠道的来源地址。\n\n"));
        }
    }

    private void effects(StringBuilder out, EventRule events) {
        out.append(say("| When (first match) | Effect |\n", "| 条件（取第一条匹配） | 效果 |\n"))
                .append("| --- | --- |\n");
        for (EventRule.EffectChoice effect : events.effects()) {
            String when = effect.when().tests().stream().map(this::condition).collect(Collectors.joining("; "));
            out.append("| ")
                    .append(when.isEmpty() ? say("always", "所有事件") : when)
                    .append(" | ")
                    .append(
                            effect.reference().alternatives().isEmpty()
                                    ? say("not booked", "不入账")
                                    : code(effect.kind()))
                    .append(
                            effect.basis() == PaymentFacts.Basis.RUNNING_TOTAL
                                    ? say(", from a running total", "，按累计值的增量")
                                    : "")
                    .append(
                            effect.reverses().alternatives().isEmpty()
                                    ? ""
                                    : say(", if the original was booked", "，前提是原交易已入账"))
                    .append(" |\n");
        }
        out.append('\n');
    }

    private String condition(Condition.Test test) {
        String source = test.value().written();
        String text = (source.startsWith("key:") ? say("setting ", "配置项 ") : "")
                + field(source)
                + say(" is ", " 为 ")
                + test.anyOf().stream()
                        .map(matcher -> (matcher.isNegated() ? say("not ", "非 ") : "") + pattern(matcher.pattern()))
                        .collect(Collectors.joining(say(" or ", " 或 ")));
        return text.replace("为 非空", "不为空").replace("为 空", "为空").replace("为 非 ", "不是 ");
    }

    private String pattern(String written) {
        return switch (written) {
            case "*" -> say("present", "非空");
            case "" -> say("absent", "空");
            default -> code(written);
        };
    }

    /** A source such as {@code json:/data/id} as a provider's documentation would write it: {@code data.id}. */
    private static String field(String source) {
        return code(
                source.equals("name:")
                        ? "type"
                        : source.replaceFirst("^[a-z]+:/?", "").replace('/', '.'));
    }

    private String text(String what) {
        return notes.text(what, language.folder());
    }

    /** The sections that a provider in code has in words. */
    private void written(StringBuilder out) {
        heading(out, "Signature verification", "校验内容");
        out.append(capital(text("checked"))).append("\n\n");
        heading(out, "Event format", "事件格式");
        out.append(capital(text("events"))).append(say(".\n\n", "。\n\n"));
        heading(out, "Responses", "应答");
        if (!notes.text("answered", "en").equals(USUAL_RESPONSES)) {
            out.append(capital(text("answered"))).append(say(".\n\n", "。\n\n"));
        }
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void keys(StringBuilder out, ProviderDefinition definition) {
        heading(out, "Endpoint keys", "端点的配置项");
        List<CredentialKey> own = Providers.endpointKeys(definition).stream()
                .filter(key -> !SHARED_KEYS.contains(key))
                .toList();
        out.append(own.isEmpty() ? say("Only the shared ones.\n", "只有通用配置项。\n") : keyTable(own))
                .append('\n');
    }

    String keyTable(List<CredentialKey> keys) {
        StringBuilder out = new StringBuilder(
                        say("| Key | Value | Required | Description |\n", "| 配置项 | 取值 | 必填 | 说明 |\n"))
                .append("| --- | --- | --- | --- |\n");
        for (CredentialKey key : keys) {
            out.append("| `")
                    .append(key.name())
                    .append("` | ")
                    .append(
                            Set.of("key-validity", "revoke-from").contains(key.name())
                                    ? say("a map", "映射")
                                    : kind(key.kind()))
                    .append(" | ")
                    .append(key.isRequired() ? say("yes", "是") : say("no", "否"))
                    .append(" | ")
                    .append(meaning(key))
                    .append(" |\n");
        }
        return out.toString();
    }

    private String meaning(CredentialKey key) {
        String chinese = notes.page().getOrDefault("key-" + key.name() + "-zh", "");
        return language == Language.EN ? key.meaning() : chinese;
    }

    private String kind(CredentialKey.Kind kind) {
        return switch (kind) {
            case PLAIN -> say("text", "文本");
            case SECRET -> say("a secret", "一个密钥");
            case SECRETS, SECRETS_MAYBE_EMPTY -> say("a list of secrets, all valid at once", "密钥列表，同时有效");
            case SECRETS_BY_ID -> say("secrets by key id", "按 key id 的密钥");
            case PUBLIC_KEY -> say("a public key", "公钥");
            case PUBLIC_KEYS_BY_ID -> say("public keys by key id", "按 key id 的公钥");
            case CERTIFICATE -> say("a certificate", "证书");
            case CERTIFICATES_BY_ID -> say("certificates by serial", "按序列号的证书");
            case TEST_PRIVATE_KEY -> say("a private key, for tests only", "私钥，仅用于测试");
        };
    }

    private void checks(StringBuilder out, Recipe recipe) {
        heading(out, "Signature verification", "校验内容");
        for (Mode mode : recipe.modes()) {
            out.append("- ")
                    .append(mode.name())
                    .append(say(": the signature covers ", "：被签名的内容为 "))
                    .append(mode.contents().stream()
                            .map(content -> code(content.written()))
                            .collect(Collectors.joining(say(", or ", "，或 "))))
                    .append(say("; algorithm ", "；算法 "))
                    .append(algorithm(mode.algorithm().byDefault()))
                    .append(mode.time().map(this::window).orElse(say("; no signed timestamp", "；无签名时间")))
                    .append(".\n");
        }
        out.append('\n');
    }

    private String window(TimeRule time) {
        if (!time.isAlwaysChecked()) {
            return say("; the timestamp is checked only when `tolerance` is set", "；仅在设置 `tolerance` 时判断签名时间");
        }
        return say("; the timestamp may be ", "；签名时间最多早 ")
                + seconds(time.window().past())
                + say(" old and ", "、晚 ")
                + seconds(time.window().future())
                + say(" ahead", "");
    }

    private static String seconds(Duration duration) {
        return duration.toSeconds() + " s";
    }

    private static String code(String text) {
        return "`" + text.replace("\n", "\\n").replace("|", "\\|") + "`";
    }

    private static String algorithm(Algorithm algorithm) {
        return switch (algorithm) {
            case Algorithm.Keyed keyed -> "HMAC-" + keyed.hash();
            case Algorithm.Plain plain -> plain.hash().toString();
            case Algorithm.Public scheme -> scheme.scheme().toString();
            case Algorithm.Equal _ -> "=";
        };
    }

    private void events(StringBuilder out, Recipe recipe) {
        heading(out, "Event format", "事件格式");
        out.append(say("Event id: ", "事件标识："))
                .append(recipe.events().fields().id().alternatives().stream()
                        .map(alternative -> code(alternative.value().written()))
                        .collect(Collectors.joining(say(", else ", "，否则 "))))
                .append("\n\n");
    }

    private void answers(StringBuilder out, Recipe recipe) {
        heading(out, "Responses", "应答");
        String lines = unusual(say("stored", "已存储"), recipe.responses().success(), 200)
                + unusual(say("rejected", "拒绝"), recipe.responses().refuse(), 401)
                + unusual(
                        say("temporarily unavailable", "暂未存储"),
                        recipe.responses().tryAgain(),
                        503);
        out.append(lines.isEmpty() ? "" : lines + "\n");
    }

    /** A list item for each response, or nothing if all are the usual status without a body. */
    private static String unusual(String name, List<ResponseRule> rules, int usual) {
        if (rules.stream()
                .allMatch(
                        rule -> rule.status() == usual && rule.body().written().isEmpty())) {
            return "";
        }
        return rules.stream()
                .map(rule -> {
                    String body = rule.body().written();
                    return "- " + name + ": " + rule.status()
                            + (body.isEmpty() ? "" : " " + code(body.replace("{{", "{"))) + "\n";
                })
                .collect(Collectors.joining());
    }

    private void retries(StringBuilder out) {
        out.append(say("Retries: ", "重试：")).append(text("retries")).append(say(".\n\n", "。\n\n"));
    }

    private void proof(StringBuilder out) {
        heading(out, "How the signature check was tested", "验签的测试情况");
        out.append(
                        notes.text("proven", "en").equals(USUAL_PROOF)
                                ? say("It was not tested against an SDK", "验签未与 SDK 对照测试")
                                : capital(text("proven")))
                .append(say(".\n\n", "。\n\n"));
        heading(out, "Sources", "来源");
        notes.sources().forEach(source -> out.append("- ").append(source).append('\n'));
    }

    byte[] bytes(ProviderDefinition definition) {
        return of(definition).getBytes(StandardCharsets.UTF_8);
    }
}
