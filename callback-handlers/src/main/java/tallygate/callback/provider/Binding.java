package tallygate.callback.provider;

import java.util.List;

/** The result of binding a provider definition to an endpoint's credentials. */
public sealed interface Binding {
    /** The credentials are valid. */
    record Bound(BoundProvider provider) implements Binding {}

    /** The credentials are invalid. Lists every problem, not only the first. */
    record Refused(List<Problem> problems) implements Binding {
        public Refused {
            problems = List.copyOf(problems);
            if (problems.isEmpty()) {
                throw new IllegalArgumentException("a refused binding needs a problem");
            }
        }
    }
}
