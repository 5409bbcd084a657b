package tallygate.callback.provider.query;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.LetterCase;

/**
 * Downloads WeChat Pay's trade and fund statements (pay.weixin.qq.com, merchant/4012556654, partner/4012760535). The
 * file is unsigned, so its decompressed text is checked against the SHA-1 in the signed response. The URL expires
 * within minutes, so a retry starts over.
 */
final class WechatStatements implements StatementSource {
    private static final String FUND = "fund";
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(10);

    /** Bounds how much of a compressed file is hashed. */
    private static final int COMPRESSION_RATIO_MAX = 50;

    private final WechatApi wechat;

    WechatStatements(WechatApi wechat) {
        this.wechat = wechat;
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
        String resource = wanted.kind().equals(FUND)
                ? "/v3/bill/fundflowbill?bill_date=" + wanted.day() + "&account_type=BASIC&tar_type=GZIP"
                : "/v3/bill/tradebill?bill_date=" + wanted.day() + "&bill_type=ALL&tar_type=GZIP";
        return Downloads.read(
                ApiResult.send(wechat.get(resource, tools), tools),
                "WeChat Pay",
                response -> handleResponse(response, wanted, into, tools));
    }

    private Fetched handleResponse(ApiResult.Response response, Wanted wanted, Path into, QueryTools tools)
            throws UnreadableException, IOException, InterruptedException {
        Optional<Sentence> error =
                wechat.verificationError(response, tools.clock().instant());
        if (error.isPresent()) {
            return Fetched.Failed.later(Sentence.of("outcome.of-host", "WeChat Pay", error.get()));
        }
        JsonValue answer = response.json();
        String code = answer.scalarAt("/code");
        if (code.equals("NO_STATEMENT_EXIST")) {
            return new Fetched.NothingThatDay(Sentence.of("outcome.query.wechat-no-bill", wanted.day()));
        }
        if (code.equals("STATEMENT_CREATING")) {
            return new Fetched.NotYet(Sentence.of("outcome.query.wechat-generating"), "", POLL_INTERVAL);
        }
        Optional<String> file = wechat.api().resourceOf(answer.scalarAt("/download_url"));
        String sha1 = LetterCase.lower(answer.scalarAt("/hash_value"));
        boolean isKnownHash = answer.scalarAt("/hash_type").equals("SHA1") && sha1.matches("[0-9a-f]{40}");
        if (!response.isSuccess() || file.isEmpty() || !isKnownHash) {
            return Fetched.Failed.later(
                    Sentence.of("outcome.query.wechat-url", Sentence.status(response.status()), code));
        }
        Optional<Fetched> failed = Downloads.into(into, wechat.get(file.get(), tools), wanted.bytesMax(), tools);
        return failed.isPresent() ? failed.get() : verifyHash(into, sha1, wanted.bytesMax());
    }

    private static Fetched verifyHash(Path file, String sha1, long bytesMax) throws IOException {
        String found;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            in.mark(2);
            boolean isGzip = in.read() == 0x1f && in.read() == 0x8b;
            in.reset();
            found = sha1(isGzip ? new GZIPInputStream(in, 1 << 16) : in, COMPRESSION_RATIO_MAX * bytesMax);
        }
        return found.equals(sha1)
                ? new Fetched.Whole(sha1)
                : Fetched.Failed.later(Sentence.of("outcome.query.digest", found, sha1));
    }

    private static String sha1(InputStream text, long bytesMax) throws IOException {
        MessageDigest digest = HashAlgorithm.SHA1.newDigest();
        byte[] buffer = new byte[1 << 16];
        long bytes = 0;
        for (int n = text.read(buffer); n >= 0 && bytes <= bytesMax; n = text.read(buffer)) {
            digest.update(buffer, 0, n);
            bytes += n;
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
