package tallygate.gateway.admin.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Caller;
import tallygate.signature.RawRequest;

/** Matches requests to routes; literal paths win over patterns. */
public final class AdminRouter {
    /** Each request is matched several times, so the patterns are split once and grouped by their length. */
    private final Map<Integer, List<Candidate>> bySegments = new HashMap<>();

    private record Candidate(AdminRoute route, List<String> segments) {
        boolean fits(String[] given) {
            // From the end, because most routes start alike.
            for (int i = given.length - 1; i >= 0; i--) {
                String wanted = segments.get(i);
                if (wanted.startsWith("{") ? given[i].isEmpty() : !wanted.equals(given[i])) {
                    return false;
                }
            }
            return true;
        }

        Map<String, String> values(String[] given) {
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < given.length; i++) {
                String wanted = segments.get(i);
                if (wanted.startsWith("{")) {
                    values.put(wanted.substring(1, wanted.length() - 1), FormFields.segment(given[i]));
                }
            }
            return values;
        }
    }

    /** @throws IllegalArgumentException when two have the same method and pattern */
    public AdminRouter(List<AdminRoute> routes) {
        List<AdminRoute> sorted = new ArrayList<>(routes);
        sorted.sort(Comparator.comparingInt((AdminRoute route) -> route.names().size()));
        Set<String> seen = new TreeSet<>();
        for (AdminRoute route : sorted) {
            String shape = route.method() + " " + route.pattern().replaceAll("\\{[^}]*}", "{}");
            if (!seen.add(shape)) {
                throw new IllegalArgumentException("duplicate route: " + shape);
            }
            List<String> segments = List.of(route.pattern().split("/", -1));
            bySegments.computeIfAbsent(segments.size(), _ -> new ArrayList<>()).add(new Candidate(route, segments));
        }
    }

    sealed interface Match {
        record Found(AdminRoute route, Map<String, String> path) implements Match {
            public Found {
                path = Map.copyOf(path);
            }
        }

        /** The path exists, but only for these methods. */
        record OtherMethod(Set<String> allowed) implements Match {
            public OtherMethod {
                allowed = Set.copyOf(allowed);
            }
        }

        record Nothing() implements Match {}
    }

    /** Runs an API route for a command that has opened the database itself, and so needs no authentication. */
    public HttpReply callLocally(RawRequest request, Caller caller, Upload upload) {
        try {
            if (match(request.method(), request.path())
                            instanceof Match.Found(AdminRoute route, Map<String, String> path)
                    && InputCheck.run(route, new AdminRequest(request, caller, path, "", upload), route.action())
                            instanceof AdminResponse.Whole(HttpReply reply)) {
                return reply;
            }
            throw ProblemException.notFound("error.no-page", request.path());
        } catch (ProblemException e) {
            return e.problem().reply(List.of());
        }
    }

    /** HEAD matches GET routes. */
    Match match(String method, String path) {
        String asked = method.equals("HEAD") ? "GET" : method;
        Set<String> allowed = new TreeSet<>();
        String[] given = path.split("/", -1);
        for (Candidate candidate : bySegments.getOrDefault(given.length, List.of())) {
            if (candidate.fits(given)) {
                Map<String, String> values = candidate.values(given);
                if (candidate.route().method().equals(asked)) {
                    return new Match.Found(candidate.route(), values);
                }
                allowed.add(candidate.route().method());
            }
        }
        return allowed.isEmpty() ? new Match.Nothing() : new Match.OtherMethod(allowed);
    }
}
