package tallygate.gateway.bootstrap.factory;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.handler.ErrorBody;
import tallygate.callback.saga.HttpParticipant;
import tallygate.callback.saga.Participant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepCall;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.task.StoreException;

/**
 * Reports a step whose participant responds 2xx with a body such as <code>{"code":500}</code>, once for each step of a
 * definition. The step stays done, because that body may be its real result.
 */
final class DoubtedSteps implements Participant {
    private static final Logger log = LoggerFactory.getLogger(DoubtedSteps.class);

    private final HttpParticipant http;
    private final Consumer<DiscrepancyFinding> discrepancies;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    DoubtedSteps(HttpParticipant http, Consumer<DiscrepancyFinding> discrepancies) {
        this.http = http;
        this.discrepancies = discrepancies;
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        Reply reply = http.send(call);
        if (reply instanceof Reply.Done(String result)) {
            ErrorBody.doubt(result).ifPresent(doubt -> report(call.request(), doubt));
        }
        return reply;
    }

    private void report(StepCall.Request request, String doubt) {
        String step = request.sagaType() + "/" + request.step() + (request.isCompensation() ? "/compensation" : "");
        if (reported.contains(step)) {
            return;
        }
        Sentence detail = Sentence.of("webhook.step-doubted", request.requestId(), request.step(), doubt);
        String kind = DiscrepancyKind.SUCCESS_DOUBTED.code();
        try {
            discrepancies.accept(DiscrepancyFinding.of(kind, request.sagaType(), step, "saga", detail)
                    .aboutOrder(request.bizId()));
            reported.add(step);
        } catch (StoreException e) {
            log.warn("saga={} kind={} could not report a doubtful success", request.sagaId(), e.kind());
        }
    }

    @Override
    public Reply ask(StepCall call) throws InterruptedException {
        return http.ask(call);
    }

    @Override
    public void close() {
        http.close();
    }
}
