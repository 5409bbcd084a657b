package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;

/** Accumulates one request body. */
public sealed interface Body permits FixedBody, ChunkedBody {
    /** The decoding state after a read. */
    sealed interface Progress permits State, HttpRejection {}

    enum State implements Progress {
        MORE,
        COMPLETE
    }

    /** Consumes this body's bytes and leaves the rest. */
    Progress read(ByteBuf bytes);

    BodyBytes gathered();
}
