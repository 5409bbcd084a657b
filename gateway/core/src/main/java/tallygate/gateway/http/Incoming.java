package tallygate.gateway.http;

import java.util.Optional;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.codec.RequestHead;

/** A parsed or rejected request. The reader emits the next only after the response. */
sealed interface Incoming {
    /** @param body its length is charged to the shared body budget */
    record Request(RequestHead head, byte[] body) implements Incoming {}

    /**
     * @param head absent when it could not be read
     * @param closes true if the start of the next request is unknown
     */
    record Rejected(HttpRejection rejection, Optional<RequestHead> head, boolean closes) implements Incoming {}
}
