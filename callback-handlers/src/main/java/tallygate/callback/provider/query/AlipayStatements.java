package tallygate.callback.provider.query;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.LetterCase;

/**
 * Downloads Alipay's statements ({@code alipay.data.dataservice.bill.downloadurl.query}). The signed response has a URL
 * on an Alipay host, valid for 30 seconds, which is always fetched over TLS. There is no hash, so the file's own totals
 * validate it.
 */
final class AlipayStatements implements StatementSource {
    private static final String METHOD = "alipay.data.dataservice.bill.downloadurl.query";
    private static final String NODE = "alipay_data_dataservice_bill_downloadurl_query_response";
    private static final String FUND = "fund";
    private static final Set<String> HOSTS =
            Set.of("dwbillcenter.alipay.com", "dwbillcenter.alipaydev.com", "dwbillcenter-sandbox.dl.alipaydev.com");
    private static final Set<String> NOT_READY_CODES =
            Set.of("isp.bill_not_exist", "isv.bill_not_exist", "bill_not_exist");
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(30);

    private final AlipayApi alipay;

    AlipayStatements(AlipayApi alipay) {
        this.alipay = alipay;
    }

    @Override
    public Duration readyAfter() {
        return Duration.ofHours(10);
    }

    @Override
    public List<String> kinds() {
        return List.of(TRADE, FUND);
    }

    @Override
    public List<String> supplements() {
        return List.of(FUND);
    }

    @Override
    public Fetched fetch(Wanted wanted, Path into, QueryTools tools) throws IOException, InterruptedException {
        String type = wanted.kind().equals(FUND) ? "signcustomer" : "trade";
        String content = "{\"bill_type\":\"" + type + "\",\"bill_date\":\"" + wanted.day() + "\"}";
        return Downloads.read(
                ApiResult.send(alipay.call(METHOD, content, tools), tools),
                "Alipay",
                response -> handleResponse(response, wanted, into, tools));
    }

    private Fetched handleResponse(ApiResult.Response response, Wanted wanted, Path into, QueryTools tools)
            throws UnreadableException, IOException, InterruptedException {
        Optional<byte[]> node = alipay.signedNode(response, NODE);
        if (node.isEmpty()) {
            return Downloads.failed(AlipayApi.unverified(response, NODE));
        }
        JsonValue answer = JsonReader.read(node.get());
        String code = answer.scalarAt("/code");
        String detail = answer.scalarAt("/sub_code");
        if (LetterCase.upper(detail).matches(".*(NO_BILL_DATA|BILL_DATE_BEFORE_REGISTRATION)")) {
            return new Fetched.NothingThatDay(Sentence.of("outcome.query.alipay-no-data", wanted.day()));
        }
        if (NOT_READY_CODES.contains(LetterCase.lower(detail))) {
            return new Fetched.NotYet(
                    Sentence.of("outcome.query.alipay-no-bill", wanted.day()), MAY_BE_EMPTY, POLL_INTERVAL);
        }
        if (!code.equals("10000")) {
            return new Fetched.Failed(
                    Sentence.of("outcome.query.alipay-code", code + " " + detail),
                    AlipayApi.CREDENTIAL_ERRORS.contains(code),
                    Optional.empty());
        }
        Optional<Destination> file = file(answer.scalarAt("/bill_download_url"));
        if (file.isEmpty()) {
            return Fetched.Failed.later(Sentence.of("outcome.query.alipay-host"));
        }
        return Downloads.into(into, OutboundRequest.get(file.get()), wanted.bytesMax(), tools)
                .orElse(new Fetched.Whole(""));
    }

    private Optional<Destination> file(String link) {
        Optional<String> ownResource =
                alipay.api().isConfigured() ? alipay.api().resourceOf(link) : Optional.empty();
        if (ownResource.isPresent()) {
            return ownResource.map(alipay.api()::at);
        }
        try {
            URI url = URI.create(link.startsWith("http://") ? "https://" + link.substring(7) : link);
            boolean isAlipayHost =
                    "https".equals(url.getScheme()) && url.getHost() != null && HOSTS.contains(url.getHost());
            return isAlipayHost ? Optional.of(new Destination.Listed(url, HOSTS)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
