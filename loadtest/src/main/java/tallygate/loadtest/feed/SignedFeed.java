package tallygate.loadtest.feed;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Complete, pre-signed requests in direct memory, so that sending one costs a single system call. Immutable and
 * thread-safe.
 */
public final class SignedFeed {
    /** Where the callbacks go, and what they are signed with. */
    public record Endpoint(String host, String path, String secret) {
        @Override
        public String toString() {
            return "Endpoint[host=" + host + ", path=" + path + "]";
        }
    }

    private static final int CHUNK_BYTES = 16 << 20;

    private final List<ByteBuffer> chunks = new ArrayList<>();
    private final int[] chunkOf;
    private final int[] offsetOf;
    private final int[] lengthOf;
    private final Callback.Kind[] kindOf;
    private final String[] eventIdOf;
    private final long[] ordinalOf;
    private final Callback.Effect[] effectOf;

    private SignedFeed(int count) {
        chunkOf = new int[count];
        offsetOf = new int[count];
        lengthOf = new int[count];
        kindOf = new Callback.Kind[count];
        eventIdOf = new String[count];
        ordinalOf = new long[count];
        effectOf = new Callback.Effect[count];
    }

    /** Makes and signs the whole stream. Needs about 1.4 times its bodies' size of direct memory. */
    public static SignedFeed of(CallbackPlan plan, Endpoint endpoint, InstantSource clock) {
        var feed = new SignedFeed(plan.count());
        var signer = new StripeSigner(endpoint.secret());
        var source = new CallbackSource(plan, clock.instant());
        for (int i = 0; source.hasNext(); i++) {
            Callback callback = source.next();
            String signature = signer.sign(callback.body(), clock.instant().getEpochSecond());
            byte[] body = callback.kind() == Callback.Kind.FORGED ? forged(callback.body()) : callback.body();
            feed.add(i, callback, head(endpoint, signature, body.length), body);
        }
        return feed;
    }

    public int size() {
        return chunkOf.length;
    }

    /** Returns an independent view of the request's bytes. */
    public ByteBuffer request(int message) {
        return chunks.get(chunkOf[message]).slice(offsetOf[message], lengthOf[message]);
    }

    public String eventId(int message) {
        return eventIdOf[message];
    }

    /** The money that the messages report, with each payment and refund counted once. */
    public long amountMinor(BitSet messages) {
        return messages.stream()
                .mapToObj(message -> effectOf[message])
                .distinct()
                .mapToLong(Callback.Effect::deltaMinor)
                .sum();
    }

    /** The messages of a Checkout stream that complete the payments which the given ones have begun, gaps included. */
    public int[] restOfPayments(BitSet sent) {
        long lastGroup = sent.stream()
                .mapToLong(message -> ordinalOf[message] / CallbackSource.GROUP_SIZE)
                .max()
                .orElse(-1);
        return IntStream.range(0, size())
                .takeWhile(message -> ordinalOf[message] / CallbackSource.GROUP_SIZE <= lastGroup)
                .filter(message -> !sent.get(message) && kindOf[message] != Callback.Kind.FORGED)
                .toArray();
    }

    private void add(int message, Callback callback, byte[] head, byte[] body) {
        int length = head.length + body.length;
        if (chunks.isEmpty() || chunks.getLast().remaining() < length) {
            chunks.add(ByteBuffer.allocateDirect(Math.max(CHUNK_BYTES, length)));
        }
        ByteBuffer chunk = chunks.getLast();
        chunkOf[message] = chunks.size() - 1;
        offsetOf[message] = chunk.position();
        lengthOf[message] = length;
        kindOf[message] = callback.kind();
        eventIdOf[message] = callback.eventId();
        ordinalOf[message] = callback.ordinal();
        effectOf[message] = callback.effect();
        chunk.put(head).put(body);
    }

    private static byte[] head(Endpoint endpoint, String signature, int bodyBytes) {
        return ("POST " + endpoint.path() + " HTTP/1.1\r\nHost: " + endpoint.host()
                        + "\r\nUser-Agent: Stripe/1.0\r\nAccept: */*; q=0.5, application/xml\r\nCache-Control: no-cache"
                        + "\r\nContent-Type: application/json; charset=utf-8\r\nStripe-Signature: " + signature
                        + "\r\nContent-Length: " + bodyBytes + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Changes one digit of the amount, keeping the JSON valid and its length unchanged. */
    private static byte[] forged(byte[] body) {
        byte[] changed = body.clone();
        int digit = new String(body, StandardCharsets.US_ASCII).indexOf("\"amount\":") + "\"amount\":".length();
        changed[digit] = (byte) (body[digit] == '9' ? '1' : body[digit] + 1);
        return changed;
    }
}
