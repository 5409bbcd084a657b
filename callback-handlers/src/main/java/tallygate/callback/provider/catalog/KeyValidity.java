package tallygate.callback.provider.catalog;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.read.Moments;

/**
 * Key validity periods from {@code key-validity} and {@code revoke-from}.
 *
 * @param byName the periods, by key id or slot
 */
record KeyValidity(Map<String, Period> byName) {
    private static final String OPEN = "..";

    KeyValidity {
        byName = Map.copyOf(byName);
    }

    /**
     * A validity period; an empty bound is open.
     *
     * @param revoked when the key was compromised
     */
    record Period(Optional<Instant> from, Optional<Instant> until, Optional<Instant> revoked) {
        static final Period ALWAYS = new Period(Optional.empty(), Optional.empty(), Optional.empty());

        boolean covers(Instant at) {
            boolean isEarly = from.filter(at::isBefore).isPresent();
            return !isEarly && !isOver(until, at) && !isOver(revoked, at);
        }

        private static boolean isOver(Optional<Instant> end, Instant at) {
            return end.filter(e -> !at.isBefore(e)).isPresent();
        }

        String why(Instant at) {
            return isOver(revoked, at)
                    ? "is revoked from " + revoked.orElseThrow() + "; received at " + at
                    : "is not valid at " + at;
        }

        Optional<Instant> end() {
            return Stream.concat(until.stream(), revoked.stream()).min(Instant::compareTo);
        }
    }

    /** Reads both settings and adds errors to the problems. */
    static KeyValidity read(Credentials credentials, List<Problem> problems) {
        Map<String, Period> periods = new LinkedHashMap<>();
        credentials.byId(CommonKeys.KEY_VALIDITY).forEach((name, interval) -> {
            Optional<Period> period = period(interval);
            if (period.isPresent()) {
                periods.put(name, period.get());
            } else {
                problems.add(new Problem(
                        CommonKeys.KEY_VALIDITY + "[" + name + "]",
                        "must be FROM/UNTIL with instants or .., for example ../2026-12-01T00:00:00Z, was '" + interval
                                + "'"));
            }
        });
        credentials.byId(CommonKeys.REVOKE_FROM).forEach((name, text) -> {
            Optional<Instant> at = Moments.iso(text);
            Period period = periods.getOrDefault(name, Period.ALWAYS);
            periods.put(name, new Period(period.from(), period.until(), at));
            if (at.isEmpty()) {
                problems.add(new Problem(
                        CommonKeys.REVOKE_FROM + "[" + name + "]",
                        "must be an instant, for example 2026-12-01T00:00:00Z, was '" + text + "'"));
            }
        });
        return new KeyValidity(periods);
    }

    private static Optional<Period> period(String interval) {
        String[] ends = interval.split("/", -1);
        if (ends.length != 2) {
            return Optional.empty();
        }
        boolean isFromRead = ends[0].equals(OPEN) || Moments.iso(ends[0]).isPresent();
        boolean isEndValid = ends[1].equals(OPEN) || Moments.iso(ends[1]).isPresent();
        return isFromRead && isEndValid
                ? Optional.of(new Period(Moments.iso(ends[0]), Moments.iso(ends[1]), Optional.empty()))
                : Optional.empty();
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Reports names that match no key, since a typo would silently restrict nothing. */
    List<Problem> unknownKeyProblems(Credentials credentials, List<HeldKey> keys) {
        Set<Problem> problems = new LinkedHashSet<>();
        for (String setting : List.of(CommonKeys.KEY_VALIDITY, CommonKeys.REVOKE_FROM)) {
            for (String name : credentials.byId(setting).keySet()) {
                if (keys.stream().noneMatch(key -> isNamed(key, name))) {
                    problems.add(new Problem(
                            setting + "[" + name + "]",
                            "matches no key of this endpoint; configured keys: "
                                    + String.join(
                                            ", ",
                                            keys.stream()
                                                    .map(key -> key.slot() + " (" + key.id() + ")")
                                                    .toList())));
                }
            }
        }
        return List.copyOf(problems);
    }

    /** A key's validity, combining the entries for its slot and its id. */
    Optional<Period> of(HeldKey key) {
        return byName.entrySet().stream()
                .filter(entry -> isNamed(key, entry.getKey()))
                .map(Map.Entry::getValue)
                .reduce(KeyValidity::both);
    }

    private static Period both(Period one, Period other) {
        return new Period(
                Stream.concat(one.from.stream(), other.from.stream()).max(Instant::compareTo),
                Stream.concat(one.until.stream(), other.until.stream()).min(Instant::compareTo),
                Stream.concat(one.revoked.stream(), other.revoked.stream()).min(Instant::compareTo));
    }

    Optional<Period> ofId(List<HeldKey> keys, String id) {
        return keys.stream().filter(key -> key.id().equals(id)).findFirst().flatMap(this::of);
    }

    /** Narrows the key's own validity to the configured period. */
    HeldKey applyTo(HeldKey key) {
        return of(key).map(period -> new HeldKey(
                        key.id(),
                        key.slot(),
                        period.from().or(key::notBefore),
                        Stream.concat(period.end().stream(), key.notAfter().stream())
                                .min(Instant::compareTo)))
                .orElse(key);
    }

    private static boolean isNamed(HeldKey key, String name) {
        return key.id().equals(name) || key.slot().equals(name);
    }
}
