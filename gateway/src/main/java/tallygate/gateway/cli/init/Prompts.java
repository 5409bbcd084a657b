package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.init.StarterConfig.text;

import java.io.Console;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.provider.CredentialKey;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.support.TrialCredentials;

/** Asks the person at the terminal for what {@code init} lacks. Secrets are not echoed. */
record Prompts(Console console) {
    /** Empty unless there is a terminal. */
    static Optional<Prompts> open() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).map(Prompts::new);
    }

    /** Asks for the missing keys that fit on one line. A trial needs only those without which it would not start. */
    void complete(EndpointKeys keys, boolean isLive) {
        Set<CredentialKey> asked = new HashSet<>();
        // One answer can make another key necessary.
        for (var next = next(keys, isLive, asked); next.isPresent(); next = next(keys, isLive, asked)) {
            CredentialKey key = next.get();
            asked.add(key);
            String prompt = keys.requirement(key)
                    .map(required -> text(
                            "init.ask-required",
                            keys.provider(),
                            key.name(),
                            required.why(Terminal.language().locale()),
                            required.example()))
                    .orElseGet(() -> text("init.ask", keys.provider(), key.name(), keys.describe(key)));
            ask(prompt, key.kind() != CredentialKey.Kind.PLAIN).ifPresent(answer -> keys.supply(key, answer));
        }
    }

    private static Optional<CredentialKey> next(EndpointKeys keys, boolean isLive, Set<CredentialKey> asked) {
        return Stream.of(
                        isLive ? keys.standIns().keySet() : Set.<CredentialKey>of(),
                        keys.missingForBinding(),
                        keys.missingForBooking(),
                        isLive ? keys.missingForRecovery() : Set.<CredentialKey>of())
                .flatMap(Collection::stream)
                .filter(key -> !asked.contains(key)
                        && !TrialCredentials.isPublicKey(key)
                        && !key.kind().isById()
                        && !key.name().endsWith("private-key"))
                .findFirst();
    }

    /** Asks until the answer is valid or empty. */
    Optional<String> url(String prompt, Predicate<String> isValid) {
        Optional<String> answer = ask(prompt, true);
        while (answer.filter(isValid.negate()).isPresent()) {
            answer = ask(text("init.ask-again"), true);
        }
        return answer;
    }

    private Optional<String> ask(String prompt, boolean isSecret) {
        Optional<String> answer = isSecret
                ? Optional.ofNullable(console.readPassword("%s ", prompt)).map(String::new)
                : Optional.ofNullable(console.readLine("%s ", prompt));
        return answer.map(String::strip).filter(text -> !text.isEmpty());
    }
}
