package tallygate.gateway.ingest.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.catalog.ProviderSample;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * One way to grow a provider's sample.
 *
 * @param part where in the request; one that starts with "signed" is signed after it has grown
 * @param request the request at a given size; empty if it cannot be signed
 */
record RequestGrowth(String part, String place, String how, IntFunction<Optional<RawRequest>> request) {
    /** A header gets this fraction of the size, which makes the larger one as long as the default limit. */
    private static final int HEADER_SHARE = 8;

    /** Headers that no sample has, but that are read at every endpoint. */
    private static final List<String> COMMON_HEADERS =
            List.of("X-Forwarded-Host", "X-Forwarded-Prefix", "Tallygate-Sample");

    static List<RequestGrowth> of(ProviderSample sample) {
        RawRequest request = sample.request();
        String body = new String(request.body(), UTF_8);
        IntFunction<RawRequest> padded =
                size -> request.withBody(TextGrowth.padded(body, size).getBytes(UTF_8));
        List<RequestGrowth> all = new ArrayList<>();

        add(all, "body", TextGrowth.ofBody(body), text -> Optional.of(request.withBody(text.getBytes(UTF_8))));
        add(
                all,
                "query",
                TextGrowth.ofBody(request.query()),
                text -> Optional.of(request.withTarget(request.path() + "?" + text)));
        for (Header header : request.headers()) {
            // The body grows with the header, since work may be repeated on it for each of the header's entries.
            TextGrowth.ofHeader(header.value())
                    .forEach(growth -> all.add(new RequestGrowth(
                            header.name(),
                            growth.place(),
                            growth.how(),
                            size -> Optional.of(padded.apply(size)
                                    .withHeader(header.name(), growth.text().apply(size / HEADER_SHARE))))));
        }
        Stream.concat(Stream.of(COMMON_HEADERS), request.headers().stream().map(header -> List.of(header.name())))
                .forEach(names -> all.add(new RequestGrowth(
                        "headers",
                        names.toString(),
                        "REPEATED",
                        size -> Optional.of(withCopies(padded.apply(size), names, size / 1_100)))));

        if (sample.provider().maker().isPresent()) {
            addSigned(all, sample);
        }
        return all;
    }

    private static void addSigned(List<RequestGrowth> all, ProviderSample sample) {
        String content = sample.content();
        boolean takesContent = sample.signed(TextGrowth.padded(content, 400))
                .filter(signed -> signed.body().length > sample.request().body().length + 200)
                .isPresent();
        if (takesContent) {
            add(all, "signed content", TextGrowth.ofBody(content), text -> sample.signed(text));
        }
        for (String field : List.of("type", "event", "order", "transaction", "currency")) {
            for (Filler filler : Filler.values()) {
                all.add(new RequestGrowth(
                        "signed event",
                        field,
                        filler.name(),
                        size -> sample.signed(eventWith(field, filler.grow("x1", size)))));
            }
        }
    }

    private static SampleEvent eventWith(String field, String value) {
        SampleEvent usual = ProviderSample.EVENT;
        return new SampleEvent(
                field.equals("type") ? value : usual.type(),
                field.equals("event") ? value : usual.eventId(),
                1,
                field.equals("order") ? value : usual.orderId(),
                field.equals("transaction") ? value : usual.transactionId(),
                usual.amountMinor(),
                field.equals("currency") ? value : usual.currency());
    }

    private static RawRequest withCopies(RawRequest request, List<String> names, int count) {
        List<Header> headers = new ArrayList<>(request.headers());
        for (int i = 0; i < count; i++) {
            headers.add(new Header(names.get(i % names.size()), "copy" + i));
        }
        return request.withHeaders(headers);
    }

    private static void add(
            List<RequestGrowth> all,
            String part,
            List<TextGrowth> growths,
            Function<String, Optional<RawRequest>> build) {
        growths.forEach(growth -> all.add(new RequestGrowth(
                part,
                growth.place(),
                growth.how(),
                size -> build.apply(growth.text().apply(size)))));
    }

    @Override
    public String toString() {
        return part + " " + place + " " + how;
    }
}
