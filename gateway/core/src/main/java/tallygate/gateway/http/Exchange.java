package tallygate.gateway.http;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.RequestHead;

/** A request awaiting its response through {@link RequestHandler.Reply#send}. */
final class Exchange extends ResponseQueue.Entry implements RequestHandler.Reply {
    private enum State {
        OPEN,
        ANSWERED,
        /** The deadline passed: the listener responded itself, or the client is gone. */
        EXPIRED
    }

    private final RequestDispatchHandler dispatcher;
    private final RequestHead head;
    private final int bodyBytes;
    private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
    private @Nullable HttpReply reply;

    Exchange(RequestDispatchHandler dispatcher, RequestHead head, int bodyBytes) {
        this.dispatcher = dispatcher;
        this.head = head;
        this.bodyBytes = bodyBytes;
    }

    RequestHead head() {
        return head;
    }

    int bodyBytes() {
        return bodyBytes;
    }

    @Override
    public List<String> clientNames() {
        return dispatcher.clientNames();
    }

    @Override
    public void send(HttpReply answer) {
        switch (state.compareAndExchange(State.OPEN, State.ANSWERED)) {
            case OPEN -> {
                reply = answer;
                dispatcher.queueResponse(this);
            }
            case ANSWERED -> throw new IllegalStateException("this request was answered before");
            case EXPIRED -> dispatcher.recordLateResponse();
        }
    }

    /** Times the request out. False if a response is already queued. */
    boolean expire() {
        return state.compareAndSet(State.OPEN, State.EXPIRED);
    }

    /** After {@link #send}. */
    @Override
    void deliver() {
        HttpReply answer = reply;
        if (answer == null) {
            throw new IllegalStateException("queued without a response");
        }
        dispatcher.deliver(this, answer);
    }
}
