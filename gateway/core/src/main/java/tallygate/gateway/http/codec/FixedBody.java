package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;

/** A body with a Content-Length. */
public final class FixedBody implements Body {
    private final RequestDecoder decoder;
    private final BodyBytes gathered;
    private final int length;

    public FixedBody(RequestDecoder decoder, int length, Budget budget, long budgetMax) {
        this.decoder = decoder;
        this.length = length;
        this.gathered = new BodyBytes(length, budget, budgetMax);
    }

    @Override
    public Progress read(ByteBuf bytes) {
        return length == 0 ? State.COMPLETE : decoder.readContent(bytes, bytes.readableBytes(), gathered);
    }

    @Override
    public BodyBytes gathered() {
        return gathered;
    }
}
