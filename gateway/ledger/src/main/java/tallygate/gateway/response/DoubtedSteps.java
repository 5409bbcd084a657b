package tallygate.gateway.response;

import java.util.List;
import tallygate.callback.Sentence;
import tallygate.callback.handler.ErrorBody;
import tallygate.callback.handler.ResponseForm;
import tallygate.callback.saga.Participant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepCall;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.runtime.StoreException;

/**
 * Wraps a saga's HTTP participant to notice a 2xx response that may not mean success, such as 200 with
 * {@code {"code":500}}. {@link ResponseForms} compares the body's shape with the step's usual one, and reports an
 * unusual one as <em>doubted</em>. A doubted step stays done, because that body may be its real result. Once an
 * operator has called the shape a failure, the reply becomes unknown instead of done.
 */
public final class DoubtedSteps implements Participant {
    private static final Reply DONE_WITHOUT_RESULT = new Reply.Done("{}");

    private final Participant http;
    private final ResponseForms forms;

    public DoubtedSteps(Participant http, ResponseForms forms) {
        this.http = http;
        this.forms = forms;
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        return judged(call.request(), http.send(call));
    }

    /** A status query may say "done" without repeating the step's result. */
    @Override
    public Reply ask(StepCall call) throws InterruptedException {
        Reply reply = http.ask(call);
        return reply.equals(DONE_WITHOUT_RESULT) ? reply : judged(call.request(), reply);
    }

    private Reply judged(StepCall.Request request, Reply reply) {
        if (!(reply instanceof Reply.Done(String result))) {
            return reply;
        }
        ResponseForm form = ResponseForm.of(result, List.of(request.bizId(), request.sagaId(), request.requestId()));
        var response = new ResponseForms.Response(
                Responder.step(request),
                form,
                form.meaning() == ResponseForm.Meaning.UNKNOWN,
                ErrorBody.doubt(result).isPresent(),
                request.sagaType(),
                () -> new FormStore.Doubt(0, 0, request.sagaId(), ResponseForms.sample(result)));
        try {
            return forms.judge(response) == Verdict.FAILURE
                    ? new Reply.Unknown(Sentence.of("outcome.called-failure", "HTTP 2xx"))
                    : reply;
        } catch (StoreException e) {
            return Reply.Unknown.unavailable(Sentence.of("outcome.response-not-recorded", e));
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
