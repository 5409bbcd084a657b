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
import tallygate.gateway.cli.support.TrialCredentials;

/** Asks the person at the terminal for what {@code init} lacks. Secrets are not echoed. */
record Prompts(Console console) {
    /** Empty unless there is a terminal. */
    static Optional<Prompts> open() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).map(Prompts::new);
    }

    /** Asks for the missing keys that fit on one line. */
    void complete(EndpointKeys keys) {
        Set<CredentialKey> asked = new HashSet<>();
        // One answer can make another key necessary.
        for (var next = next(keys, asked); next.isPresent(); next = next(keys, asked)) {
            CredentialKey key = next.get();
            asked.add(key);
            ask(
                            text("init.ask", keys.provider(), key.name(), keys.describe(key)),
                            key.kind() != CredentialKey.Kind.PLAIN)
                    .ifPresent(answer -> keys.supply(key, answer));
        }
    }

    private static Optional<CredentialKey> next(EndpointKeys keys, Set<CredentialKey> asked) {
        return Stream.of(
                        keys.standIns().keySet(),
                        keys.missingForBinding(),
                        keys.missingForBooking(),
                        keys.missingForRecovery())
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
