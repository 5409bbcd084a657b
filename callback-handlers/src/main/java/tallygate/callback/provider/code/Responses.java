package tallygate.callback.provider.code;

import tallygate.callback.Answer;

/** A provider's success, rejection and retry responses. */
record Responses(Answer success, Answer refused, Answer tryAgain) {
    private static final int REFUSED_STATUS = 401;
    private static final int TRY_AGAIN_STATUS = 503;

    /** Responds 200 with the success body, and 401 or 503 with the failure body. */
    static Responses of(String contentType, String success, String failure) {
        return new Responses(
                Answer.of(200, contentType, success),
                Answer.of(REFUSED_STATUS, contentType, failure),
                Answer.of(TRY_AGAIN_STATUS, contentType, failure));
    }

    /** For providers that ignore the response body. */
    static Responses statusOnly() {
        return new Responses(Answer.empty(200), Answer.empty(REFUSED_STATUS), Answer.empty(TRY_AGAIN_STATUS));
    }
}
