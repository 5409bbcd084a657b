package tallygate.gateway.admin.web;

import java.util.List;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.signature.Header;

/**
 * An RFC 9457 problem document.
 *
 * @param type {@code urn:tallygate:} and the code
 * @param title a few words, the same for every occurrence
 * @param detail what happened, with which values, and what the reader can do
 */
public record Problem(String type, String title, int status, String detail) {
    public static Problem of(int status, String code, String title, String detail) {
        return new Problem("urn:tallygate:" + code, title, status, detail);
    }

    public String code() {
        return type.substring(type.lastIndexOf(':') + 1);
    }

    HttpReply reply(List<Header> headers) {
        return new HttpReply(status, headers, "application/problem+json", Json.bytes(this));
    }
}
