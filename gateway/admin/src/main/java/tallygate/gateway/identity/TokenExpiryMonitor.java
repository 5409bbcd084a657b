package tallygate.gateway.identity;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alert.Severity;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;

/** Alerts before a token that is in use expires, and while an expired one is still presented. */
public final class TokenExpiryMonitor {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);

    /** Longer than a day, so that the alert about a daily job's expired token stays open between its runs. */
    private static final Duration STILL_PRESENTED = Duration.ofHours(25);

    private final TokenStore store;
    private final Alerts alerts;
    private Set<String> raised = Set.of();

    public TokenExpiryMonitor(TokenStore store, Alerts alerts) {
        this.store = store;
        this.alerts = alerts;
    }

    /** Call periodically. Every node reads the same rows and the database's clock, and so raises the same alerts. */
    public synchronized void check() {
        TokenOwnership known = store.ownership();
        Set<String> open = new HashSet<>();
        for (AccessToken token : known.tokens()) {
            alert(token, known.tokens(), known.now()).ifPresent(alert -> {
                open.add(alert.subject());
                alerts.raise(alert);
            });
        }
        raised.stream()
                .filter(subject -> !open.contains(subject))
                .forEach(subject -> alerts.resolve(AlertKind.KEY_ENDS, subject));
        raised = open;
    }

    private static Optional<Alert> alert(AccessToken token, List<AccessToken> all, Instant now) {
        if (token.revokedAt().isPresent()
                || token.expiresAt().isEmpty()
                || token.lastUsedAt().isEmpty()) {
            return Optional.empty();
        }
        Instant end = token.expiresAt().get();
        Instant used = token.lastUsedAt().get();
        Duration life = Duration.between(token.createdAt(), end);
        Duration left = Duration.between(now, end);
        boolean isExpired = token.isExpired(now);
        // No alert for a token that lives under a day, is not yet in its last week (or last fifth, if that is shorter),
        // has not been used lately, or has been replaced.
        if (life.compareTo(DAY) < 0
                || left.compareTo(Collections.min(List.of(WEEK, life.dividedBy(5)))) > 0
                || used.isBefore(now.minus(isExpired ? STILL_PRESENTED : WEEK))
                || isReplaced(token, used, all, now)) {
            return Optional.empty();
        }
        return Optional.of(AlertWording.alert(
                AlertKind.KEY_ENDS,
                AccessToken.CALLER + token.name() + " (" + token.id() + ")",
                left.compareTo(DAY) > 0 ? Severity.WARNING : Severity.CRITICAL,
                Map.of(
                        AlertWording.REASON,
                        isExpired ? "token-expired" : "token-expires",
                        AlertWording.TOKEN,
                        Long.toString(token.id()),
                        "ends",
                        end.truncatedTo(ChronoUnit.SECONDS).toString())));
    }

    /** True if a valid token of the same name was made after its last use. A successor that nobody uses is no help. */
    private static boolean isReplaced(AccessToken token, Instant used, List<AccessToken> all, Instant now) {
        return all.stream()
                .anyMatch(other -> other.name().equals(token.name())
                        && other.isValid(now)
                        && other.createdAt().isAfter(used));
    }
}
