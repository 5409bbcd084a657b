package tallygate.gateway.admin.console.view;

import java.util.List;

/**
 * The request that a task sends, masked like its payload.
 *
 * @param url empty if the route does not call an HTTP receiver
 * @param curl shell commands that send it; empty without a URL
 */
public record SentRequest(String task, String method, String url, List<String> headers, String body, String curl) {
    private static final List<String> SIGNATURE_HEADERS =
            List.of("webhook-id: $id", "webhook-timestamp: $time", "webhook-signature: v1,$signature");

    /** The null command, because an interactive zsh takes no comments. It travels with the copied text. */
    private static final String WARNING =
            ": 'Change the URL to a test system. Tallygate does not know of a request that you"
                    + " send, so your shop can book it twice.'\n";

    public static SentRequest of(
            String task, String method, String url, List<String> headers, String body, boolean isSigned) {
        var curl = new StringBuilder(WARNING + "body=" + quoted(body) + "\n");
        curl.append(isSigned ? signing(task) : "")
                .append("curl -sS -i -X ")
                .append(quoted(method))
                .append(' ')
                .append(quoted(url));
        headers.forEach(header -> curl.append(" \\\n  -H ").append(quoted(header)));
        if (isSigned) {
            SIGNATURE_HEADERS.forEach(
                    header -> curl.append(" \\\n  -H \"").append(header).append('"'));
        }
        curl.append(body.isEmpty() ? "" : " \\\n  --data-raw \"$body\"");
        return new SentRequest(task, method, url, headers, body, curl.toString());
    }

    /**
     * The caller supplies the secret. A signature made here would let anyone who may read a payload deliver it again.
     */
    private static String signing(String task) {
        return """
            id=msg_%s time=$(date +%%s)
            key=$(printf %%s "${WEBHOOK_SECRET#whsec_}" | base64 -d | od -An -vtx1 | tr -d ' \\n')
            : "${WEBHOOK_SECRET:?must hold the secret of the route}" &&
            signature=$(printf %%s "$id.$time.$body" | openssl dgst -sha256 -mac HMAC -macopt "hexkey:$key" -binary | base64) &&
            """.formatted(task);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** The request line, the headers and the indented body. */
    public String text() {
        String head = url.isEmpty() ? "" : method + " " + url + "\n" + String.join("\n", headers) + "\n\n";
        return head + JsonIndenter.of(body, "content");
    }
}
