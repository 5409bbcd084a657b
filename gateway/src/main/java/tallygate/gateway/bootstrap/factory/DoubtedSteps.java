package tallygate.gateway.bootstrap.factory;

import java.util.function.Consumer;
import tallygate.callback.handler.ErrorBody;
import tallygate.callback.saga.HttpParticipant;
import tallygate.callback.saga.Participant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepCall;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.OneTimeReports;
import tallygate.gateway.discrepancy.Sentence;

/**
 * Reports a step whose participant responds 2xx with a body such as <code>{"code":500}</code>, once for each step of a
 * definition. The step stays done, because that body may be its real result.
 */
final class DoubtedSteps implements Participant {
    private final HttpParticipant http;
    private final OneTimeReports reports;

    DoubtedSteps(HttpParticipant http, Consumer<DiscrepancyFinding> discrepancies) {
        this.http = http;
        this.reports = new OneTimeReports(discrepancies);
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        return watched(call, http.send(call));
    }

    @Override
    public Reply ask(StepCall call) throws InterruptedException {
        return watched(call, http.ask(call));
    }

    private Reply watched(StepCall call, Reply reply) {
        if (reply instanceof Reply.Done(String result)) {
            ErrorBody.doubt(result).ifPresent(doubt -> report(call.request(), doubt));
        }
        reports.flush();
        return reply;
    }

    private void report(StepCall.Request request, String doubt) {
        String step = request.sagaType() + "/" + request.step() + (request.isCompensation() ? "/compensation" : "");
        Sentence detail = Sentence.of("webhook.step-doubted", request.requestId(), request.step(), doubt);
        String kind = DiscrepancyKind.SUCCESS_DOUBTED.code();
        reports.add(
                step,
                DiscrepancyFinding.of(kind, request.sagaType(), step, "saga", detail)
                        .aboutOrder(request.bizId()));
    }

    @Override
    public void close() {
        http.close();
    }
}
