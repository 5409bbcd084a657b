package tallygate.callback.provider.explain;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.Finding.Cause;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * Candidate originals of headers that a proxy renamed, duplicated or dropped.
 *
 * @param hasValidSignature tests whether a request's signature is valid
 */
record HeaderVariants(Predicate<RawRequest> hasValidSignature) {
    private static final List<String> PREFIXES = List.of("X-", "HTTP-", "X-Original-", "X-Forwarded-");

    /** @param isOneMissing whether a header is missing; only then are other prefixes tried */
    Optional<Finding> finding(RawRequest request, boolean isOneMissing) {
        return renamed(request, isOneMissing).or(() -> withoutDuplicate(request));
    }

    /** A Content-Length mismatch means that the body changed in transit. */
    static Optional<Finding> otherLength(RawRequest request) {
        List<String> announced = request.headerValues("Content-Length");
        boolean isEncoded = !request.headerValues("Content-Encoding").isEmpty();
        if (isEncoded
                || announced.size() != 1
                || announced.getFirst().equals(Integer.toString(request.body().length))) {
            return Optional.empty();
        }
        String shown = announced.getFirst().matches("[0-9]{1,12}") ? announced.getFirst() : "no number";
        return Optional.of(new Finding(
                Cause.BODY_ALTERED,
                "Content-Length says " + shown + ", the body has " + request.body().length
                        + " bytes: it was changed or truncated in transit"));
    }

    private Optional<Finding> renamed(RawRequest request, boolean isOneMissing) {
        List<UnaryOperator<String>> renamings = new ArrayList<>();
        renamings.add(name -> name.replace('_', '-'));
        if (isOneMissing) {
            PREFIXES.forEach(prefix -> renamings.add(name -> without(prefix, name.replace('_', '-'))));
            renamings.add(name -> "X-" + name);
        }
        for (UnaryOperator<String> renaming : renamings) {
            List<Header> headers = request.headers().stream()
                    .map(header -> new Header(renaming.apply(header.name()), header.value()))
                    .toList();
            if (!headers.equals(request.headers()) && hasValidSignature.test(request.withHeaders(headers))) {
                return Optional.of(new Finding(
                        Cause.HEADER_MISSING,
                        "the signature matches when " + difference(request.headers(), headers)
                                + ": a proxy renamed headers"));
            }
        }
        return Optional.empty();
    }

    private static String without(String prefix, String name) {
        return name.regionMatches(true, 0, prefix, 0, prefix.length()) ? name.substring(prefix.length()) : name;
    }

    private static String difference(List<Header> received, List<Header> restored) {
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i < received.size(); i++) {
            if (!received.get(i).name().equals(restored.get(i).name())) {
                pairs.add(received.get(i).name() + " is " + restored.get(i).name());
            }
        }
        return String.join(", ", pairs);
    }

    private Optional<Finding> withoutDuplicate(RawRequest request) {
        int attemptsLeft = Attempts.allowedFor(request);
        for (String name : repeated(request)) {
            List<String> values = request.headerValues(name);
            for (int kept = 0; kept < values.size() && attemptsLeft > 0; kept++, attemptsLeft--) {
                if (hasValidSignature.test(request.withHeaders(keepOnly(request.headers(), name, kept)))) {
                    return Optional.of(new Finding(
                            Cause.HEADER_AMBIGUOUS,
                            name + " appears " + values.size() + " times, and the signature matches with occurrence "
                                    + (kept + 1) + " alone: a proxy adds a duplicate"));
                }
            }
        }
        return Optional.empty();
    }

    private static Set<String> repeated(RawRequest request) {
        Set<String> names = new LinkedHashSet<>();
        for (Header header : request.headers()) {
            boolean isKnown = names.stream().anyMatch(header::isNamed);
            if (!isKnown && request.headerValues(header.name()).size() > 1) {
                names.add(header.name());
            }
        }
        return names;
    }

    private static List<Header> keepOnly(List<Header> headers, String name, int kept) {
        List<Header> left = new ArrayList<>();
        int seen = 0;
        for (Header header : headers) {
            if (!header.isNamed(name) || seen++ == kept) {
                left.add(header);
            }
        }
        return left;
    }
}
