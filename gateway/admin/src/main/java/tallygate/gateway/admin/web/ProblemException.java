package tallygate.gateway.admin.web;

import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/**
 * Ends a request with an error: English problem+json for the API, a translated page in the console. A {@code key} names
 * a message of the console bundle.
 */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Problem problem;
    private final transient Sentence detail;
    private final transient Optional<InvalidField> invalid;

    private record InvalidField(String name, Sentence why) {}

    public ProblemException(Problem problem) {
        this(problem, Sentence.verbatim(problem.detail()));
    }

    /** The title is the message {@code problem.CODE}. */
    public ProblemException(int status, String code, Sentence detail) {
        this(Problem.of(status, code, Sentence.of("problem." + code).english(), detail.english()), detail);
    }

    private ProblemException(Problem problem, Sentence detail) {
        this(problem, detail, Optional.empty());
    }

    private ProblemException(Problem problem, Sentence detail, Optional<InvalidField> invalid) {
        super(problem.detail());
        this.problem = problem;
        this.detail = detail;
        this.invalid = invalid;
    }

    public Problem problem() {
        return problem;
    }

    /** For the command line. Other clients get English, whatever their {@code Accept-Language} says. */
    Problem inChinese() {
        String title = "problem." + problem.code();
        Messages words = Messages.of("console", Language.CHINESE);
        return new Problem(
                problem.type(),
                words.has(title) ? words.get(title) : problem.title(),
                problem.status(),
                detail.in(Language.CHINESE));
    }

    /** The detail for the console, which calls an invalid field by its label. The API keeps the field's name. */
    Sentence detailOnPage(String path) {
        return invalid.flatMap(field ->
                        FieldLabels.of(path, field.name()).map(label -> Sentence.of("error.field", label, field.why())))
                .orElse(detail);
    }

    /** An invalid parameter, header or field. */
    public static ProblemException badRequest(String name, Sentence why) {
        var named = new ProblemException(
                400, "bad-request", Sentence.verbatim(name + ": ").append(why));
        return new ProblemException(named.problem, named.detail, Optional.of(new InvalidField(name, why)));
    }

    public static ProblemException badRequest(String name, String key, Object... arguments) {
        return badRequest(name, Sentence.of(key, arguments));
    }

    public static ProblemException notFound(Sentence what) {
        return new ProblemException(404, "not-found", what);
    }

    public static ProblemException notFound(String key, Object... arguments) {
        return notFound(Sentence.of(key, arguments));
    }

    /** The object's current state does not allow the request. */
    public static ProblemException conflict(Sentence state) {
        return new ProblemException(409, "changed-meanwhile", state.append(Sentence.of("error.nothing-changed")));
    }

    public static ProblemException conflict(String key, Object... arguments) {
        return conflict(Sentence.of(key, arguments));
    }

    public static ProblemException forbidden(String key, Object... arguments) {
        return new ProblemException(403, "forbidden", Sentence.of(key, arguments));
    }
}
