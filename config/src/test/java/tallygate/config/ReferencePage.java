package tallygate.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Reload;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/** Generates the configuration reference from the key definitions. */
final class ReferencePage {
    /** What a typical shop sets. The page starts with these. */
    private static final List<String> EVERYDAY = List.of(
            "mode",
            "data-dir",
            "server.callbacks.bind",
            "server.callbacks.trusted-proxies",
            "server.management.bind",
            "server.management.approvals",
            "database.url",
            "database.username",
            "database.password",
            "endpoints[].name",
            "endpoints[].provider",
            "endpoints[].route",
            "endpoints[].opened",
            "routes.NAME.handler (kind: http).url",
            "routes.NAME.handler (kind: http).secret",
            "routes.NAME.handler (kind: http).format",
            "routes.NAME.handler (kind: http).timeout",
            "routes.NAME.events",
            "routes.NAME.concurrency",
            "routes.NAME.retry.schedule",
            "statements.NAME.format",
            "statements.NAME.zone",
            "statements.NAME.fetch",
            "alerts.console-url",
            "alerts.language",
            "alerts.channels[].kind",
            "alerts.channels[].url",
            "retention.payloads",
            "privacy.keys[].id",
            "privacy.keys[].key");

    /** The groups and keys that most installations never set. A group's entry covers the groups below it. */
    private static final List<String> TUNING = List.of(
            "server.warm-up",
            "server.callbacks.limits",
            "server.drain",
            "database.pool-size",
            "database.writers",
            "database.connect-timeout",
            "database.statement-timeout",
            "endpoints[].replay-window",
            "endpoints[].body-bytes-max",
            "routes.NAME.waiting",
            "routes.NAME.run-max",
            "routes.NAME.select-wait",
            "routes.NAME.order-wait",
            "routes.NAME.priority",
            "routes.NAME.concurrency-min",
            "routes.NAME.scan",
            "routes.NAME.poison",
            "routes.NAME.version",
            "routes.NAME.retry.on-refused",
            "routes.NAME.retry.on-unknown",
            "routes.NAME.early",
            "routes.NAME.biz-types.TYPE",
            "routes.NAME.breaker",
            "routes.NAME.probe",
            "work",
            "dedup.cache-bytes",
            "retention.chunk-rows",
            "retention.pause",
            "statements.NAME.pool-bills",
            "statements.NAME.recover-max",
            "statements.NAME.fetch-after",
            "statements.NAME.fetch-days",
            "statements.NAME.discrepancies-max",
            "asking",
            "ingest",
            "sagas.concurrency",
            "sagas.definitions.NAME.steps[].timeout-floor",
            "sagas.definitions.NAME.steps[].timeout-ceiling",
            "sagas.definitions.NAME.steps[].timeout-factor");

    /** Error messages show how to write each kind of value. The page shows it once, in its head. */
    private static final Pattern EXAMPLES =
            Pattern.compile("(, as |，写作 |，如 )(250ms.*?7d|512B.*?1GiB|0.0.0.0:8080.*?localhost:8080)"
                    + "|(, best as|, preferably with its password as|，(其中的密码)?最好写作) \\$\\{file:PATH}.*?\\{env:NAME}");

    private static final Pattern NAME_FORMAT = Pattern.compile("letters, digits, .*?at most 64|字母、数字、.*?最多 64 个字符");

    private final Language language;
    private final Messages messages;
    private final StringBuilder sections = new StringBuilder();
    private final Map<String, Key<?>> keysByPath = new HashMap<>();
    private final StringBuilder tuning = new StringBuilder();
    private final Set<String> unusedTuning = new TreeSet<>(TUNING);
    private final IdentityHashMap<Group, String> described = new IdentityHashMap<>();

    private ReferencePage(Language language) {
        this.language = language;
        this.messages = Messages.of("reference", language);
    }

    static String english() {
        return new ReferencePage(Language.ENGLISH).write();
    }

    static String chinese() {
        return new ReferencePage(Language.CHINESE).write();
    }

    private String write() {
        group("", GatewayConfig.GROUP);
        if (!unusedTuning.isEmpty()) {
            throw new IllegalStateException("Not a key or group: " + unusedTuning);
        }
        String head = head("reference-head." + language.locale().getLanguage() + ".md");
        int firstSection = head.indexOf("\n## ") + 1;
        return head.substring(0, firstSection)
                + "## %s\n\n%s\n\n%s".formatted(messages.get("everyday"), messages.get("everyday-note"), everyday())
                + head.substring(firstSection)
                + "## %s\n\n%s\n\n%s".formatted(messages.get("sections"), messages.get("aliases"), sections)
                + "## %s\n\n%s\n\n%s".formatted(messages.get("tuning"), messages.get("tuning-note"), tuning);
    }

    private String everyday() {
        var table = new StringBuilder(messages.get("everyday-columns") + "\n| --- | --- | --- |\n");
        for (String path : EVERYDAY) {
            Key<?> key = Objects.requireNonNull(keysByPath.get(path), path);
            table.append("| %s | %s | %s |\n"
                    .formatted(
                            markRestart(key, "`" + path.replace(" (kind: http)", "") + "`"),
                            cell(fallback(key)),
                            cell(translate(key.words()))));
        }
        return table + "\n";
    }

    private boolean isTuning(String path) {
        unusedTuning.remove(path);
        return TUNING.stream().anyMatch(entry -> path.equals(entry) || path.startsWith(entry + "."));
    }

    private static String head(String name) {
        try (InputStream in = Objects.requireNonNull(ReferencePage.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void group(String path, Group group) {
        String heading = "### " + (path.isEmpty() ? messages.get("top-level") : "`" + path + "`") + "\n\n";
        StringBuilder part = isTuning(path) ? tuning : sections;
        String known = described.putIfAbsent(group, path);
        if (known != null) {
            part.append(heading).append(messages.get("same-keys", known)).append("\n\n");
            return;
        }
        group.keys().forEach(key -> keysByPath.put(path.isEmpty() ? key.name() : path + "." + key.name(), key));
        Map<Boolean, List<Key<?>>> keysByTuning =
                group.keys().stream().collect(Collectors.partitioningBy(key -> isTuning(path + "." + key.name())));
        String sectionTable = table(keysByTuning.get(false));
        String tuningTable = table(keysByTuning.get(true));
        part.append(heading).append(translate(group.words())).append("\n\n");
        if (!isTuning(path) && !tuningTable.isEmpty()) {
            sections.append(messages.get("more-keys")).append("\n\n");
            tuning.append(heading);
        }
        sections.append(sectionTable);
        tuning.append(tuningTable);
        group.branches().forEach(branch -> branch(path, branch));
    }

    private String table(List<Key<?>> keys) {
        String head = messages.get("columns") + "\n| --- | --- | --- | --- |\n";
        return keys.isEmpty() ? "" : keys.stream().map(this::row).collect(Collectors.joining("", head, "\n"));
    }

    private void branch(String path, Group.Branch branch) {
        String below = path.isEmpty() ? branch.name() : path + "." + branch.name();
        switch (branch.shape()) {
            case ONE -> group(below, branch.groups().getFirst());
            case LIST -> group(below + "[]", branch.groups().getFirst());
            case MAP ->
                group(below + "." + mapName(branch.name()), branch.groups().getFirst());
            case VARIANT ->
                branch.groups()
                        .forEach(group -> group(below + " (" + branch.variantKey() + ": " + group.name() + ")", group));
        }
    }

    private static String mapName(String name) {
        return name.equals("biz-types") ? "TYPE" : "NAME";
    }

    private String row(Key<?> key) {
        String name = "`" + key.name() + "`";
        String allowed = EXAMPLES.matcher(translate(key.kind().allowed())).replaceAll("");
        List<String> cells = List.of(
                markRestart(key, name),
                NAME_FORMAT.matcher(allowed).replaceAll(messages.get("name")),
                fallback(key),
                translate(key.words()));
        return cells.stream().map(ReferencePage::cell).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private String markRestart(Key<?> key, String name) {
        return key.reload() == Reload.LIVE ? name : messages.get("restart", name);
    }

    private String fallback(Key<?> key) {
        return switch (key.fallback()) {
            case Key.Fallback.Required _ -> messages.get("required");
            case Key.Fallback.Value(String text) -> "`" + text + "`";
            case Key.Fallback.Absent(BilingualText note) -> translate(note);
        };
    }

    private String translate(BilingualText words) {
        return language == Language.CHINESE ? words.chinese() : words.english();
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }
}
