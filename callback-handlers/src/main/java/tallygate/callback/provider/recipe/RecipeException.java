package tallygate.callback.provider.recipe;

/** A syntax error in a definition file, with its line. */
final class RecipeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;

    RecipeException(int line, String message) {
        super(message);
        this.line = line;
    }

    int line() {
        return line;
    }
}
